// One article that the app wants open, and the loop that makes the daemon agree.
//
// Starts and stops only change what is wanted. The loop sends one request at a time, chosen from the
// present state, and every request is safe to repeat. Each opening has its own session, so a request
// that arrives late cannot affect a later opening.

import { lockPath } from "../connection/http.js";
import { articleStatus, newerSaveText } from "../store/status.js";
import { Waiters, randomID, retryPause, sleep } from "../support/async.js";
import { causeOf, codeOf, isPermanent, notDone } from "../support/errors.js";
import { asSentence, joinSentences, t } from "../support/language.js";
import { UnsavedChanges } from "./changes.js";
import { ClaimState } from "./claim-state.js";
import { Demand } from "./demand.js";
import { warnDeveloper } from "./details.js";
import { FormBase, revisionName } from "./form-base.js";
import { Permits } from "./permits.js";
import { compareRevision, recordSave, reportChanges } from "./reports.js";
import { articleLabel } from "./save.js";
import { StepLoop } from "./step-loop.js";

/** @import { ExplainedAnswer as Answer, Editing, EditingDetails, Lock, NewsroomEvent } from "../../byline-redux.js" */
/** @import { HTTPClient } from "../connection/http.js" */
/** @import { Link } from "../connection/link.js" */
/** @import { StoreBridge } from "../store/store.js" */
/** @import { Refused } from "../support/errors.js" */
/** @import { BaseMemory } from "./base-memory.js" */
/** @import { Load, SaveReport } from "./form-base.js" */

/**
 * @typedef {object} ArticleContext
 * @property {HTTPClient} http
 * @property {Link} link
 * @property {BaseMemory} memory
 * @property {StoreBridge} store
 * @property {boolean} serverChecksBase
 * @property {() => boolean} isStarted
 * @property {(article: string) => Lock | undefined} lockOf this editor's pending claim, else the lock
 * @property {(article: Article) => void} onChange
 * @property {(answer: Answer, lostClaim: string | null) => void} onRefusal once for each refusal or loss
 *
 * @typedef {EditingDetails & {context?: unknown, isNewForm?: boolean}} StartDetails a <byline-lock> begins a new form
 *
 * @typedef {object} StopDetails
 * @property {unknown} [revision] what the app saved last
 * @property {string} [owner]
 * @property {boolean} [keepsText] the stop is not the app's, so its next start may be a repeated one
 */

/** Milliseconds that a caller waits for a daemon that is already known to be away. */
const awayTimeout = 3000;

/** Milliseconds that a granted start waits for the store to show the lock. */
const eventTimeout = 1000;

const keepCopyAdvice = () => t("Keep a copy of your text, and reload the article.");

