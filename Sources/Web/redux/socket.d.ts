// Types of socket.js.

import type { BylineClient, EditingDetails, Lock, Options } from "./byline-redux.js";

export type Listener = (...values: any[]) => unknown;

/** The options of `createByline`, and the rules that replace the server. `data` is an event's first value. */
export interface SocketOptions extends Omit<Options, "locking" | "optimistic" | "accept"> {
  /** The event that takes a lock. Every socket gets it when a lock begins, and for each lock when it first connects. */
  start: string;
  /** The event that releases a lock. Every socket gets it when a lock ends, with the data of its start. */
  stop: string;
  /** The event that asks for all locks, and that answers the sender alone with each start's data by article. */
  list?: string;
  /** The event that this socket gets when it is refused an article, or loses it, with the holder's data. */
  refused?: string;
  /** Events that are not sent, such as heartbeats. */
  ignore?: string[];
  /** The one event that carries Redux actions: "action" for redux-socket.io. The names above are then their types. */
  actionEvent?: string;
  /** Finds the article's id in a start, a stop, and the result of `share`. */
  article(data: any): string | number;
  /** What sockets get of a start. By default they get all of its data. */
  share?(data: any): unknown;
  /** Wraps the data of the four events above for the listeners. For `list`, `request` is what was emitted. */
  reply?(event: string, data: any, request: any): unknown;
  details?(data: any): EditingDetails | undefined;
  /** The data for a lock that was not taken by a start, such as one from the CLI. `Locking` has the default. */
  payload?(lock: Lock): unknown;
}

/**
 * Its members work as socket.io's do, unless a comment says otherwise. Its own events are:
 * - `connect`. After an outage, `reconnect` follows, and missed events arrive too. Attempts and pings have no events.
 * - `disconnect`, with the reason `io client disconnect` or `transport close`.
 * - `connect_error`, once for each cause, which is its `message`. For a missing sign-in, `data.code` is `unauthorized`.
 * - `error`, if an event was not sent or has waited too long, or if some of a colleague's did not arrive.
 */
export interface Socket {
  /** Undefined while it is not connected, and the same after a reconnection. */
  readonly id?: string;
  readonly connected: boolean;
  readonly disconnected: boolean;
  readonly active: boolean;
  readonly nsp: string;
  readonly volatile: Socket;
  /** Throws for binary data and for an acknowledgement's callback. */
  emit(event: string, ...values: any[]): Socket;
  send(...values: any[]): Socket;
  on(event: string, listener: Listener): Socket;
  once(event: string, listener: Listener): Socket;
  off(event?: string, listener?: Listener): Socket;
  listeners(event: string): Listener[];
  hasListeners(event: string): boolean;
  connect(): Socket;
  /** The tab's locks end after ten seconds, unless `connect` follows. A new socket has no listeners or starts. */
  disconnect(): Socket;

  open: Socket["connect"];
  close: Socket["disconnect"];
  addEventListener: Socket["on"];
  removeListener: Socket["off"];
  removeEventListener: Socket["off"];
  removeAllListeners: Socket["off"];

  onAny(listener: Listener): Socket;
  prependAny(listener: Listener): Socket;
  offAny(listener?: Listener): Socket;
  listenersAny(): Listener[];
  onAnyOutgoing(listener: Listener): Socket;
  prependAnyOutgoing(listener: Listener): Socket;
  offAnyOutgoing(listener?: Listener): Socket;
  listenersAnyOutgoing(): Listener[];

  // These have no effect.
  auth: Record<string, any>;
  readonly recovered: boolean;
  compress(isCompressed?: boolean): Socket;
  binary(isBinary?: boolean): Socket;
}
/** For `instanceof`. */
export const Socket: new () => Socket;

/** Returns the page's socket, or a new one if that was disconnected. Throws if the address names a namespace. */
export function io(address?: string | object, options?: object): Socket;
export namespace io {
  function connect(address?: string | object, options?: object): Socket;
  /** Connects the socket, and returns its client. Events that were emitted before are sent now. */
  function configure(options: SocketOptions): BylineClient;
}
export { io as connect, io as default };
