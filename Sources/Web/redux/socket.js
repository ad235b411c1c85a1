// A stand-in for socket.io's client, for an app whose server only kept its locks and relayed its events.
// FromSocketIO.md is the manual. The daemon serves this file and those in socket as one: see JoinedModule.swift.

import { Channel } from "./socket/channel.js";
import { safely } from "./socket/faults.js";
import { Relay, connectionEvents } from "./socket/relay.js";

/** @import { Listener, SocketOptions } from "./socket.js" */
/** @import { Page } from "./socket/channel.js" */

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
  #channel = new Channel(page, (event, values) => {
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

/** @type {Page} */
const page = { openChannels: new Set() };
/** @type {Socket | undefined} */
let socket;

/**
 * Returns the page's socket, or a new one if that was disconnected. The address and options have no effect.
 * @param {unknown} [address]
 */
export default function io(address) {
  const path = typeof address === "string" && address.replace(/^(\w+:)?\/\/|[?#].*/g, "").match(/\/.+/)?.[0];
  if (path) unsupported(`namespaces, such as ${path}`, "give their events different names");
  if (socket?.active) return socket;
  // Nothing would ever stop the starts of a socket that the app has replaced.
  if (page.openChannels.size === 0) page.relay?.stopAll();
  socket = new Socket().connect();
  return socket;
}

function Manager() { return unsupported("the Manager", "call io(), and listen on the socket"); }

io.connect = io;
io.Manager = Manager;
io.Socket = Socket;
io.configure = (/** @type {SocketOptions} */ rules) => {
  if (page.relay) throw new Error("io.configure was called before; call it once");
  page.relay = new Relay(rules, page.openChannels);
  page.relay.byline.start();
  for (const channel of page.openChannels) channel.open();
  return page.relay.byline;
};
Object.defineProperty(io, "protocol", { get: () => unsupported("io.protocol", "remove the check") });

export { io, io as connect, Manager, Socket };
