// Keeps the page from moving under the pointer.

import { element } from "./controls.js";

/** Milliseconds for which a resting pointer holds the layout, and a button that has just come under it waits. */
const [resting, settling] = [15_000, 700];

/** Pixels that a hand moves without meaning to. */
const tremor = 8;

/** @type {{x: number, y: number, at: number} | null} */
let pointer = null;

/** Where the last click was. The page follows the editor's own act, until the pointer aims at something else. */
let clicked = { x: -Infinity, y: -Infinity };

document.addEventListener(
  "click",
  ({ clientX, clientY }) => {
    clicked = { x: clientX, y: clientY };
  },
  true,
);
document.addEventListener("pointermove", ({ clientX, clientY, pointerType }) => {
  pointer = pointerType === "touch" ? null : { x: clientX, y: clientY, at: performance.now() };
});
document.documentElement.addEventListener("pointerleave", () => {
  pointer = null;
});

/** @param {string} selector */
function under(selector) {
  const found = pointer && document.elementFromPoint(pointer.x, pointer.y)?.closest(selector);
  return found && element("work").contains(found) ? found : null;
}

/**
 * Whether the editor may be aiming at something in these elements.
 * @type {(selector: string) => boolean}
 */
export const isAimingAt = (selector) =>
  pointer !== null &&
  performance.now() - pointer.at < resting &&
  Math.hypot(pointer.x - clicked.x, pointer.y - clicked.y) > tremor &&
  under(selector) !== null;

/**
 * Changes the page. If that brings another button under the pointer, the button ignores clicks for a moment.
 * @param {() => void} change
 */
export function guarded(change) {
  const before = under("button");
  const label = before?.textContent;
  change();
  const after = under("button");
  if (!after || (after === before && after.textContent === label)) return;
  settle(after);
}

/**
 * Makes an element ignore a press that was meant for what was there before.
 * @param {Element} newcomer
 */
export function settle(newcomer) {
  newcomer.classList.add("settling");
  setTimeout(() => newcomer.classList.remove("settling"), settling);
}
