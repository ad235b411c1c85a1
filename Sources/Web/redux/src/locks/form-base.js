// The base of a form: the text that it was loaded with, and whether that is still the CMS's last one.
//
// Every way to save asks this module. It reads no clock, storage or network. A token says who may save,
// but not which text, and a save by `permit` may never be reported. So a base is current only if
//   1. its claim followed its load at once, or nobody else can have held the article in between;
//   2. nobody else has held the article since;
//   3. no other tab has got a permit since; and
//   4. the daemon has recorded no later revision.
// A server that checks the base settles every doubt itself. Then a rule counts only if it is known to be broken.

import { SaveRun } from "./save-run.js";

/** @import { Lock } from "../../byline-redux.js" */

/**
 * @typedef {object} SaveReport
 * @property {string} [revision] undefined for a save without a name
 * @property {string | null} [base]
 * @property {string | null} claim the claim that permitted the save
 * @property {string | null} session the session that had this claim
 * @property {boolean} [wasRefused]
 * @property {string} [failure] why it cannot be recorded
 *
 * @typedef {{at: number, outages: number}} Moment the time, and how often the daemon has failed to answer
 * @typedef {{claim: string, term: number, at: number}} Tenure
 * @typedef {{id: string, at: number, revision?: string}} SaveMark a possible save by a tab of this browser
 *
 * @typedef {object} Load What was known when a text was loaded.
 * @property {"fresh" | "underLock" | "kept"} kind a kept text is that of an earlier page
 * @property {Moment} moment
 * @property {Tenure | null} tenure one of this tab's, which the text is not older than
 * @property {string | null} mark the id of the last possible save that the text includes
 * @property {string | null} [revision] of a kept text
 * @property {string | null} [recorded] the daemon's last revision, if it was known
 * @property {string} [firstRevision] the one that a kept text was first loaded with
 * @property {string} [ownRevision] the last one that the form itself has reported; after Back, only if the
 *   fields had its words
 * @property {boolean} [isAnswer] whether the server has shown a kept text again, after it was told its base
 * @property {boolean} [isOutdated] whether a kept text was known to break a rule
 */

/** Milliseconds within which a claim follows a load "at once". */
const promptClaim = 10_000;

/** Milliseconds for which terms can be compared. Daemons forget an article's term after seven days. */
const termMemory = 6 * 24 * 3600 * 1000;

const reloadAdvice = "keep a copy of your text, and reload the article";

const doubts = {
  colleague: "a colleague may have saved since this text was loaded",
  tab: "another page of this browser may have saved since this text was loaded",
  kept: "this text comes from an earlier page, and a newer one may have been saved",
};

/**
 * A revision as the daemon spells it; undefined for a value that is not a revision.
 * @param {unknown} value
 */
export const revisionName = (value) =>
  (["string", "number", "bigint"].includes(typeof value) && value !== ""
    ? String(value).normalize("NFC") : undefined);

/** @type {(lock: Lock) => string | null} */
export const recordedRevision = (lock) => lock.lastRevision?.revision ?? null;

/** @type {(load: Load, now: Moment) => boolean} */
const isPrompt = ({ kind, moment }, now) =>
  kind === "fresh" && now.outages === moment.outages && Math.abs(now.at - moment.at) <= promptClaim;

/**
 * Terms count an article's tenures. If Ada had term 4 and now gets term 5, Grace had none in between.
 * @type {(lock: Lock, load: Load, now: Moment) => boolean}
 */
function followsDirectly(lock, { tenure, moment }, now) {
  if (lock.claim === tenure?.claim) return true;
  return lock.term === (tenure?.term ?? 0) + 1 && now.at - (tenure ?? moment).at < termMemory;
}

/** @type {(one: string, other: string) => boolean} */
const isLowerNumber = (one, other) => /^\d+$/.test(one + other) && BigInt(one) < BigInt(other);

