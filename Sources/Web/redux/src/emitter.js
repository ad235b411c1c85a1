// Sends the app's actions to the newsroom, and delivers those of all members.

import { events } from "./actions.js";
import { Waiters, randomID } from "./async.js";
import { Refused, causeOf } from "./errors.js";

/** @import { EmittedAction, Options } from "../byline-redux.js" */
/** @import { HTTPClient } from "./http.js" */
/** @import { Link } from "./link.js" */
/** @import { StoreBridge } from "./store.js" */

/** @typedef {{action: any, isApplied: boolean, caller: Waiters<unknown>}} Outgoing */

export class Emitter {
  /** @type {Outgoing[]} */
  #outbox = [];
  #isSending = false;
  /** @type {Outgoing | undefined} */
  #current;
  /**
   * The highest stamp delivered of each member. A restarted daemon sends its actions again.
   * @type {Map<string, number>}
   */
  #cursors = new Map();
  /**
   * Own actions that came back before the answer with their id did.
   * @type {Map<string, EmittedAction>}
   */
  #early = new Map();
  /**
   * Callers whose action has not come back yet, by its id.
   * @type {Map<string, Waiters<unknown>>}
   */
  #awaited = new Map();
  /**
   * Marks the actions that this store has applied already.
   * @type {string | undefined}
   */
  #origin;
  #parts;

  /**
   * @param {{http: HTTPClient, link: Link, store: StoreBridge, accept: (action: EmittedAction) => boolean,
   *   optimistic: Options["optimistic"]}} parts
   */
  constructor(parts) { this.#parts = parts; }

  /**
   * Queues an action. Actions are sent in order, and wait while the daemon is away.
   * @param {any} marked
   * @returns {Promise<unknown>}
   */
  emit({ meta: markedMeta, ...fields }) {
    const { http, link, store, optimistic } = this.#parts;
    const meta = { ...markedMeta };
    delete meta.byline;
    const action = Object.keys(meta).length > 0 ? { ...fields, meta } : fields;
    const isApplied = typeof optimistic === "function" ? optimistic(action) : Boolean(optimistic);
    /** @type {Waiters<unknown>} */
    const caller = new Waiters();
    // Queued first, because applying it may make the app emit another action.
    this.#outbox.push({ action, isApplied, caller });
    this.flush();
    if (isApplied) {
      const { member = "", editor = "", device = "", kind = "person" } = store.state.self ?? {};
      const byline = { by: { member, editor, device, kind, self: true }, at: http.clock.timestamp(), local: true };
      const applied = { ...action, meta: { ...meta, byline } };
      store.deliver(applied);
      return Promise.resolve(applied);
    }
    return caller.add(3 * http.timeout, () => {
      const text = `${link.status.cause ?? "The daemon is not connected"}; the action follows when it is back`;
      const delayed = events.emitDelayed({ action, text });
      store.update(delayed);
      return delayed;
    });
  }

  /** Sends what waits, for as long as the daemon is there. */
  async flush() {
    if (this.#isSending) return;
    this.#isSending = true;
    while (this.#parts.link.isLive && (this.#current = this.#outbox.shift())) await this.#send(this.#current);
    this.#isSending = false;
    this.#early.clear();
  }

  /** Ends all waiting, because the client was stopped. The actions stay queued. */
  expire() {
    this.#current?.caller.expire();
    for (const caller of [...this.#outbox.map((one) => one.caller), ...this.#awaited.values()]) caller.expire();
  }

  /** @param {EmittedAction} received */
  receive(received) {
    const { store, accept } = this.#parts;
    const { bylineOrigin, ...meta } = received.meta;
    const action = { ...received, meta };
    const { id, stamp, by } = meta.byline;
    if (stamp <= (this.#cursors.get(by.member) ?? 0)) return;
    this.#cursors.set(by.member, stamp);
    if (by.self && bylineOrigin && bylineOrigin === this.#origin) store.update(events.emitConfirmed({ action }));
    else if (accept(action)) store.deliver(action);
    if (!by.self) return;
    this.#awaited.get(id)?.resolve(action);
    if (!this.#awaited.delete(id) && this.#isSending) this.#early.set(id, action);
  }

  /** @param {Outgoing} outgoing */
  async #send({ action, isApplied, caller }) {
    const { http, store } = this.#parts;
    const body = isApplied
      ? { ...action, meta: { ...action.meta, bylineOrigin: this.#origin ??= randomID() } } : action;
    try {
      const { id } = await http.request("POST", "/v1/actions", body);
      if (this.#early.has(id)) caller.resolve(this.#early.get(id));
      else if (!caller.isEmpty) this.#awaited.set(id, caller);
    } catch (error) {
      const text = `${causeOf(error)}${error instanceof Refused ? "" : "; it may have been emitted all the same"}`;
      const failure = { ...events.emitFailed({ action, text }), error: true };
      store.update(failure);
      caller.resolve(failure);
    }
    this.#early.clear();
  }
}
