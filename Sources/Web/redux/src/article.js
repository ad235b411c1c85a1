// One article that the app wants open, and the loop that makes the daemon agree.
//
// Starts and stops only change what is wanted. The loop sends one request at a time, chosen from the
// present state, and every request is safe to repeat. Each opening has its own session, so a request
// that arrives late cannot affect a later opening.

import { Waiters, randomID, retryPause, sleep } from "./async.js";
import { UnsavedChanges } from "./changes.js";
import { Demand } from "./demand.js";
import { Refused, causeOf, codeOf } from "./errors.js";
import { WorkingCopy, revisionName } from "./working-copy.js";

/** @import { Answer, Editing, EditingDetails, Lock, NewsroomEvent } from "../byline-redux.js" */
/** @import { HTTPClient } from "./http.js" */
/** @import { Link } from "./link.js" */

/**
 * @typedef {object} ArticleContext
 * @property {HTTPClient} http
 * @property {Link} link
 * @property {() => boolean} isStarted
 * @property {(article: string) => Lock | undefined} lockOf this editor's pending claim, else the lock
 * @property {(article: Article) => void} onChange
 */

/** Milliseconds that a caller waits for a daemon that is already known to be away. */
const awayTimeout = 3000;

/** Milliseconds that a granted start waits for the store to show the lock. */
const eventTimeout = 1000;

/** @type {(outcome: string, text: string) => Answer} */
export const notDone = (outcome, text) => ({ isDone: false, outcome, text });

/** Whether repeating the request cannot help. */
const isPermanent = (/** @type {unknown} */ error) => error instanceof Refused
  && (error.code === "noRoute" || [400, 403, 413].includes(error.status));

export class Article {
  /** @type {string | null} */
  session = null;
  /**
   * The id of this tab's claim.
   * @type {string | null}
   */
  claim = null;
  /**
   * Why this tab lost the article, until it gets it again or the app stops editing it.
   * @type {string | null}
   */
  loss = null;
  copy = new WorkingCopy();
  changes = new UnsavedChanges();
  #context;
  #demand = new Demand();
  /**
   * Why the last start was refused.
   * @type {string | null}
   */
  #refusal = null;
  /** Saves in progress, which keep the article open. */
  #saves = 0;
  /** @type {EditingDetails & {context?: unknown}} */
  #details = {};
  #mustClaim = false;
  /**
   * The last granted claim.
   * @type {(Answer & {lock: Lock}) | null}
   */
  #grant = null;
  /** The link's count of interruptions at that time. */
  #interruptions = 0;
  /** The store's claim id, and whether it has changed since the last request. */
  #seen = { claim: "", hasChanged: false };
  /** @type {unknown} */
  #error = null;
  #failures = 0;
  #isRunning = false;
  #pause = new AbortController();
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
   */
  constructor(id, context) {
    this.id = id;
    this.#context = context;
  }

