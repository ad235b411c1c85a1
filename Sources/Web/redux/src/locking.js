// The option `locking`: an app's own start and stop actions take and release locks.
//
// Stores get these actions from the locks alone, never as broadcasts. So they agree with the locks
// however a lock began or ended, and whenever the store joined.

import { safely } from "./async.js";
import { findEntity } from "./reducer.js";
import { articleID, isActive } from "./selectors.js";

/** @import { Answer, Holder, Lock, Locking } from "../byline-redux.js" */
/** @import { DaemonClock } from "./clock.js" */
/** @import { Editor } from "./editor.js" */
/** @import { StoreBridge } from "./store.js" */

/** The daemon's limit for the JSON of a claim's context. */
const contextBytes = 1024;

/** @typedef {Pick<Lock, "article" | "holder" | "since" | "desk" | "context">} Holding */

/** @param {Holding} lock */
const defaultPayload = ({ article, holder, desk, since }) => ({
  article, user: { id: holder.member, name: holder.editor }, channel: { id: desk ?? null, name: desk ?? null },
  timestamp: since,
});

export class LockingActions {
  #options;
  #editor;
  #store;
  #clock;
  /**
   * The locks for which the store got a start, with its payload.
   * @type {Map<string, {lock: Lock, payload: unknown}>}
   */
  #started = new Map();
  /**
   * The articles that this tab was granted, and whose loss the app does not know yet.
   * @type {Set<string>}
   */
  #granted = new Set();
  #isUpdating = false;
  #mustReplay = false;

  /**
   * @param {Locking} options
   * @param {Editor} editor
   * @param {StoreBridge} store
   * @param {DaemonClock} clock
   */
  constructor(options, editor, store, clock) {
    const { start, stop, refused, article } = options;
    if (!start || !stop || typeof article !== "function") {
      throw new TypeError("the option locking needs the action types start and stop, and the function article");
    }
    // Redux Toolkit's action creators convert to their type.
    this.#options = { ...options, start: `${start}`, stop: `${stop}`, refused: refused && `${refused}` };
    this.#editor = editor;
    this.#store = store;
    this.#clock = clock;
  }

  /** @param {any} action */
  isStartOrStop(action) { return action?.type === this.#options.start || action?.type === this.#options.stop; }

  /**
   * Carries out a start or stop that the app has dispatched.
   * @param {any} action
   * @returns {Promise<Answer>}
   */
  async request(action) {
    const article = this.#options.article(action);
    const details = this.#options.details?.(action) ?? {};
    if (action.type === this.#options.stop) return this.#editor.stop(article, details);
    const context = { type: action.type, payload: action.payload };
    const bytes = new TextEncoder().encode(JSON.stringify(context)).length;
    // The lock matters more than the payload.
    const answer = await this.#editor.start(article, { ...details, ...(bytes <= contextBytes && { context }) });
    if (answer.outcome === "refused") this.#refuse(articleID(article), answer);
    if (bytes <= contextBytes) return answer;
    const warning = `the start action has ${bytes} bytes of JSON, and the limit is ${contextBytes}, so stores `
      + "get the default payload; send ids instead of whole records";
    console.warn(`Byline: ${warning}`);
    return { ...answer, warning };
  }

  /** Dispatches a start for every lock again, because the app's state may have been reset. */
  replay() {
    this.#mustReplay = true;
    this.update();
  }

  /** Dispatches what has changed since the last call. */
  update() {
    // An app may react to one of these actions with a start or stop of its own.
    if (this.#isUpdating) return void queueMicrotask(() => this.update());
    this.#isUpdating = true;
    safely(() => {
      this.#updateLocks();
      this.#reportLosses();
    });
    this.#isUpdating = false;
  }

  #updateLocks() {
    const { start, stop } = this.#options;
    const { locks } = this.#store.state;
    const mustReplay = this.#mustReplay;
    this.#mustReplay = false;
    for (const [article, { lock, payload }] of this.#started) {
      const now = findEntity(locks, article);
      if (now && isActive(now) && now.holder.member === lock.holder.member && now.since === lock.since) continue;
      this.#started.delete(article);
      this.#dispatch(stop, payload, lock.holder);
    }
    for (const lock of Object.values(locks.entities).filter(isActive)) {
      const known = this.#started.get(lock.article);
      if (known?.lock === lock && !mustReplay) continue;
      const isSame = known && JSON.stringify(known.lock.context) === JSON.stringify(lock.context);
      const payload = isSame ? known.payload : this.#payloadOf(lock);
      this.#started.set(lock.article, { lock, payload });
      if (!isSame || mustReplay) this.#dispatch(start, payload, lock.holder);
    }
  }

  /** To the app, a lost tie or a take-over is a refusal that comes late. */
  #reportLosses() {
    const { editing, locks } = this.#store.state;
    for (const article of this.#granted) if (!findEntity(editing, article)) this.#granted.delete(article);
    for (const { article, status, claim } of Object.values(editing.entities)) {
      const lock = findEntity(locks, article);
      if (status === "held" || status === "pending") this.#granted.add(article);
      if (status === "lost" && lock && lock.claim !== claim && this.#granted.has(article)) {
        this.#refuse(article, { lock });
      }
    }
  }

  /**
   * @param {string} article
   * @param {{lock?: Lock | null, next?: any}} answer `next` is set if the article is kept for a colleague
   */
  #refuse(article, { lock, next }) {
    const holding = lock ?? (next && { article, holder: next, since: this.#clock.timestamp() });
    const { refused } = this.#options;
    if (!holding) return;
    this.#granted.delete(article);
    if (refused) this.#dispatch(refused, this.#payloadOf(holding), holding.holder);
  }

  /**
   * The holder's own payload, unless the lock comes from another program or the payload is about another article.
   * @param {Holding} lock
   */
  #payloadOf(lock) {
    const { start, article, payload = defaultPayload } = this.#options;
    const action = /** @type {any} */ (lock.context);
    try {
      if (action?.type === start && articleID(article(action)) === lock.article) return action.payload;
    } catch {
      // A colleague's payload is input, and may lack what `article` reads.
    }
    return payload(/** @type {Lock} */ (lock));
  }

  /**
   * @param {string} type
   * @param {unknown} payload
   * @param {Holder} by
   */
  #dispatch(type, payload, by) { this.#store.deliver({ type, payload, meta: { byline: { by } } }); }
}
