// The seats on this machine, for colleagues without Byline: adding one, a new link, and removal.

import { request } from "./api.js";
import { Sheet, button, field, paragraph, technicalDetails } from "./controls.js";
import { make } from "./dom.js";
import { t } from "./language.js";
import { hostWarning, showLink } from "./seat-link.js";
import { say } from "./toast.js";
import { checkedName } from "./typed-names.js";
import * as words from "./words.js";

/** @typedef {{name: string, state: string, signedIn: boolean, linkExpires?: string}} Seat */

export function openSeats() {
  const sheet = new Sheet(t("Add a guest"));
  sheet.load(t("Loading…"), async () => {
    /** @type {{enabled: boolean, problem?: string, warnings?: string[], seats: Seat[]}} */
    const { enabled, problem, warnings = [], seats } = await request("/v1/seats");
    if (!enabled) {
      return sheet.fill([
        paragraph(t("Guests use Byline in a browser, through a colleague's machine. This machine is not set up for that.")),
        paragraph(t("To host guests, run these commands on a machine that stays on, or ask your administrator:")),
        make("pre", { text: "byline seats enable\nbyline seats add NAME" }),
      ]);
    }
    const current = seats.filter(({ state }) => state !== "removed");
    return sheet.fill(
      [
        problem && problemView(t("Guests may not be able to reach this machine."), [problem]),
        warnings.length > 0 && problemView(hostWarning, warnings),
        paragraph(t("Guests use Byline in a browser. It works only while this machine is on.")),
        field(t("The guest's name"), "name", { required: true, maxlength: 64 }),
        current.length > 0 && make("ul", { class: "list", "aria-label": t("Guests") }, ...current.map(seatView)),
      ],
      [{ label: t("Make a link"), run: ({ name }) => makeLink(sheet, "add", checkedName(name)) }],
    );
  });
}

/**
 * @param {Sheet} sheet stays open
 * @param {"add" | "link"} verb
 * @param {string} name
 */
async function makeLink(sheet, verb, name) {
  const link = await request(`/v1/seats/${verb}`, { name });
  showLink(sheet, link, t("Let {name} scan this, or send the link privately: whoever has it can sign in.", { name }));
  return true;
}

/** @type {(summary: string, causes: string[]) => HTMLElement} */
const problemView = (summary, causes) =>
  make(
    "div",
    { class: "finding" },
    paragraph(summary),
    technicalDetails(...causes.map((cause) => paragraph(words.sentence(cause)))),
  );

/** @param {Seat} seat */
function seatView({ name, signedIn, linkExpires }) {
  const waiting = linkExpires ? t("has a link until {time}", { time: words.time(linkExpires) }) : t("needs a new link");
  const relink = () => {
    const sheet = new Sheet(t("New link for {name}", { name }));
    sheet.fill(
      [paragraph(t("This signs {name} out on every device, until the new link is opened.", { name }))],
      [{ label: t("Make a new link"), run: () => makeLink(sheet, "link", name) }],
    );
  };
  const remove = () =>
    new Sheet(t("Remove {name}", { name })).fill(
      [paragraph(t("This removes {name} from the newsroom, and signs them out.", { name }))],
      [
        {
          label: t("Remove permanently"),
          style: "danger",
          run: () => request("/v1/seats/remove", { name }).then(() => say(t("{name} is removed.", { name }))),
        },
      ],
    );
  return make(
    "li",
    {},
    make("p", {}, words.clean(name), make("small", { text: signedIn ? t("signed in") : waiting })),
    button(t("New link…"), relink, {
      class: "quiet",
      "data-verb": "link",
      "aria-label": t("New link for {name}", { name }),
    }),
    button(t("Remove…"), remove, { class: "quiet", "data-verb": "remove", "aria-label": t("Remove {name}", { name }) }),
  );
}
