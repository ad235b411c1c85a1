// Marks the beginning and the end of many late actions, so that a `converge` slice replays its log once for all.
// Each action is still dispatched at once, so other reducers and listeners notice no difference.

import { signals } from "../store/actions.js";

/** @import { Emission } from "../../byline-redux.js" */
/** @import { StoreBridge } from "../store/store.js" */

/** A replay of up to this many actions is cheap enough to repeat for each late one. */
const shortReplay = 32;

/** Milliseconds without a very late action after which a burst is over. */
const burstPause = 100;

export class Bursts {
  /**
   * The highest stamps so far, in rising order.
   * @type {number[]}
   */
  #stamps = [];
  #isOpen = false;
  #isInSnapshot = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #store;

  /** @param {StoreBridge} store */
  constructor(store) { this.#store = store; }

  /**
   * A snapshot's actions come in order, but each may be late for a persisted slice.
   * @param {number} count of its actions
   * @param {() => void} deliver must not throw
   */
  duringSnapshot(count, deliver) {
    if (count > shortReplay) this.#begin();
    this.#isInSnapshot = true;
    deliver();
    this.#isInSnapshot = false;
    this.end();
  }

  /** @param {Emission} emission of the action that is dispatched next */
  expect({ stamp, by }) {
    const isVeryLate = this.#stamps.length === shortReplay && stamp < this.#stamps[0];
    this.#stamps = [...this.#stamps, stamp].sort((one, other) => one - other).slice(-shortReplay);
    if (this.#isInSnapshot) return;
    // The app may await its own action, and then read the slice.
    if (by.self) return this.end();
    if (!isVeryLate) return;
    this.#begin();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.end(), burstPause);
  }

  end() {
    clearTimeout(this.#timer);
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#store.update(signals.burstEnded({}));
  }

  #begin() {
    if (this.#isOpen) return;
    this.#isOpen = true;
    this.#store.update(signals.burstBegan({}));
  }
}
