// What one tab knows of its connection to the daemon, whichever tab reads the stream.

import { wasSetBack } from "./clock.js";

/** @import { NewsroomEvent } from "../../byline-redux.js" */
/** @import { Status } from "../support/errors.js" */

/**
 * @typedef {object} LinkListener
 * @property {(event: NewsroomEvent) => void} event
 * @property {(status: Status) => void} status
 * @property {() => void} sessions the set of open sessions has changed
 */

export class Link {
  /**
   * The id of the last event that was delivered.
   * @type {string | null}
   */
  position = null;
  /** @type {Status} */
  status = { status: "connecting", cause: null, code: null };
  /**
   * The sessions that the stream keeps open.
   * @type {string[]}
   */
  sessions = [];
  /** When the evidence that this tab is current expires. */
  freshUntil = 0;
  /** Counts interruptions, during which the daemon may have ended a session. */
  interruptions = 0;
  #confirmed = 0;
  #listener;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #expiry;

  /** @param {LinkListener} listener */
  constructor(listener) { this.#listener = listener; }

  /** Reads the clock, because timers run late in a hidden or busy page. */
  get isLive() {
    return this.status.status === "live" && Date.now() < this.freshUntil && !wasSetBack(this.#confirmed);
  }

  /**
   * @param {NewsroomEvent[]} events
   * @param {string} id the position after them
   */
  deliver(events, id) {
    if (events[0]?.event === "snapshot") this.interruptions += 1;
    this.position = id;
    for (const event of events) this.#listener.event(event);
  }

  /**
   * How many events a position is ahead of this tab's; NaN if the two cannot be compared.
   * @param {string | null} id
   */
  distanceTo(id) {
    const [run, number] = (id ?? "").split("-");
    const [ownRun, ownNumber] = (this.position ?? "").split("-");
    return run === ownRun ? Number(number) - Number(ownNumber) : NaN;
  }

  /**
   * Records evidence that this tab has every event.
   * @param {number} freshUntil
   * @param {string[]} [sessions]
   */
  confirm(freshUntil, sessions = this.sessions) {
    const wasLive = this.isLive;
    if (!wasLive) this.interruptions += 1;
    const hasChanged = !wasLive || sessions.join() !== this.sessions.join();
    [this.freshUntil, this.sessions] = [freshUntil, sessions];
    this.#confirmed = Date.now();
    clearTimeout(this.#expiry);
    this.#expiry = setTimeout(() => this.interrupt(), freshUntil - Date.now());
    this.#enter({ status: "live", cause: null, code: null });
    if (hasChanged) this.#listener.sessions();
  }

  /** @param {Status} status why there is no evidence */
  interrupt(status = { status: "connecting", cause: null, code: null }) {
    clearTimeout(this.#expiry);
    this.sessions = [];
    this.#enter(status);
  }

  /** @param {Status} status */
  #enter(status) {
    if (status.status === this.status.status && status.cause === this.status.cause) return;
    this.status = status;
    this.#listener.status(status);
  }
}
