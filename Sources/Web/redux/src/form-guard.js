// Keeps an editor from changing a form. Inert text cannot be selected, so a form that may have her own text
// is only made read-only.

/** These change a text or press a control. */
const changingEvents = ["beforeinput", "paste", "cut", "drop", "click", "submit"];

/** Rich-text editors act on these themselves. The browser still selects and copies. */
const steeringEvents = ["keydown", "keypress", "mousedown", "pointerdown"];

const choiceControls = "button, select, input:is([type=checkbox], [type=radio], [type=range], [type=color], [type=file])";

export class FormGuard {
  #host;
  #wrapper;
  /**
   * Undoes the read-only mode; null in the other modes.
   * @type {AbortController | null}
   */
  #readOnly = null;

  /**
   * @param {HTMLElement} host has the form's elements
   * @param {HTMLElement} wrapper surrounds their slot
   */
  constructor(host, wrapper) {
    this.#host = host;
    this.#wrapper = wrapper;
  }

  /** @param {"editable" | "readOnly" | "inert"} mode */
  set(mode) {
    this.#wrapper.inert = mode === "inert";
    this.#wrapper.className = mode;
    if (mode === "readOnly") return this.#makeReadOnly();
    this.#readOnly?.abort();
    this.#readOnly = null;
  }

  #makeReadOnly() {
    if (this.#readOnly) return;
    const { signal } = this.#readOnly = new AbortController();
    for (const type of [...changingEvents, ...steeringEvents]) {
      this.#wrapper.addEventListener(type, (event) => {
        event.stopPropagation();
        if (changingEvents.includes(type)) event.preventDefault();
      }, { capture: true, signal });
    }
    for (const [selector, attribute] of [["input, textarea", "readonly"], [choiceControls, "inert"]]) {
      for (const control of this.#host.querySelectorAll(`:is(${selector}):not([${attribute}])`)) {
        control.setAttribute(attribute, "");
        signal.addEventListener("abort", () => control.removeAttribute(attribute));
      }
    }
  }
}
