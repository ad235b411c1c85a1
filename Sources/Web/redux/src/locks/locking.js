// The option `locking`: an app's own start and stop actions take and release locks.
//
// Stores get these actions from the locks alone, never as broadcasts. So they agree with the locks
// however a lock began or ended, and whenever the store joined.

import { contextOf, objectOrEmpty } from "../sharing/sharing.js";
import { findEntity } from "../store/reducer.js";
import { articleID } from "../store/selectors.js";
import { isActive } from "../store/status.js";
import { safely } from "../support/async.js";
import { warnDeveloper } from "./details.js";

/** @import { ExplainedAnswer as Answer, Holder, Lock, Locking } from "../../byline-redux.js" */
/** @import { DaemonClock } from "../connection/clock.js" */
/** @import { StoreBridge } from "../store/store.js" */
/** @import { Editor } from "./editor.js" */

/** @typedef {Pick<Lock, "article" | "holder" | "since" | "desk" | "context">} Holding */
/** @typedef {{answer: Answer, lostClaim: string | null, mayWait: boolean, timer: any}} Refusal */

/** Milliseconds that the report of a loss waits for the event that names the next holder. */
const successorTimeout = 1000;

/**
 * Stands for the holder in a refusal of an article that is free.
 * @type {Holder}
 */
const nobody = { member: "", editor: "Nobody", device: "", self: false, kind: "person" };

/** @param {Holding} lock */
const defaultPayload = ({ article, holder, desk, since }) => ({
  article, user: { id: holder.member, name: holder.editor }, channel: { id: desk ?? null, name: desk ?? null },
  timestamp: since,
});

/**
 * The app's function's result, or undefined if it throws.
 * @type {<Value>(body: () => Value, onError?: (error: any) => void) => Value | undefined}
 */
const unlessThrowing = (body, onError) => {
  try {
    return body();
  } catch (error) {
    onError?.(error);
    return undefined;
  }
};

/**
 * Within one tenure, a corrected clock changes `since`, and a higher token changes `claim`.
 * @type {(one: Lock, other: Lock) => boolean}
 */
function isSameStart(one, other) {
  const isSameTenure = one.claim === other.claim || one.since === other.since;
  return isSameTenure && JSON.stringify(one.context) === JSON.stringify(other.context);
}

