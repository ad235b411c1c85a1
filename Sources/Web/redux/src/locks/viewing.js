// Tells colleagues which articles this tab reads without holding them.

import { mayHavePassed } from "../connection/clock.js";

/** @import { Link } from "../connection/link.js" */
/** @import { SideSessions } from "../connection/sessions.js" */
/** @import { StoreBridge } from "../store/store.js" */

/** The daemon's limit for one session. */
const viewedArticles = 8;

/** The daemon keeps an editor's last activity to the minute. */
export const activityPeriod = 60_000;

export class Viewing {
  /**
   * The article of each reader, the newest last.
   * @type {Map<object, string>}
   */
  #readers = new Map();
  #session = "";
  #reported = "";
  #lastInput = 0;
  #sessions;
  #parts;

  /**
   * @param {SideSessions} sessions
   * @param {{link: Link, store: StoreBridge}} parts
   */
  constructor(sessions, parts) {
    this.#sessions = sessions;
    this.#parts = parts;
  }

  /** @type {(reader: object, article: string, isReading: boolean) => void} */
  set(reader, article, isReading) {
    if (isReading === this.#readers.has(reader)) return;
    if (isReading) this.#readers.set(reader, article);
    else this.#readers.delete(reader);
    // One reader often replaces another.
    queueMicrotask(() => this.reconcile());
  }

  noteInput() {
    this.#lastInput = Date.now();
    this.reconcile();
  }

  reconcile() {
    const viewing = [...new Set(this.#readers.values())].slice(-viewedArticles);
    if (viewing.length === 0) {
      if (this.#session) this.#sessions.end(this.#session);
      this.#session = "";
      return;
    }
    const session = this.#session ||= this.#sessions.open();
    const { link, store } = this.#parts;
    // The daemon forgets the report whenever the stream is reopened, and her own presence then changes.
    const scope = [session, link.interruptions, link.sessions, store.state.self?.viewing];
    const report = JSON.stringify([viewing, scope, Math.floor(this.#lastInput / activityPeriod)]);
    if (report === this.#reported || !link.sessions.includes(session)) return;
    this.#reported = report;
    const state = mayHavePassed(activityPeriod, this.#lastInput) ? "idle" : "active";
    // If it fails, her next minute of input repeats it.
    this.#sessions.post(session, `/v1/sessions/${session}/activity`, { state, viewing }).catch(() => {});
  }
}
