// Intermediate states of a `converge` slice, so that a late action replays only the end of the log.

/** @import { EmittedAction } from "../../byline-redux.js" */

/**
 * Whether to keep the state after `count` of `total` actions. The gaps are at most an eighth of the distance
 * to the end, so 3,000 actions keep about 80 states.
 * @type {(count: number, total: number) => boolean}
 */
const isCheckpoint = (count, total) => count % 2 ** Math.max(0, 28 - Math.clz32(total - count)) === 0;

/**
 * Immutable, because Redux DevTools return to earlier states.
 * @template State
 */
export class Checkpoints {
  #log;
  #points;

  /**
   * @param {EmittedAction[]} log
   * @param {{count: number, state: State}[]} points the states after so many actions, folded ones included.
   *   The first is the base.
   */
  constructor(log, points) {
    this.#log = log;
    this.#points = points;
  }

  get base() { return this.#points[0].state; }

  /** The state after all but the `unapplied` actions. */
  get latest() { return this.#last.state; }

  /** How many actions at the end of the log have no state yet. */
  get unapplied() { return this.#total - this.#last.count; }

  get #last() { return this.#points[this.#points.length - 1]; }

  get #total() { return this.#points[0].count + this.#log.length; }

  /**
   * Keeps the states that are still true of a log with more actions.
   * @param {EmittedAction[]} log
   */
  forLog(log) {
    let same = this.#log.length;
    while (same > 0 && this.#log[same - 1] !== log[same - 1]) same -= 1;
    const end = this.#points[0].count + same;
    return new Checkpoints(log, this.#points.filter(({ count }) => count <= end));
  }

  /**
   * Applies the `unapplied` actions.
   * @param {(state: State, action: EmittedAction) => State} step
   */
  complete(step) {
    const points = this.#points.filter(({ count }, index) => index === 0 || isCheckpoint(count, this.#total));
    let { count, state } = this.#last;
    for (const action of this.#log.slice(this.#log.length - this.unapplied)) {
      state = step(state, action);
      count += 1;
      if (isCheckpoint(count, this.#total)) points.push({ count, state });
    }
    return new Checkpoints(this.#log, points);
  }

  /**
   * @param {EmittedAction[]} log without the actions that were folded
   * @param {State} base
   */
  afterFolding(log, base) {
    const count = this.#total - log.length;
    return new Checkpoints(log, [{ count, state: base }, ...this.#points.filter((point) => point.count > count)]);
  }
}