export class LockingActions {
  #options;
  #editor;
  #store;
  #clock;
  /**
   * The locks for which the store got a start, with its fields.
   * @type {Map<string, {lock: Lock, fields: object}>}
   */
  #started = new Map();
  /**
   * The last colleague's lock that has ended, of each article that this tab wants.
   * @type {Map<string, Lock>}
   */
  #ended = new Map();
  /**
   * The refusals and losses that the app does not know yet.
   * @type {Map<string, Refusal>}
   */
  #refusals = new Map();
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
    editor.onRefusal = (id, answer, lostClaim) => this.#noteRefusal(id, answer, lostClaim);
  }

  /** @param {any} action */
  isStartOrStop(action) { return action?.type === this.#options.start || action?.type === this.#options.stop; }

  /**
   * Carries out a start or stop that the app has dispatched.
   * @param {any} action
   * @returns {Promise<Answer>}
   */
  request(action) {
    const { stop, share } = this.#options;
    /** @type {string[]} */
    const warnings = [];
    const warn = (/** @type {string} */ warning) => void warnings.push(warning);
    const call = (/** @type {"article" | "details"} */ name) => unlessThrowing(() => this.#options[name]?.(action),
      (error) => warnDeveloper(`the function ${name} of the option locking threw: ${error?.message}`));
    const [article, details] = [call("article"), objectOrEmpty(call("details"))];
    if (action.type === stop) return this.#editor.stop(article, details);
    const context = contextOf(action, share, warn);
    const sharesFields = "payload" in context || "fields" in context;
    if (share && sharesFields && !this.#isAbout(articleID(article), fieldsOf(context))) {
      warn("stores get the default payload, because the result of share lacks the article's id; add it");
    }
    return this.#editor.start(article, { ...details, context }, warnings);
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
    safely(() => this.#updateLocks());
    safely(() => this.#reportRefusals());
    this.#isUpdating = false;
  }

  #updateLocks() {
    const { start, stop } = this.#options;
    const { locks, editing } = this.#store.state;
    const mustReplay = this.#mustReplay;
    this.#mustReplay = false;
    for (const [article, { lock, fields }] of this.#started) {
      const now = findEntity(locks, article);
      if (now && isActive(now) && now.holder.member === lock.holder.member) continue;
      this.#started.delete(article);
      if (lock.holder.self) this.#ended.delete(article);
      else this.#ended.set(article, lock);
      this.#dispatch(stop, fields, lock);
    }
    for (const article of this.#ended.keys()) if (!findEntity(editing, article)) this.#ended.delete(article);
    for (const lock of Object.values(locks.entities).filter(isActive)) {
      const known = this.#started.get(lock.article);
      if (known?.lock === lock && !mustReplay) continue;
      const isSame = known && isSameStart(known.lock, lock);
      const fields = isSame ? known.fields : this.#fieldsFor(lock);
      this.#started.set(lock.article, { lock, fields });
      if (!isSame || mustReplay) this.#dispatch(start, fields, lock);
    }
  }

  /**
   * To the app, a loss is a refusal that comes late.
   * @param {string} article
   * @param {Answer} answer
   * @param {string | null} lostClaim
   */
  #noteRefusal(article, answer, lostClaim) {
    const timer = setTimeout(() => {
      refusal.mayWait = false;
      this.update();
    }, successorTimeout);
    const refusal = { answer, lostClaim, timer, mayWait: lostClaim !== null };
    this.#refusals.set(article, refusal);
    this.update();
  }

  #reportRefusals() {
    const { refused } = this.#options;
    for (const [article, refusal] of this.#refusals) {
      const known = this.#successor(article, refusal);
      // A refusal that followed the next grant would close an editor that has the article.
      const isStartedAgain = findEntity(this.#store.state.editing, article)?.status === "claiming";
      if (!known && refusal.mayWait && !isStartedAgain) continue;
      this.#refusals.delete(article);
      clearTimeout(refusal.timer);
      const holding = known ?? { article, holder: nobody, since: this.#clock.timestamp() };
      if (refused) this.#dispatch(refused, this.#fieldsFor(holding), holding, refusal.answer.text);
    }
  }

  /**
   * Who has the article instead of this tab, is about to get it, or has had it meanwhile.
   * @param {string} article
   * @param {Refusal} refusal
   * @returns {Holding | undefined}
   */
  #successor(article, { answer: { lock, next }, lostClaim }) {
    const other = [lock, findEntity(this.#store.state.locks, article)].find((one) => one && one.claim !== lostClaim);
    if (next && !lock) return { article, holder: /** @type {Holder} */ (next), since: this.#clock.timestamp() };
    return other ?? this.#ended.get(article);
  }

  /**
   * The holder's own action, unless the lock comes from another program or the action is about another article.
   * @param {Holding} lock
   * @returns {object} all fields but the type
   */
  #fieldsFor(lock) {
    const { start, payload: makePayload = defaultPayload } = this.#options;
    const context = objectOrEmpty(lock.context);
    if (context.type === start && this.#isAbout(lock.article, fieldsOf(context))) return fieldsOf(context);
    const payload = makePayload(/** @type {Lock} */ (lock));
    const isFlat = !this.#isAbout(lock.article, { payload }) && this.#isAbout(lock.article, objectOrEmpty(payload));
    return isFlat ? { payload, ...objectOrEmpty(payload) } : { payload };
  }

  /**
   * A colleague's action is input, and may lack what `article` reads.
   * @param {string} id
   * @param {object} fields
   */
  #isAbout(id, fields) {
    const { start, article } = this.#options;
    return unlessThrowing(() => articleID(article({ ...fields, type: start }))) === id;
  }

  /**
   * @param {string} type
   * @param {any} fields
   * @param {Holding} lock
   * @param {string} [text]
   */
  #dispatch(type, fields, { holder, article }, text) {
    const byline = { by: holder, article, ...(text && { text }) };
    this.#store.deliver({ ...fields, type, meta: { ...objectOrEmpty(fields.meta), byline } });
  }
}

/** @type {(context: {payload?: unknown, fields?: unknown}) => object} */
const fieldsOf = ({ payload, fields }) => ({ ...objectOrEmpty(fields), ...(payload !== undefined && { payload }) });
