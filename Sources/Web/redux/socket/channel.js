import { Echoes } from "./echoes.js";
import { report, safely, toJSON } from "./faults.js";

/** @import { Connection, Emission } from "../byline-redux.js" */
/** @import { Relay } from "./relay.js" */

/** @typedef {{relay?: Relay, openChannels: Set<Channel>}} Page what all sockets of a page share */

/** Milliseconds after which an event that still waits for `io.configure` or `connect` is reported. */
const waitTimeout = 10_000;

/** Milliseconds by which `byline.now()` may be wrong. */
const clockError = 1000;

/** One socket's connection to the relay. */
export class Channel {
  id = Math.random().toString(36).slice(2);
  isConnected = false;
  /**
   * When it first connected after `open`, by the daemon's clock and by the page's monotonic one.
   * @type {{time: number, uptime: number} | undefined}
   */
  #joined;
  /** @type {Connection | undefined} */
  #followed;
  /**
   * The locks that the listeners know.
   * @type {Map<string, unknown>}
   */
  #sessions = new Map();
  /** @type {{event: string, values: unknown[], json?: string}[]} */
  #waiting = [];
  #sent = 0;
  #echoes = new Echoes();
  #page;
  #callListeners;

  /**
   * @param {Page} page
   * @param {(event: string, values: unknown[]) => void} callListeners
   */
  constructor(page, callListeners) {
    this.#page = page;
    this.#callListeners = callListeners;
  }

  get isOpen() { return this.#page.openChannels.has(this); }

  open() {
    this.#page.openChannels.add(this);
    this.#page.relay?.byline.start();
    if (this.#page.relay) this.#sendWaiting();
    // The client may be connected already, and the app has yet to add its listeners.
    setTimeout(() => this.follow());
  }

  close() {
    const wasConnected = this.isConnected;
    this.#page.openChannels.delete(this);
    this.isConnected = false;
    this.#joined = undefined;
    this.#followed = undefined;
    this.#page.relay?.stopIfUnused();
    if (wasConnected) this.#callListeners("disconnect", ["io client disconnect"]);
  }

  /** Tells the listeners if the connection to the daemon has changed. */
  follow() {
    const { relay } = this.#page;
    if (!relay || !this.isOpen || relay.connection === this.#followed) return;
    const { status, cause, code } = this.#followed = relay.connection;
    const wasConnected = this.isConnected;
    this.isConnected = status === "live";
    if (wasConnected && !this.isConnected) this.fire("disconnect", ["transport close", { description: cause }]);
    if (cause) this.fire("connect_error", [Object.assign(new Error(cause), { data: { code } })]);
    if (wasConnected || !this.isConnected) return;
    this.fire("connect", []);
    if (this.#joined) this.fire("reconnect", [1]);
    else this.#join(relay);
    this.#sendWaiting();
  }

  /** @param {Relay} relay */
  #join({ byline, sessions, rules }) {
    this.#joined = { time: byline.now(), uptime: performance.now() };
    for (const [article, data] of this.#sessions) {
      if (sessions.get(article) !== data) this.hearLock(rules.stop, article, data);
    }
    for (const [article, data] of sessions) {
      if (!this.#sessions.has(article)) this.hearLock(rules.start, article, data);
    }
  }

  /** @type {(name: string, article: string, data: unknown) => void} */
  hearLock(name, article, data) {
    const { relay } = this.#page;
    if (!relay) return;
    const { start, stop, refused } = relay.rules;
    if (!this.#joined && name !== refused) return;
    if (name === start) this.#sessions.set(article, data);
    if (name === stop) this.#sessions.delete(article);
    this.#reply(name, data);
  }

  /**
   * Whether an event was emitted after this socket had connected. The daemon's window has yesterday's events,
   * but also those that the page has just missed, for example while Grace claimed hundreds of articles.
   * @param {Emission} emission
   */
  wasListening({ window: isFromWindow, at }) {
    const { relay } = this.#page;
    if (!relay || !this.#joined) return false;
    // The first is too late if the clock was set back since, and the second if the machine has slept.
    const joined = Math.min(this.#joined.time, relay.byline.now() - (performance.now() - this.#joined.uptime));
    return !isFromWindow || Date.parse(at) >= joined - clockError;
  }

  /** @type {(event: string, values: unknown[]) => void} */
  fire(event, values) {
    queueMicrotask(() => this.#echoes.whileHandling(event, values, () => this.#callListeners(event, values)));
  }

  /** @type {(name: string, data: unknown, request?: unknown) => void} */
  #reply(name, data, request) {
    const { relay } = this.#page;
    safely(() => relay && this.fire(...relay.reply(name, data, request)));
  }

  /** @type {(event: string, values: unknown[]) => void} */
  send(event, values) {
    const { relay } = this.#page;
    if (this.#echoes.has(event, values)) return;
    if (!relay || !this.isOpen) return this.#wait(event, values);
    const { start, stop, list, ignore, actionEvent } = relay.rules;
    const name = relay.ruleFor(event, values);
    if (name === undefined) return void relay.broadcast(event, values, { id: this.id, number: ++this.#sent });
    if (name !== event && !actionEvent) report(`${name} is an action's type; set actionEvent to "${event}"`, this);
    if (name === start || name === stop) relay.startOrStop(name, values[0]);
    else if (name === list && !this.isConnected) this.#wait(event, values);
    else if (name === list) this.#reply(name, Object.fromEntries(relay.sessions), values[0]);
    else if (!ignore?.includes(name)) report(`${name} was not sent: the name is reserved; choose another`, this);
  }

  /** @type {(event: string, values: unknown[]) => void} */
  #wait(event, values) {
    const message = { event, values, json: toJSON(values) };
    if (this.#waiting.push(message) > 1) return;
    /** @type {any} */
    const timer = setTimeout(() => {
      const cause = this.#page.relay ? "the socket is not connected" : "io.configure was not called";
      if (this.#waiting.includes(message)) report(`${event} was not sent yet, because ${cause}`, this);
    }, waitTimeout);
    timer.unref?.();
  }

  #sendWaiting() {
    for (const { event, values, json } of this.#waiting.splice(0)) {
      // The rules get the app's own objects, with their methods, unless it has changed them since `emit`.
      this.send(event, json && json !== toJSON(values) ? JSON.parse(json) : values);
    }
  }
}
