// Tells the events that only show, select or copy a form's text from those that may change it.

/** These only show another part of the form, or close a dialog that covers it. */
export const revealingControls = "summary, [role=tab], [data-toggle=tab], [data-bs-toggle=tab], "
  + "[aria-expanded][aria-controls]:not([aria-haspopup], [role=combobox], input), "
  + "[data-dismiss=modal], [data-bs-dismiss=modal]";

export const richTexts = "[contenteditable]:not([contenteditable=false])";

/** It draws only the visible lines, so the browser cannot select its text. */
const drawnTexts = ".CodeMirror, .cm-editor";

const dialogs = "dialog, [role=dialog], [role=alertdialog], .modal";

/**
 * A field named "matches" hides the method of its form.
 * @type {(node: EventTarget, selector: string) => node is Element}
 */
export const isMatch = (node, selector) =>
  /** @type {Node} */ (node).nodeType === Node.ELEMENT_NODE && Element.prototype.matches.call(node, selector);

/**
 * Unlike `closest`, it looks into shadow trees.
 * @type {(event: Event, selector: string) => Element | undefined}
 */
const aroundTarget = (event, selector) => event.composedPath().find((node) => isMatch(node, selector));

/** @type {(event: KeyboardEvent, letter: string) => boolean} */
export function isShortcut({ ctrlKey, metaKey, altKey, shiftKey, keyCode }, letter) {
  // Unlike `key`, the code is the same in a Greek or Cyrillic layout.
  const isLetter = keyCode === letter.charCodeAt(0) && !altKey && !shiftKey;
  return isLetter && ctrlKey !== metaKey;
}

/**
 * A link counts only if it leads to a section of the page, because another one may delete the article.
 * @param {Event} event
 */
function reveals(event) {
  const link = aroundTarget(event, "a[href^='#']");
  const section = link?.getAttribute("href")?.slice(1);
  if (section && link?.ownerDocument.getElementById(section)) return true;
  return aroundTarget(event, revealingControls) !== undefined;
}

/** @type {(press: KeyboardEvent, isDrawn: boolean) => boolean} */
function isReadingKey(press, isDrawn) {
  // Elsewhere, it may put back an earlier value.
  if (press.key === "Escape") return aroundTarget(press, dialogs) !== undefined;
  if (isShortcut(press, "A") || isShortcut(press, "C")) return isDrawn;
  const isMovement = /^(Arrow|Page|Home|End)/.test(press.key) && !press.altKey && !press.ctrlKey && !press.metaKey;
  if (reveals(press)) return isMovement || ["Enter", " "].includes(press.key);
  return isMovement && isDrawn;
}

/**
 * Whether the page's own handlers are needed to show, select or copy text.
 * @param {Event} event
 */
export function onlyReads(event) {
  const isDrawn = aroundTarget(event, drawnTexts) !== undefined;
  switch (event.type) {
    // CKEditor would draw its attributes again, and so lose the focus.
    case "focus": return isDrawn || !isMatch(event.composedPath()[0], "[contenteditable]");
    case "copy": case "contextmenu": return isDrawn;
    case "click": return reveals(event);
    case "mousedown": case "pointerdown": case "touchstart": return isDrawn || reveals(event);
    case "keydown": return isReadingKey(/** @type {KeyboardEvent} */ (event), isDrawn);
    default: return false;
  }
}
