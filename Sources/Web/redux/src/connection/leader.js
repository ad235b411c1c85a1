// The tab that reads the daemon's stream for all tabs, and keeps their sessions open.

import { retryPause, sleep } from "../support/async.js";
import { codeOf, statusAfter } from "../support/errors.js";
import { mayHavePassed } from "./clock.js";
import { overflow, readStream } from "./stream.js";

/** @import { TabContext, TabMessage } from "./connector.js" */
/** @import { Survey } from "./tab-locks.js" */

/** Milliseconds between two looks for tabs that have crashed. */
const surveyPeriod = 900;

/** Milliseconds for which the daemon keeps a session without a connection. */
const sessionGrace = 10_000;

export class Leader {
  #context;
  #signal;
  #attempt = new AbortController();
  /** A stream is not replaced before it is current, or tabs that open together could starve it. */
  #isConnecting = true;
  /** @type {string[]} */
  #streamSessions = [];
  /** @type {Survey} */
  #survey = { sessions: [], streams: [], hasSuccessor: false };
  #surveyed = 0;
  /**
   * Since when each session has been without a tab; Infinity once it is being ended.
   * @type {Map<string, number>}
   */
  #abandoned = new Map();

  /**
   * @param {TabContext} context
   * @param {AbortSignal} signal ends the role
   */
  constructor(context, signal) {
    this.#context = context;
    this.#signal = signal;
    signal.addEventListener("abort", () => this.#attempt.abort());
  }

  /**
   * Whether the stream should stay open while this tab is frozen, because no other tab can keep its
   * articles. Frozen streams must leave some of the browser's six connections free.
   */
  get mustKeepStream() {
    const { hasSuccessor, streams } = this.#survey;
    return this.#context.locks.hasSessions && !hasSuccessor && streams.length <= 2;
  }

  async run() {
    this.#publishState();
    await this.#look();
    for (let failures = 0; !this.#signal.aborted;) {
      const { signal } = this.#attempt = new AbortController();
      try {
        await this.#read(signal, () => { failures = 0; });
      } catch (error) {
        if (signal.aborted) continue;
        this.#isConnecting = false;
        const { link } = this.#context;
        // After an overflow the tabs stay live, but no session is open until the next stream is.
        if (error !== overflow) link.interrupt(statusAfter(error));
        else if (link.isLive) link.confirm(link.freshUntil, []);
        this.#publishState();
        await sleep(retryPause(failures++), signal);
      }
    }
  }

  /** @param {TabMessage} message from any tab, this one included */
  receive({ kind }) {
    if (kind === "restart") this.#attempt.abort();
    if (kind === "sessions") this.#look();
    if (kind === "ping") this.#publishState();
  }

  /**
   * @param {AbortSignal} signal
   * @param {() => void} onCurrent
   */
  async #read(signal, onCurrent) {
    const { http, link, locks, post } = this.#context;
    const sessions = this.#streamSessions = this.#survey.sessions;
    const release = locks.holdStream(sessions);
    signal.addEventListener("abort", release);
    this.#isConnecting = true;
    try {
      const stream = readStream(http, { after: link.position, sessions, signal });
      for await (const { events, id, isCurrent, freshUntil } of stream) {
        // After a pause, buffered heartbeats say nothing about the present.
        if (signal.aborted || !this.#isConnecting && !link.isLive) return;
        if (id && events.length === 1) post({ kind: "event", event: events[0], id });
        if (id) link.deliver(events, id);
        if (!isCurrent || signal.aborted) continue;
        link.confirm(freshUntil, sessions);
        if (this.#isConnecting || !id) this.#publishState();
        if (this.#isConnecting) {
          this.#isConnecting = false;
          onCurrent();
          this.#reopenIfNeeded();
        }
      }
    } finally {
      release();
    }
  }

  #publishState() {
    if (this.#signal.aborted) return;
    const { status, position, sessions, freshUntil } = this.#context.link;
    this.#context.post({ kind: "state", status, position, sessions, freshUntil, at: Date.now() });
    // Heartbeats drive this, because the browser throttles the timers of a hidden tab.
    if (this.#surveyed && mayHavePassed(surveyPeriod, this.#surveyed)) this.#look();
  }

  async #look() {
    this.#surveyed = Date.now();
    this.#survey = await this.#context.locks.survey();
    if (this.#signal.aborted) return;
    this.#reopenIfNeeded();
    this.#endAbandonedSessions();
  }

  #reopenIfNeeded() {
    const isSame = this.#survey.sessions.join() === this.#streamSessions.join();
    if (!isSame && !this.#isConnecting) this.#attempt.abort();
  }

  /** The stream of a frozen former leader would keep the articles of closed tabs for ever. */
  #endAbandonedSessions() {
    const { sessions, streams } = this.#survey;
    const abandoned = streams.flat().filter((session) => !sessions.includes(session));
    this.#abandoned = new Map(abandoned.map((id) => [id, this.#abandoned.get(id) ?? Date.now()]));
    for (const [session, since] of this.#abandoned) {
      if (since === Infinity || !mayHavePassed(sessionGrace, since)) continue;
      this.#abandoned.set(session, Infinity);
      this.#context.http.request("DELETE", `/v1/sessions/${session}`).catch((error) => {
        if (codeOf(error) !== "noSession") this.#abandoned.set(session, since);
      });
    }
  }
}
