// Invitations with a code: the open ones, and a new one.

import { request } from "./api.js";
import { Sheet, button, codeGroups, copyAction, element, paragraph } from "./controls.js";
import { make } from "./dom.js";
import { t, tc, tn } from "./language.js";
import * as words from "./words.js";

/** @import { Holder } from "../redux/byline-redux.js" */
/** @typedef {{invite: string, by: Holder, role: string, usesLeft: number, expires: string}} OpenInvite */

export function openInvitations() {
  const sheet = new Sheet(t("Add a colleague"));
  sheet.load(t("Loading…"), async () => {
    /** @type {OpenInvite[]} */
    const invites = await request("/v1/invites");
    sheet.fill(
      [
        paragraph(t("An invitation has a code, with which one colleague can join within a week.")),
        invites.length > 0 && make("h3", { text: t("Invitations that are still open") }),
        invites.length > 0 && make("ul", { class: "list" }, ...invites.map((one) => inviteView(one, sheet))),
      ],
      [{ label: t("Make an invitation"), verb: "sign", run: () => sign(sheet) }],
      t("Close"),
    );
  });
}

/**
 * @param {OpenInvite} invite
 * @param {Sheet} sheet
 */
function inviteView({ invite, by, role, usesLeft, expires }, sheet) {
  const validity = t("Valid until {time}", { time: words.time(expires) });
  const facts = [
    words.isReader(by) ? t("made by you") : t("made by {name}", { name: words.holder(by) }),
    role === "admin"
      ? tn("{count} colleague can still use it to join as an admin",
          "{count} colleagues can still use it to join as admins", usesLeft)
      : tn("{count} colleague can still use it to join", "{count} colleagues can still use it to join", usesLeft),
  ];
  const withdraw = async () => {
    await request("/v1/invites/withdraw", { invite });
    // The row keeps its place, so that a double click cannot withdraw the next invitation.
    item.style.minHeight = `${item.offsetHeight}px`;
    const outcome = make("p", { class: "faint", tabindex: -1, text: t("This invitation is withdrawn.") });
    item.replaceChildren(outcome);
    outcome.focus();
    return true;
  };
  const label = tc("an invitation", "Withdraw");
  const item = make(
    "li",
    { "data-invite": invite },
    make("p", {}, validity, make("small", { text: facts.join(", ") })),
    button(label, () => sheet.run(withdraw), {
      class: "quiet",
      "data-verb": "withdraw",
      "aria-label": `${label}: ${[validity, ...facts].join(", ")}`,
    }),
  );
  return item;
}

/** @param {Sheet} sheet stays open */
async function sign(sheet) {
  const { code, expires } = await request("/v1/invites", {});
  const text = [
    t("You are invited to {newsroom} on Byline.", { newsroom: element("newsroom").textContent }),
    "",
    t("1. In the office, choose Byline in your application menu."),
    t("2. Paste this whole message, or type the code, and press Join."),
    "",
    code,
    "",
    t("It works once, until {time}.", { time: words.time(expires) }),
  ].join("\n");
  const message = make("textarea", { readonly: true, rows: 4, "aria-label": t("Invitation"), text });
  const status = make("p", {
    class: "faint",
    role: "status",
    text: t("Keep this machine on until your colleague has joined."),
  });
  sheet.fill(
    [
      paragraph(
        t("Your colleague can type this code, in capitals or not. Keep it private: whoever has it can join."),
      ),
      make("ol", { class: "code", translate: "no", "aria-label": t("Invitation code") }, ...codeGroups(code)),
      paragraph(t("Or send this message to one colleague:")),
      message,
      status,
    ],
    [copyAction(t("Copy message"), message, status, t("Copied. Byline tells you when your colleague has joined."))],
    t("Close"),
  );
  return true;
}
