// Keeps an editor from changing a form. Inert text cannot be selected, so a form that may have her own text
// is only made read-only.

import { frameDocuments, watchFrames } from "./frames.js";

/** @typedef {"editable" | "readOnly" | "inert"} FormMode */

/** These change a text or press a control. */
const changingEvents = ["beforeinput", "paste", "cut", "drop", "click"];

/** Rich-text editors act on these themselves. The browser still selects and copies. */
const steeringEvents = [
  "focus", "keydown", "keypress", "mousedown", "pointerdown", "copy", "compositionstart", "compositionend",
];

const choiceControls = "button, select, input:is([type=checkbox], [type=radio], [type=range], [type=color], [type=file])";

/** These only show another part of the form. */
const revealingControls = "summary, [role=tab], [data-toggle=tab], [data-bs-toggle=tab], "
  + "[aria-expanded][aria-controls]:not([aria-haspopup], [role=combobox], input)";

const richTexts = "[contenteditable]:not([contenteditable=false])";

/** It draws only the visible lines, so the browser cannot select its text. */
const drawnTexts = ".CodeMirror, .cm-editor";

/** CKEditor and TinyMCE put their balloons and menus outside the form. */
const outerToolbars = ".ck-body-wrapper, .cke_float, .cke_dialog, .tox-tinymce-aux, .tox-tinymce-inline";

/** @type {(event: KeyboardEvent, letter: string) => boolean} */
function isShortcut({ ctrlKey, metaKey, altKey, shiftKey, keyCode }, letter) {
  // Unlike `key`, the code is the same in a Greek or Cyrillic layout.
  const isLetter = keyCode === letter.charCodeAt(0) && !altKey && !shiftKey;
  return isLetter && ctrlKey !== metaKey;
}

/** @param {Element} target */
function reveals(target) {
  const section = target.closest("a[href^='#']")?.getAttribute("href")?.slice(1);
  if (section && target.ownerDocument.getElementById(section)) return true;
  return target.closest(revealingControls) !== null;
}

/**
 * Whether the page's own handlers are needed to show, select or copy text.
 * @param {Event} event
 */
function onlyReads(event) {
  const target = /** @type {Element} */ (event.target);
  if (target.nodeType !== Node.ELEMENT_NODE) return event.type === "focus";
  const isDrawn = target.closest(drawnTexts) !== null;
  // CKEditor would draw its attributes again, and so lose the focus.
  if (event.type === "focus") return isDrawn || !target.matches("[contenteditable]");
  if (event.type === "copy") return isDrawn;
  if (event.type === "click") return reveals(target);
  if (event.type === "mousedown" || event.type === "pointerdown") return isDrawn || reveals(target);
  if (event.type !== "keydown") return false;
  const press = /** @type {KeyboardEvent} */ (event);
  if (isShortcut(press, "A") || isShortcut(press, "C")) return isDrawn;
  const isMovement = /^(Arrow|Page|Home|End)/.test(press.key) && !press.altKey && !press.ctrlKey && !press.metaKey;
  if (reveals(target)) return isMovement || ["Enter", " "].includes(press.key);
  return isMovement && isDrawn;
}

/** @param {Event} event */
function blockChange(event) {
  if (onlyReads(event)) return;
  event.stopImmediatePropagation();
  if (changingEvents.includes(event.type)) event.preventDefault();
  if (event.type === "keydown") selectRichText(/** @type {KeyboardEvent} */ (event));
}

/**
 * Leaves a toolbar alone if it may serve another text of the page. Escape still closes a dialog.
 * @param {Event} event
 */
function blockOuterToolbar(event) {
  const isInToolbar = event.target instanceof Element && event.target.closest(outerToolbars);
  if (!isInToolbar || /** @type {KeyboardEvent} */ (event).key === "Escape") return;
  if (![document, ...frameDocuments(document)].some((page) => page.querySelector(richTexts))) blockChange(event);
}

/**
 * Without `contenteditable`, the browser would select the whole page.
 * @param {KeyboardEvent} event
 */
