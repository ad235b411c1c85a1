// A stand-in for socket.io's client, for an app whose server only kept its locks and relayed its events.
// FromSocketIO.md is the manual.

import { createByline, emitAction, matchers } from "./byline-redux.js";

/** @import { Byline } from "./byline-redux.js" */
/** @import { Listener, SocketOptions } from "./socket.js" */

/** An event travels as an action whose type begins with this. */
const prefix = "socket/";

/** Milliseconds after which an event that still waits for `io.configure` gets a warning. */
const configureTimeout = 10_000;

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

class Socket {
  connected = false;
  /** @type {{event: string, listener: Listener, isOnce: boolean}[]} */
  #listeners = [];
  /** @type {{rules: SocketOptions, byline: Byline, dispatch: (action: unknown) => unknown} | undefined} */
  #setup;
  /**
   * Events that wait for the rules, and requests for the list that wait for the connection.
   * @type {[string, ...unknown[]][]}
   */
  #waiting = [];
  /**
   * The start of each lock, by article.
   * @type {Map<string, unknown>}
   */
  #sessions = new Map();

  get disconnected() { return !this.connected; }

  /** @type {(event: string, listener: Listener) => this} */
  on(event, listener) { return this.#listen(event, listener, false); }

  /** @type {(event: string, listener: Listener) => this} */
  once(event, listener) { return this.#listen(event, listener, true); }

  /** @type {(event?: string, listener?: Listener) => this} */
  off(event, listener) {
    this.#listeners = this.#listeners.filter((one) =>
      one.event !== (event ?? one.event) || one.listener !== (listener ?? one.listener));
    return this;
  }

  /** @type {(event: string, ...values: unknown[]) => this} */
  emit(event, ...values) {
    if (values.some((value) => typeof value === "function")) unsupported("acknowledgements", "listen for an event");
    if (hasBinary(values)) unsupported("binary data", "upload it to your CMS, and send its address");
    this.#send(event, ...values);
    return this;
  }

  connect() {
    this.#setup?.byline.start();
    return this;
  }

  disconnect() {
    this.#setup?.byline.stop();
    return this;
  }

  join() { return unsupported("rooms", "put the room into the event, and filter in your listener"); }
  leave() { return this.join(); }
  to() { return this.join(); }
  in() { return this.join(); }

  /** @param {SocketOptions} rules */
  configure(rules) {
    if (this.#setup) throw new Error("io.configure was called before; call it once");
    const { start, stop, refused = "refused", article, share, details, payload } = rules;
    if (!start || !stop || typeof article !== "function") {
      throw new TypeError("io.configure needs the events start and stop, and the function article");
    }
    const byline = createByline({
      ...rules, optimistic: true,
      accept: (action) => this.#isBroadcast(action.type) && !matchers.isFromWindow(action),
      locking: {
        start: prefix + start, stop: prefix + stop, refused: prefix + refused, payload,
        article: (action) => article(action.payload), share: share && ((action) => share(action.payload)),
        // A server does not count starts.
        details: (action) => ({ ...details?.(action.payload), owner: "socket" }),
      },
    });
    const store = byline.createStore();
    this.#setup = { rules, byline, dispatch: store.dispatch };
    store.subscribe(() => this.#follow(store.getState()[rules.key ?? "byline"].connection));
    byline.listen((action) => this.#receive(action, rules));
    byline.start();
    this.#sendWaiting();
    return byline;
  }

  /** @type {(event: string, listener: Listener, isOnce: boolean) => this} */
  #listen(event, listener, isOnce) {
    this.#listeners = [...this.#listeners, { event, listener, isOnce }];
    return this;
  }

  /** @type {(event: string, ...values: unknown[]) => void} */
  #fire(event, ...values) {
    const due = this.#listeners.filter((one) => one.event === event);
    this.#listeners = this.#listeners.filter((one) => !one.isOnce || !due.includes(one));
    // A listener that throws must not keep the event from the others.
    for (const { listener } of due) queueMicrotask(() => listener(...values));
  }

  /** @type {(event: string, ...values: unknown[]) => void} */
  #send(event, ...values) {
    if (!this.#setup) return this.#awaitRules([event, ...values]);
    const { rules: { start, stop, list, reply }, dispatch } = this.#setup;
    const type = prefix + event;
    if (event === start || event === stop) {
      dispatch({ type, payload: values[0] });
    } else if (event === list && !this.connected) {
      this.#waiting.push([event, ...values]);
    } else if (event === list) {
      const sessions = Object.fromEntries(this.#sessions);
      this.#fire(event, reply ? reply(event, sessions, values[0]) : sessions);
    } else if (this.#isBroadcast(type)) {
      dispatch(emitAction(() => ({ type, payload: values }))());
    }
  }

  /** @param {[string, ...unknown[]]} message */
  #awaitRules(message) {
    if (this.#waiting.push(message) > 1) return;
    const warning = `Byline: ${message[0]} was not sent yet, because io.configure was not called`;
    /** @type {any} */
    const timer = setTimeout(() => this.#setup || console.warn(warning), configureTimeout);
    timer.unref?.();
  }

  #sendWaiting() {
    for (const message of this.#waiting.splice(0)) this.#send(...message);
  }

  /**
   * Only the locks can cause the events of the rules, whatever a colleague emits.
   * @param {string} type
   */
  #isBroadcast(type) {
    const { start, stop, list, refused = "refused", ignore = [] } = this.#setup?.rules ?? {};
    const reserved = [start, stop, list, refused, "connect", "disconnect", ...ignore];
    return type.startsWith(prefix) && !reserved.includes(type.slice(prefix.length));
  }

  /** @param {{status: string, cause: string | null}} connection */
  #follow({ status, cause }) {
    if (this.connected === (status === "live")) return;
    this.connected = !this.connected;
    if (this.connected) this.#fire("connect");
    else this.#fire("disconnect", cause ?? "transport close");
    this.#sendWaiting();
  }

  /**
   * @param {any} action
   * @param {SocketOptions} rules
   */
  #receive({ type, payload, meta }, { start, stop, reply }) {
    if (!type.startsWith(prefix) || meta.byline.local) return;
    const event = type.slice(prefix.length);
    if (this.#isBroadcast(type)) return this.#fire(event, ...(Array.isArray(payload) ? payload : [payload]));
    if (event === start) this.#sessions.set(meta.byline.article, payload);
    if (event === stop) this.#sessions.delete(meta.byline.article);
    this.#fire(event, reply ? reply(event, payload, undefined) : payload);
  }
}

const socket = new Socket();

/**
 * Returns the page's one socket. The server's address and socket.io's options have no effect.
 * @param {unknown} [address]
 */
export default function io(address) {
  const path = typeof address === "string" && address.replace(/^(\w+:)?\/\/|[?#].*/g, "").match(/\/.+/)?.[0];
  if (path) unsupported(`namespaces, such as ${path}`, "give their events different names");
  return socket;
}

io.connect = io;
io.configure = (/** @type {SocketOptions} */ rules) => socket.configure(rules);

export { io, io as connect };