  get isOpen() { return this.#demand.isOpen; }

  get #isWanted() { return this.isOpen || this.#saves > 0 && this.session !== null; }

  /** Whether nothing is left to do or to remember. */
  get isFinished() {
    return !this.#isRunning && !this.#isWanted && this.#saves === 0 && this.copy.unrecorded.length === 0
      && !this.#demand.isSuspended;
  }

  /** @returns {Editing} */
  get state() {
    const { id: article, claim, copy } = this;
    const state = { article, claim, revision: copy.base ?? null, text: null };
    if (this.isFinished) return { ...state, status: "closed" };
    if (this.loss && !this.isOpen) return { ...state, status: "lost", text: this.loss };
    if (this.#demand.isSuspended) return { ...state, status: "refused", text: this.#refusal };
    if (!this.#isWanted) return { ...state, status: "closing" };
    if (this.#lock?.state === "pending") return { ...state, status: "pending" };
    if (!claim || !copy.isChecked) return { ...state, status: "claiming" };
    if (this.changes.isYielding) return { ...state, status: "yielding" };
    return { ...state, status: copy.staleness ? "stale" : "held", text: copy.staleness };
  }

  /** This tab's lock: from the store, or from the grant until the store has it. */
  get #lock() {
    const lock = this.#context.lockOf(this.id);
    return lock?.claim === this.claim ? lock : this.#grant?.lock;
  }

  // MARK: What the app asks for

  /** @param {EditingDetails & {context?: unknown}} details */
  start({ revision, owner, ...details }) {
    // A take-over is wanted only for as long as its start waits.
    if (this.#starts.isEmpty || !this.isOpen) this.#details = { ...this.#details, take: false, undo: false };
    const given = Object.entries(details).filter(([, value]) => value !== undefined);
    this.#details = { ...this.#details, ...Object.fromEntries(given) };
    if (this.copy.load(revisionName(revision)) && this.changes.state) this.changes.set(false);
    this.#demand.start(owner);
    this.#mustClaim = true;
    const answer = this.#starts.add(this.#patience, () =>
      notDone("failed", `${this.cause}. ${this.id} is claimed as soon as possible, until you stop editing it`));
    this.#retryNow();
    return answer;
  }

  /**
   * @param {{revision?: unknown, owner?: string}} details `revision` is what the app saved last
   * @returns {Promise<Answer>}
   */
  async stop({ revision, owner }) {
    const name = revisionName(revision);
    const { claim, session, copy } = this;
    if (claim && name !== undefined && copy.isNew(name)) {
      copy.noteSave({ revision: name, base: copy.base, claim, session });
      this.changes.noteSave(this.changes.edits);
    }
    const wasOpen = this.isOpen;
    this.#demand.stop(owner);
    const answer = wasOpen && this.#stops.add(this.#patience, () =>
      notDone("failed", `${this.cause}. ${this.id} is released as soon as possible`));
    this.#retryNow();
    return answer || notDone("free", `this tab does not have ${this.id} open`);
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
    this.#mustClaim ||= verify;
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
    return link.status.cause ?? causeOf(this.#error ?? http.attribute(new Error("no answer")));
  }

  get #patience() {
    const { http, link } = this.#context;
    return link.status.cause ? Math.min(awayTimeout, http.timeout) : http.timeout;
  }

  /**
   * @param {string} verb
   * @param {object} body
   */
  ask(verb, body) {
    return this.#context.http.request("POST", `/v1/locks/${encodeURIComponent(this.id)}/${verb}`, body);
  }

  // MARK: What the daemon reports

  /** @param {NewsroomEvent} event about this article */
  hear({ event, text, sessions, session, goesOn }) {
    const isLost = event === "lost" && (sessions ?? [session]).includes(this.session);
    // The editor released or gave it away elsewhere, such as on the board.
    const isGivenUp = event === "moved" && goesOn === "nowhere" && session === this.session;
    if (this.session && (isLost || isGivenUp)) {
      const lock = this.#context.lockOf(this.id);
      const advice = `${text}; keep a copy of your text, and reload the article before you edit it`;
      this.#giveUp({ ...notDone("refused", advice), refusal: lock ? "heldByOther" : "superseded", lock });
    }
  }

  /**
   * Stops wanting the article. The app must start it again, because its text may be outdated.
   * @param {Answer} answer
   */
  #giveUp(answer) {
    if (this.#grant) {
      this.loss = answer.text ?? "";
      this.copy.expectReload();
    }
    this.#refusal = answer.text ?? null;
    this.#demand.suspend();
    this.#closeSession();
    this.#context.onChange(this);
    this.#starts.resolve(answer);
  }

  // MARK: The loop

  #retryNow() {
    this.#pause.abort();
    this.reconcile();
  }

