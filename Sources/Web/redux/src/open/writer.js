// The saves of one opening. They run one at a time, and after a failure a load finds out what the CMS has.

import { isObject } from "../locks/details.js";
import { revisionName } from "../locks/form-base.js";
import { notOpen } from "../locks/save.js";
import { notDone } from "../support/errors.js";
import { isEqualJSON, jsonCopy } from "../support/json.js";
import { AutosaveTimer } from "./autosave-timer.js";

/** @import { ArticlePermit, ExplainedAnswer as Answer, SaveCallback, SavePermit } from "../../byline-redux.js" */
/** @import { DraftText, LoadMode } from "./draft-text.js" */
/** @import { TextState } from "./text-state.js" */

/**
 * @typedef {"explicit" | "autosave" | "yield" | "action"} SaveKind
 *
 * @typedef {object} SaveJob
 * @property {SaveKind} kind
 * @property {string | undefined} intent
 * @property {unknown} mine The form's text, which a later call must have to join this one. With an intent, it stays the
 *   text of the press.
 * @property {boolean} wasUnsaved whether the form had changes when the save was asked for
 * @property {number} foreignLoads their count at that time
 * @property {string} [knownRevision] the newest one that the form had seen when it sent the text
 * @property {boolean} [hasFailed] whether the app's `save` has failed, so that a later call must try again
 *
 * @typedef {object} SaveFailure
 * @property {boolean} hadIntent
 * @property {unknown} error what the app has thrown, if anything
 * @property {string | undefined} cause Byline's own reason, unless the rest of the message gives it
 *
 * @typedef {object} WriterHost
 * @property {boolean} serverChecksBase
 * @property {(callback: SaveCallback) => Promise<Answer>} runSave calls it if the article may be saved
 * @property {() => string} label names the article in an answer
 * @property {() => (text: unknown, permit: ArticlePermit) => Promise<unknown>} saver throws without the option `save`
 * @property {() => number | undefined} autosave the option
 * @property {() => boolean} isOpen
 * @property {() => boolean} isNew whether the CMS does not have the article yet
 * @property {() => boolean} isEditing whether the lock and the text allow a save
 * @property {() => Promise<unknown> | null | undefined} loading
 * @property {(mode: LoadMode) => Promise<unknown>} reload gives the error if it fails
 * @property {() => void} onChange
 */

export class Writer {
  /**
   * The last save without an intent that has failed, while that matters.
   * @type {SaveFailure | null}
   */
  failure = null;
  /**
   * The same for a save with an intent. It is kept apart, because a later autosave must not hide
   * that Publish has failed, and must be able to report its own failure.
   * @type {SaveFailure | null}
   */
  intentFailure = null;
  /** @type {{job: SaveJob, answer: Promise<Answer>} | null} */
  #last = null;
  /**
   * The calls of `whileHolding` that are running.
   * @type {Set<Promise<unknown>>}
   */
  #actions = new Set();
  timer = new AutosaveTimer(() => this.reconcile());
  #text;
  #host;

  /**
   * @param {DraftText} text
   * @param {WriterHost} host
   */
  constructor(text, host) {
    this.#text = text;
    this.#host = host;
  }

