// The seats on this machine, for colleagues without Byline: adding one, a new link, and removal.

import { request } from "./api.js";
import { Sheet, button, field, paragraph, technicalDetails } from "./controls.js";
import { make } from "./dom.js";
import { showLink } from "./seat-link.js";
import { say } from "./toast.js";
import * as words from "./words.js";

/** @typedef {{name: string, state: string, signedIn: boolean, linkExpires?: string}} Seat */

export function openSeats() {
  const sheet = new Sheet("Add a guest");
  sheet.load("Loading…", async () => {
    /** @type {{enabled: boolean, problem?: string, warnings?: string[], seats: Seat[]}} */
    const { enabled, problem, warnings = [], seats } = await request("/v1/seats");
    if (!enabled) {
      return sheet.fill([
        paragraph("Guests use Byline in a browser, through a colleague's machine. This one hosts no guests."),
        paragraph("Choose a machine that stays on, and run this there, or ask your administrator to:"),
        make("pre", { text: "byline seats enable\nbyline seats add NAME" }),
      ]);
    }
    const current = seats.filter(({ state }) => state !== "removed");
    return sheet.fill(
      [
        problem && problemView("Guests may not be able to reach this machine.", [problem]),
        warnings.length > 0 && problemView("Byline may not work for guests on this machine.", warnings),
        paragraph("Guests use Byline in a browser. It works only while this machine is on."),
        field("The guest's name", "name", { required: true, maxlength: 64 }),
        current.length > 0 && make("ul", { class: "list", "aria-label": "Guests" }, ...current.map(seatView)),
      ],
      [{ label: "Make a link", run: ({ name }) => makeLink(sheet, "add", name) }],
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
  showLink(sheet, link, `Let ${words.clean(name)} scan this, or send the link privately: whoever has it can sign in.`);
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
  const shown = words.clean(name);
  const waiting = linkExpires ? `has a link until ${words.time(linkExpires)}` : "needs a new link";
  const relink = () => {
    const sheet = new Sheet(`New link for ${shown}`);
    sheet.fill(
      [paragraph(`This signs ${shown} out on every device, until the new link is opened.`)],
      [{ label: "Make a new link", run: () => makeLink(sheet, "link", name) }],
    );
  };
  const remove = () =>
    new Sheet(`Remove ${shown}`).fill(
      [paragraph(`${shown} is signed out, and is no longer a member of the newsroom.`)],
      [
        {
          label: "Remove permanently",
          style: "danger",
          run: () => request("/v1/seats/remove", { name }).then(() => say(`${shown} is removed.`)),
        },
      ],
    );
  return make(
    "li",
    {},
    make("p", {}, shown, make("small", { text: signedIn ? "signed in" : waiting })),
    button("New link…", relink, { class: "quiet", "data-verb": "link", "aria-label": `New link for ${shown}` }),
    button("Remove…", remove, { class: "quiet", "data-verb": "remove", "aria-label": `Remove ${shown}` }),
  );
}
