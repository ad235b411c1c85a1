// Keeps the keyboard's focus on its control while cards and rows move, and across a lost connection.

import { element } from "./controls.js";

/** Milliseconds after reconnecting in which the focused card or row may return. */
const patience = 5000;

/** @type {{control: HTMLElement, key?: string | null} | null} */
let focused = null;
let wasDisabled = false;
let waitsUntil = 0;

/** Remembers the focused control, unless the focus is only waiting for it to return. */
function remember() {
  const control = /** @type {HTMLElement} */ (document.activeElement);
  if (wasDisabled) waitsUntil = performance.now() + patience;
  const isParked = control === document.body || control === element("articles");
  if (isParked && performance.now() < waitsUntil) return;
  const key = control.closest("[data-key]")?.getAttribute("data-key");
  focused = element("work").contains(control) ? { control, key } : null;
}

/**
 * The control, or the same button of the same card or row. The focus must not land on another request's button.
 * @param {NonNullable<typeof focused>} focused
 */
function find({ control, key }) {
  if (control.isConnected) return control;
  const item = [...element("work").querySelectorAll("li")].find((one) => key && one.dataset.key === key);
  return [...(item?.querySelectorAll("button") ?? [])].find(
    ({ dataset, textContent }) => dataset.verb === control.dataset.verb && textContent === control.textContent,
  );
}

/**
 * Changes the page. A control loses the focus when it moves or is disabled, and gets it back here.
 * @param {() => void} change
 */
export function keepingFocus(change) {
  remember();
  change();
  wasDisabled = element("work").hasAttribute("disabled");
  if (!focused || wasDisabled) return;
  const target = find(focused) ?? element("articles");
  if (target !== document.activeElement) target.focus({ preventScroll: true });
}
