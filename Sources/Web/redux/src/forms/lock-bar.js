// The inside of <byline-lock>: a bar with a message and buttons, above the page's form.

import { t } from "../support/language.js";
import { FormFocus } from "./form-focus.js";
import { FormGuard } from "./form-guard.js";

/** @import { LockView } from "./lock-view.js" */

/** Milliseconds between two looks at whether the bar is in sight. */
const sightPeriod = 400;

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
.bar[popover][data-low] { inset: auto auto 0.5em 0.5em; }
.bar[popover].brief { animation: appear 0.7s step-end; }
@keyframes appear { from { visibility: hidden; } }
.bar:not([popover]) .placing { display: none; }
.placing { margin-inline-start: auto; }
.placing button { padding-inline: 0.5em; border-color: transparent; }
p { flex: 1 1 18em; margin: 0; overflow-wrap: anywhere; outline: none; }
.choices { display: flex; flex-wrap: wrap; gap: 0.5em; }
button {
  padding: 0.35em 0.9em; border: 1px solid; border-radius: 0.3em; background: none; color: inherit; font: inherit;
  cursor: pointer;
}
button:hover { background: rgb(128 128 128 / 0.2); }
/* An opacity or a filter would put a dialog of the form under its own backdrop. */
.readOnly {
  outline: 2px dashed rgb(128 128 128 / 0.7); outline-offset: 2px;
  background: repeating-linear-gradient(135deg, rgb(128 128 128 / 0.08) 0 8px, transparent 8px 16px);
}`;

/** @type {(tag: string, attributes?: Record<string, string>, ...children: (Node | string)[]) => HTMLElement} */
function makeElement(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children);
  return element;
}

/** @type {(element: HTMLElement, text: string) => void} */
function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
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
  #move = makeElement("button", { type: "button", part: "button" });
  #dismiss = makeElement("button", { type: "button", part: "button" });
  #placing = makeElement("div", { class: "placing" }, this.#move, this.#dismiss);
  #bar = makeElement("div", {}, this.#message, this.#choices, this.#placing);
  #form = makeElement("div", {}, makeElement("slot"));
  #focus;
  /** What the bar is about. Once dismissed, it stays in its place until there is other news. */
  #news = "";
  #isDismissed = false;
  #isUrgent = false;
  #verbs = "";

  /**
   * @param {HTMLElement} host
   * @param {(verb: string) => void} onPress
   */
  constructor(host, onPress) {
    this.#host = host;
    this.#onPress = onPress;
    this.#focus = new FormFocus(host);
    this.#root = host.attachShadow({ mode: "open" });
    this.#root.append(this.#bar, this.#form);
    addLockStyle(this.#root);
    this.guard = new FormGuard(host, this.#form);
    this.#bar.addEventListener("pointerdown", () => this.#focus.note());
    // The focus stays where she is typing.
    this.#placing.addEventListener("mousedown", (event) => event.preventDefault());
    this.#move.addEventListener("click", () => this.#bar.toggleAttribute("data-low"));
    this.#dismiss.addEventListener("click", () => {
      if (this.#root.activeElement) this.#message.focus({ preventScroll: true });
      this.#isDismissed = true;
      this.#bar.removeAttribute("popover");
    });
  }

  /**
   * No event tells when an editor comes to cover the bar.
   * @param {AbortSignal} signal
   */
  watch(signal) {
    const timer = setInterval(() => this.#floatIfHidden(), sightPeriod);
    signal.addEventListener("abort", () => clearInterval(timer));
  }

  forgetDismissal() { this.#isDismissed = false; }

  /**
   * @param {LockView} view
   * @param {boolean} isEditable
   */
  show({ state, text, choices = [], isUrgent = false, isBrief = false }, isEditable) {
    const hadFocus = this.#root.activeElement !== null;
    const isUnlocking = isEditable && !this.guard.isEditable;
    this.#focus.note();
    this.guard.set(isEditable);
    this.#form.classList.toggle("readOnly", !isEditable);
    this.#bar.className = `bar ${text ? state : "empty"}`;
    this.#bar.classList.toggle("brief", isBrief);
    this.#bar.setAttribute("part", text ? "bar" : "");
    setText(this.#message, text);
    setText(this.#move, t("Move"));
    setText(this.#dismiss, t("Dismiss"));
    if (this.#verbs !== choices.join()) {
      this.#showChoices(choices);
      if (hadFocus) this.#message.focus();
    }
    const news = `${isUrgent} ${state === "editing" ? text : state}`;
    if (news !== this.#news) {
      this.#news = news;
      this.#isDismissed = false;
      this.#bar.removeAttribute("popover");
    }
    this.#isUrgent = isUrgent;
    if (isUrgent && !this.#host.hasAttribute("inline")) this.#float();
    else if (isUrgent || choices.length > 0) this.#floatIfHidden();
    if (hadFocus && isEditable && choices.length === 0) this.#focus.enter();
    else if (isUnlocking) this.#focus.restore();
  }

  /** @param {[verb: string, label: string][]} choices */
  #showChoices(choices) {
    this.#verbs = choices.join();
    this.#choices.replaceChildren(...choices.map(([verb, label]) => {
      const button = makeElement("button", { type: "button", part: "button", "data-verb": verb }, label);
      // The second click of a double click would hit the button that has replaced this one.
      button.addEventListener("click", (event) => event.detail > 1 || this.#onPress(verb));
      return button;
    }));
  }

  get #mayFloat() { return this.#bar.isConnected && !this.#isDismissed && !this.#bar.hasAttribute("popover"); }

  /** She must see urgent news, and why she cannot type. */
  #floatIfHidden() {
    const mustBeSeen = this.#isUrgent || !this.guard.isEditable;
    if (mustBeSeen && this.#mayFloat && this.#sight() !== "clear") this.#float();
  }

  /** The top layer is above every header, and a manual popover leaves the focus alone. Safari 16 has only the style. */
  #float() {
    if (!this.#mayFloat) return;
    // She could not find it again under an editor that fills the window.
    this.#dismiss.hidden = this.#sight() === "covered";
    this.#bar.setAttribute("popover", "manual");
    this.#bar.showPopover?.();
  }

  /** Whether the bar can be seen in its place above the form. One that is not displayed at all counts as clear. */
  #sight() {
    const boxes = [this.#message, ...this.#choices.children].map((part) => part.getBoundingClientRect());
    if (boxes[0].width === 0) return "clear";
    const hits = boxes.flatMap(({ x, y, width, height }) =>
      [0.1, 0.9].map((share) => this.#root.elementFromPoint(x + width * share, y + height / 2)));
    if (hits.includes(null)) return "outside";
    return hits.every((hit) => this.#bar.contains(hit)) ? "clear" : "covered";
  }
}
