// Connects one tab to the daemon throughout the page's lifecycle.
//
// A browser opens at most six connections to a host, so its tabs share one stream: the tab that holds a
// Web Lock leads, and the others follow. Without Web Locks, each tab leads for itself.

import { Follower } from "./follower.js";
import { Leader } from "./leader.js";
import { TabLocks } from "./tab-locks.js";

/** @import { NewsroomEvent } from "../../byline-redux.js" */
/** @import { Status } from "../support/errors.js" */
/** @import { HTTPClient } from "./http.js" */
/** @import { Link } from "./link.js" */

/**
 * @typedef {{kind: "state", status: Status, position: string | null, sessions: string[],
 *   freshUntil: number, at: number}} StateMessage
 * @typedef {StateMessage | {kind: "event", event: NewsroomEvent, id: string}
 *   | {kind: "ping"} | {kind: "sessions"} | {kind: "restart"}} TabMessage
 * @typedef {{http: HTTPClient, link: Link, locks: TabLocks, page?: Document,
 *   post: (message: TabMessage) => void}} TabContext
 */

/** Part of every lock's and channel's name. Raise it when tabs of two versions cannot cooperate. */
const tabProtocol = 2;

export class Connector {
  /** @type {TabContext} */
  #context;
  #Channel;
  /** @type {BroadcastChannel | null} */
  #channel = null;
  /**
   * Ends the page's listeners; null while stopped.
   * @type {AbortController | null}
   */
  #started = null;
  /** False while stopped, and while the page is in the back/forward cache. */
  #isAttached = false;
  /** @type {string[]} */
  #sessions = [];
  /** Ends this tab's request for the leader's lock, or releases that lock. */
  #candidacy = new AbortController();
  /** @type {Leader | Follower | null} */
  #role = null;
  #roleEnd = new AbortController();

  /**
   * @param {{http: HTTPClient, link: Link, url: string, locks?: LockManager | null,
   *   Channel?: typeof BroadcastChannel, page?: Document}} options
   */
  constructor({ http, link, url, locks, Channel, page }) {
    this.#Channel = Channel;
    this.#context = {
      http, link, page, locks: new TabLocks(Channel && locks || null, `byline/${tabProtocol} ${url}`),
      post: (message) => this.#channel?.postMessage(message),
    };
  }

  get isStarted() { return this.#started !== null; }

  /** @param {(page: Document, signal: AbortSignal) => void} watch adds listeners, which end with the signal */
  start(watch) {
    if (this.#started) return;
    const { signal } = this.#started = new AbortController();
    const { page } = this.#context;
    if (page) watch(page, signal);
    page?.addEventListener("freeze", () => this.#freeze(), { signal });
    page?.addEventListener("resume", () => this.#resume(), { signal });
    page?.defaultView?.addEventListener("pagehide", () => this.#detach(), { signal });
    page?.defaultView?.addEventListener("pageshow", () => this.#attach(), { signal });
    this.#attach();
  }

  stop() {
    this.#started?.abort();
    this.#started = null;
    this.#detach();
  }

  /** Reconnects at once, whichever tab reads the stream. */
  restart() { this.#broadcast({ kind: "restart" }); }

  /** @param {string[]} sessions all that this tab wants open */
  keep(sessions) {
    this.#sessions = sessions;
    this.#holdSessions();
  }

  /**
   * Runs `body` while no other tab runs one of this name.
   * @template Value
   * @param {string} name
   * @param {number} milliseconds how long to wait for the other tab
   * @param {() => Promise<Value>} body must not reject
   * @returns {Promise<Value | null>} null if the time ran out
   */
  async exclusively(name, milliseconds, body) {
    const { manager, name: prefix } = this.#context.locks;
    const signal = AbortSignal.timeout(milliseconds);
    return manager ? manager.request(`${prefix} ${name}`, { signal }, body).catch(() => null) : body();
  }

  #holdSessions() {
    const sessions = this.#isAttached ? this.#sessions : [];
    this.#context.locks.holdSessions(sessions, () => this.#broadcast({ kind: "sessions" }));
  }

  /** @param {TabMessage} message */
  #broadcast(message) {
    this.#context.post(message);
    this.#role?.receive(message);
  }

  #attach() {
    if (this.#isAttached) return;
    this.#isAttached = true;
    const { locks } = this.#context;
    if (locks.manager && this.#Channel) {
      this.#channel = new this.#Channel(locks.name);
      this.#channel.onmessage = ({ data }) => this.#role?.receive(data);
    }
    this.#holdSessions();
    this.#compete(false);
  }

  /** Gives up every lock and connection, which also lets the page enter the back/forward cache. */
  #detach() {
    this.#isAttached = false;
    this.#resign();
    this.#holdSessions();
    this.#closeChannel();
    this.#context.link.interrupt();
  }

  #closeChannel() {
    this.#channel?.close();
    this.#channel = null;
  }

  /** A frozen tab keeps its articles, but must not lead or wait to lead. */
  #freeze() {
    if (this.#role instanceof Leader && this.#role.mustKeepStream) this.#candidacy.abort();
    else this.#resign();
    this.#closeChannel();
    this.#context.link.interrupt();
  }

  #resume() {
    if (!this.#isAttached) return;
    this.#closeChannel();
    this.#context.link.interrupt();
    this.#isAttached = false;
    if (this.#started) this.#attach();
  }

  #resign() {
    this.#candidacy.abort();
    this.#endRole();
  }

  #endRole() {
    this.#roleEnd.abort();
    this.#roleEnd = new AbortController();
    this.#role = null;
  }

  /**
   * Leads if no tab does, and otherwise follows until it is this tab's turn.
   * @param {boolean} steal whether to replace a leader that has stalled
   */
  async #compete(steal) {
    this.#resign();
    const { signal } = this.#candidacy = new AbortController();
    const { locks } = this.#context;
    const lead = async () => {
      if (signal.aborted) return;
      this.#endRole();
      this.#role = new Leader(this.#context, this.#roleEnd.signal);
      const resigned = new Promise((resolve) => { signal.addEventListener("abort", resolve); });
      this.#role.run();
      await resigned;
    };
    if (!locks.manager) return lead();
    try {
      await locks.manager.request(locks.name, steal ? { steal } : { ifAvailable: true }, (lock) => lock && lead());
      if (signal.aborted) return;
      const turn = locks.manager.request(locks.name, { signal }, lead);
      this.#role = new Follower(this.#context, this.#roleEnd.signal, () => this.#compete(true));
      this.#role.run();
      await turn;
    } catch (error) {
      if (signal.aborted) return;
      // An AbortError means that another tab took over. Any other: this page may not use Web Locks.
      if (/** @type {Error} */ (error).name !== "AbortError") {
        locks.manager = null;
        this.#closeChannel();
      }
      this.#compete(false);
    }
  }
}
