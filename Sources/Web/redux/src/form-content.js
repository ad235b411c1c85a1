// Notices the changes of a form that fire no input event, such as Backspace in CodeMirror 5, a button of a rich-text
// editor, or a choice in Select2. It notes the form's content at each press, and compares it after the release.
//
// The content is the fields in their order, CodeMirror's value, and the text and markup of each editable region.

import { isVisible } from "./form-fields.js";
import { isMatch, onlyReads, richTexts } from "./form-reading.js";
import { innerRoot, listenWithFrames } from "./frames.js";

/** @typedef {(string | null)[]} Content null stands for a value that says nothing */

/** Milliseconds after a release within which the page has made its change. */
const changeDelay = 300;

/** A screen reader may send a click alone. */
const pressEvents = ["keydown", "pointerdown", "drop", "click"];

/** A drag begins with `pointercancel`, so that is no release. */
const releaseEvents = ["keyup", "pointerup", "touchend", "dragend", "contextmenu", "drop", "click"];

/** The fields of a toolbar follow the cursor, and CodeMirror 6 has only its visible lines in the page. */
const foreignParts = "byline-lock, [role=toolbar], .cm-editor";

/** An inner lock, and what TinyMCE and CKEditor put into the text for the cursor, a selection or a handle. */
const notInText = "byline-lock, [data-mce-bogus=all], [data-cke-temp], [data-cke-magic-line], br[type=_moz], "
  + "[data-cke-filler], .ck-reset_all, .ck-fake-selection-container";

/** Classes and other attributes also change with the selection. */
const contentAttributes = ["href", "src", "alt", "style", "width", "height"];

/** Editors use these characters to give the cursor a place. */
const cursorFillers = /[\u200b\u2060\ufeff]/g;

/** @param {Node} parent */
function markupOf(parent) {
  let markup = "";
  for (let node = parent.firstChild; node; node = node.nextSibling) {
    const { nodeType } = node;
    if (nodeType === Node.TEXT_NODE) markup += node.nodeValue;
    else if (nodeType === Node.ELEMENT_NODE) markup += elementMarkup(/** @type {Element} */ (node));
  }
  return markup;
}

/** @type {(element: Element) => string} */
function elementMarkup(element) {
  let tag = element.localName;
  if (element.hasAttributes()) {
    if (element.matches(notInText)) return "";
    for (const name of element.getAttributeNames()) {
      // TinyMCE's wrapper around the cursor.
      if (name === "data-mce-bogus") return markupOf(element);
      if (contentAttributes.includes(name)) tag += ` ${name}=${element.getAttribute(name)}`;
    }
  }
  return tag === "span" ? markupOf(element) : `<${tag}>${markupOf(element)}</>`;
}

/** @param {HTMLInputElement & HTMLSelectElement} field */
function valueOfField(field) {
  // An editor copies its text into a hidden textarea whenever it likes.
  if (field.localName === "textarea" && !isVisible(field)) return null;
  if (field.localName === "select") return JSON.stringify([...field.selectedOptions].map(({ value }) => value));
  return ["checkbox", "radio"].includes(field.type) ? String(field.checked) : field.value;
}

/** @type {(parent: Node, content?: Content) => Content} */
function contentOf(parent, content = []) {
  for (let node = parent.firstChild; node; node = node.nextSibling) {
    if (node.nodeType !== Node.ELEMENT_NODE || isMatch(node, foreignParts)) continue;
    const element = /** @type {any} */ (node);
    if (element.CodeMirror?.getValue) {
      content.push(element.CodeMirror.getValue());
    } else if (isMatch(element, "input:not([type=button], [type=submit]), textarea, select")) {
      content.push(valueOfField(/** @type {any} */ (element)));
    } else if (isMatch(element, richTexts) || element.ownerDocument.designMode === "on") {
      content.push(markupOf(element).replace(cursorFillers, ""));
    } else {
      const inner = innerRoot(element);
      if (inner) contentOf(inner, content);
      contentOf(element, content);
    }
  }
  return content;
}

/** @type {(one: Content, other: Content) => boolean} */
const isSameContent = (one, other) => one.length === other.length
  && one.every((value, index) => value === other[index] || value === null || other[index] === null);

export class ContentWatcher {
  #host;
  #isNeeded;
  #onChange;
  /**
   * The content at the last press; null when that press is over.
   * @type {Content | null}
   */
  #noted = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #isPointerDown = false;

  /**
   * @param {HTMLElement} host a <byline-lock>
   * @param {() => boolean} isNeeded whether the form is editable, and a change would be news
   * @param {() => void} onChange
   */
  constructor(host, isNeeded, onChange) {
    this.#host = host;
    this.#isNeeded = isNeeded;
    this.#onChange = onChange;
  }

  /** @param {AbortSignal} signal aborts when the element leaves its place in the page */
  watch(signal) {
    const page = this.#host.ownerDocument;
    // Menus are outside the form.
    listenWithFrames(page, pressEvents, (event) => this.#press(event), signal);
    listenWithFrames(page, releaseEvents, () => this.#release(), signal);
    // A list may move an item during its drag, whose end then need not reach the page.
    listenWithFrames(page, ["dragenter"], () => this.#afterDelay(() => this.compare()), signal);
    // The release of Alt+Tab goes to another window.
    page.defaultView?.addEventListener("blur", () => page.hasFocus() || this.#release(), { signal });
    signal.addEventListener("abort", () => this.forget());
  }

  /** Reports now what the current press has changed so far. */
  compare() {
    const before = this.#noted;
    if (!before || !this.#isNeeded()) return this.forget();
    this.#noted = contentOf(this.#host);
    if (!isSameContent(before, this.#noted)) this.#onChange();
  }

  /** The press that saves may then put the new revision into a hidden field, which is no change. */
  noteSave() {
    this.compare();
    if (!this.#isPointerDown) this.forget();
  }

  forget() {
    clearTimeout(this.#timer);
    this.#noted = null;
  }

  /** @param {Event} event */
  #press(event) {
    if (!event.isTrusted || event.type === "click" && this.#noted) return;
    clearTimeout(this.#timer);
    this.#isPointerDown = event.type === "pointerdown";
    this.compare();
    // A tab may load its fields only when it is shown.
    if (!this.#isNeeded() || onlyReads(event)) this.forget();
    else this.#noted ??= contentOf(this.#host);
  }

  #release() {
    this.#isPointerDown = false;
    this.#afterDelay(() => {
      this.compare();
      this.forget();
    });
  }

  /** @param {() => void} step */
  #afterDelay(step) {
    if (!this.#noted) return;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(step, changeDelay);
  }
}
