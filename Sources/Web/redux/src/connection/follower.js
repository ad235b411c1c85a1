// A tab that gets the daemon's events from the leading tab, and replaces it when it stalls.

import { retryPause, sleep } from "../support/async.js";
import { statusAfter } from "../support/errors.js";
import { mayHavePassed } from "./clock.js";
import { freshFor, readStream } from "./stream.js";

/** @import { StateMessage, TabContext, TabMessage } from "./connector.js" */

/** Milliseconds of silence before the leader is pinged. */
const pingAfter = 2000;

/** Milliseconds that the leader has to answer. */
const pingTimeout = 1500;

export class Follower {
  #context;
  #signal;
  #takeOver;
  /**
   * Messages that arrived while this tab catches up; null at other times.
   * @type {TabMessage[] | null}
   */
  #backlog = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #watchdog;
  /** When the daemon last accepted this tab's own token. */
  #caughtUp = 0;
  #retry = new AbortController();

  /**
   * @param {TabContext} context
   * @param {AbortSignal} signal ends the role
   * @param {() => void} takeOver makes this tab the leader
   */
  constructor(context, signal, takeOver) {
    this.#context = context;
    this.#signal = signal;
    this.#takeOver = takeOver;
    signal.addEventListener("abort", () => {
      clearTimeout(this.#watchdog);
      this.#retry.abort();
    });
  }

  run() {
    this.#watchLeader();
    // The leader learns that it has a successor.
    this.#context.post({ kind: "sessions" });
    this.#catchUp();
  }

  /** @param {TabMessage} message from any tab, this one included */
  receive(message) {
    if (message.kind === "restart") this.#retry.abort();
    if (message.kind !== "state" && message.kind !== "event") return;
    this.#watchLeader();
    if (this.#backlog) this.#backlog.push(message);
    else this.#apply(message);
  }

  /** @param {TabMessage} message */
  #apply(message) {
    const { link } = this.#context;
    if (message.kind === "state") return this.#applyState(message);
    if (message.kind !== "event") return;
    const distance = link.distanceTo(message.id);
    if (distance === 1) link.deliver([message.event], message.id);
    else if (!(distance <= 0)) this.#catchUp();
  }

  /** @param {StateMessage} state */
  #applyState({ status, position, sessions, freshUntil, at }) {
    const { link } = this.#context;
    const until = Math.min(freshUntil, at + freshFor);
    if (mayHavePassed(freshFor, at) || status.status === "connecting") return;
    // The leader's token may have expired while this tab's is good, and Firefox may allow one tab only.
    const isBlocked = status.code?.startsWith("localNetwork");
    const mayFailAlone = isBlocked || status.status === "refused";
    if (mayFailAlone && !mayHavePassed(freshFor, this.#caughtUp)) return this.#takeOver();
    // The leader learns of its obstacle only after a timeout, so this tab must try again.
    if (isBlocked) return this.#catchUp();
    if (status.status !== "live") return link.interrupt(status);
    if (until <= Date.now()) return;
    if (link.distanceTo(position) <= 0) link.confirm(until, sessions);
    else this.#catchUp();
  }

  /** Reads what this tab has missed from a short stream of its own. */
  async #catchUp() {
    if (this.#backlog) return;
    this.#backlog = [];
    const { http, link, post } = this.#context;
    const signal = this.#signal;
    for (let failures = 0; !signal.aborted; failures += 1) {
      try {
        const stream = readStream(http, { after: link.position, sessions: [], signal });
        for await (const { events, id, isCurrent } of stream) {
          if (id && !signal.aborted) link.deliver(events, id);
          if (isCurrent) break;
        }
        break;
      } catch (error) {
        if (signal.aborted) return;
        link.interrupt(statusAfter(error));
        this.#retry = new AbortController();
        await sleep(retryPause(failures), this.#retry.signal);
        this.#backlog = [];
      }
    }
    if (signal.aborted) return;
    // States in the backlog are older than what was just read.
    const missed = this.#backlog.filter(({ kind }) => kind === "event");
    this.#backlog = null;
    this.#caughtUp = Date.now();
    link.confirm(Date.now() + freshFor);
    for (const message of missed) if (!signal.aborted) this.#apply(message);
    post({ kind: "ping" });
  }

  /** Answering a ping needs no timer, so a leader in a throttled tab passes. */
  #watchLeader() {
    clearTimeout(this.#watchdog);
    if (this.#signal.aborted) return;
    this.#watchdog = setTimeout(() => {
      this.#context.post({ kind: "ping" });
      // A visible tab goes first, and hidden tabs do not all take over at once.
      const delay = this.#context.page?.hidden ? 250 + Math.random() * 1000 : Math.random() * 100;
      this.#watchdog = setTimeout(this.#takeOver, pingTimeout + delay);
    }, pingAfter);
  }
}
