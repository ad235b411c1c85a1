// The custom elements <byline-lock> and <byline-holder>. Their classes are made on demand, because the
// module also runs where there is no HTMLElement.

import { articleID } from "../store/selectors.js";
import { listenWithFrames } from "../support/frames.js";
import { elementForm } from "./element-form.js";
import { ContentWatcher, pressEvents } from "./form-content.js";
import { LockBar } from "./lock-bar.js";
import { LockControl } from "./lock-control.js";
import { holderView } from "./lock-view.js";
import { SubmissionGuard } from "./submissions.js";

/** @import { ElementParts } from "./lock-control.js" */
/** @import { LockView } from "./lock-view.js" */

/** These change nothing by themselves, and they begin shortcuts such as Alt+Tab. */
const modifierKeys = ["Alt", "Control", "Meta", "Shift"];

/** @type {(element: HTMLElement) => string} */
const shownArticle = (element) => articleID(element.isConnected && element.getAttribute("article") || "");

/**
 * The innermost <byline-lock> around an event's target, which may be in a shadow tree or a frame.
 * @param {Event} event
 */
function innermostLock(event) {
  const path = event.composedPath();
  const lock = path.find((node) => /** @type {Element} */ (node).localName === "byline-lock");
  return lock ?? lockAround(/** @type {Window} */ (path.at(-1)));
}

/** @type {(frame: Window) => Element | null} */
const lockAround = ({ frameElement, parent }) =>
  frameElement && (frameElement.closest("byline-lock") ?? lockAround(parent));

/** @param {ElementParts} parts */
const lockElementClass = (parts) => class extends HTMLElement {
  static observedAttributes = ["article"];
  /** @type {LockControl | null} */
  #control = null;
  #bar = new LockBar(this, (verb) => this.#control?.press(verb));
  #submissions = new SubmissionGuard(this, parts.editor, {
    article: () => shownArticle(this),
    isEditable: () => this.#bar.guard.isEditable,
    onSubmission: (isBlocked) => {
      if (isBlocked) this.#bar.forgetDismissal();
      this.#control?.noteSubmission(isBlocked);
    },
  });
  #content = new ContentWatcher(this, () => this.#mayChangeUnseen, () => this.#noteChange());
  #removal = new AbortController();

  /** Whether the editor has typed into a new article, which has no id yet. */
  #hasDraft = false;
  /** The article's count of changes when the last save began. */
  #editsInSave = 0;
  /** Whether a save began in the current task. The page may handle Ctrl+S before this element hears the key. */
  #hasJustSaved = false;

  connectedCallback() {
    const { signal } = this.#removal = new AbortController();
    listenWithFrames(this, ["input", "beforeinput", "paste", "cut"], (event) => this.#noteInput(event), signal);
    listenWithFrames(this, pressEvents, (event) => this.#notePress(event), signal);
    this.#content.watch(signal);
    parts.editor.beforeSaves(() => {
      this.#content.noteSave();
      this.#editsInSave = this.#changes?.edits ?? 0;
      this.#hasJustSaved = true;
      setTimeout(() => { this.#hasJustSaved = false; });
    }, signal);
    this.#bar.watch(signal);
    this.#submissions.watch(signal);
    parts.editor.watchFields(this, () => shownArticle(this), signal);
    this.#plan();
  }

  disconnectedCallback() {
    this.#removal.abort();
    this.#plan();
  }

  /** @type {(name: string, before: string | null, after: string | null) => void} */
  attributeChangedCallback(name, before, after) {
    // Her press may have opened another article, whose text is no change.
    if (before !== after) this.#content.forget();
    this.#plan();
  }

  get #changes() { return parts.editor.find(shownArticle(this))?.changes; }

  /** A change during a save must be noticed too, or the save would count for it. */
  get #mayChangeUnseen() {
    const changes = this.#changes;
    const staysUnsaved = changes?.state === "unsaved" && changes.hasChangeSince(this.#editsInSave);
    return this.#bar.guard.isEditable && !this.#hasDraft && !staysUnsaved;
  }

  /**
   * A rich-text editor may cancel the event, and change the text itself.
   * @param {Event} event
   */
  #noteInput(event) {
    if (innermostLock(event) === this) this.#noteChange();
  }

  /**
   * A widget may keep its text where the element cannot read it, so any press in the form may have been a change.
   * @param {Event} event
   */
  #notePress(event) {
    // The bar is in the shadow tree, so its events have this element as their target.
    const isInForm = event.target !== this && innermostLock(event) === this;
    if (!event.isTrusted || !isInForm || !this.#bar.guard.isEditable || this.#hasJustSaved) return;
    if (!modifierKeys.includes(/** @type {KeyboardEvent} */ (event).key)) this.#changes?.notePress();
  }

  #noteChange() {
    this.#hasDraft ||= this.#control === null && !shownArticle(this);
    if (this.#bar.guard.isEditable) this.#control?.noteInput();
  }

  /** Waits a moment, so that moving the element releases nothing, and the page can set `load` in any order. */
  async #plan() {
    await parts.ready;
    const article = shownArticle(this);
    if (article === this.#control?.article) return;
    this.#control?.end();
    this.#control = article ? new LockControl(article, elementForm(this), parts, this.#render) : null;
    this.#control?.begin(this.#hasDraft);
    this.#hasDraft &&= !article;
    this.#render();
  }

  #render = () => {
    // The news may be a take-over, which must not pass over her last press.
    this.#content.compare();
    // A new article has no id yet, so nobody else can have it.
    /** @type {LockView} */
    const view = this.#control?.view ?? { state: "editing", text: "" };
    const isEditable = view.state === "editing" || Boolean(view.allowsTyping);
    if (!isEditable) this.#content.forget();
    this.#bar.show(view, isEditable);
    if (this.getAttribute("state") !== view.state) this.setAttribute("state", view.state);
  };
};

/** @param {ElementParts} parts */
const holderElementClass = ({ store }) => class extends HTMLElement {
  static observedAttributes = ["article"];
  #unwatch = () => {};

  connectedCallback() {
    this.#unwatch = store.watch(this.#render);
    this.#render();
  }

  disconnectedCallback() { this.#unwatch(); }

  attributeChangedCallback() {
    if (this.isConnected) this.#render();
  }

  #render = () => {
    const { state, text } = holderView(store.state, shownArticle(this));
    if (this.textContent !== text) this.textContent = text;
    if (this.getAttribute("state") !== state) this.setAttribute("state", state);
  };
};

/** @type {ElementParts | undefined} */
let elementParts;

/** @param {ElementParts} parts */
export function defineElements(parts) {
  if (elementParts?.store === parts.store) return;
  if (customElements.get("byline-lock")) {
    throw new Error("another Byline client has defined the elements of this page; use one client for each page");
  }
  elementParts = parts;
  customElements.define("byline-lock", lockElementClass(parts));
  customElements.define("byline-holder", holderElementClass(parts));
}