export class FormBase {
  /**
   * Undefined until it is known; null if the article had no revision.
   * @type {string | null | undefined}
   */
  revision;
  /** Set while a <byline-lock> has yet to load the text. */
  awaitsText = false;
  /** Whether a permit was handed out for this text. */
  wasPermitted = false;
  /** Rises whenever a <byline-lock> brings another text. A save that began earlier says nothing about that text. */
  generation = 0;
  /** @type {SaveReport[]} */
  unrecorded = [];
  /**
   * Its tenure, mark and recorded revision advance while the base stays current.
   * @type {Load}
   */
  #load;
  /**
   * How far rule 1 has been checked.
   * @type {"unstarted" | "unclaimed" | "late" | "passed"}
   */
  #stage = "unstarted";
  /**
   * Set if rule 1, 2 or 3 is broken. Only a load clears it.
   * @type {keyof doubts | null}
   */
  #doubt = null;
  /** Whether that rule is known to be broken: by a colleague's lock, or a loss. */
  #isCertain = false;
  /** Whether another form of this browser has reported a save that this text lacks. */
  #lacksReportedSave = false;
  /**
   * Describes the save that breaks rule 4.
   * @type {string | null}
   */
  #newerSave = null;
  /**
   * The revisions that starts have named, the last one first.
   * @type {string[]}
   */
  #named = [];
  #isCompared = true;
  #comparison = "";
  #hasUnreportedSave = false;
  /** Whether that possible save is one of `byline.save`, which reports its revision unless it fails. */
  #expectsReport = false;
  /**
   * A revision that a start has named for unsaved words, which were made from another one.
   * @type {string | undefined}
   */
  #refetched;
  #beganWithOwnSave = false;
  #wasStopped = false;
  #wasTakenOver = false;
  #serverChecksBase;
  /** Tells the server which saves come from this text. */
  #run = new SaveRun();

  /**
   * @param {Load} load of the text that the first start is about
   * @param {boolean} serverChecksBase
   */
  constructor(load, serverChecksBase) {
    this.#load = { ...load };
    this.#serverChecksBase = serverChecksBase;
  }

