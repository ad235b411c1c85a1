// One article that the app wants open, and the loop that makes the daemon agree.
//
// Starts and stops only change what is wanted. The loop sends one request at a time, chosen from the
// present state, and every request is safe to repeat. Each opening has its own session, so a request
// that arrives late cannot affect a later opening.

import { Waiters, randomID, retryPause, sleep } from "./async.js";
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
  #context;
  /** Starts that have not been stopped. */
  #count = 0;
  /** Saves in progress, which keep the article open. */
  #saves = 0;
  #isStopped = false;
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

  get isOpen() { return this.#count > 0; }

  get #isWanted() { return this.isOpen || this.#saves > 0 && this.session !== null; }

  /** Whether nothing is left to do or to remember. */
  get isFinished() {
    return !this.#isRunning && !this.#isWanted && this.#saves === 0 && this.copy.unrecorded.length === 0
      && (this.#isStopped || !this.loss);
  }

  /** @returns {Editing} */
  get state() {
    const { id: article, claim, copy } = this;
    const state = { article, claim, revision: copy.base ?? null, text: null };
    if (this.isFinished) return { ...state, status: "closed" };
    if (this.loss && !this.isOpen) return { ...state, status: "lost", text: this.loss };
    if (!this.#isWanted) return { ...state, status: "closing" };
    if (this.#lock?.state === "pending") return { ...state, status: "pending" };
    if (!claim || !copy.isChecked) return { ...state, status: "claiming" };
    return { ...state, status: copy.staleness ? "stale" : "held", text: copy.staleness };
  }

  /** This tab's lock: from the store, or from the grant until the store has it. */
  get #lock() {
    const lock = this.#context.lockOf(this.id);
    return lock?.claim === this.claim ? lock : this.#grant?.lock;
  }

  // MARK: What the app asks for

  /** @param {EditingDetails & {context?: unknown}} details */
  start({ revision, ...details }) {
    const given = Object.entries(details).filter(([, value]) => value !== undefined);
    this.#details = { ...this.#details, ...Object.fromEntries(given) };
    this.copy.load(revisionName(revision));
    this.#count += 1;
    [this.#isStopped, this.#mustClaim] = [false, true];
    const answer = this.#starts.add(this.#patience, () =>
      notDone("failed", `${this.cause}. ${this.id} is claimed as soon as possible, until you stop editing it`));
    this.#retryNow();
    return answer;
  }

  /**
   * @param {unknown} revision what the app saved last
   * @returns {Promise<Answer>}
   */
  async stop(revision) {
    const name = revisionName(revision);
    const { claim, session, copy } = this;
    if (claim && name !== undefined && name !== copy.base) {
      copy.noteSave({ revision: name, base: copy.base, claim, session });
    }
    const wasOpen = this.isOpen;
    this.#count = Math.max(0, this.#count - 1);
    this.#isStopped = true;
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
    return this.#context.link.status.cause ?? causeOf(this.#error);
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
      this.copy.forgetLoaded();
      this.#isStopped = !this.isOpen;
    }
    this.#count = 0;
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
    const { latest, ...details } = this.#details;
    // A reconnection must not replace the context that another tab has attached since.
    if (this.#starts.isEmpty && this.#grant && this.#seen.claim === this.claim) delete details.context;
    const resume = this.#grant?.lock.claim;
    const given = this.#details;
    [this.#mustClaim, this.#seen.hasChanged] = [false, false];
    try {
      const answer = await this.ask("claim", { ...details, revision: this.copy.base, session, resume });
      if (session !== this.session) return;
      if (!answer.isDone) return this.#giveUp(answer);
      if (!answer.lock) throw new Error("the claim ended while it was answered");
      [this.#grant, this.claim, this.loss] = [answer, answer.lock.claim, null];
      this.#interruptions = interruptions;
      if (latest && this.copy.base) this.copy.noteSave({ revision: this.copy.base, claim: this.claim, session });
      // `latest` and `confirmed` hold for one request, not for every reconnection.
      if (given === this.#details) this.#details = { ...given, latest: undefined, confirmed: undefined };
    } catch (error) {
      if (session !== this.session) return;
      if (isPermanent(error)) return this.#giveUp(notDone("failed", causeOf(error)));
      this.#mustClaim = true;
      // The session is closed briefly whenever the stream is reopened. If that lasts, it was ended.
      if (codeOf(error) === "noSession" && this.#failures >= 2) this.session = randomID();
      throw error;
    }
    if (this.#seen.claim !== this.claim && !this.#starts.isEmpty) await this.#shown.add(eventTimeout, () => false);
  }

  async #recordSave() {
    const report = this.copy.unrecorded[0];
    const isCurrent = report.session === this.session;
    try {
      const { revision, base } = report;
      const answer = await this.ask("saved", { revision, base, claim: isCurrent ? this.claim : report.claim });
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

  /** @param {Lock} lock */
  async #compare(lock) {
    const { base } = this.copy;
    const answer = await this.ask("check", { claim: this.claim, revision: base });
    if (base === this.copy.base) this.copy.applyCheck(answer);
    this.copy.noteComparison(lock, base);
  }

  /** The loop does not wait for this: the daemon ends a session that no stream keeps open anyway. */
  async #closeSession() {
    const { session } = this;
    const stops = this.#stops;
    [this.session, this.#grant, this.#details, this.#stops] = [null, null, {}, new Waiters()];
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
