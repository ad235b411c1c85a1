// A reducer wrapper that applies emitted actions in the same order on every machine.

import { isObject, warnDeveloper } from "../locks/details.js";
import { events, signals } from "../store/actions.js";
import { addToFolded, addToLog, countExpired, inferFolded } from "./action-log.js";
import { Checkpoints } from "./checkpoints.js";

/** @import { EmittedAction, Reducer } from "../../byline-redux.js" */
/** @import { Folded } from "./action-log.js" */

/**
 * Apps persist this, so each new field must be optional.
 * @template State
 * @typedef {object} Converged
 * @property {State} present
 * @property {State} base the state before the log
 * @property {EmittedAction[]} log
 * @property {Folded} [folded]
 * @property {any[]} [unconfirmed] optimistic actions, which `present` includes on top of the log
 * @property {true} [isInBurst] `present` may lag behind the log until the burst ends
 */

/**
 * Applies emitted actions in the order of their stamps, and ignores all others.
 * @type {<State>(reduce: Reducer<State>) => Reducer<Converged<State>>}
 */
export const converge = (reduce) => new Convergence(reduce, false).reducer;

/**
 * Also applies this page's unconfirmed actions on top.
 * @type {<State>(reduce: Reducer<State>) => Reducer<Converged<State>>}
 */
export const convergeOptimistically = (reduce) => new Convergence(reduce, true).reducer;

/** @template State */
class Convergence {
  #reduce;
  #isOptimistic;
  /**
   * By the slice's log. They only save work: a slice without them replays from its base.
   * @type {WeakMap<EmittedAction[], Checkpoints<State>>}
   */
  #checkpoints = new WeakMap();
  /**
   * The ids of the actions for which the reducer has thrown.
   * @type {Set<string>}
   */
  #reported = new Set();

  /**
   * @param {Reducer<State>} reduce
   * @param {boolean} isOptimistic
   */
  constructor(reduce, isOptimistic) {
    this.#reduce = reduce;
    this.#isOptimistic = isOptimistic;
  }

  /** @type {Reducer<Converged<State>>} */
  reducer = (slice = this.#begin(), action) => {
    if (this.#isOptimistic && action.meta?.byline?.local && action.meta.byline.sequence !== undefined) {
      const unconfirmed = [...slice.unconfirmed ?? [], action];
      // The confirmed state is known only while `present` does not include this action.
      this.#checkpoints.set(slice.log, this.#checkpointsOf(slice));
      return { ...slice, present: this.#step(slice.present, action), unconfirmed };
    }
    const next = this.#record(followBurst(settleUnconfirmed(slice, action), action), emissionsIn(action));
    if (next === slice) return slice;
    let checkpoints = this.#checkpointsOf(slice).forLog(next.log);
    const mayWait = next.isInBurst && checkpoints.unapplied > 1;
    if (!mayWait) checkpoints = checkpoints.complete(this.#step);
    this.#checkpoints.set(next.log, checkpoints);
    if (mayWait) return next;
    const present = (next.unconfirmed ?? []).reduce(this.#step, checkpoints.latest);
    return this.#fold({ ...next, present }, checkpoints);
  };

  #initial = () => this.#reduce(undefined, { type: "byline/init" });

  /** @returns {Converged<State>} */
  #begin() {
    const present = this.#initial();
    return { present, base: present, log: [] };
  }

  /**
   * Skips an action for which the reducer throws, as every other page does. The reducer gets a copy, because
   * Redux Toolkit freezes a payload that enters the state, and a replay must find the action unchanged.
   * @type {(state: State, action: any) => State}
   */
  #step = (state, action) => {
    try {
      return this.#reduce(state, copyPlainData(action));
    } catch (error) {
      // An unconfirmed action has no id, and is reported once it has one.
      const { id } = action.meta.byline;
      if (id !== undefined && !this.#reported.has(id)) {
        this.#reported.add(id);
        warnDeveloper(`converge skips ${action.type} (${id}), because the reducer threw ${error}; let the reducer `
          + "ignore an action that no longer fits the state");
      }
      return state;
    }
  };

  /** @type {(slice: Converged<State>, actions: EmittedAction[]) => Converged<State>} */
  #record(slice, actions) {
    if (actions.length === 0) return slice;
    const folded = slice.folded ?? inferFolded(slice, this.#initial);
    const log = addToLog(slice.log, folded, actions);
    return log === slice.log ? slice : { ...slice, log, folded };
  }

  /** @type {(slice: Converged<State>) => Checkpoints<State>} */
  #checkpointsOf({ present, base, log, unconfirmed, isInBurst }) {
    const known = this.#checkpoints.get(log);
    const isPresentConfirmed = !unconfirmed && !isInBurst;
    const wasPresentReplaced = isPresentConfirmed && known?.latest !== present;
    if (known && known.base === base && !wasPresentReplaced) return known;
    const points = [{ count: 0, state: base }];
    if (isPresentConfirmed) points.push({ count: log.length, state: present });
    return new Checkpoints(log, points);
  }