  /**
   * Whether the server can tell if this text is outdated. After Back, a browser may put the old text into a page
   * that has a new revision, which the server would believe.
   */
  get isServerChecked() {
    const { base } = this.#run;
    if (!this.#serverChecksBase || base === undefined) return false;
    return !this.isKept || base === this.#load.firstRevision || this.#beganWithOwnSave;
  }

  get #isKnownBroken() { return this.#isCertain || this.#lacksReportedSave; }

  get #blockingDoubt() { return this.isServerChecked && !this.#isKnownBroken ? null : this.#doubt; }

  /** The form's own save may be reported after the app has fetched it. */
  get #isOutdatedByStart() { return this.#refetched !== undefined && !this.#run.includes(this.#refetched); }

  /** Whether the editor may leave it to the server to tell if a colleague has saved. */
  get mayKeepText() { return this.isServerChecked && this.isChecked && !this.#newerSave && !this.#lacksReportedSave; }

  /** Why the text must not be saved, or null. */
  get staleness() {
    if (this.#newerSave) return `${this.#newerSave}; ${reloadAdvice}`;
    if (this.awaitsText) return "this tab has not loaded the current text; load it first";
    if (this.#isOutdatedByStart) {
      return `revision ${this.#refetched} was named while this tab had unsaved changes to another one; ${reloadAdvice}`;
    }
    const doubt = this.#blockingDoubt;
    return doubt && `${doubts[doubt]}; ${reloadAdvice}`;
  }

  /** False until the claim and the revision have been compared with the load. */
  get isChecked() { return this.#isCompared && this.#stage !== "unclaimed"; }

  get isCurrent() { return this.isChecked && !this.staleness; }

  get isInDoubt() { return this.#doubt !== null; }

  get hasNewerSave() { return this.#newerSave !== null; }

  get isKept() { return this.#load.kind === "kept"; }

  /**
   * The load of a later page that shows this text again. Without a tenure, it is outdated.
   * @returns {Load}
   */
  get asKept() {
    const { moment, mark, tenure, firstRevision, ownRevision } = this.#load;
    const isProven = this.#stage === "passed" && !this.#doubt && !this.staleness;
    const revision = this.#named.length > 0 ? this.revision : null;
    const isOutdated = this.#isKnownBroken || this.awaitsText;
    return { kind: "kept", moment, mark, tenure: isProven ? tenure : null, revision, firstRevision, ownRevision, isOutdated };
  }

  // MARK: Loads

  /**
   * Decides whether a start follows a load. A repeated one does not: a component that mounts again, or a
   * socket that reconnects, still has its old text.
   * @param {{revision?: string, latest?: boolean, isNewForm?: boolean, isUnsaved?: boolean}} details
   * @param {Load} load as of now
   * @returns {boolean} whether the app has replaced its text
   */
  start({ revision, latest, isNewForm, isUnsaved }, load) {
    const followsStop = this.#wasStopped;
    this.#wasStopped = false;
    if (this.#stage === "unstarted") {
      this.replaceText(revision, this.#load);
      return false;
    }
    const isNew = revision !== undefined && this.isNew(revision);
    const isLatest = Boolean(latest) && load.kind === "underLock";
    const namesFirstText = !followsStop && this.#named.length === 0;
    if (isUnsaved && isNew && !isLatest && !isNewForm && !namesFirstText && this.#keepsBase(revision)) return false;
    const isDeclared = isLatest && this.staleness !== null;
    // It may name the form's own save, or the text of a start that had no revision.
    const mayNameOwnText = !followsStop && (this.#hasUnreportedSave || this.#named.length === 0);
    const namesOtherText = isNew && !mayNameOwnText && !this.#named.includes(revision);
    const endsTakeover = this.#wasTakenOver && followsStop;
    if (isDeclared || namesOtherText || endsTakeover) {
      this.replaceText(revision, isDeclared ? load : { ...load, kind: "fresh" });
      // The last element may have awaited this text. Only the server can tell it from a cached autosave.
      if (isNewForm && isNew && this.isServerChecked) this.awaitsText = false;
      return isNew;
    }
    if (isNewForm) this.#beginForm(revision);
    else if (isNew) this.#name(revision);
    return false;
  }

  /**
   * Ada saves revision 2 while Grace has unsaved words on revision 1, and Grace's list fetches it. As the base of those
   * words, it would let them erase Ada's.
   * @param {string} revision
   * @returns {boolean} false if it is taken for the form's own save
   */
  #keepsBase(revision) {
    const mayBeOwnSave = this.#hasUnreportedSave && !this.#expectsReport && !this.#doubt;
    if (!mayBeOwnSave && !this.#isOutdatedByStart) this.#refetched = revision;
    // Such a server accepts the form's next save on its old base, if it wrote this one.
    return !mayBeOwnSave || this.isServerChecked;
  }

  /**
   * A new element inherits the last one's doubts, but not its saves. Ada autosaves revision 2, and the app then
   * renders its cached revision 1.
   * @param {string | undefined} revision
   */
  #beginForm(revision) {
    if (revision === undefined) return this.#run.renewID();
    if (this.#hasUnreportedSave && !this.isNew(revision)) this.#doubt ??= "tab";
    if (this.#load.kind === "underLock" && revision !== this.revision) this.#load.kind = "fresh";
    this.#name(revision);
    this.#hasUnreportedSave = false;
    this.wasPermitted = false;
  }

  noteStop() { this.#wasStopped = true; }

  /**
   * @param {string | undefined} revision
   * @param {Load} load
   */
  replaceText(revision, load) {
    this.#load = { ...load };
    this.#stage = "unclaimed";
    this.#doubt = this.isKept && !load.tenure ? "kept" : null;
    this.#isCertain = Boolean(load.isOutdated);
    this.#lacksReportedSave = false;
    if (!this.isKept || load.isAnswer) this.#load.firstRevision = revision;
    this.#wasTakenOver = false;
    this.#hasUnreportedSave = false;
    this.wasPermitted = false;
    this.#name(revision);
  }

  /** @param {string | undefined} revision */
  #name(revision) {
    this.revision = revision;
    this.#run = new SaveRun(revision);
    this.#newerSave = null;
    this.#refetched = undefined;
    this.#comparison = "";
    this.#isCompared = revision === undefined;
    // The form's own last save counts only until the form shows another text.
    this.#beganWithOwnSave = revision === this.#load.ownRevision;
    if (!this.#beganWithOwnSave) this.#load.ownRevision = undefined;
    if (revision === undefined) return;
    this.#named.unshift(revision);
    // After Back, a browser may put the old text into a page that has the new revision.
    const first = this.#load.revision ?? revision;
    if (revision !== first && !this.wasPermitted) this.#doubt ??= "kept";
  }

  /**
   * Whether a revision is neither the one that the text was loaded with, nor its last save.
   * @param {string} revision
   */
  isNew(revision) { return revision !== this.revision && revision !== this.#named[0]; }

  // MARK: Tenures

  /**
   * Takes this tab's lock. After rule 1 has passed, the daemon checks rule 2: it refuses to resume the claim.
   * @param {Lock} lock
   * @param {Moment} now
   */
  observeLock(lock, now) {
    const load = this.#load;
    if (this.#stage === "unclaimed") this.#stage = isPrompt(load, now) ? "passed" : "late";
    if (this.#stage === "late") {
      if (!followsDirectly(lock, load, now)) this.#doubt ??= "colleague";
      // A daemon that has just started may yet learn of a later term.
      if (lock.state === "held") this.#stage = "passed";
    }
    const { claim, term } = lock;
    if (this.#stage === "passed" && claim !== load.tenure?.claim) load.tenure = { claim, term, at: now.at };
    if (lock.state === "pending") return;
    const recorded = recordedRevision(lock);
    if (this.revision === undefined) this.revision = recorded;
    if (load.recorded === undefined || recorded === this.revision) load.recorded = recorded;
    if (recorded !== null && recorded !== this.revision) return;
    this.#newerSave = null;
    this.#isCompared = true;
  }

  /**
   * The claim was refused or has ended, so the next one is late.
   * @param {boolean} hasRival whether somebody else is known to have had the article
   */
  noteBreak(hasRival) {
    this.#stage = "late";
    this.#wasTakenOver = false;
    if (!hasRival) return;
    this.#doubt = "colleague";
    this.#isCertain = true;
  }

  /** The holder could save until now. The app answers with a load, a stop and a start. */
  noteTakeover() {
    this.#doubt = "colleague";
    this.#isCertain = true;
    this.#wasTakenOver = true;
  }

  /** The text keeps its base and its run, so the server refuses it if the colleague has saved after all. */
  keepText() {
    this.#isCertain = false;
    this.#wasTakenOver = false;
  }

  // MARK: Saves

  /** @param {SaveMark | null} mark the browser's last one */
  observeMark(mark) {
    if (!mark || mark.id === this.#load.mark) return;
    const isReported = mark.revision !== undefined;
    if (isReported && mark.revision === this.revision && !this.isKept) this.#load.mark = mark.id;
    else this.#doubt ??= "tab";
    if (isReported && !this.#run.includes(mark.revision)) this.#lacksReportedSave = true;
  }

  /**
   * The fields of a new permit that describe the text.
   * @param {boolean} expectsReport
   */
  nextSave(expectsReport) {
    this.#expectsReport = expectsReport;
    const position = this.#run.next();
    return { revision: this.revision ?? null, ...(this.#serverChecksBase && position) };
  }

  /** @param {SaveMark} mark of this form's permit or save, which never outdates it */
  noteOwnMark({ id, revision }) {
    this.#load.mark = id;
    this.#load.ownRevision = revision ?? this.#load.ownRevision;
    this.#hasUnreportedSave = revision === undefined;
    this.wasPermitted = true;
  }

  /** @param {SaveReport} report for the daemon */
  noteSave(report) {
    this.unrecorded.push(report);
    this.advance(report.revision);
  }

  /** @param {string | undefined} revision that this text was saved as */
  advance(revision) {
    if (revision === undefined) return;
    if (revision !== this.revision) this.#run.noteResult(revision);
    this.revision = revision;
    this.#newerSave = null;
  }

  /**
   * Gives up recording a save. Checks continue with the revision that the daemon knows.
   * @param {SaveReport} report
   * @param {string} cause
   */
  discard(report, cause) {
    report.failure = cause;
    if (this.revision === report.revision && report.base !== undefined) this.revision = report.base;
  }

  // MARK: The daemon's revisions

  /**
   * Whether the daemon must be asked if the text is outdated.
   * @param {Lock} lock
   */
  needsComparison(lock) {
    const recorded = recordedRevision(lock);
    return recorded !== null && recorded !== this.revision && this.#keyOf(lock) !== this.#comparison;
  }

  /** @param {Lock} lock as the store had it when the daemon was asked */
  noteComparison(lock) {
    this.#comparison = this.#keyOf(lock);
    this.#isCompared = true;
  }

  /**
   * Whether the daemon is behind, and not the form. Ada saves revision 2 by `save` and 3 by `permit`: the next
   * page loads 3, which nobody has reported. A restored draft of revision 1 is among the earlier ones.
   * @param {Lock} lock
   * @param {string[]} earlier revisions that the daemon or this browser has seen before
   */
  isAheadOf(lock, earlier) {
    const { kind, recorded } = this.#load;
    const wasSavedSinceLoad = recordedRevision(lock) !== recorded;
    if (this.#blockingDoubt || wasSavedSinceLoad || !this.revision || !recorded) return false;
    if (kind === "underLock") return true;
    return !earlier.includes(this.revision) && !isLowerNumber(this.revision, recorded);
  }

  /**
   * The recorded revision does not outdate this text, which is too doubtful to be recorded in its place.
   * @param {Lock} lock
   */
  passOver(lock) { this.#run.passOver(recordedRevision(lock)); }

  /**
   * Takes the daemon's answer to a check of this revision.
   * @param {{outcome: string, lock?: Lock | null}} answer
   */
  applyCheck({ outcome, lock }) {
    if (outcome !== "current" && outcome !== "staleCopy") return;
    const last = lock?.lastRevision;
    const isBehind = outcome === "staleCopy" || this.revision === null;
    const mayBeIncluded = last && this.isServerChecked && this.#run.mayInclude(last);
    this.#newerSave = last && isBehind && !mayBeIncluded
      ? `${last.by.self ? "you" : last.by.editor} saved revision ${last.revision} of ${lock.article}, and this `
        + `tab has ${this.revision ?? "an earlier text"}`
      : null;
  }

  /** @param {Lock} lock */
  #keyOf(lock) { return JSON.stringify([this.revision, recordedRevision(lock), lock.state, lock.claim]); }
}
