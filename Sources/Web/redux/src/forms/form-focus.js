// Where the editor was typing. A form loses the focus when it is locked, or when she presses a button of the bar.

export class FormFocus {
  #host;
  /** @type {HTMLElement | null} */
  #lastField = null;

  /** @param {HTMLElement} host has the form's elements */
  constructor(host) {
    this.#host = host;
    this.note();
  }

  note() {
    const focused = /** @type {HTMLElement | null} */ (this.#host.ownerDocument.activeElement);
    if (focused !== this.#host && this.#host.contains(focused)) this.#lastField = focused;
  }

  /** Gives the focus back, unless she has put it elsewhere meanwhile. */
  restore() {
    const { activeElement, body } = this.#host.ownerDocument;
    if (activeElement === body) this.#focus("[autofocus]");
  }

  /** Takes the focus from the bar. */
  enter() { this.#focus("[autofocus]", "textarea, [contenteditable=true], input:not([type=hidden])"); }

  /**
   * She goes on where she was typing, which may be far down.
   * @param {string[]} selectors of the field in which she begins otherwise
   */
  #focus(...selectors) {
    if (this.#lastField?.isConnected) return this.#lastField.focus({ preventScroll: true });
    const field = selectors.map((selector) => this.#host.querySelector(selector)).find(Boolean);
    /** @type {HTMLElement | undefined} */ (field)?.focus();
  }
}
