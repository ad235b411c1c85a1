// Sends the app's actions to the newsroom, and delivers those of all members.

import { events } from "./actions.js";
import { Waiters, randomID } from "./async.js";
import { warnDeveloper } from "./details.js";
import { Refused, causeOf } from "./errors.js";
import { credentialWarning, packAction, unmarked, unpackAction } from "./sharing.js";

/** @import { EmittedAction, Options } from "../byline-redux.js" */
/** @import { HTTPClient } from "./http.js" */
/** @import { Link } from "./link.js" */
/** @import { StoreBridge } from "./store.js" */

/** @typedef {{action: any, body: any, isApplied: boolean, caller: Waiters<unknown>}} Outgoing */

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
  /**
   * Each is given once, because an app may emit at every keystroke.
   * @type {Set<string>}
   */
  #warnings = new Set();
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
  emit(marked) {
    const { http, link, store, optimistic } = this.#parts;
    const action = unmarked(marked);
    const isApplied = typeof optimistic === "function" ? optimistic(action) : Boolean(optimistic);
    /** @type {Waiters<unknown>} */
    const caller = new Waiters();
    // Queued first, because applying it may make the app emit another action.
    this.#enqueue(action, isApplied, caller);
    if (isApplied) {
      const { member = "", editor = "", device = "", kind = "person" } = store.state.self ?? {};
      const byline = { by: { member, editor, device, kind, self: true }, at: http.clock.timestamp(), local: true };
      const applied = { ...action, meta: { ...action.meta, byline } };
      store.deliver(applied);
      return Promise.resolve(applied);
    }
    return caller.add(3 * http.timeout, () => {
      const text = link.isLive ? "The daemon is slower than this page emits; the action follows in its turn"
        : `${link.status.cause ?? "The daemon is not connected"}; the action follows when it is back`;
      const delayed = events.emitDelayed({ action, text });
      store.update(delayed);
      return delayed;
    });
  }

  /**
   * Copies the action now, because the app may change its objects before they are sent.
   * @type {(action: any, isApplied: boolean, caller: Waiters<unknown>) => void}
   */
  #enqueue(action, isApplied, caller) {
    let body;
    try {
      body = packAction(action);
    } catch (error) {
      const text = `the action cannot be written as JSON: ${/** @type {Error} */ (error).message}`;
      // The caller does not wait yet.
      return queueMicrotask(() => this.#fail(action, caller, text));
    }
    const warning = credentialWarning(action.type, body, "leave it out");
    if (warning && !this.#warnings.has(warning)) {
      this.#warnings.add(warning);
      warnDeveloper(warning);
    }
    this.#outbox.push({ action, body, isApplied, caller });
    this.flush();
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
    const action = unpackAction({ ...received, meta });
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
  async #send({ action, body, isApplied, caller }) {
    if (isApplied) body.meta = { ...body.meta, bylineOrigin: this.#origin ??= randomID() };
    try {
      const { id } = await this.#parts.http.request("POST", "/v1/actions", body);
      if (this.#early.has(id)) caller.resolve(this.#early.get(id));
      else if (!caller.isEmpty) this.#awaited.set(id, caller);
    } catch (error) {
      const doubt = error instanceof Refused ? "" : "; it may have been emitted all the same";
      this.#fail(action, caller, causeOf(error) + doubt);
    }
    this.#early.clear();
  }

  /**
   * @param {unknown} action
   * @param {Waiters<unknown>} caller
   * @param {string} text
   */
  #fail(action, caller, text) {
    const failure = { ...events.emitFailed({ action, text }), error: true };
    this.#parts.store.update(failure);
    caller.resolve(failure);
  }
}