export class Article {
  /** @type {string | null} */
  session = null;
  /** Whether the editor ended her last claim herself. */
  wasGivenUp = false;
  /**
   * Why this tab lost the article, until it gets it again or the app stops editing it.
   * @type {string | null}
   */
  loss = null;
  changes = new UnsavedChanges();
  #context;
  #demand = new Demand();
  /**
   * Why the last start was refused; null if another claim was the reason, which the lock then explains.
   * @type {string | null}
   */
  #refusal = null;
  /** Saves in progress, which keep the article open. */
  #saves = 0;
  /** Claims in a row that found the session closed, although the stream has kept it all the time. */
  #misses = 0;
  #claim = new ClaimState();
  /**
   * The answer to the last start that had `takeAnyway`.
   * @type {Promise<Answer> | null}
   */
  #takeAnywayStart = null;
  /**
   * The claim that she had at the last start with `latest`. Under any other, a colleague may have saved since the load.
   * @type {string | undefined}
   */
  #claimOfLatest;
  #loop = new StepLoop({
    nextStep: () => this.#nextStep(),
    mayRetry: () => this.#context.isStarted(),
    onEnd: () => this.#answerWaiters(),
  });
  /** @type {Waiters<Answer>} */
  #starts = new Waiters();
  /** @type {Waiters<Answer>} */
  #stops = new Waiters();
  /** @type {Waiters<boolean>} */
  #atRest = new Waiters();
  /** @type {Waiters<boolean>} */
  #shown = new Waiters();

  /**
   * @param {string} id
   * @param {ArticleContext} context
   * @param {FormBase} [base] of a text that the app still has
   */
  constructor(id, context, base) {
    this.id = id;
    this.memory = context.memory;
    this.base = base ?? new FormBase(this.memory.open(id), context.serverChecksBase);
    this.permits = new Permits(this, context);
    this.#context = context;
  }

  /** The id of this tab's claim. */
  get claim() { return this.#claim.id; }

  /** Names the article in a message. */
  get label() { return articleLabel(this.id, this.#claim.title); }

  /** Changes whenever the daemon may have forgotten this tab's last report. */
  get scope() { return `${this.session} ${this.claim} ${this.#claim.interruptions}`; }

  get isOpen() { return this.#demand.isOpen; }

  get isWanted() { return this.isOpen || this.#saves > 0 && this.session !== null; }

  /** Whether nothing is left to do or to remember. */
  get isFinished() {
    return !this.#loop.isRunning && !this.isWanted && this.#saves === 0 && this.base.unrecorded.length === 0
      && !this.#demand.isSuspended;
  }

  /** @returns {Editing} */
  get state() {
    const { id: article, claim, base } = this;
    const state = { article, claim, revision: base.revision ?? null, text: null };
    if (this.isFinished) return { ...state, status: "closed" };
    if (this.loss && !this.isOpen) return { ...state, status: "lost", text: this.#lossText };
    if (this.#demand.isSuspended) return { ...state, status: "refused", text: this.#refusal ?? this.#lockText };
    if (!this.isWanted) return { ...state, status: "closing" };
    if (this.lock?.state === "pending") return { ...state, status: "pending" };
    if (!this.#claim.grant || !base.isChecked) return { ...state, status: "claiming" };
    if (this.changes.isYielding) return { ...state, status: "yielding" };
    if (!base.staleness) return { ...state, status: "held" };
    return { ...state, status: "stale", text: joinSentences(newerSaveText(base.hasNewerSave), keepCopyAdvice()) };
  }

  get #lockText() {
    const { code, label } = articleStatus(this.#context.store.state, this.id);
    if (code === "free") return t("Nobody is editing it now.");
    return code === "needsText" ? t("The article is yours now.") : asSentence(label);
  }

  get #lossText() {
    const news = this.#context.lockOf(this.id)?.holder.self
      ? [t("You hold this article again.")] : [t("You no longer hold this article."), this.#lockText];
    return joinSentences(...news, this.#needsCopy && keepCopyAdvice());
  }

  /** An app that reports no changes may have some. */
  get #needsCopy() { return !this.wasGivenUp || this.changes.state !== "unchanged"; }

  /** This tab's lock: from the store, or from the grant until the store has it. */
  get lock() {
    if (!this.#claim.grant) return undefined;
    const lock = this.#context.lockOf(this.id);
    return lock?.claim === this.claim ? lock : this.#claim.grant.lock;
  }

  // MARK: What the app asks for

  /** Describes a load that begins now. */
  beginLoad() { return this.memory.load(this.id, this.lock); }

  /**
   * @param {StartDetails} details
   * @param {Load} [load] given if the text is known to have been loaded
   */
  start({ revision, owner, isNewForm, ...details }, load) {
    // A take-over is wanted only for as long as its start waits.
    if (this.#starts.isEmpty || !this.isOpen) this.#claim.addDetails({ take: false, takeAnyway: false, undo: false });
    this.#claim.addDetails(details);
    const name = revisionName(revision);
    if (load || isNewForm) this.base.generation += 1;
    if (load) this.base.replaceText(name, load);
    const held = this.#context.lockOf(this.id) ?? this.lock;
    if (details.latest) this.#claimOfLatest = held?.holder.self && held.state !== "pending" ? held.claim : undefined;
    const text = { revision: name, latest: details.latest, isNewForm, isUnsaved: this.changes.state === "unsaved" };
    const isReplaced = load !== undefined || this.base.start(text, this.beginLoad());
    if (isReplaced && this.changes.state) this.changes.set(false);
    if (details.confirmed && this.permits.isUnavailable) this.permits.isLockWaived = true;
    this.#demand.start(owner);
    this.#claim.forceRequest();
    const answer = this.#starts.add(this.#patience, () =>
      notDone("failed", `${this.cause}. ${this.label} is claimed as soon as possible, until you stop editing it`));
    if (details.takeAnyway) this.#endTakeAnywayAfter(answer);
    this.#retryNow();
    return answer;
  }

  /**
   * A later start that still waits must not inherit `takeAnyway`.
   * @param {Promise<Answer>} answer
   */
  async #endTakeAnywayAfter(answer) {
    this.#takeAnywayStart = answer;
    await answer;
    if (this.#takeAnywayStart === answer) this.#claim.addDetails({ takeAnyway: false });
  }

  /** Gives up a pending claim. The article then counts as refused, because this tab has not had it. */
  withdraw() {
    this.#claim.end(false, true);
    this.#giveUp(notDone("refused", `you withdrew your claim of ${this.id}`), true);
  }

  /**
   * @param {StopDetails} details
   * @returns {Promise<Answer>}
   */
  async stop({ revision, owner, keepsText }) {
    const name = revisionName(revision);
    if (this.claim && name !== undefined && this.base.isNew(name)) this.noteSave({ revision: name }, this.changes.edits);
    if (keepsText) this.base.noteBreak(false);
    else this.base.noteStop();
    const wasOpen = this.isOpen;
    this.#demand.stop(owner);
    const answer = wasOpen && this.#stops.add(this.#patience, () =>
      notDone("failed", `${this.cause}. ${this.id} is released as soon as possible`));
    this.#retryNow();
    return answer || notDone("free", `this tab does not have ${this.id} open`);
  }

  /**
   * @param {Partial<SaveReport>} save
   * @param {number} edits the count of changes that it includes
   * @param {number} [generation] of the text that was saved
   */
  noteSave(save, edits, generation = this.base.generation) {
    const report = { base: this.base.revision, claim: this.claim, session: this.session, ...save };
    // Under a later claim, the daemon would take it for the last save. That claim compares the revisions instead.
    const hasClaim = this.#context.link.isLive && this.lock && this.lock.state !== "pending";
    if (hasClaim || !this.permits.savesWithoutLock) this.base.unrecorded.push(report);
    if (generation === this.base.generation) {
      this.memory.markSave(this.id, this.base, report.revision);
      this.base.advance(report.revision);
      this.changes.noteSave(edits);
    } else {
      this.memory.markFormerSave(this.id, report.revision);
    }
    return report;
  }

  /** Whether the text may be saved. It reads the other tabs' saves first, whose event may be late. */
  checkBase() {
    this.base.observeMark(this.memory.markOf(this.id));
    return this.base.isCurrent;
  }

  /**
   * Keeps the article open until a save has ended.
   * @template Value
   * @param {() => Promise<Value>} save
   */
  async whileSaving(save) {
    this.#saves += 1;
    try {
      return await save();
    } finally {
      this.#saves -= 1;
      this.reconcile();
    }
  }

  /**
   * Resolves with true once the daemon agrees with what is wanted, or with false after the timeout.
   * @param {{verify?: boolean}} [options] `verify` asks the daemon for this session's claim again
   */
  settle({ verify = false } = {}) {
    if (verify) this.#claim.forceRequest();
    const isSettled = this.#atRest.add(this.#patience, () => false);
    this.#retryNow();
    return isSettled;
  }

  /** Ends all waiting, because the client was stopped. */
  expire() {
    for (const waiters of [this.#starts, this.#atRest, this.#shown]) waiters.expire();
  }

  /** Why the daemon does not agree yet. */
  get cause() {
    if (!this.#context.isStarted()) return "Byline is not running; call byline.start()";
    const { http, link } = this.#context;
    return link.status.cause ?? causeOf(this.#loop.error ?? http.attribute(new Error("no answer")));
  }

  get #patience() {
    const { http, link } = this.#context;
    return link.status.cause ? Math.min(awayTimeout, http.timeout) : http.timeout;
  }

  /**
   * @param {string} verb
   * @param {object} [body] none for a GET
   */
  async ask(verb, body) { return this.#context.http.request(body ? "POST" : "GET", lockPath(this.id, verb), body); }

  // MARK: What the daemon reports

  /** @param {NewsroomEvent} event about this article */
  hear({ event, text, sessions, session, goesOn }) {
    const isLost = event === "lost" && (sessions ?? [session]).includes(this.session);
    // The editor released or gave it away elsewhere, such as on the board.
    const isGivenUp = event === "moved" && goesOn === "nowhere" && session === this.session;
    // Ada's second tab has closed, so colleagues get the payload of her first one again.
    if (event === "moved" && goesOn === "here" && session === this.session) this.#claim.restoreContext();
    if (this.session && (isLost || isGivenUp)) {
      const lock = this.#context.lockOf(this.id);
      this.wasGivenUp = isGivenUp;
      const advice = `${text}; ${this.#needsCopy ? "keep a copy of your text, and " : ""}reload the article before you edit it`;
      this.#giveUp({ ...notDone("refused", advice), refusal: lock ? "heldByOther" : "superseded", lock }, isLost);
    }
  }

  /**
   * Stops wanting the article. The app must start it again, because its text may be outdated.
   * @param {Answer} answer
   * @param {boolean} hasRival whether somebody else may have had the article
   */
  #giveUp(answer, hasRival) {
    const isAwaited = this.isOpen || !this.#starts.isEmpty;
    const lostClaim = this.#claim.grant ? this.claim : null;
    if (this.#claim.grant) this.loss = answer.text ?? "";
    this.base.noteBreak(hasRival);
    if (hasRival) this.memory.forgetTenure(this.id);
    this.#refusal = answer.lock || answer.next ? null : answer.editorText ?? answer.text;
    this.#demand.suspend();
    this.#closeSession();
    this.#starts.resolve(answer);
    this.#context.onChange(this);
    if (isAwaited) this.#context.onRefusal(answer, lostClaim);
  }

  // MARK: The loop

  #retryNow() {
    this.#loop.skipPause();
    this.reconcile();
  }

  /** Call this after any change that may need a request. */
  reconcile() {
    if (!this.#context.link.sessions.includes(this.session ?? "")) this.#misses = 0;
    this.#claim.observe(this.#context.lockOf(this.id)?.claim ?? "");
    if (this.#claim.isInStore) this.#shown.resolve(true);
    this.checkBase();
    this.#loop.run();
    this.#context.onChange(this);
  }

  #answerWaiters() {
    this.memory.keep(this.id, this.base, this.#claim.isInStore ? this.lock : undefined);
    const isAgreed = this.base.unrecorded.length === 0 && !this.#needsClaim;
    this.#context.onChange(this);
    if (isAgreed && this.#claim.grant) this.#starts.resolve(this.#claim.grant);
    if (isAgreed) this.#atRest.resolve(true);
  }

  get #needsClaim() { return this.isWanted && this.#claim.needsRequest(this.#context.link.interruptions); }

  /** @returns {(() => Promise<void>) | null} */
  #nextStep() {
    const { link } = this.#context;
    if (this.isOpen) {
      this.session ??= randomID();
      this.#stops.resolve({ isDone: true, outcome: "released", released: [], text: `${this.id} is still open in this tab` });
    } else if (!this.isWanted) {
      this.#starts.resolve(notDone("left", "you left it"));
    }
    this.permits.reconcile();
    this.#context.onChange(this);
    const { session } = this;
    if (session && this.#needsClaim && link.isLive && link.sessions.includes(session)) {
      return () => this.#requestClaim(session);
    }
    if (this.base.unrecorded.length > 0) return () => recordSave(this, () => this.#claim.forceRequest());
    // During a save, the save itself reports that nothing is left.
    const mayReport = this.#claim.grant && (this.#saves === 0 || this.changes.state === "unsaved");
    if (mayReport && this.changes.needsReport(this.scope)) return () => reportChanges(this);
    if (!this.isWanted) this.#closeSession();
    const lock = this.lock;
    if (!lock || lock.state === "pending" || this.#needsClaim) return null;
    this.base.observeLock(lock, this.memory.now);
    // A save asks the daemon itself, except about a text that may be ahead of the daemon.
    const mayCompare = this.#saves === 0 || !this.base.isChecked;
    return mayCompare && this.base.needsComparison(lock) ? () => compareRevision(this, lock) : null;
  }

  /** @param {string} session */
  async #requestClaim(session) {
    const { interruptions } = this.#context.link;
    const { verb, body, latest, given } = this.#claim.beginRequest(!this.#starts.isEmpty);
    const wasColleagues = this.#context.lockOf(this.id)?.holder.self === false;
    try {
      const answer = await this.ask(verb, { ...body, revision: this.base.revision, session });
      if (session !== this.session) return;
      // Ada's other tab has had the article while this one slept.
      const mayResume = answer.refusal === "superseded" && this.base.isServerChecked;
      if (mayResume && this.#claim.resumeAfter(this.memory.lastClaimOf(this.id))) return;
      if (!answer.isDone) return this.#giveUp(answer, Boolean(answer.lock ?? body.resume));
      if (!answer.lock) throw new Error("the claim ended while it was answered");
      const hadHolder = wasColleagues || answer.lock.handover !== undefined;
      if (verb === "take" && hadHolder && answer.lock.claim !== this.claim) this.base.noteTakeover();
      this.base.observeLock(answer.lock, this.memory.now);
      this.#claim.noteGrant(answer, given, interruptions);
      [this.loss, this.#misses] = [null, 0];
      this.wasGivenUp = false;
      this.memory.keep(this.id, this.base, answer.lock);
      const { revision, isInDoubt } = this.base;
      const isLatest = latest && answer.lock.claim === this.#claimOfLatest;
      if (isLatest && revision && !isInDoubt) this.base.noteSave({ revision, claim: this.claim, session });
    } catch (error) {
      if (session !== this.session) return;
      if (isPermanent(error)) return this.#reject(/** @type {Refused} */ (error));
      this.#claim.forceRequest();
      // The session is closed briefly whenever the stream is reopened. If that lasts, it was ended.
      if (codeOf(error) === "noSession" && ++this.#misses > 2) [this.session, this.#misses] = [randomID(), 0];
      throw error;
    }
    const isAwaited = !this.#starts.isEmpty || !this.#atRest.isEmpty;
    if (!this.#claim.isInStore && isAwaited) await this.#shown.add(eventTimeout, () => false);
  }

  /**
   * Claims again without the details that the daemon may have rejected, or else fails the start. An article
   * that the tab holds already stays held.
   * @param {Refused} error
   */
  #reject({ status, code, field, message }) {
    const mayBeDetail = [400, 413].includes(status) && code !== "badArticle";
    const dropped = mayBeDetail ? this.#claim.dropDetails(field) : [];
    if (dropped.length > 0) {
      warnDeveloper(`${this.id} is claimed without its ${dropped.join(" and ")}: ${message}`);
      return this.#claim.forceRequest();
    }
    warnDeveloper(`${this.id} cannot be claimed: ${message}`);
    const answer = notDone("failed", message);
    if (!this.#claim.grant || this.#starts.isEmpty) this.#giveUp(answer, false);
    else this.#starts.resolve(answer);
  }

  /** The loop does not wait for this: the daemon ends a session that no stream keeps open anyway. */
  async #closeSession() {
    const { session } = this;
    const stops = this.#stops;
    [this.session, this.#stops] = [null, new Waiters()];
    this.#claim.end(Boolean(this.loss), this.#demand.isSuspended);
    this.changes.endYield();
    this.permits.isLockWaived = false;
    let released = [];
    for (let failures = 0; session; failures += 1) {
      try {
        ({ released } = await this.#context.http.request("DELETE", `/v1/sessions/${session}`));
        break;
      } catch (error) {
        if (codeOf(error) === "noSession") break;
        if (failures === 3 || !this.#context.isStarted()) return stops.expire();
        await sleep(retryPause(failures));
      }
    }
    stops.resolve({ isDone: true, outcome: "released", released, text: `this tab has closed ${this.id}` });
  }
}
