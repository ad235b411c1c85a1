// This tab's places in the lines for articles. Each has a session, so that it ends with the tab.

import { Waiters, randomID, retryPause, sleep } from "./async.js";
import { codeOf, notDone, timeoutError } from "./errors.js";

/** @import { ExplainedAnswer as Answer } from "../byline-redux.js" */
/** @import { HTTPClient } from "./http.js" */
/** @import { Link } from "./link.js" */

/** Seconds for which a place is kept until the question that follows it extends the time. */
const askingTime = 10;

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
  #awaited = new Set();
  /** @type {Waiters<boolean>} */
  #changed = new Waiters();
  #parts;

  /** @param {{http: HTTPClient, link: Link, onChange: () => void}} parts */
  constructor(parts) { this.#parts = parts; }

  get sessions() { return [...this.#sessions.values()]; }

  /** Call this when the stream's sessions may have changed. */
  reconcile() { this.#changed.resolve(true); }

  /**
   * @param {string} article
   * @param {"ask" | "wait"} verb
   * @returns {Promise<Answer>}
   */
  async join(article, verb) {
    const session = this.#sessions.get(article) ?? randomID();
    this.#sessions.set(article, session);
    this.#parts.onChange();
    if (verb === "wait") this.#awaited.add(article);
    // A question alone would lead to a lock that outlives the session.
    const seconds = this.#awaited.has(article) ? undefined : askingTime;
    const place = await this.#request(article, "wait", { session, seconds });
    return verb === "ask" && place.outcome === "waiting" ? this.#request(article, verb, { session }) : place;
  }

  /** @type {(article: string, verb: string, body: {session: string, seconds?: number}) => Promise<Answer>} */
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
        return await http.request("POST", `/v1/locks/${encodeURIComponent(article)}/${verb}`, body);
      } catch (error) {
        // The session is closed briefly whenever the stream is reopened.
        if (codeOf(error) !== "noSession" || Date.now() > end) throw error;
        await sleep(retryPause(0));
      }
    }
    return notDone("left", "you left the line");
  }

  /**
   * Also releases the article, if its turn has come and no start has joined the claim.
   * @param {string} article
   */
  leave(article) {
    const session = this.#sessions.get(article);
    if (!session) return;
    this.#sessions.delete(article);
    this.#awaited.delete(article);
    // The daemon ends a session that no stream keeps open anyway.
    this.#parts.http.request("DELETE", `/v1/sessions/${session}`).catch(() => {});
    this.#parts.onChange();
  }
}
