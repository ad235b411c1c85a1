// The message that stands in place of the board.

import { element } from "./controls.js";
import { setText } from "./dom.js";

/**
 * @param {string} text
 * @param {HTMLElement[]} buttons
 */
export function showGate(text, ...buttons) {
  document.body.classList.add("refused");
  element("gate").hidden = false;
  setText(element("gate"), text);
  element("gate-buttons").replaceChildren(...buttons);
}

export function hideGate() {
  document.body.classList.remove("refused");
  element("gate").hidden = true;
  element("gate-buttons").replaceChildren();
}
