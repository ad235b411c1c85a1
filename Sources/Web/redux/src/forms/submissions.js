// Guards the submissions of the forms in a <byline-lock>, and of the form around it.
//
// A dialog such as `confirm()` pauses the page, which then does not know whether it still has the lock. A
// submission at such a moment is held back, and repeated when the daemon has answered.

import { sleep } from "../support/async.js";

/** @import { Editor } from "../locks/editor.js" */

/**
 * @typedef {object} GuardedElement
 * @property {() => string} article empty for a new one
 * @property {() => boolean} isEditable
 * @property {(isBlocked: boolean) => void} onSubmission
 */

/** @type {(form: HTMLFormElement, submitter: HTMLElement | null) => void} */
function submitAgain(form, submitter) {
  const isStillThere = submitter && Reflect.get(submitter, "form") === form;
  HTMLFormElement.prototype.requestSubmit.call(form, isStillThere ? submitter : null);
}

/**
 * Calls `listener` after the page's last handler of an event that is being captured, even if that one stops it.
 * @type {(event: Event, listener: () => void) => void}
 */
function afterHandlers(event, listener) {
  const path = event.composedPath();
  const end = new AbortController();
  for (const target of path) {
    target.addEventListener(event.type, (heard) => {
      const isLast = event.cancelBubble || target === path.at(-1);
      if (heard === event && isLast) listener();
    }, { signal: end.signal });
  }
  setTimeout(() => end.abort());
}

export class SubmissionGuard {
  #host;
  #editor;
  #element;
  /** @type {WeakSet<HTMLFormElement>} */
  #wrapped = new WeakSet();
  /** Whether the page is handling a click, a key or a submission. */
  #isInCommand = false;
  /**
   * Repeats the last submission that was held back.
   * @type {(() => void) | null}
   */
  #held = null;
  /** Whether the page's handlers have seen the current submission before. */
  #isHandled = false;

  /**
   * @param {HTMLElement} host
   * @param {Editor} editor
   * @param {GuardedElement} element
   */
  constructor(host, editor, element) {
    this.#host = host;
    this.#editor = editor;
    this.#element = element;
  }

  /** @param {AbortSignal} signal aborts when the element leaves its place in the page */
  watch(signal) {
    const root = this.#host.getRootNode();
    const capture = { capture: true, signal };
    for (const type of ["click", "keydown", "submit"]) root.addEventListener(type, () => this.#noteCommand(), capture);
    root.addEventListener("submit", (event) => this.#beforeHandlers(/** @type {SubmitEvent} */ (event)), capture);
    root.addEventListener("formdata", (event) => this.#addFields(/** @type {FormDataEvent} */ (event)), capture);
    const observer = new MutationObserver(() => this.#wrapForms());
    observer.observe(this.#host, { subtree: true, childList: true });
    signal.addEventListener("abort", () => observer.disconnect());
    this.#wrapForms();
  }

  /** @param {HTMLFormElement} form */
  #guards(form) {
    const isRelated = this.#host.contains(form) || this.#host.closest("form") === form;
    return isRelated && this.#element.article() !== "";
  }

  #noteCommand() {
    this.#isInCommand = true;
    setTimeout(() => { this.#isInCommand = false; });
  }

  /** @param {SubmitEvent} event */
  #beforeHandlers(event) {
    const form = /** @type {HTMLFormElement} */ (event.target);
    if (!this.#guards(form)) return;
    if (!this.#admit()) {
      event.preventDefault();
      event.stopImmediatePropagation();
      this.#holdBack(() => submitAgain(form, event.submitter));
    } else if (this.#isHandled) {
      event.stopImmediatePropagation();
      this.#noteSent(form, event.submitter);
    } else {
      afterHandlers(event, () => this.#afterHandlers(form, event));
    }
  }

  /** @type {(form: HTMLFormElement, event: SubmitEvent) => void} */
  #afterHandlers(form, event) {
    if (event.defaultPrevented) return;
    if (this.#admit()) return this.#noteSent(form, event.submitter);
    event.preventDefault();
    this.#holdBack(() => {
      this.#isHandled = true;
      submitAgain(form, event.submitter);
      this.#isHandled = false;
    });
  }

  #admit() {
    const isEditing = this.#host.getAttribute("state") === "editing";
    if (!isEditing || !this.#editor.permit(this.#element.article())) return false;
    this.#held = null;
    this.#element.onSubmission(false);
    return true;
  }

  /**
   * During a known outage, it is blocked at once. Leaving the page much later would surprise her.
   * @param {() => void} repeat
   */
  async #holdBack(repeat) {
    const article = this.#editor.find(this.#element.article());
    this.#held = repeat;
    const mayWait = article && this.#element.isEditable() && !article.permits.isUnavailable;
    const isSettled = mayWait && await article.settle({ verify: true });
    // The browser ignores a submission during the event of another one.
    if (isSettled) await sleep(0);
    if (this.#held !== repeat || article?.id !== this.#element.article()) return;
    if (isSettled && this.#admit()) repeat();
    else this.#element.onSubmission(true);
  }

  /** `form.submit()` fires no event that could be cancelled. */
  #wrapForms() {
    for (const form of [this.#host.closest("form"), ...this.#host.querySelectorAll("form")]) {
      // A field named "submit" hides the method.
      if (!form || this.#wrapped.has(form) || typeof form.submit !== "function") continue;
      this.#wrapped.add(form);
      const { submit } = form;
      form.submit = () => {
        if (!this.#guards(form)) return submit.call(form);
        if (!this.#admit()) return void this.#holdBack(() => form.submit());
        this.#noteSent(form, null);
        submit.call(form);
      };
    }
  }

  /** @type {(form: HTMLFormElement, submitter: HTMLElement | null) => void} */
  #noteSent(form, submitter) {
    const isLeaving = this.#editor.visit.noteSubmission(form, submitter);
    if (isLeaving) this.#editor.setUnsaved(this.#element.article(), false);
  }

  /** @param {FormDataEvent} event */
  #addFields({ target, formData }) {
    if (!this.#host.hasAttribute("fields") || !this.#guards(/** @type {HTMLFormElement} */ (target))) return;
    this.#editor.inspectForms();
    // A handler that sends the data itself after a dialog cannot be held back, so the server decides.
    const permit = this.#editor.find(this.#element.article())?.permits.request({ ignoresPause: this.#isInCommand });
    if (!permit) return;
    const { revision, ...fields } = permit;
    for (const [name, value] of Object.entries({ ...fields, base: revision ?? "" })) {
      formData.set(`byline_${name}`, String(value));
    }
  }
}
