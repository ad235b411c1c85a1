// Asking, waiting and answering. Each of this tab's places in a line has a session, so that it ends with the tab.

import { signals } from "./actions.js";
import { Waiters, randomID, retryPause, sleep } from "./async.js";
import { causeOf, codeOf, notDone, timeoutError } from "./errors.js";
import { findEntity } from "./reducer.js";
import { openRequest, ownPendingClaim } from "./status.js";

/** @import { ExplainedAnswer as Answer } from "../byline-redux.js" */
/** @import { HTTPClient } from "./http.js" */
/** @import { Link } from "./link.js" */
/** @import { StoreBridge } from "./store.js" */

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
  /** @type {Waiters<boolean>} */
  #changed = new Waiters();
  #parts;

  /** @param {{http: HTTPClient, link: Link, store: StoreBridge, onChange: () => void}} parts */
  constructor(parts) { this.#parts = parts; }

  get sessions() { return [...this.#sessions.values()]; }

  /** Call this when the stream's sessions or the locks may have changed. */
  reconcile() { this.#changed.resolve(true); }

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
  #post(article, verb, body) {
    return this.#parts.http.request("POST", `/v1/locks/${encodeURIComponent(article)}/${verb}`, body);
  }

  /** @type {(article: string, verb: "ask" | "wait", message?: string) => Promise<Answer>} */
  async #join(article, verb, message) {
    const session = this.#sessions.get(article) ?? randomID();
    this.#sessions.set(article, session);
    this.#parts.store.update(signals.placeChanged({ article, isAwaited: true }));
    this.#parts.onChange();
    if (verb === "wait") this.#unlimited.add(article);
    // A question alone would lead to a lock that outlives the session.
    const seconds = this.#unlimited.has(article) ? undefined : askingTime;
    const place = await this.#request(article, "wait", { session, seconds }).catch(failure);
    if (!place.isDone && !this.#placed.has(article) && this.#sessions.get(article) === session) this.leave(article);
    return verb === "ask" && place.outcome === "waiting" ? this.#request(article, verb, { session, message }) : place;
  }

  /** @type {(article: string, verb: string, body: {session: string, [more: string]: unknown}) => Promise<Answer>} */
  async #request(article, verb, body) {
    const { http, link } = this.#parts;
    const { session } = body;
    const end = Date.now() + http.timeout;
    while (this.#sessions.get(article) === session) {
      if (!link.sessions.includes(session)) {
        if (!await this.#changed.add(end - Date.now(), () => false)) throw http.attribute(timeoutError());
        continue;
      }
      try {
        return await this.#post(article, verb, body);
      } catch (error) {
        // The session is closed briefly whenever the stream is reopened.
        if (codeOf(error) !== "noSession" || Date.now() > end) throw error;
        await sleep(retryPause(0));
      }
    }
    return notDone("left", "you left the line");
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
    const { http, store, onChange } = this.#parts;
    const session = this.#sessions.get(article);
    if (!session) return;
    this.#sessions.delete(article);
    this.#unlimited.delete(article);
    this.#placed.delete(article);
    // The daemon ends a session that no stream keeps open anyway.
    const ending = http.request("DELETE", `/v1/sessions/${session}`).catch(() => ({ released: [article] }));
    onChange();
    // Until the store shows the release, `isMine` must not take the line's lock for that of another tab.
    const isReleased = (await ending).released?.includes(article);
    const end = Date.now() + releaseTimeout;
    while (isReleased && this.#ownLock(article) && Date.now() < end) await this.#changed.add(end - Date.now(), () => false);
    if (!this.#sessions.has(article)) store.update(signals.placeChanged({ article, isAwaited: false }));
  }
}
