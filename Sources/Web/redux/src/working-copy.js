// The revision that a tab's text was made from, and the saves that the daemon has yet to record.

/** @import { Lock } from "../byline-redux.js" */

/**
 * @typedef {object} SaveReport
 * @property {string} [revision] undefined for a save without a name
 * @property {string | null} [base]
 * @property {string | null} claim the claim that permitted the save
 * @property {string | null} session the session that had this claim
 * @property {boolean} [wasRefused]
 * @property {string} [failure] why it cannot be recorded
 */

/**
 * A revision as the daemon spells it; undefined for a value that is not a revision.
 * @param {unknown} value
 */
export const revisionName = (value) =>
  (["string", "number", "bigint"].includes(typeof value) && value !== ""
    ? String(value).normalize("NFC") : undefined);

export class WorkingCopy {
  /**
   * Undefined until it is known; null if the article had no revision.
   * @type {string | null | undefined}
   */
  base;
  /** Set while a <byline-lock> has yet to load the text. A CMS without revisions has no other guard then. */
  awaitsText = false;
  /**
   * Why the revision is outdated, or null.
   * @type {string | null}
   */
  #staleness = null;
  /** False until the daemon has compared the revision that the app named. */
  isChecked = true;
  /** @type {SaveReport[]} */
  unrecorded = [];
  /** @type {string | undefined} */
  #loaded;
  #expectsReload = false;
  #compared = "";

  /** Why the text must not be saved, or null. */
  get staleness() {
    return this.#staleness ?? (this.awaitsText ? "this tab has not loaded the current text; load it first" : null);
  }

  /**
   * Takes the revision of a start. A repeated one is ignored: a component that mounts again still has
   * the revision that it loaded, although this tab has saved since.
   * @param {string | undefined} revision
   * @returns {boolean} whether the app has replaced its text
   */
  load(revision) {
    if (revision === undefined || revision === this.#loaded && !this.#staleness && !this.#expectsReload) return false;
    const before = this.base;
    [this.#loaded, this.#expectsReload] = [revision, false];
    if (revision === before) return false;
    [this.base, this.#staleness, this.isChecked, this.#compared] = [revision, null, false, ""];
    return before !== undefined;
  }

  /**
   * Whether a stop's revision is a save, and not the one that the text was loaded or last saved with.
   * @param {string} revision
   */
  isNew(revision) { return revision !== this.base && revision !== this.#loaded; }

  /** After a loss, the next start's revision counts even if it is a repeated one. */
  expectReload() { this.#expectsReload = true; }

  /**
   * Without a revision from the app, the text is assumed to be the last one at the grant.
   * @param {Lock} lock
   */
  assumeLast(lock) {
    if (this.base === undefined) this.base = lock.lastRevision?.revision ?? null;
  }

  /** @param {SaveReport} report */
  noteSave(report) {
    this.unrecorded.push(report);
    if (report.revision !== undefined) [this.base, this.#staleness] = [report.revision, null];
  }

  /**
   * Gives up recording a save. Checks continue with the revision that the daemon knows.
   * @param {SaveReport} report
   * @param {string} cause
   */
  discard(report, cause) {
    report.failure = cause;
    if (this.base === report.revision && report.base !== undefined) this.base = report.base;
  }

  /**
   * Whether the daemon must be asked if the text is outdated.
   * @param {Lock} lock
   */
  needsComparison(lock) {
    const last = lock.lastRevision?.revision;
    if (last !== undefined && last !== this.base) return this.#keyOf(lock) !== this.#compared;
    [this.#staleness, this.isChecked] = [null, true];
    return false;
  }

  /**
   * @param {Lock} lock as the store had it when the daemon was asked
   * @param {string | null | undefined} base as it was then
   */
  noteComparison(lock, base) {
    if (base !== this.base) return;
    [this.#compared, this.isChecked] = [this.#keyOf(lock), true];
  }

  /**
   * Takes the daemon's answer to a check with this base.
   * @param {{outcome: string, lock?: Lock | null}} answer
   */
  applyCheck({ outcome, lock }) {
    if (outcome !== "current" && outcome !== "staleCopy") return;
    const last = lock?.lastRevision;
    this.#staleness = last && (outcome === "staleCopy" || this.base === null)
      ? `${last.by.self ? "you" : last.by.editor} saved revision ${last.revision} of ${lock.article}, and this `
        + `tab has ${this.base ?? "an earlier text"}; keep a copy of your text, and reload the article`
      : null;
  }

  /** @param {Lock} lock */
  #keyOf(lock) { return JSON.stringify([this.base, lock.lastRevision?.revision, lock.state, lock.claim]); }
}
