// Keeps an editor from changing a form, while she can still read, search and copy its text.

import { innerRoot, innerRoots, isDocument, watchFrames } from "../support/frames.js";
import { isMatch, isShortcut, onlyReads, revealingControls, richTexts } from "./form-reading.js";

/** These change a text, move a part of the form, or press a control. */
const changingEvents = ["beforeinput", "paste", "cut", "dragstart", "drop", "click", "auxclick"];

/** Rich-text editors act on these themselves. The browser still selects and copies. */
const steeringEvents = [
  "focus", "keydown", "keypress", "mousedown", "pointerdown", "touchstart", "dblclick", "contextmenu", "copy",
  "compositionstart", "compositionend",
];

const choiceControls = "button, select, input:is([type=checkbox], [type=radio], [type=range], [type=color], [type=file])";

/** CKEditor and TinyMCE put their balloons and menus outside the form. */
const outerToolbars = ".ck-body-wrapper, .cke_float, .cke_dialog, .tox-tinymce-aux, .tox-tinymce-inline";

/** The value of the guard's `readonly` and `inert`. It tells them from the page's own, also in a copy of a field. */
const guardMark = "byline-lock";

/** @param {Event} event */
function blockChange(event) {
  // The page's script may click a checkbox while it loads the text.
  if (!event.isTrusted || onlyReads(event)) return;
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
  if (![document, ...innerRoots(document)].some((root) => root.querySelector(richTexts))) blockChange(event);
}

/**
 * Without `contenteditable`, the browser would select the whole page.
 * @param {KeyboardEvent} event
 */
function selectRichText(event) {
  const [text] = event.composedPath();
  if (!isShortcut(event, "A") || !isMatch(text, "[contenteditable]")) return;
  event.preventDefault();
  text.ownerDocument.getSelection()?.selectAllChildren(text);
}

/** @type {(target: EventTarget | null, signal: AbortSignal, block?: (event: Event) => void) => void} */
function blockChanges(target, signal, block = blockChange) {
  for (const type of [...changingEvents, ...steeringEvents]) {
    target?.addEventListener(type, block, { capture: true, signal });
  }
}

/** @type {(element: Element, name: string) => void} */
function removeMark(element, name) {
  if (element.getAttribute(name) === guardMark) element.removeAttribute(name);
}

/**
 * TinyMCE disables its toolbar while the text is not editable, and looks again only when the cursor moves.
 * @param {HTMLElement} host
 */
function enableToolbars(host) {
  for (const editor of Reflect.get(globalThis, "tinymce")?.get?.() ?? []) {
    if (host.contains(editor.getElement())) editor.nodeChanged();
  }
}

/** One period in which a form is read-only. */
class ReadOnlyPeriod {
  #host;
  #end = new AbortController();
  /** @type {Record<"readonly" | "inert", Set<Element>>} */
  #marked = { readonly: new Set(), inert: new Set() };
  /** An editor may start, or draw itself again, while the form is locked. */
  #observer = new MutationObserver(() => this.#lock());

  /**
   * @param {HTMLElement} host
   * @param {HTMLElement} wrapper
   */
  constructor(host, wrapper) {
    this.#host = host;
    const { signal } = this.#end;
    blockChanges(wrapper, signal);
    blockChanges(document, signal, blockOuterToolbar);
    addEventListener("pageshow", () => this.#lock(), { signal });
    // No observer reports that an element has got a shadow root.
    wrapper.addEventListener("focusin", () => this.#lock(), { capture: true, signal });
    watchFrames(host, () => this.#lock(), signal);
  }

  end() {
    // `load` may just have copied a marked field.
    this.#lock();
    this.#observer.disconnect();
    this.#end.abort();
    for (const [name, elements] of Object.entries(this.#marked)) {
      for (const element of elements) removeMark(element, name);
    }
    // An error in the page's handlers must not keep the form locked.
    queueMicrotask(() => enableToolbars(this.#host));
  }

  #lock() {
    for (const root of [this.#host, ...innerRoots(this.#host)]) {
      this.#observer.observe(root, {
        subtree: true, childList: true, attributeFilter: ["contenteditable", "readonly", "inert"],
      });
      if (isDocument(root)) this.#lockFrame(root);
      // After Back, Chromium puts her words back when the page has loaded, but not into a read-only field.
      const fields = document.readyState === "complete" ? root.querySelectorAll("input, textarea") : [];
      for (const field of fields) this.#lockField(/** @type {HTMLElement} */ (field));
      for (const control of root.querySelectorAll(choiceControls)) {
        if (!control.matches(revealingControls)) this.#mark(control, "inert");
      }
      for (const frame of root.querySelectorAll("iframe")) if (!innerRoot(frame)) this.#lockForeignFrame(frame);
      for (const text of root.querySelectorAll(richTexts)) this.#lockRichText(text);
    }
    this.#observer.takeRecords();
  }

  /**
   * CKEditor 4 hides its textarea when it starts, and stays read-only if that is.
   * @param {HTMLElement} field
   */
  #lockField(field) {
    this.#observer.observe(field, { attributeFilter: ["style"] });
    if (field.style.visibility === "hidden") removeMark(field, "readonly");
    else this.#mark(field, "readonly");
  }

  /** @type {(element: Element, name: "readonly" | "inert") => void} */
  #mark(element, name) {
    if (!element.hasAttribute(name)) element.setAttribute(name, guardMark);
    this.#marked[name].add(element);
  }

  /**
   * The input of a dead key or an input method cannot be cancelled.
   * @param {Element} text
   */
  #lockRichText(text) {
    const before = text.getAttribute("contenteditable") ?? "";
    // It keeps the focus only if it has one of the two attributes at every moment.
    const needsIndex = !text.hasAttribute("tabindex");
    if (needsIndex) text.setAttribute("tabindex", "0");
    text.setAttribute("contenteditable", "false");
    this.#end.signal.addEventListener("abort", () => {
      text.setAttribute("contenteditable", before);
      if (needsIndex) text.removeAttribute("tabindex");
    });
  }

  /**
   * Its events cannot be blocked.
   * @param {HTMLIFrameElement} frame
   */
  #lockForeignFrame(frame) {
    // Chromium leaves the focus in a frame that becomes inert.
    frame.blur();
    this.#mark(frame, "inert");
  }

  /** @param {Document} frame */
  #lockFrame(frame) {
    const { signal } = this.#end;
    blockChanges(frame.defaultView, signal);
    if (frame.designMode !== "on") return;
    frame.designMode = "off";
    signal.addEventListener("abort", () => { frame.designMode = "on"; });
  }
}

export class FormGuard {
  isEditable = false;
  #host;
  #wrapper;
  /** @type {ReadOnlyPeriod | null} */
  #period = null;

  /**
   * @param {HTMLElement} host has the form's elements
   * @param {HTMLElement} wrapper surrounds their slot
   */
  constructor(host, wrapper) {
    this.#host = host;
    this.#wrapper = wrapper;
  }

  /** @param {boolean} isEditable */
  set(isEditable) {
    this.isEditable = isEditable;
    if (isEditable) this.#period?.end();
    this.#period = isEditable ? null : this.#period ?? new ReadOnlyPeriod(this.#host, this.#wrapper);
  }
}
