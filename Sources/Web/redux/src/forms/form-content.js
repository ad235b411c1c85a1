// Notices the changes of a form that fire no input event, such as Backspace in CodeMirror, a button of a rich-text
// editor, or a choice in Select2. It notes the form's content at each press, and compares it after the release.
//
// The content is the fields in their order, the document of each code editor, and the text and markup of each
// editable region.

import { isVisible } from "../locks/form-fields.js";
import { innerRoot, listenWithFrames } from "../support/frames.js";
import { isMatch, onlyReads, richTexts } from "./form-reading.js";

/** @typedef {(string | null)[]} Content null stands for a value that says nothing */

/** Milliseconds after a release within which the page has made its change. */
const changeDelay = 300;

/** A screen reader may send a click alone. */
export const pressEvents = ["keydown", "pointerdown", "drop", "click"];

/** A drag begins with `pointercancel`, so that is no release. */
const releaseEvents = ["keyup", "pointerup", "touchend", "dragend", "contextmenu", "drop", "click"];

/** The fields of a toolbar follow the cursor. */
const foreignParts = "byline-lock, [role=toolbar]";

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

/**
 * CodeMirror and Ace have only their visible lines in the page, so their documents must be read instead.
 * @param {any} element
 * @returns {string | null | undefined} undefined if the element is not a code editor
 */
function valueOfCodeEditor(element) {
  if (isMatch(element, ".CodeMirror")) return Reflect.get(element, "CodeMirror")?.getValue();
  if (isMatch(element, ".ace_editor")) return Reflect.get(element, "env")?.editor?.getValue() ?? null;
  if (!isMatch(element, ".cm-editor")) return undefined;
  // CodeMirror 6's `EditorView.findFromDOM` is out of reach in the page's bundle. It reads one of these properties.
  const { cmTile, cmView } = /** @type {any} */ (element.querySelector(".cm-content")) ?? {};
  return (cmTile ?? cmView)?.view?.state.doc.toString() ?? null;
}

/** @type {(parent: Node, content?: Content) => Content} */
function contentOf(parent, content = []) {
  for (let node = parent.firstChild; node; node = node.nextSibling) {
    if (node.nodeType !== Node.ELEMENT_NODE || isMatch(node, foreignParts)) continue;
    const element = /** @type {any} */ (node);
    const code = valueOfCodeEditor(element);
    if (code !== undefined) {
      content.push(code);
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
