// A reducer wrapper that applies emitted actions in the same order on every machine.

import { events } from "./actions.js";

/** @import { Emission, EmittedAction, Reducer } from "../byline-redux.js" */

/**
 * @template State
 * @typedef {{present: State, base: State, log: EmittedAction[]}} Converged
 */

/** Members keep actions for 24 hours, so none arrives later than this. */
const actionWindow = 25 * 3600 * 1000;

/** @type {(one: Emission, other: Emission) => boolean} */
const isEarlier = (one, other) => one.stamp < other.stamp
  || one.stamp === other.stamp && one.by.member < other.by.member;

/** @type {<State>(log: EmittedAction[], base: State, reduce: Reducer<State>) => State} */
const replay = (log, base, reduce) => log.reduce((state, action) => reduce(state, action), base);

/**
 * Applies emitted actions in the order of their stamps, and ignores all others. When an earlier action
 * arrives late, the log is replayed.
 * @template State
 * @param {Reducer<State>} reduce
 * @returns {Reducer<Converged<State>>}
 */
export function converge(reduce) {
  const begin = () => {
    const present = reduce(undefined, { type: "byline/init" });
    return { present, base: present, log: [] };
  };
  return (state = begin(), dispatched) => {
    // An optimistic action gets its stamp only when the daemon confirms it.
    const action = events.emitConfirmed.match(dispatched) ? dispatched.payload.action : dispatched;
    const emission = action.meta?.byline;
    if (emission?.id === undefined) return state;
    let place = state.log.length;
    while (place > 0 && isEarlier(emission, state.log[place - 1].meta.byline)) place -= 1;
    if (state.log[place - 1]?.meta.byline.id === emission.id) return state;
    const log = [...state.log.slice(0, place), action, ...state.log.slice(place)];
    const present = place === state.log.length
      ? reduce(state.present, action) : replay(log, state.base, reduce);
    return compact({ present, base: state.base, log }, reduce);
  };
}

/**
 * Folds the actions that nothing can precede any more into the base.
 * @type {<State>(state: Converged<State>, reduce: Reducer<State>) => Converged<State>}
 */
function compact(state, reduce) {
  const time = (/** @type {EmittedAction} */ action) => Date.parse(action.meta.byline.at);
  const end = time(state.log[state.log.length - 1]) - actionWindow;
  if (time(state.log[0]) >= end) return state;
  const count = state.log.findIndex((action) => time(action) >= end);
  const base = replay(state.log.slice(0, count), state.base, reduce);
  return { ...state, base, log: state.log.slice(count) };
}