  /**
   * Moves the actions that nothing can precede any more into the base.
   * @type {(slice: Converged<State>, checkpoints: Checkpoints<State>) => Converged<State>}
   */
  #fold(slice, checkpoints) {
    const expired = slice.log.slice(0, countExpired(slice.log));
    if (expired.length === 0 || !slice.folded) return slice;
    const base = expired.reduce(this.#step, slice.base);
    const log = slice.log.slice(expired.length);
    this.#checkpoints.set(log, checkpoints.afterFolding(log, base));
    return { ...slice, base, log, folded: addToFolded(slice.folded, expired) };
  }
}

/**
 * Copies arrays and plain objects, and shares all other values. An optimistic action can have functions and
 * instances of classes, which `structuredClone` would refuse or break.
 * @param {any} value
 * @param {Map<object, object>} [copies] by their originals, for cycles
 * @returns {any}
 */
function copyPlainData(value, copies = new Map()) {
  if (!isObject(value)) return value;
  if (copies.has(value)) return copies.get(value);
  const prototype = Object.getPrototypeOf(value);
  if (![Object.prototype, Array.prototype, null].includes(prototype)) return value;
  // Unlike an assignment, spreading keeps a key named `__proto__` as data.
  const copy = Array.isArray(value) ? value.slice() : Object.setPrototypeOf({ ...value }, prototype);
  copies.set(value, copy);
  for (const key of Object.keys(copy)) copy[key] = copyPlainData(copy[key], copies);
  return copy;
}

/** @type {(action: any) => EmittedAction[]} */
function emissionsIn(action) {
  if (signals.windowReplayed.match(action)) return action.payload.actions;
  // An optimistic action gets its stamp only when the daemon confirms it.
  const emitted = events.emitConfirmed.match(action) ? action.payload.action : action;
  return emitted.meta?.byline?.id === undefined ? [] : [emitted];
}

/**
 * Drops the unconfirmed actions that were confirmed or have failed. Those of another origin were persisted by
 * an earlier page, which can no longer send them.
 * @type {<State>(slice: Converged<State>, action: any) => Converged<State>}
 */
function settleUnconfirmed(slice, action) {
  const { unconfirmed = [], ...rest } = slice;
  const mayConfirm = [events.emitConfirmed, events.connectionChanged, signals.windowReplayed]
    .some((creator) => creator.match(action));
  if (!mayConfirm && !events.emitFailed.match(action)) return slice;
  const { origin, confirmed = 0, failed } = action.meta ?? {};
  const open = unconfirmed.filter(({ meta: { byline } }) =>
    byline.origin === origin && byline.sequence > confirmed && byline.sequence !== failed);
  if (open.length === unconfirmed.length) return slice;
  return open.length > 0 ? { ...rest, unconfirmed: open } : rest;
}

/**
 * A slice that was persisted during a burst never gets its end, so other signs end it too.
 * @type {<State>(slice: Converged<State>, action: any) => Converged<State>}
 */
function followBurst(slice, action) {
  if (signals.burstBegan.match(action)) return { ...slice, isInBurst: true };
  const { isInBurst, ...rest } = slice;
  const ends = [signals.burstEnded, signals.windowReplayed, events.connectionChanged];
  return isInBurst && ends.some((creator) => creator.match(action)) ? rest : slice;
}
