// Guards the submissions of the forms in a <byline-lock>, and of the form around it.

/** @import { Editor } from "./editor.js" */

export class SubmissionGuard {
  #host;
  #editor;
  #article;
  /** @type {WeakSet<HTMLFormElement>} */
  #wrapped = new WeakSet();

  /**
   * @param {HTMLElement} host
   * @param {Editor} editor
   * @param {() => string} article empty for a new one
   */
  constructor(host, editor, article) {
    this.#host = host;
    this.#editor = editor;
    this.#article = article;
  }

  /** @param {AbortSignal} signal aborts when the element leaves its place in the page */
  watch(signal) {
    const root = this.#host.getRootNode();
    const capture = { capture: true, signal };
    root.addEventListener("submit", (event) => {
      if (this.#admits(/** @type {HTMLFormElement} */ (event.target))) return;
      event.preventDefault();
      event.stopImmediatePropagation();
    }, capture);
    root.addEventListener("submit", (event) => {
      const { target, submitter, defaultPrevented } = /** @type {SubmitEvent} */ (event);
      if (!defaultPrevented) this.#noteSent(/** @type {HTMLFormElement} */ (target), submitter);
    }, { signal });
    root.addEventListener("formdata", (event) => this.#addFields(/** @type {FormDataEvent} */ (event)), capture);
    const observer = new MutationObserver(() => this.#wrapForms());
    observer.observe(this.#host, { subtree: true, childList: true });
    signal.addEventListener("abort", () => observer.disconnect());
    this.#wrapForms();
  }

  /** @param {HTMLFormElement} form */
  #guards(form) {
    const isRelated = this.#host.contains(form) || this.#host.closest("form") === form;
    return isRelated && this.#article() !== "";
  }

  /** @param {HTMLFormElement} form */
  #admits(form) {
    if (!this.#guards(form)) return true;
    return this.#host.getAttribute("state") === "editing" && this.#editor.permit(this.#article()) !== null;
  }

  /** `form.submit()` fires no event that could be cancelled. */
  #wrapForms() {
    for (const form of [this.#host.closest("form"), ...this.#host.querySelectorAll("form")]) {
      // A field named "submit" hides the method.
      if (!form || this.#wrapped.has(form) || typeof form.submit !== "function") continue;
      this.#wrapped.add(form);
      const { submit } = form;
      form.submit = () => {
        if (!this.#admits(form)) return;
        this.#noteSent(form, null);
        submit.call(form);
      };
    }
  }

  /** @type {(form: HTMLFormElement, submitter: HTMLElement | null) => void} */
  #noteSent(form, submitter) {
    const isLeaving = this.#guards(form) && this.#editor.visit.noteSubmission(form, submitter);
    if (isLeaving && this.#host.hasAttribute("fields")) this.#editor.setUnsaved(this.#article(), false);
  }

  /** @param {FormDataEvent} event */
  #addFields({ target, formData }) {
    if (!this.#host.hasAttribute("fields") || !this.#guards(/** @type {HTMLFormElement} */ (target))) return;
    const permit = this.#editor.permit(this.#article());
    if (!permit) return;
    formData.set("byline_token", String(permit.token));
    formData.set("byline_claim", permit.claim);
    formData.set("byline_base", permit.revision ?? "");
  }
}
