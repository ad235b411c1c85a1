// Add a colleague: an invitation for a machine with Byline, or a seat for any other.

import { request } from "./api.js";
import { Sheet, button, codeGroups, copyAction, element, paragraph } from "./controls.js";
import { make } from "./dom.js";
import { openSeats } from "./seats.js";
import * as words from "./words.js";

export function openInvite() {
  /** @type {(verb: string, label: string, about: string, run: () => void) => HTMLElement} */
  const option = (verb, label, about, run) => {
    const made = button("", run, { class: "option", "data-verb": verb });
    made.append(make("strong", { text: label }), make("small", { text: about }));
    return made;
  };
  new Sheet("Add a colleague").fill(
    [
      paragraph("What does your colleague work on?"),
      option("member", "Linux, with Byline installed", "Byline claims documents when they are opened.", openInvitation),
      option("seat", "A Mac, Windows or a phone", "A guest claims articles by hand, in a browser.", openSeats),
    ],
    [],
    "Cancel",
  );
}

function openInvitation() {
  const sheet = new Sheet("Add a colleague");
  sheet.load("Making an invitation…", async () => {
    const { code, expires } = await request("/v1/invites", {});
    const text = [
      `You are invited to ${element("newsroom").textContent} on Byline.`,
      "",
      "1. In the office, choose Byline in your application menu.",
      "2. Paste this whole message, or type the code, and press Join.",
      "",
      code,
      "",
      `It works once, until ${words.time(expires)}.`,
    ].join("\n");
    const message = make("textarea", { readonly: true, rows: 4, "aria-label": "Invitation", text });
    const status = make("p", {
      class: "faint",
      role: "status",
      text: "Keep this machine on until your colleague has joined.",
    });
    sheet.fill(
      [
        paragraph("Your colleague can type this code, in capitals or not. Keep it private: whoever has it can join."),
        make("ol", { class: "code", translate: "no", "aria-label": "Invitation code" }, ...codeGroups(code)),
        paragraph("Or send this message to one colleague:"),
        message,
        status,
      ],
      [copyAction("Copy message", message, status, "Copied. Byline tells you when your colleague has joined.")],
      "Close",
    );
  });
}
