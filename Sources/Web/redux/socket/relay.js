import { createByline, events, stopEditingArticle } from "../byline-redux.js";
import { report, unlessThrowing } from "./faults.js";

/** @import { Connection } from "../byline-redux.js" */
/** @import { SocketOptions } from "../socket.js" */
/** @import { Channel } from "./channel.js" */

/** An event travels as an action whose type begins with this. */
const prefix = "socket/";

/** One owner for all starts, because a server does not count them. */
const owner = "socket";

export const connectionEvents = ["connect", "connect_error", "disconnect", "reconnect"];

/** Does the server's work for all sockets of this page. */
export class Relay {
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
  #openChannels;

  /**
   * @param {SocketOptions} rules
   * @param {Set<Channel>} openChannels
   */
  constructor(rules, openChannels) {
    this.#openChannels = openChannels;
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
    const byline = { emit: true, isEvent: true };
    await this.#store.dispatch({ type: prefix + event, payload: values, meta: { sender, byline } });
    this.#unsent -= 1;
    this.stopIfUnused();
  }

  /** Events that were emitted before the last `disconnect` leave first, if the daemon is there. */
  stopIfUnused() {
    const isSending = this.#unsent > 0 && ["live", "connecting"].includes(this.connection.status);
    if (this.#openChannels.size === 0 && !isSending) this.byline.stop();
  }

  /** @param {unknown} action any that the store has reduced */
  #follow(action) {
    for (const channel of this.#openChannels) channel.follow();
    if (!events.emitFailed.match(action) && !events.emitDelayed.match(action)) return;
    const { action: unsent, text } = action.payload;
    const sender = [...this.#openChannels].find(({ id }) => id === unsent.meta?.sender?.id);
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
      for (const channel of this.#openChannels) channel.hearLock(event, byline.article, payload);
      return;
    }
    const lost = sender?.number - (this.#numbers.get(sender?.id) ?? 0) - 1;
    // A socket's earlier events may have expired before this page opened.
    const isGap = lost > 0 && (byline.window || this.#numbers.has(sender.id));
    this.#numbers.set(sender?.id, sender?.number);
    for (const channel of this.#openChannels) {
      if (channel.id === sender?.id || !channel.wasListening(byline)) continue;
      if (isGap) report(`${lost} of ${byline.by.editor}'s events did not arrive; load the data again`, channel);
      channel.fire(event, values);
    }
  }
}

/** @type {(action: {type: string, payload?: unknown}) => [string, unknown[]]} */
const eventOf = ({ type, payload }) => [type.slice(prefix.length), Array.isArray(payload) ? payload : [payload]];