  /** Call this after any change that may need a request. */
  reconcile() {
    const claim = this.#context.lockOf(this.id)?.claim ?? "";
    if (claim !== this.#seen.claim) this.#seen = { claim, hasChanged: true };
    if (claim === this.claim) this.#shown.resolve(true);
    if (!this.#isRunning) this.#run();
    this.#context.onChange(this);
  }

  async #run() {
    this.#isRunning = true;
    // A stop that is followed by a start at once, as in React's StrictMode, releases nothing.
    await null;
    for (let step; (step = this.#nextStep());) {
      try {
        await step();
        [this.#failures, this.#error] = [0, null];
      } catch (error) {
        this.#error = error;
        if (!this.#context.isStarted()) break;
        this.#pause = new AbortController();
        await sleep(retryPause(this.#failures++), this.#pause.signal);
      }
    }
    this.#isRunning = false;
    const isAgreed = this.copy.unrecorded.length === 0 && !this.#needsClaim;
    this.#context.onChange(this);
    if (isAgreed && this.#grant) this.#starts.resolve(this.#grant);
    if (isAgreed) this.#atRest.resolve(true);
  }

  get #needsClaim() {
    const { claim, hasChanged } = this.#seen;
    return this.#isWanted && (this.#mustClaim || !this.#grant || hasChanged && claim !== this.claim
      || this.#interruptions !== this.#context.link.interruptions);
  }

  /** @returns {(() => Promise<void>) | null} */
  #nextStep() {
    const { link } = this.#context;
    if (this.isOpen) {
      this.session ??= randomID();
      this.#stops.resolve({ isDone: true, outcome: "released", released: [], text: `${this.id} is still open in this tab` });
    } else if (!this.#isWanted) {
      this.#starts.resolve(notDone("left", "you left it"));
    }
    this.#context.onChange(this);
    const { session } = this;
    if (session && this.#needsClaim && link.isLive && link.sessions.includes(session)) {
      return () => this.#requestClaim(session);
    }
    if (this.copy.unrecorded.length > 0) return () => this.#recordSave();
    // During a save, the save itself reports that nothing is left.
    const mayReport = this.#grant && (this.#saves === 0 || this.changes.state === "unsaved");
    if (mayReport && this.changes.needsReport(this.#scope)) return () => this.#reportChanges();
    if (!this.#isWanted) this.#closeSession();
    const lock = this.#lock;
    if (!lock || lock.state === "pending" || this.#needsClaim) return null;
    this.copy.assumeLast(lock);
    // A save asks the daemon itself.
    return this.#saves === 0 && this.copy.needsComparison(lock) ? () => this.#compare(lock) : null;
  }

  /** @param {string} session */
  async #requestClaim(session) {
    const { interruptions } = this.#context.link;
    const { latest, take, undo, ...details } = this.#details;
    // Nobody's article is taken over after the editor has stopped waiting for that.
    const takeover = (take || undo) && !this.#starts.isEmpty && { confirmed: true, undo };
    // A reconnection must not replace the context that another tab has attached since.
    if (this.#starts.isEmpty && this.#grant && this.#seen.claim === this.claim) delete details.context;
    const resume = this.#grant?.lock.claim;
    const given = this.#details;
    [this.#mustClaim, this.#seen.hasChanged] = [false, false];
    try {
      const answer = await this.ask(takeover ? "take" : "claim",
        { ...details, ...takeover, revision: this.copy.base, session, resume });
      if (session !== this.session) return;
      if (!answer.isDone) return this.#giveUp(answer);
      if (!answer.lock) throw new Error("the claim ended while it was answered");
      [this.#grant, this.claim, this.loss] = [answer, answer.lock.claim, null];
      this.#interruptions = interruptions;
      if (latest && this.copy.base) this.copy.noteSave({ revision: this.copy.base, claim: this.claim, session });
      // The other details hold for one request, not for every reconnection.
      if (given === this.#details) this.#details = { title: given.title, desk: given.desk, context: given.context };
    } catch (error) {
      if (session !== this.session) return;
      if (isPermanent(error)) return this.#reject(notDone("failed", causeOf(error)));
      this.#mustClaim = true;
      // The session is closed briefly whenever the stream is reopened. If that lasts, it was ended.
      if (codeOf(error) === "noSession" && this.#failures >= 2) this.session = randomID();
      throw error;
    }
    if (this.#seen.claim !== this.claim && !this.#starts.isEmpty) await this.#shown.add(eventTimeout, () => false);
  }

  /**
   * Fails an invalid start. An article that the tab holds already stays held.
   * @param {Answer} answer
   */
  #reject(answer) {
    if (!this.#grant || this.#starts.isEmpty) return this.#giveUp(answer);
    [this.#details, this.#seen.hasChanged] = [{}, true];
    this.#starts.resolve(answer);
  }

  async #recordSave() {
    const report = this.copy.unrecorded[0];
    const isCurrent = report.session === this.session;
    try {
      const { revision, base } = report;
      const save = { revision, base, claim: isCurrent ? this.claim : report.claim, session: report.session };
      const isLast = this.copy.unrecorded.length === 1;
      const answer = await this.changes.report(isCurrent && isLast ? this.#scope : "", ({ changes, sequence }) =>
        this.ask("saved", { ...save, sequence, changes: changes === "unsaved" || !isLast ? "unsaved" : "saved" }));
      if (answer.outcome !== "saved") this.changes.forgetReport();
      if (answer.outcome === "pending" && isCurrent && this.#isWanted) throw new Error(answer.text);
      // The claim may have got a new id during the save.
      if (!answer.isDone && isCurrent && this.#isWanted && !report.wasRefused) {
        report.wasRefused = this.#mustClaim = true;
        return;
      }
      if (answer.outcome !== "saved") this.copy.discard(report, answer.text);
    } catch (error) {
      if (!isPermanent(error)) throw error;
      this.copy.discard(report, causeOf(error));
    }
    this.copy.unrecorded.shift();
  }

  get #scope() { return `${this.session} ${this.claim} ${this.#interruptions}`; }

  /** A refusal needs no handling: a claim that is renewed has another scope. */
  async #reportChanges() {
    await this.changes.report(this.#scope, (report) => this.ask("changes", { ...report, session: this.session })
      .catch((error) => { if (!isPermanent(error)) throw error; }));
  }

  /** @param {Lock} lock */
  async #compare(lock) {
    const { base } = this.copy;
    const answer = await this.ask("check", { claim: this.claim, revision: base })
      .catch((error) => (isPermanent(error) ? notDone("failed", causeOf(error)) : Promise.reject(error)));
    if (base === this.copy.base) this.copy.applyCheck(answer);
    this.copy.noteComparison(lock, base);
  }

  /** The loop does not wait for this: the daemon ends a session that no stream keeps open anyway. */
  async #closeSession() {
    const { session } = this;
    const stops = this.#stops;
    [this.session, this.#grant, this.#details, this.#stops] = [null, null, {}, new Waiters()];
    this.changes.endYield();
    // A save that was made elsewhere can still be recorded under a lost claim.
    if (!this.loss) this.claim = null;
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
    stops.resolve({ isDone: true, outcome: "released", released });
  }
}
