// The saves of one loaded text. A server accepts each after the last one, even if the page missed that one's answer.

import { randomID } from "../support/async.js";

/** @import { Holder } from "../../byline-redux.js" */

export class SaveRun {
  /** It is never stored, because a restored page may have an older text. */
  #form = randomID();
  #sequence = 0;
  /** How many permits are known to have led to a revision. */
  #results = 0;
  /**
   * The revisions that do not outdate the text.
   * @type {Set<unknown>}
   */
  #included;

  /** @param {string} [base] the revision that the app has named for the text */
  constructor(base) {
    this.base = base;
    this.#included = new Set([base]);
  }

  next() { return { form: this.#form, sequence: ++this.#sequence }; }

  /** Makes the server judge the next save by its base. */
  renewID() { this.#form = randomID(); }

  /** @param {string} revision */
  noteResult(revision) {
    this.#results += 1;
    this.#included.add(revision);
  }

  /** @param {string | null} revision that is taken to be older than the base */
  passOver(revision) { this.#included.add(revision); }

  /** @param {string | undefined} revision */
  includes(revision) { return this.#included.has(revision); }

  /**
   * Ada's autosave makes revision 2 and reports nothing. Her second tab loads that revision, and has it recorded.
   * @param {{revision: string, by: Holder}} save that the daemon has recorded
   */
  mayInclude({ revision, by }) {
    const mayBeOwn = by.self && this.#results < this.#sequence;
    return mayBeOwn || this.includes(revision);
  }
}
