// A stand-in for socket.io's client, for an app whose server only kept its locks and relayed its events.
// FromSocketIO.md is the manual. The daemon serves this file as it is, so it imports only byline-redux.js.

import { createByline, emitAction, events, stopEditingArticle } from "./byline-redux.js";

/** @import { Connection, Emission } from "./byline-redux.js" */
/** @import { Listener, SocketOptions } from "./socket.js" */

/** An event travels as an action whose type begins with this. */
const prefix = "socket/";

/** One owner for all starts, because a server does not count them. */
const owner = "socket";

const connectionEvents = ["connect", "connect_error", "disconnect", "reconnect"];

/** Milliseconds after which an event that still waits for `io.configure` or `connect` is reported. */
const waitTimeout = 10_000;

/** Milliseconds by which `byline.now()` may be wrong. */
const clockError = 1000;

/** @type {(feature: string, advice: string) => never} */
function unsupported(feature, advice) {
  throw new Error(`byline-redux/socket does not support ${feature}; ${advice}`);
}

/** @type {(value: any, seen?: Set<unknown>) => boolean} */
function hasBinary(value, seen = new Set()) {
  if (typeof value !== "object" || value === null || seen.has(value)) return false;
  seen.add(value);
  const isBinary = ArrayBuffer.isView(value) || /^\[object (ArrayBuffer|Blob|File)]$/.test({}.toString.call(value));
  return isBinary || Object.values(value).some((inner) => hasBinary(inner, seen));
}

/** @type {<Value>(body: () => Value) => Value | undefined} */
function unlessThrowing(body) {
  try {
    return body();
  } catch {
    return undefined;
  }
}

/** @type {(value: unknown) => string | undefined} */
const toJSON = (value) => unlessThrowing(() => JSON.stringify(value));

/** @type {(value: any) => boolean} */
const isAction = (value) => typeof value?.type === "string";

/** Recognizes a received event that the app emits again, as redux-socket.io does with each action that it gets. */
class Echoes {
  /** @type {{event: string, values: any[]} | undefined} */
  #handled;
  /** @type {WeakMap<object, string | undefined>} */
  #actions = new WeakMap();

  /** @type {(event: string, values: any[], handle: () => void) => void} */
  whileHandling(event, values, handle) {
    if (isAction(values[0])) this.#actions.set(values[0], toJSON([event, values]));
    this.#handled = { event, values: JSON.parse(toJSON(values) ?? "[]") };
    handle();
    this.#handled = undefined;
  }

