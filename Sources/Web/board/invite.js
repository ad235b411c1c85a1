// Add a colleague: an invitation for a machine with Byline, or a seat for any other.

import { Sheet, button, paragraph } from "./controls.js";
import { make } from "./dom.js";
import { openInvitations } from "./invitations.js";
import { t } from "./language.js";
import { openDoor } from "./nearby-door.js";
import { openSeats } from "./seats.js";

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
        openDoor(openInvitations),
      ),
      option("member", t("Linux, elsewhere or later"), t("You send an invitation with a code."), openInvitations),
      option("seat", t("A Mac, Windows or a phone"), t("A guest claims articles by hand, in a browser."), openSeats),
    ],
    [],
    t("Cancel"),
  );
}
