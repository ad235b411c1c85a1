// The log of a `converge` slice: where an action belongs, and when it may leave the log.

/** @import { Emission, EmittedAction } from "../../byline-redux.js" */

/** @typedef {{stamp: number, by: {member: string}}} LogPosition */

/**
 * Which actions have left the log for the base.
 * @typedef {object} Folded
 * @property {Record<string, number>} stamps the highest one of each member
 * @property {LogPosition & {time: number}} [unrecorded] for a slice that was persisted without stamps: it has
 *   folded the actions before both this position and this time
 */

/** Members keep actions for 24 hours, so none arrives later than this. */
const actionWindow = 25 * 3600 * 1000;

/** @type {(one: LogPosition, other: LogPosition) => boolean} */
const isEarlier = (one, other) =>
  (one.stamp === other.stamp ? one.by.member < other.by.member : one.stamp < other.stamp);

/** @param {EmittedAction} action */
const emissionTime = (action) => Date.parse(action.meta.byline.at);

/** @type {(log: EmittedAction[], emission: Emission) => number} */
function placeInLog(log, emission) {
  let [low, high] = [0, log.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isEarlier(log[middle].meta.byline, emission)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** @type {(action: EmittedAction, folded: Folded) => boolean} */
function isFolded(action, { stamps, unrecorded }) {
  const emission = action.meta.byline;
  if (emission.stamp <= stamps[emission.by.member]) return true;
  return unrecorded !== undefined && isEarlier(emission, unrecorded) && emissionTime(action) < unrecorded.time;
}

/**
 * The log with those of the actions that have not counted yet; the same array if all have.
 * @type {(log: EmittedAction[], folded: Folded, actions: EmittedAction[]) => EmittedAction[]}
 */
export function addToLog(log, folded, actions) {
  let result = log;
  for (const action of actions) {
    const place = placeInLog(result, action.meta.byline);
    if (result[place]?.meta.byline.id === action.meta.byline.id || isFolded(action, folded)) continue;
    if (result === log) result = [...log];
    result.splice(place, 0, action);
  }
  return result;
}

/**
 * How many of the first actions nothing can precede any more.
 *
 * Only two times of one author prove that a day has passed. If Ada's clock is two days ahead, her action makes
 * Grace's look old, although a late action of Linus may still precede it.
 * @param {EmittedAction[]} log
 */
export function countExpired(log) {
  const newest = log.at(-1);
  if (!newest) return 0;
  const now = emissionTime(newest);
  let count = 0;
  for (const [index, action] of log.entries()) {
    const age = now - emissionTime(action);
    // An action from the far future must not keep the log growing.
    if (Math.abs(age) <= actionWindow) break;
    if (age > 0 && action.meta.byline.by.member === newest.meta.byline.by.member) count = index + 1;
  }
  return count;
}

/** @type {(folded: Folded, actions: EmittedAction[]) => Folded} */
export function addToFolded(folded, actions) {
  const stamps = Object.fromEntries(actions.map(({ meta: { byline } }) => [byline.by.member, byline.stamp]));
  return { ...folded, stamps: { ...folded.stamps, ...stamps } };
}

/**
 * The record for a slice that has none: a new slice, or one that was persisted without it.
 * @param {{base: unknown, log: EmittedAction[]}} slice
 * @param {() => unknown} initial the reducer's initial state
 * @returns {Folded}
 */
export function inferFolded({ base, log }, initial) {
  if (log.length === 0 || hasSameJSON(base, initial())) return { stamps: {} };
  const { stamp, by: { member } } = log[0].meta.byline;
  const time = log.reduce((latest, action) => Math.max(latest, emissionTime(action)), 0) - actionWindow;
  return { stamps: {}, unrecorded: { stamp, by: { member }, time } };
}

/** @type {(one: unknown, other: unknown) => boolean} false for values that JSON cannot hold */
function hasSameJSON(one, other) {
  try {
    return JSON.stringify(one) === JSON.stringify(other);
  } catch {
    return false;
  }
}