function selectRichText(event) {
  const text = /** @type {Element} */ (event.target);
  if (!isShortcut(event, "A") || !text.matches("[contenteditable]")) return;
  event.preventDefault();
  text.ownerDocument.getSelection()?.selectAllChildren(text);
}

/**
 * Sets an attribute until the signal aborts.
 * @type {(element: Element, name: string, value: string, signal: AbortSignal) => void}
 */
function overrideAttribute(element, name, value, signal) {
  const before = element.getAttribute(name);
  if (before === value) return;
  element.setAttribute(name, value);
  signal.addEventListener("abort", () => (before === null ? element.removeAttribute(name) : element.setAttribute(name, before)));
}

/** @type {(root: ParentNode, signal: AbortSignal) => void} */
function makeReadOnly(root, signal) {
  // After Back, Chromium puts her words back when the page has loaded, but not into a read-only field.
  const fields = document.readyState === "complete" ? root.querySelectorAll("input, textarea") : [];
  for (const field of fields) overrideAttribute(field, "readonly", "", signal);
  for (const control of root.querySelectorAll(choiceControls)) {
    if (!control.matches(revealingControls)) overrideAttribute(control, "inert", "", signal);
  }
  // The input of a dead key or an input method cannot be cancelled.
  for (const text of root.querySelectorAll(richTexts)) {
    // It keeps the focus only if it has one of the two attributes at every moment.
    const needsIndex = !text.hasAttribute("tabindex");
    if (needsIndex) text.setAttribute("tabindex", "0");
    overrideAttribute(text, "contenteditable", "false", signal);
    if (needsIndex) signal.addEventListener("abort", () => text.removeAttribute("tabindex"));
  }
}

/** @type {(target: EventTarget | null, signal: AbortSignal, block?: (event: Event) => void) => void} */
function blockChanges(target, signal, block = blockChange) {
  for (const type of [...changingEvents, ...steeringEvents]) {
    target?.addEventListener(type, block, { capture: true, signal });
  }
}

export class FormGuard {
  #host;
  #wrapper;
  #mode = "";
  /** Undoes the mode. */
  #modeEnd = new AbortController();

  /**
   * @param {HTMLElement} host has the form's elements
   * @param {HTMLElement} wrapper surrounds their slot
   */
  constructor(host, wrapper) {
    this.#host = host;
    this.#wrapper = wrapper;
  }

  get isEditable() { return this.#mode === "editable"; }

  /** @param {FormMode} mode */
  set(mode) {
    if (mode === this.#mode) return;
    this.#mode = mode;
    this.#wrapper.inert = mode === "inert";
    this.#wrapper.className = mode;
    this.#modeEnd.abort();
    if (mode === "editable") return;
    const { signal } = this.#modeEnd = new AbortController();
    // An editor may start, or draw itself again, while the form is locked.
    const observer = new MutationObserver(() => lock());
    const lock = () => {
      if (mode === "readOnly") makeReadOnly(this.#host, signal);
      const frames = frameDocuments(this.#host);
      for (const frame of frames) this.#lockFrame(frame, signal);
      for (const root of [this.#host, ...frames]) {
        observer.observe(root, { subtree: true, childList: true, attributeFilter: ["contenteditable"] });
      }
    };
    signal.addEventListener("abort", () => observer.disconnect());
    if (mode === "readOnly") {
      blockChanges(this.#wrapper, signal);
      blockChanges(document, signal, blockOuterToolbar);
    }
    addEventListener("pageshow", lock, { signal });
    watchFrames(this.#host, lock, signal);
    lock();
  }

  /** @type {(frame: Document, signal: AbortSignal) => void} */
  #lockFrame(frame, signal) {
    blockChanges(frame.defaultView, signal);
    // A frame in an inert form can still take the focus by itself.
    if (this.#mode === "readOnly") makeReadOnly(frame, signal);
    else if (frame.documentElement) overrideAttribute(frame.documentElement, "inert", "", signal);
    if (frame.designMode !== "on") return;
    frame.designMode = "off";
    signal.addEventListener("abort", () => { frame.designMode = "on"; });
  }
}