  get isSaving() { return this.#last !== null && (this.#text.isUnsaved || this.#mustSend(this.#last.job)); }

  /** The end of all saves that have been asked for; undefined if there are none. */
  get saving() { return this.#last?.answer; }

  /** The end of a running action; undefined if there is none. */
  get acting() { return [...this.#actions][0]; }

  /**
   * @param {SaveKind} kind
   * @param {string} [intent]
   * @returns {Promise<Answer>}
   */
  save(kind, intent) {
    const text = this.#text;
    if (kind === "explicit") {
      text.noteReview();
      this.clearFailures();
    }
    /** @type {SaveJob} */
    const job = { kind, intent, mine: text.state?.mine, wasUnsaved: text.isUnsaved, foreignLoads: text.foreignLoads };
    const last = this.#last;
    if (last && !last.job.hasFailed && last.job.intent === intent && isEqualJSON(last.job.mine, job.mine)) {
      if (kind === "explicit") Object.assign(last.job, job);
      this.#host.onChange();
      return last.answer;
    }
    if (intent !== undefined) text.waiting.add(job);
    // It begins after this call, so that a listener who calls `save` again finds it in the queue.
    const answer = Promise.resolve(last?.answer).then(() => this.#run(job)).finally(() => {
      text.waiting.delete(job);
      if (this.#last?.job === job) this.#last = null;
      this.#host.onChange();
    });
    this.#last = { job, answer };
    this.#host.onChange();
    return answer;
  }

  clearFailures() {
    this.failure = null;
    this.intentFailure = null;
  }

  // MARK: Autosave

  get #needsAutosave() {
    const { state } = this.#text;
    return typeof this.#host.autosave() === "number" && Boolean(state?.isUnsaved) && !state?.review && this.#host.isOpen();
  }

  /** Runs a pending autosave now, if no action is running and the lock allows it. */
  flush() {
    if (this.#needsAutosave && this.#actions.size === 0 && this.#host.isEditing()) this.save("autosave");
  }

  /** Call this after every change of the text or the lock. */
  reconcile() {
    if (!this.#text.isUnsaved && !this.#host.isNew()) this.failure = null;
    if (!this.#needsAutosave || this.#last) this.timer.stop();
    else if (this.timer.isDue) this.flush();
    else this.timer.start(Number(this.#host.autosave()));
  }

  /**
   * Holds the autosave back until an action has ended.
   * @param {Promise<unknown>} action never rejects
   */
  waitFor(action) {
    const ended = action.then(() => {
      this.#actions.delete(ended);
      this.#host.onChange();
    });
    this.#actions.add(ended);
  }

  // MARK: One save

  /** @type {(job: SaveJob) => Promise<Answer>} */
  async #run(job) {
    let answer = await this.#attempt(job);
    if (job.hasFailed && await this.#findsNewRevision(job) && job.intent === undefined && !this.#refusalOf(job)) {
      const { base, isUnsaved } = /** @type {TextState} */ (this.#text.state);
      job.hasFailed = false;
      answer = isUnsaved ? await this.#attempt(job)
        : { isDone: true, outcome: "saved", text: `${this.#host.label()} is saved`, revision: base.revision };
      if (job.hasFailed) await this.#findsNewRevision(job);
    }
    this.timer.noteResult(answer.isDone);
    if (answer.isDone && job.kind === "explicit") this.#text.showNormalized();
    return answer;
  }

  /** @param {SaveJob} job */
  #mustSend({ intent }) { return intent !== undefined || this.#host.isNew(); }

  /** @param {SaveJob} job */
  #reload({ kind }) { return this.#host.reload(kind === "autosave" ? "keep" : "merge"); }

  /** @param {SaveJob} job that has failed */
  async #findsNewRevision(job) {
    await this.#reload(job);
    const { base, offered = base } = /** @type {TextState} */ (this.#text.state);
    return offered.revision !== job.knownRevision;
  }

  /** @type {(job: SaveJob) => Promise<Answer>} */
  async #attempt(job) {
    const host = this.#host;
    while (host.loading()) await host.loading();
    const error = this.#text.state?.isInDoubt && await this.#reload(job);
    // Nothing may be awaited between this loop and the save. A load that began there could bring an older text.
    while (host.loading()) await host.loading();
    const { state, foreignLoads } = this.#text;
    // A load may have moved the changes into a draft.
    const isOvertaken = job.wasUnsaved && foreignLoads !== job.foreignLoads;
    if (!state?.isUnsaved && !isOvertaken && !this.#mustSend(job)) {
      return { isDone: true, outcome: "unchanged", text: `${host.label()} has no unsaved changes` };
    }
    if (!state || !host.isOpen()) return notOpen(host.label());
    if (state.isInDoubt) {
      const text = `${host.label()} was not saved, because it cannot be loaded`;
      return this.#noteAnswer(job, { ...notDone("failed", text), error });
    }
    const refusal = this.#refusalOf(job);
    if (refusal) return this.#noteAnswer(job, refusal);
    // A save before a waiting intent must not store later typing either, because the intent's save would take that back.
    const [press = state] = this.#text.waiting;
    job.mine = press.mine;
    job.knownRevision = (state.offered ?? state.base).revision;
    const answer = await host.runSave((permit) => this.#transmit(job, state.base.revision, permit));
    job.hasFailed = !answer.isDone && this.#text.state?.isInDoubt;
    return this.#noteAnswer(job, answer);
  }

  /** @type {(job: SaveJob) => Answer | null} */
  #refusalOf(job) {
    const { state, foreignLoads } = this.#text;
    const label = this.#host.label();
    if (state?.review || foreignLoads !== job.foreignLoads) {
      return notDone("needsReview", `${label} has changes that the user has not seen; save it again after a review`);
    }
    // The newer text may be the form's own save, which only a server that checks the base can tell.
    const isOutdated = state?.offered !== undefined && !this.#host.serverChecksBase;
    return isOutdated ? notDone("staleCopy", `the CMS has a newer text of ${label}; load it first`) : null;
  }

  /** @type {(job: SaveJob, base: string, permit: SavePermit) => Promise<string>} the new revision */
  async #transmit({ kind, intent, mine }, base, permit) {
    const save = this.#host.saver();
    const { text, finish } = this.#text.beginSave(mine);
    this.#host.onChange();
    // The permit has the daemon's revision if the daemon has refused to record this one.
    const baseRevision = this.#host.isNew() ? null : base;
    const details = { revision: baseRevision, isYield: kind === "yield", isAutosave: kind === "autosave", intent };
    const result = await save(jsonCopy(text), { ...permit, ...details });
    /** @type {{revision?: unknown, text?: unknown}} */
    const { revision: named, text: stored = text } = isObject(result) ? result : { revision: result };
    const revision = revisionName(named);
    if (revision === undefined) {
      throw new TypeError("save must return the new revision, as a string or a number, or { revision, text }");
    }
    finish({ text: jsonCopy(stored, text), revision });
    this.#host.onChange();
    return revision;
  }

  /** @type {(job: SaveJob, answer: Answer) => Answer} */
  #noteAnswer({ kind, intent }, answer) {
    const { isDone, outcome, text, error } = answer;
    if (kind === "explicit") this.clearFailures();
    if (kind === "explicit" || outcome !== "needsReview") {
      const needsCause = outcome !== "needsReview" && outcome !== "staleCopy" && !("error" in answer) && this.#host.isEditing();
      const hadIntent = intent !== undefined;
      const failure = isDone ? null : { hadIntent, error, cause: needsCause ? text : undefined };
      if (hadIntent) this.intentFailure = failure;
      else this.failure = failure;
    }
    this.#host.onChange();
    return answer;
  }
}