  /** @type {(event: string, values: any[]) => boolean} */
  has(event, values) {
    const [sent] = values;
    if (this.#actions.has(sent) && this.#actions.get(sent) === toJSON([event, values])) return true;
    if (this.#handled?.event !== event) return false;
    const [received] = this.#handled.values;
    if (!isAction(received)) return toJSON(values) === toJSON(this.#handled.values);
    // A middleware may have copied the action, added fields, or replaced its meta.
    return Object.keys(received).every((key) => key === "meta" || toJSON(received[key]) === toJSON(sent?.[key]));
  }
}

/** Does the server's work for all sockets of this page. */
class Relay {
  /**
   * The data of each lock's start, by article.
   * @type {Map<string, unknown>}
   */
  sessions = new Map();
  /**
   * The number of each socket's last event. A jump shows that events were lost.
   * @type {Map<string, number>}
   */
  #numbers = new Map();
  #unsent = 0;
  #store;

  /** @param {SocketOptions} rules */
  constructor(rules) {
    const { start, stop, refused = "refused", article, share, details, payload } = rules;
    if (!start || !stop || typeof article !== "function") {
      throw new TypeError("io.configure needs the events start and stop, and the function article");
    }
    this.rules = { ...rules, refused };
    this.byline = createByline({
      ...rules, optimistic: false,
      // Only the locks can cause the events of the rules, whatever a colleague emits.
      accept: (action) => action.type.startsWith(prefix) && !this.ruleFor(...eventOf(action)),
      locking: {
        start: prefix + start, stop: prefix + stop, refused: prefix + refused, payload,
        article: (action) => article(action.payload), share: share && ((action) => share(action.payload)),
        details: (action) => ({ ...details?.(action.payload), owner }),
      },
    });
    this.#store = this.byline.createStore({ lastAction: (_, action) => action });
    this.#store.subscribe(() => this.#follow(this.#store.getState().lastAction));
    this.byline.listen((action) => this.#receive(action));
  }

  get #state() { return this.#store.getState()[this.rules.key ?? "byline"]; }

  /** @returns {Connection} */
  get connection() { return this.#state.connection; }

  /**
   * The name under which the rules or the connection know an event; undefined if it is simply relayed.
   * @type {(event: string, values: any[]) => string | undefined}
   */
  ruleFor(event, [data]) {
    const { start, stop, list, refused, ignore = [], actionEvent = "action" } = this.rules;
    const names = [start, stop, list, refused, ...ignore];
    if (names.includes(event) || connectionEvents.includes(event)) return event;
    return event === actionEvent && names.includes(data?.type) ? data?.type : undefined;
  }

  /**
   * A rule's event and values, as listeners get them.
   * @type {(name: string, data: any, request?: unknown) => [string, unknown[]]}
   */
  reply(name, data, request) {
    const { reply, actionEvent, list, article } = this.rules;
    if (reply) return [actionEvent ?? name, [reply(name, data, request)]];
    if (!actionEvent) return [name, [data]];
    const hasActionShape = name !== list && unlessThrowing(() => article(data)) !== undefined;
    return [actionEvent, [hasActionShape ? { ...data, type: name } : { type: name, payload: data }]];
  }

  /** @type {(name: string, data: unknown) => void} */
  startOrStop(name, data) { this.#store.dispatch({ type: prefix + name, payload: data }); }

  /** The app may start them again on a new socket, with the text that it has now. */
  stopAll() {
    for (const article of this.#state.editing.ids) {
      const { type, payload } = stopEditingArticle(article, { owner });
      this.#store.dispatch({ type, payload: { ...payload, keepsText: true } });
    }
  }

  /** @type {(event: string, values: unknown[], sender: {id: string, number: number}) => Promise<void>} */
  async broadcast(event, values, sender) {
    this.#unsent += 1;
    await this.#store.dispatch(emitAction(() => ({ type: prefix + event, payload: values, meta: { sender } }))());
    this.#unsent -= 1;
    this.stopIfUnused();
  }

  /** Events that were emitted before the last `disconnect` leave first, if the daemon is there. */
  stopIfUnused() {
    const isSending = this.#unsent > 0 && ["live", "connecting"].includes(this.connection.status);
    if (openChannels.size === 0 && !isSending) this.byline.stop();
  }

  /** @param {unknown} action any that the store has reduced */
  #follow(action) {
    for (const channel of openChannels) channel.follow();
    if (!events.emitFailed.match(action) && !events.emitDelayed.match(action)) return;
    const { action: unsent, text } = action.payload;
    const sender = [...openChannels].find(({ id }) => id === unsent.meta?.sender?.id);
    report(`${eventOf(unsent)[0]} ${action.error ? "was not sent" : "is not confirmed yet"}: ${text}`, sender);
  }

  /** @param {any} action */
  #receive(action) {
    const { type, payload, meta: { byline, sender } } = action;
    if (!type.startsWith(prefix)) return;
    const [event, values] = eventOf(action);
    if (this.ruleFor(event, values)) {
      if (event === this.rules.start) this.sessions.set(byline.article, payload);
      if (event === this.rules.stop) this.sessions.delete(byline.article);
      for (const channel of openChannels) channel.hearLock(event, byline.article, payload);
      return;
    }
    const lost = sender?.number - (this.#numbers.get(sender?.id) ?? 0) - 1;
    // A socket's earlier events may have expired before this page opened.
    const isGap = lost > 0 && (byline.window || this.#numbers.has(sender.id));
    this.#numbers.set(sender?.id, sender?.number);
    for (const channel of openChannels) {
      if (channel.id === sender?.id || !channel.wasListening(byline)) continue;
      if (isGap) report(`${lost} of ${byline.by.editor}'s events did not arrive; load the data again`, channel);
      channel.fire(event, values);
    }
  }
}

/** @type {(action: {type: string, payload?: unknown}) => [string, unknown[]]} */
const eventOf = ({ type, payload }) => [type.slice(prefix.length), Array.isArray(payload) ? payload : [payload]];

/** @type {(text: string, channel: Channel | undefined) => void} */
function report(text, channel) {
  console.warn(`Byline: ${text}`);
  channel?.fire("error", [new Error(text)]);
}

/** One socket's connection to the relay. */
class Channel {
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
  #callListeners;

  /** @param {(event: string, values: unknown[]) => void} callListeners */
  constructor(callListeners) { this.#callListeners = callListeners; }

  get isOpen() { return openChannels.has(this); }

  open() {
    openChannels.add(this);
    relay?.byline.start();
    if (relay) this.#sendWaiting();
    // The client may be connected already, and the app has yet to add its listeners.
    setTimeout(() => this.follow());
  }

  close() {
    const wasConnected = this.isConnected;
    openChannels.delete(this);
    this.isConnected = false;
    this.#joined = undefined;
    this.#followed = undefined;
    relay?.stopIfUnused();
    if (wasConnected) this.#callListeners("disconnect", ["io client disconnect"]);
  }

  /** Tells the listeners if the connection to the daemon has changed. */
  follow() {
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
  #reply(name, data, request) { safely(() => relay && this.fire(...relay.reply(name, data, request))); }

  /** @type {(event: string, values: unknown[]) => void} */
  send(event, values) {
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
      const cause = relay ? "the socket is not connected" : "io.configure was not called";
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

/**
 * The app's error reaches the console, and stops nothing else.
 * @param {() => unknown} body
 */
function safely(body) {
  try {
    body();
  } catch (error) {
    queueMicrotask(() => { throw error; });
  }
}

/** The events under which the catch-all listeners are kept. */
const [incoming, outgoing] = [Symbol("incoming"), Symbol("outgoing")];

/** @typedef {(event: string | symbol, listener: Listener) => Socket} Add */
/** @typedef {(event?: string | symbol, listener?: Listener) => Socket} Remove */

/** The members of socket.io's client, in its versions 2 to 4. */
class Socket {
  auth = {};
  nsp = "/";
  recovered = false;
  /** @type {{event: string | symbol, listener: Listener, isOnce?: boolean}[]} */
  #listeners = [];
  #isVolatile = false;
  #channel = new Channel((event, values) => {
    if (!connectionEvents.includes(event)) this.#call(incoming, [event, ...values]);
    this.#call(event, values);
  });

  get id() { return this.connected ? this.#channel.id : undefined; }
  get active() { return this.#channel.isOpen; }
  get connected() { return this.#channel.isConnected; }
  get disconnected() { return !this.connected; }

  connect() {
    if (!this.active) this.#channel.open();
    return this;
  }

  disconnect() {
    this.#channel.close();
    return this;
  }

  /** @type {(event: string, ...values: unknown[]) => this} */
  emit(event, ...values) {
    const isDropped = this.#isVolatile && !this.connected;
    this.#isVolatile = false;
    if (values.some((value) => typeof value === "function")) this.emitWithAck();
    if (hasBinary(values)) unsupported("binary data", "upload it to your CMS, and send its address");
    if (isDropped) return this;
    this.#call(outgoing, [event, ...values]);
    this.#channel.send(event, values);
    return this;
  }

  get volatile() {
    this.#isVolatile = true;
    return this;
  }

  /** @type {Add} */
  on(event, listener) { return this.#setListeners([...this.#listeners, { event, listener }]); }

  /** @type {Add} */
  once(event, listener) { return this.#setListeners([...this.#listeners, { event, listener, isOnce: true }]); }

  /** @type {Add} */
  #prepend(event, listener) { return this.#setListeners([{ event, listener }, ...this.#listeners]); }

  /** @type {Remove} */
  off(event, listener) {
    const all = this.#listeners;
    if (event === undefined) return this.#setListeners(all.filter((one) => typeof one.event === "symbol"));
    if (!listener) return this.#setListeners(all.filter((one) => one.event !== event));
    const first = all.find((one) => one.event === event && one.listener === listener);
    return this.#setListeners(all.filter((one) => one !== first));
  }

  /** @param {string | symbol} event */
  listeners(event) { return this.#listeners.filter((one) => one.event === event).map((one) => one.listener); }

  open = this.connect;
  close = this.disconnect;
  addEventListener = this.on;
  removeListener = this.off;
  removeEventListener = this.off;
  removeAllListeners = this.off;

  send(/** @type {unknown[]} */ ...values) { return this.emit("message", ...values); }
  hasListeners(/** @type {string} */ event) { return this.listeners(event).length > 0; }
  onAny(/** @type {Listener} */ listener) { return this.on(incoming, listener); }
  prependAny(/** @type {Listener} */ listener) { return this.#prepend(incoming, listener); }
  offAny(/** @type {Listener=} */ listener) { return this.off(incoming, listener); }
  listenersAny() { return this.listeners(incoming); }
  onAnyOutgoing(/** @type {Listener} */ listener) { return this.on(outgoing, listener); }
  prependAnyOutgoing(/** @type {Listener} */ listener) { return this.#prepend(outgoing, listener); }
  offAnyOutgoing(/** @type {Listener=} */ listener) { return this.off(outgoing, listener); }
  listenersAnyOutgoing() { return this.listeners(outgoing); }
  compress() { return this; }
  binary() { return this; }

  get io() { return Manager(); }
  emitWithAck() { return unsupported("acknowledgements", "listen for an event"); }
  timeout() { return this.emitWithAck(); }
  join() { return unsupported("rooms", "put the room into the event, and filter in your listener"); }
  leave() { return this.join(); }
  to() { return this.join(); }
  in() { return this.join(); }

  /** @param {{event: string | symbol, listener: Listener, isOnce?: boolean}[]} listeners */
  #setListeners(listeners) {
    this.#listeners = listeners;
    return this;
  }

  /** @type {(event: string | symbol, values: unknown[]) => void} */
  #call(event, values) {
    const due = this.listeners(event);
    this.#listeners = this.#listeners.filter((one) => one.event !== event || !one.isOnce);
    for (const listener of due) safely(() => listener.apply(this, values));
  }
}

/** @type {Relay | undefined} */
let relay;
/** @type {Socket | undefined} */
let socket;
/** @type {Set<Channel>} */
const openChannels = new Set();

/**
 * Returns the page's socket, or a new one if that was disconnected. The address and options have no effect.
 * @param {unknown} [address]
 */
export default function io(address) {
  const path = typeof address === "string" && address.replace(/^(\w+:)?\/\/|[?#].*/g, "").match(/\/.+/)?.[0];
  if (path) unsupported(`namespaces, such as ${path}`, "give their events different names");
  if (socket?.active) return socket;
  // Nothing would ever stop the starts of a socket that the app has replaced.
  if (openChannels.size === 0) relay?.stopAll();
  socket = new Socket().connect();
  return socket;
}

function Manager() { return unsupported("the Manager", "call io(), and listen on the socket"); }

io.connect = io;
io.Manager = Manager;
io.Socket = Socket;
io.configure = (/** @type {SocketOptions} */ rules) => {
  if (relay) throw new Error("io.configure was called before; call it once");
  relay = new Relay(rules);
  relay.byline.start();
  for (const channel of openChannels) channel.open();
  return relay.byline;
};
Object.defineProperty(io, "protocol", { get: () => unsupported("io.protocol", "remove the check") });

export { io, io as connect, Manager, Socket };
