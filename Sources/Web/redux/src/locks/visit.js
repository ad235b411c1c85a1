// How the browser came to this page. It does not reveal a request's method, so the page before leaves a note.

import { Records } from "../support/records.js";

/**
 * @typedef {object} Departure
 * @property {"post" | "request"} kind a request is one for the current text
 * @property {string} from
 * @property {string} to
 * @property {boolean} [sendsBase] whether the form has told the server its revision
 * @property {number} [leftAt] when the next page replaced this one
 */

/** Milliseconds that renewing the browser's cached copy of the page may take. */
const refreshTimeout = 5000;

/** Milliseconds by which the clock readings of two pages may disagree. */
const timingError = 100;

/** Read early, because `performance.now()` stops while the machine sleeps. */
export const navigationStart = Date.now() - (globalThis.performance?.now() ?? 0);

/** @param {string} address */
const withoutFragment = (address) => address.split("#")[0];

/**
 * Firefox puts her edits back into a page that she reloads.
 * @param {Document} page
 */
function hasRestoredFields(page) {
  /** @type {NodeListOf<HTMLInputElement>} */
  const fields = page.querySelectorAll("byline-lock :is(textarea, input[type=text], input:not([type]))[name]");
  return [...fields].some(({ value, defaultValue }) => value !== defaultValue);
}

export class Visit {
  /**
   * `none` outside a browser.
   * @type {"none" | "fresh" | "history" | Departure["kind"]}
   */
  kind = "none";
  /** When the server answered. */
  at = 0;
  /**
   * Names the page's place in the tab's history, if the browser can.
   * @type {string | undefined}
   */
  entry;
  /**
   * The submission that this page is the answer to.
   * @type {Departure | null}
   */
  post = null;
  /** Those of this tab. */
  records;
  #window;

  /** @param {(Window & {navigation?: any}) | null | undefined} window */
  constructor(window) {
    this.#window = window;
    this.records = new Records(() => window?.sessionStorage);
    const [timing] = /** @type {PerformanceNavigationTiming[]} */ (window?.performance?.getEntriesByType?.("navigation") ?? []);
    if (!window || !timing) return;
    this.at = navigationStart + timing.responseStart;
    this.entry = window.navigation?.currentEntry?.key;
    const hasOldEdits = timing.type === "reload" && hasRestoredFields(window.document);
    this.#classify(timing, hasOldEdits || Reflect.get(window.document, "wasDiscarded"));
    window.addEventListener("pagehide", () => {
      const departure = this.records.get("departure");
      if (departure) this.records.set("departure", { leftAt: Date.now(), ...departure });
    });
  }

  /** False after a link within the page, or a router, has added another entry. */
  get isAtEntry() { return this.#window?.navigation?.currentEntry?.key === this.entry; }

  /** @type {(timing: PerformanceNavigationTiming, isRestored?: boolean) => void} */
  #classify({ name, type, redirectCount, startTime }, isRestored) {
    const address = withoutFragment(name);
    const postName = `post ${this.entry ?? address}`;
    /** @type {Departure | null} */
    const departure = this.records.get("departure");
    // A save that redirects to a list without Byline leaves its note behind.
    const isNextPage = navigationStart + startTime < (departure?.leftAt ?? Infinity) + timingError;
    const isAnswer = departure?.to === address && redirectCount === 0 && isNextPage;
    const isPostedAgain = type === "reload" && redirectCount === 0 && this.records.get(postName) !== null;
    this.records.set("departure", null);
    if (type === "back_forward" || isRestored || isPostedAgain) {
      this.kind = "history";
    } else {
      this.kind = isAnswer ? departure.kind : "fresh";
      this.records.set(postName, this.kind === "post" ? departure : null);
    }
    this.post = this.records.get(postName);
  }

  /** @param {() => boolean} hasArticle whether a form may carry an article's text, even while the client is stopped */
  watchSubmissions(hasArticle) {
    this.#window?.addEventListener("submit", ({ target, submitter, defaultPrevented }) => {
      if (!defaultPrevented && hasArticle()) this.noteSubmission(/** @type {HTMLFormElement} */ (target), submitter);
    });
  }

  /**
   * @param {HTMLFormElement} form that the browser is about to submit
   * @param {HTMLElement | null} submitter
   * @returns {boolean} whether its answer replaces this page
   */
  noteSubmission(form, submitter) {
    // A field named "action" hides the form's property.
    const read = (/** @type {string} */ name) => submitter?.getAttribute(`form${name}`) ?? form.getAttribute(name) ?? "";
    if (read("method").toLowerCase() !== "post" || !["", "_self", "_top"].includes(read("target"))) return false;
    const here = form.ownerDocument.URL;
    const to = withoutFragment(new URL(read("action") || here, form.baseURI).href);
    const guard = form.closest("byline-lock[fields]") ?? form.querySelector("byline-lock[fields]");
    this.records.set("departure", { kind: "post", from: this.post?.from ?? here, to, sendsBase: guard !== null });
    return true;
  }

  /**
   * Loads the form's page with a GET. `location.reload()` would repeat a POST.
   * @param {boolean} isKept whether the text comes from an earlier page
   */
  async requestPage(isKept) {
    if (!this.#window) return;
    const { location, history } = this.#window;
    const address = isKept && this.post ? this.post.from : location.href;
    await this.#window.fetch(address, { cache: "reload", signal: AbortSignal.timeout(refreshTimeout) })
      .then((response) => response.blob()).catch(() => {});
    this.records.set("departure", { kind: "request", from: address, to: withoutFragment(address) });
    // The browser would only scroll to a fragment, unless the rest of the address differs.
    if (address.includes("#")) {
      history.replaceState(history.state, "", location.href.replace(/#|$/, location.search ? "&#" : "?&#"));
    }
    location.replace(address);
  }
}
