// The inside of <byline-lock>: a bar with a message and buttons, above the page's form.

import { FormGuard } from "./form-guard.js";
import { t } from "./language.js";

/** @import { LockView } from "./lock-view.js" */

const lockStyle = `
:host { display: block; }
:host([hidden]), [hidden] { display: none !important; }
.bar:not(.empty) {
  display: flex; flex-wrap: wrap; align-items: center; gap: 0.5em 1em; margin-bottom: 0.75em; padding: 0.6em 0.9em;
  border-inline-start: 0.3em solid var(--tone); border-radius: 0.3em; background: rgb(128 128 128 / 0.14);
  --tone: #c98a00;
}
.bar.waiting { --tone: gray; }
.bar.editing, .bar.outdated { --tone: #3b7dd8; }
.bar.lost { --tone: #d6453d; }
.bar[popover] {
  position: fixed; z-index: 2147483647; inset: 0.5em 0.5em auto auto; box-sizing: border-box; margin: 0;
  width: min(30em, 100% - 1em); max-height: 50%; overflow: auto; border: solid var(--tone); border-width: 1px;
  border-inline-start-width: 0.3em; background: Canvas; color: CanvasText; box-shadow: 0 0.2em 1em rgb(0 0 0 / 0.4);
}
.bar[popover] p { flex-basis: 100%; }
.bar:not([popover]) .dock { display: none; }
.dock { margin-inline-start: auto; border-color: transparent; }
p { flex: 1 1 18em; margin: 0; overflow-wrap: anywhere; outline: none; }
.choices { display: flex; flex-wrap: wrap; gap: 0.5em; }
button {
  padding: 0.35em 0.9em; border: 1px solid; border-radius: 0.3em; background: none; color: inherit; font: inherit;
  cursor: pointer;
}
button:hover { background: rgb(128 128 128 / 0.2); }
.inert { opacity: 0.6; }
.readOnly { opacity: 0.8; }`;

/** @type {(tag: string, attributes?: Record<string, string>, ...children: (Node | string)[]) => HTMLElement} */
function makeElement(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children);
  return element;
}

/**
 * A Content Security Policy blocks a style element, which only Safari before 16.4 needs.
 * @param {ShadowRoot} root
 */
function addLockStyle(root) {
  if (!root.adoptedStyleSheets) return root.append(makeElement("style", {}, lockStyle));
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(lockStyle);
  root.adoptedStyleSheets = [sheet];
}

export class LockBar {
  guard;
  #host;
  #root;
  #onPress;
  // It stays in the page while it is empty, or screen readers would miss its first text.
  #message = makeElement("p", { part: "message", role: "status", tabindex: "-1" });
  #choices = makeElement("div", { class: "choices" });
  #dock = makeElement("button", { type: "button", part: "button", class: "dock" });
  #bar = makeElement("div", {}, this.#message, this.#choices, this.#dock);
  /** What the bar last floated for. Once dismissed, it stays in its place until there is other news. */
  #news = "";
  #verbs = "";
  /** @type {HTMLElement | null} */
  #lastField = null;

  /**
   * @param {HTMLElement} host
   * @param {(verb: string) => void} onPress
   */
  constructor(host, onPress) {
    const form = makeElement("div", {}, makeElement("slot"));
    this.#host = host;
    this.#onPress = onPress;
    this.#root = host.attachShadow({ mode: "open" });
    this.#root.append(this.#bar, form);
    addLockStyle(this.#root);
    this.guard = new FormGuard(host, form);
    this.#bar.addEventListener("pointerdown", () => this.#noteField());
    this.#dock.addEventListener("click", () => {
      this.#float(false);
      this.#message.focus({ preventScroll: true });
    });
  }

  /** @param {LockView} view */
  show({ state, text, choices = [], isUrgent = false }) {
    const hadFocus = this.#root.activeElement !== null;
    this.#noteField();
    this.#bar.className = `bar ${text ? state : "empty"}`;
    this.#bar.setAttribute("part", text ? "bar" : "");
    if (this.#message.textContent !== text) this.#message.textContent = text;
    if (this.#dock.textContent !== t("Dismiss")) this.#dock.textContent = t("Dismiss");
    if (this.#verbs !== choices.join()) {
      this.#verbs = choices.join();
      this.#choices.replaceChildren(...choices.map(([verb, label]) => {
        const button = makeElement("button", { type: "button", part: "button", "data-verb": verb }, label);
        // The second click of a double click would hit the button that has replaced this one.
        button.addEventListener("click", (event) => event.detail > 1 || this.#onPress(verb));
        return button;
      }));
      if (hadFocus) this.#message.focus();
    }
    const subject = state === "editing" ? text : state;
    const news = isUrgent ? subject : "";
    if (news !== this.#news) this.#float(isUrgent);
    this.#news = news;
    if (hadFocus && state === "editing" && choices.length === 0) this.#focusForm();
  }

  /**
   * The top layer is above every header, and a manual popover leaves the focus alone. Safari 16 has only the style.
   * @param {boolean} isFloating
   */
  #float(isFloating) {
    this.#bar.removeAttribute("popover");
    if (!isFloating || !this.#bar.isConnected) return;
    this.#bar.setAttribute("popover", "manual");
    this.#bar.showPopover?.();
  }

  #noteField() {
    const focused = /** @type {HTMLElement | null} */ (this.#host.ownerDocument.activeElement);
    if (focused !== this.#host && this.#host.contains(focused)) this.#lastField = focused;
  }

  /** She goes on where she was typing, which may be far down. */
  #focusForm() {
    if (this.#lastField?.isConnected) return this.#lastField.focus({ preventScroll: true });
    /** @type {HTMLElement | null} */
    const field = this.#host.querySelector("textarea, [contenteditable=true], input:not([type=hidden])");
    field?.focus();
  }
}
