// Asking, waiting and answering. Each of this tab's places in a line has a session, so that it ends with the tab.

import { lockPath } from "../connection/http.js";
import { SideSessions } from "../connection/sessions.js";
import { signals } from "../store/actions.js";
import { findEntity } from "../store/reducer.js";
import { openRequest, ownPendingClaim } from "../store/status.js";
import { causeOf, notDone } from "../support/errors.js";

/** @import { ExplainedAnswer as Answer } from "../../byline-redux.js" */
/** @import { HTTPClient } from "../connection/http.js" */
/** @import { Link } from "../connection/link.js" */
/** @import { StoreBridge } from "../store/store.js" */

/** @typedef {"ask" | "wait" | "unwait" | "give" | "decline"} LineVerb */

/** Seconds for which a place is kept until the question that follows it extends the time. */
const askingTime = 10;

/** Milliseconds within which the daemon releases the article of a session that no stream keeps open. */
const releaseTimeout = 15_000;

/** @type {(error: unknown) => Answer} */
const failure = (error) => notDone("failed", causeOf(error));

export class LinePlaces {
  /**
   * By article.
   * @type {Map<string, string>}
   */
  #sessions = new Map();
  /**
   * The articles for which the tab waits without a time limit.
   * @type {Set<string>}
   */
  #unlimited = new Set();
  /**
   * The articles in whose line the store has shown her.
   * @type {Set<string>}
   */
  #placed = new Set();
  #side;
  #parts;

  /** @param {{http: HTTPClient, link: Link, store: StoreBridge, onChange: () => void}} parts */
  constructor(parts) {
    this.#parts = parts;
    this.#side = new SideSessions(parts);
  }

  get sessions() { return [...this.#side.ids]; }

  /** Call this when the stream's sessions or the locks may have changed. */
  reconcile() { this.#side.changed.resolve(true); }

  /** Call this when the store has got a whole line: other events may have a lock without it. */
  followLines() {
    const { state } = this.#parts.store;
    for (const article of this.#sessions.keys()) {
      const isColleagues = findEntity(state.locks, article)?.holder.self === false && !ownPendingClaim(state, article);
      if (findEntity(state.line, article)?.waiters.some(({ who }) => who.self)) this.#placed.add(article);
      // Her request has expired, or she has left the line in another window.
      else if (isColleagues && this.#placed.has(article)) this.leave(article);
    }
  }

  /**
   * The lock that this tab's place has led to, until a start has joined it.
   * @param {string} article
   */
  turnOf(article) { return this.#sessions.has(article) ? this.#ownLock(article) : undefined; }

  /** @param {string} article */
  #ownLock(article) {
    const lock = findEntity(this.#parts.store.state.locks, article);
    return lock?.holder.self ? lock : undefined;
  }

  /**
   * Carries out an action creator's request, or a button of the bar. The promise never fails.
   * @param {LineVerb} verb
   * @param {string} article
   * @param {{message?: string}} [details]
   * @returns {Promise<Answer>}
   */
  async perform(verb, article, { message } = {}) {
    try {
      if (verb === "ask" || verb === "wait") return await this.#join(article, verb, message);
      if (verb === "unwait") return await this.#stopWaiting(article);
      const to = openRequest(this.#parts.store.state, article)?.by?.member;
      return await this.#post(article, "answer", { answer: verb, to, message });
    } catch (error) {
      return failure(error);
    }
  }

  /** @type {(article: string, verb: string, body: object) => Promise<Answer>} */
  async #post(article, verb, body) { return this.#parts.http.request("POST", lockPath(article, verb), body); }

  /** @type {(article: string, verb: "ask" | "wait", message?: string) => Promise<Answer>} */
  async #join(article, verb, message) {
    const path = lockPath(article, "wait");
    const session = this.#sessions.get(article) ?? this.#side.open();
    this.#sessions.set(article, session);
    this.#parts.store.update(signals.placeChanged({ article, isAwaited: true }));
    if (verb === "wait") this.#unlimited.add(article);
    // A question alone would lead to a lock that outlives the session.
    const seconds = this.#unlimited.has(article) ? undefined : askingTime;
    const place = await this.#side.post(session, path, { session, seconds }).catch(failure);
    if (!place.isDone && !this.#placed.has(article) && this.#sessions.get(article) === session) this.leave(article);
    if (verb === "wait" || place.outcome !== "waiting") return place;
    return this.#side.post(session, lockPath(article, verb), { session, message });
  }

  /** @type {(article: string) => Promise<Answer>} */
  async #stopWaiting(article) {
    // She may have joined the line on the board.
    if (!this.turnOf(article)) return this.#post(article, "unwait", {}).finally(() => void this.leave(article));
    await this.leave(article);
    return { isDone: true, outcome: "released", text: `this tab has given up its turn for ${article}` };
  }

  /**
   * Also releases the article, if its turn has come and no start has joined the claim.
   * @param {string} article
   */
  async leave(article) {
    const { store } = this.#parts;
    const session = this.#sessions.get(article);
    if (!session) return;
    this.#sessions.delete(article);
    this.#unlimited.delete(article);
    this.#placed.delete(article);
    const answer = await this.#side.end(session);
    // Until the store shows the release, `isMine` must not take the line's lock for that of another tab.
    const isReleased = !answer || answer.released?.includes(article);
    const end = Date.now() + releaseTimeout;
    while (isReleased && this.#ownLock(article) && Date.now() < end) {
      await this.#side.changed.add(end - Date.now(), () => false);
    }
    if (!this.#sessions.has(article)) store.update(signals.placeChanged({ article, isAwaited: false }));
  }
}
