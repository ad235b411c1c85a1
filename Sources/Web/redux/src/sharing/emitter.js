// Sends the app's actions to the newsroom, and delivers those of all members.

import { asJSON, warnDeveloper } from "../locks/details.js";
import { events, signals } from "../store/actions.js";
import { Waiters, randomID, safely } from "../support/async.js";
import { Refused, causeOf } from "../support/errors.js";
import { Bursts } from "./bursts.js";
import { findCredential } from "./credentials.js";
import { packAction, unmarked, unpackAction } from "./sharing.js";

/** @import { EmittedAction, Options } from "../../byline-redux.js" */
/** @import { HTTPClient } from "../connection/http.js" */
/** @import { Link } from "../connection/link.js" */
/** @import { StoreBridge } from "../store/store.js" */

/**
 * @typedef {object} Outgoing
 * @property {any} action
 * @property {any} [body]
 * @property {number} [sequence] of an optimistic action
 * @property {Waiters<unknown>} caller
 *
 * @typedef {object} EmissionMark
 * @property {boolean} [isShared] whether the action is the result of `share`
 * @property {boolean} [isEvent] whether it carries a socket's event
 */

/** @type {(path: string) => string} */
const adviceFor = (path) => (/^meta\.arg(\.|$)/.test(path)
  ? "leave it out of the thunk's argument" : "choose what they get with emitAction(creator, share)");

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
  /** The number of the last optimistic action. */
  #sequence = 0;
  /**
   * Each is given once, because an app may emit at every keystroke.
   * @type {Set<string>}
   */
  #warnings = new Set();
  #bursts;
  #parts;

  /**
   * @param {{http: HTTPClient, link: Link, store: StoreBridge, accept: (action: EmittedAction) => boolean,
   *   optimistic: Options["optimistic"]}} parts
   */
  constructor(parts) {
    this.#parts = parts;
    this.#bursts = new Bursts(parts.store);
  }

  /** The `meta` by which a `converge` slice tells this store's optimistic actions from an earlier page's. */
  get progress() { return this.#origin === undefined ? undefined : { origin: this.#origin }; }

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
    if (isApplied) this.#origin ??= randomID();
    const sequence = isApplied ? ++this.#sequence : undefined;
    // Queued first, because applying it may make the app emit another action.
    this.#enqueue({ action, sequence, caller }, marked.meta.byline);
    if (isApplied) {
      const { member = "", editor = "", device = "", kind = "person" } = store.state.self ?? {};
      const by = { member, editor, device, kind, self: true };
      const byline = { by, at: http.clock.timestamp(), local: true, origin: this.#origin, sequence };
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
   * @param {Outgoing} outgoing
   * @param {EmissionMark} mark
   */
  #enqueue(outgoing, { isShared, isEvent }) {
    const { action } = outgoing;
    // The caller does not wait yet.
    const refuse = (/** @type {string} */ text) => queueMicrotask(() => this.#fail(outgoing, text));
    try {
      const json = asJSON(action).value;
      const credential = isShared ? undefined : findCredential(json);
      if (credential === undefined) {
        this.#warnOnce(collectionWarning(action));
        this.#outbox.push({ ...outgoing, body: packAction(json) });
      } else {
        const advice = isEvent ? "leave it out, or add the event to the rule ignore" : adviceFor(credential);
        const text = `its ${credential} looks like a credential, which every colleague could read and keep; ${advice}`;
        // An optimistic action seems to have been sent. A socket reports its failures itself.
        if (!isEvent) this.#warnOnce(`${action.type} was not sent: ${text}`);
        refuse(text);
      }
    } catch (error) {
      refuse(`the action cannot be written as JSON: ${/** @type {Error} */ (error).message}`);
    }
    this.flush();
  }

  /** @param {string | undefined} warning */
  #warnOnce(warning) {
    if (!warning || this.#warnings.has(warning)) return;
    this.#warnings.add(warning);
    warnDeveloper(warning);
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
    this.#bursts.end();
    this.#current?.caller.expire();
    for (const caller of [...this.#outbox.map((one) => one.caller), ...this.#awaited.values()]) caller.expire();
  }

  /** @param {EmittedAction} received from the stream, after its snapshot */
  receive(received) { safely(() => this.#deliver(markOwnAsNew(received))); }

  /** @param {EmittedAction[]} actions */
  receiveSnapshot(actions) {
    this.#bursts.duringSnapshot(actions.length, () => actions.forEach((action) => safely(() => this.#deliver(action))));
  }

  /**
   * Gives the window to the `converge` slices alone. It may have actions that the stream has yet to deliver.
   * @param {EmittedAction[]} received
   */
  receiveAgain(received) {
    const { store, accept } = this.#parts;
    /** @type {EmittedAction[]} */
    const actions = [];
    let confirmed = 0;
    for (const one of received) {
      safely(() => {
        const { action, sequence } = this.#unpack(one);
        confirmed = Math.max(confirmed, sequence ?? 0);
        if (sequence !== undefined || accept(action)) actions.push(action);
      });
    }
    this.#bursts.end();
    store.update(signals.windowReplayed({ actions }, { ...this.progress, confirmed }));
  }

  /**
   * @param {EmittedAction} received
   * @returns {{action: EmittedAction, sequence?: number}} with a sequence if this store has applied it already
   */
  #unpack(received) {
    const { bylineOrigin, ...meta } = received.meta;
    const action = unpackAction({ ...received, meta });
    if (!meta.byline.by.self || typeof bylineOrigin !== "string") return { action };
    const [origin, sequence] = bylineOrigin.split("-");
    return origin === this.#origin ? { action, sequence: Number(sequence) } : { action };
  }

  /** @param {EmittedAction} received */
  #deliver(received) {
    const { store, accept } = this.#parts;
    const { action, sequence } = this.#unpack(received);
    const { id, stamp, by } = action.meta.byline;
    if (stamp <= (this.#cursors.get(by.member) ?? 0)) return;
    this.#cursors.set(by.member, stamp);
    this.#bursts.expect(action.meta.byline);
    if (sequence) store.update(events.emitConfirmed({ action }, { ...this.progress, confirmed: sequence }));
    else if (accept(action)) store.deliver(action);
    if (!by.self) return;
    this.#awaited.get(id)?.resolve(action);
    if (!this.#awaited.delete(id) && this.#isSending) this.#early.set(id, action);
  }

  /** @param {Outgoing} outgoing */
  async #send(outgoing) {
    const { body, sequence, caller } = outgoing;
    if (sequence) body.meta = { ...body.meta, bylineOrigin: `${this.#origin}-${sequence}` };
    try {
      const { id } = await this.#parts.http.request("POST", "/v1/actions", body);
      if (this.#early.has(id)) caller.resolve(this.#early.get(id));
      else if (!caller.isEmpty) this.#awaited.set(id, caller);
    } catch (error) {
      const doubt = error instanceof Refused ? "" : "; it may have been emitted all the same";
      this.#fail(outgoing, causeOf(error) + doubt);
    }
    this.#early.clear();
  }

  /**
   * @param {Outgoing} outgoing
   * @param {string} text
   */
  #fail({ action, sequence, caller }, text) {
    const meta = this.progress && { ...this.progress, failed: sequence ?? 0 };
    const failure = { ...events.emitFailed({ action, text }, meta), error: true };
    this.#parts.store.update(failure);
    caller.resolve(failure);
  }
}

/**
 * Until a daemon has caught up, it marks every action as part of the window. But the editor's own old actions are
 * all in the snapshot.
 * @type {(action: EmittedAction) => EmittedAction}
 */
function markOwnAsNew(action) {
  const { byline } = action.meta;
  return byline.by.self ? { ...action, meta: { ...action.meta, byline: { ...byline, window: false } } } : action;
}

/** @type {(action: {type: string}) => string | undefined} */
function collectionWarning(action) {
  let hasCollection = false;
  JSON.stringify(action, (_, value) => {
    hasCollection ||= value instanceof Map || value instanceof Set;
    return value;
  });
  if (!hasCollection) return undefined;
  return `${action.type} has a Map or a Set, which colleagues get as {}; use an array or a plain object`;
}
