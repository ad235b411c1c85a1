// Add a colleague: an invitation for a machine with Byline, or a seat for any other.

import { request } from "./api.js";
import { Sheet, button, codeGroups, copyAction, element, paragraph } from "./controls.js";
import { make } from "./dom.js";
import { t } from "./language.js";
import { openDoor } from "./nearby-door.js";
import { openSeats } from "./seats.js";
import * as words from "./words.js";

export function openInvite() {
  /** @type {(verb: string, label: string, about: string, run: () => void) => HTMLElement} */
  const option = (verb, label, about, run) => {
    const made = button("", run, { class: "option", "data-verb": verb });
    made.append(make("strong", { text: label }), make("small", { text: about }));
    return made;
  };
  new Sheet(t("Add a colleague")).fill(
    [
      paragraph(t("What does your colleague work on?")),
      option("nearby", t("Linux, here in the office"), t("You type six digits from your colleague's screen."), () =>
        openDoor(openInvitation),
      ),
      option("member", t("Linux, elsewhere or later"), t("You send an invitation with a code."), openInvitation),
      option("seat", t("A Mac, Windows or a phone"), t("A guest claims articles by hand, in a browser."), openSeats),
    ],
    [],
    t("Cancel"),
  );
}

function openInvitation() {
  const sheet = new Sheet(t("Add a colleague"));
  sheet.load(t("Making an invitation…"), async () => {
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
  });
}
