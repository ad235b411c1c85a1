// Sessions that belong to no open article: for a place in a line, for reading, or for one action.

import { Waiters, randomID, retryPause, sleep } from "../support/async.js";
import { codeOf, notDone, timeoutError } from "../support/errors.js";

/** @import { ExplainedAnswer as Answer } from "../../byline-redux.js" */
/** @import { HTTPClient } from "./http.js" */
/** @import { Link } from "./link.js" */

export class SideSessions {
  /** @type {Set<string>} */
  ids = new Set();
  /**
   * Resolve this when the stream's sessions or the locks may have changed.
   * @type {Waiters<boolean>}
   */
  changed = new Waiters();
  #parts;

  /** @param {{http: HTTPClient, link: Link, onChange: () => void}} parts */
  constructor(parts) { this.#parts = parts; }

  open() {
    const session = randomID();
    this.ids.add(session);
    this.#parts.onChange();
    return session;
  }

  /**
   * Sends a request as soon as the stream keeps the session open.
   * @type {(session: string, path: string, body: object) => Promise<Answer>}
   */
  async post(session, path, body) {
    const { http, link } = this.#parts;
    const end = Date.now() + http.timeout;
    while (this.ids.has(session)) {
      if (!link.sessions.includes(session)) {
        if (!await this.changed.add(end - Date.now(), () => false)) throw http.attribute(timeoutError());
        continue;
      }
      try {
        return await http.request("POST", path, body);
      } catch (error) {
        // The session is closed briefly whenever the stream is reopened.
        if (codeOf(error) !== "noSession" || Date.now() > end) throw error;
        await sleep(retryPause(0));
      }
    }
    return notDone("left", "you have stopped waiting");
  }

  /**
   * @param {string} session
   * @returns {Promise<{released?: string[]} | null>} null without an answer
   */
  end(session) {
    this.ids.delete(session);
    // The daemon ends a session that no stream keeps open anyway.
    const ending = this.#parts.http.request("DELETE", `/v1/sessions/${session}`).catch(() => null);
    this.#parts.onChange();
    return ending;
  }
}
