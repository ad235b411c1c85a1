// Says what became of a request, at the bottom of the window, where it moves nothing.

import { causeOf, element } from "./controls.js";
import { setText } from "./dom.js";
import { politely, urgently } from "./speech.js";

/** Milliseconds for which a success is shown. A refusal stays. */
const shownFor = 8000;
let timer = 0;

element("toast-close").addEventListener("click", () => {
  element("toast").hidden = true;
});

/**
 * @param {string} text
 * @param {"good" | "bad"} [kind]
 * @param {{speak: (text: string) => unknown}} [voice]
 */
export function say(text, kind = "good", voice = kind === "good" ? politely : urgently) {
  clearTimeout(timer);
  setText(element("outcome"), text);
  voice.speak(text);
  Object.assign(element("toast"), { hidden: false }).dataset.kind = kind;
  if (kind === "good")
    timer = setTimeout(() => {
      element("toast").hidden = true;
    }, shownFor);
}

/** Withdraws a success that later news may contradict. */
export function unsay() {
  if (element("toast").dataset.kind === "good") element("toast").hidden = true;
}

/**
 * Runs `work`, and says why it has failed.
 * @param {() => unknown} work
 */
export async function attempt(work) {
  try {
    await work();
  } catch (error) {
    say(causeOf(error), "bad");
  }
}
