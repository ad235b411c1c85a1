// This tab's places in the lines for articles. Each has a session, so that it ends with the tab.

import { Waiters, randomID, retryPause, sleep } from "./async.js";
import { codeOf, notDone, timeoutError } from "./errors.js";

/** @import { ExplainedAnswer as Answer } from "../byline-redux.js" */
/** @import { HTTPClient } from "./http.js" */
/** @import { Link } from "./link.js" */

export class LinePlaces {
  /**
   * By article.
   * @type {Map<string, string>}
   */
  #sessions = new Map();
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
    const { http, link, onChange } = this.#parts;
    const session = this.#sessions.get(article) ?? randomID();
    this.#sessions.set(article, session);
    onChange();
    const end = Date.now() + http.timeout;
    while (this.#sessions.get(article) === session) {
      if (!link.sessions.includes(session)) {
        if (!await this.#changed.add(end - Date.now(), () => false)) throw http.attribute(timeoutError());
        continue;
      }
      try {
        return await http.request("POST", `/v1/locks/${encodeURIComponent(article)}/${verb}`, { session });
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
    // The daemon ends a session that no stream keeps open anyway.
    this.#parts.http.request("DELETE", `/v1/sessions/${session}`).catch(() => {});
    this.#parts.onChange();
  }
}
