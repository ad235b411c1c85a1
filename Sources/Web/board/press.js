// Tells whether a control is being pressed. A browser decides at the release what was clicked, so a control that
// moves or is replaced before then loses the click, and a tap goes to whatever has taken its place.

/** Milliseconds to wait for a release that may never be reported, and after it for a tap's click. */
const [longestPress, clickDelay] = [15_000, 500];

let isPressed = false;
let timer = 0;
/** @type {Set<() => void>} */
const waiting = new Set();

/** @param {number} delay */
function endAfter(delay) {
  clearTimeout(timer);
  timer = setTimeout(() => {
    isPressed = false;
    const changes = [...waiting];
    waiting.clear();
    for (const change of changes) change();
  }, delay);
}

/** @param {Event} event */
function begin({ target }) {
  if (!(target instanceof Element && target.closest("button, summary"))) return;
  isPressed = true;
  endAfter(longestPress);
}

addEventListener("pointerdown", (event) => event.button === 0 && begin(event), true);
addEventListener("keydown", (event) => event.key === " " && begin(event), true);
for (const type of ["pointerup", "keyup"]) addEventListener(type, () => isPressed && endAfter(clickDelay), true);
for (const type of ["click", "pointercancel", "contextmenu"]) addEventListener(type, () => endAfter(0), true);

/**
 * Makes a change now, or once when the press has ended.
 * @param {() => void} change
 */
export function unlessPressed(change) {
  if (isPressed) waiting.add(change);
  else change();
}
