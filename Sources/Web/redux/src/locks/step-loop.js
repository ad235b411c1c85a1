// Runs one step at a time until none is left, with a growing pause after each failure.

import { retryPause, sleep } from "../support/async.js";

/**
 * @typedef {object} StepSource
 * @property {() => (() => Promise<void>) | null} nextStep
 * @property {() => boolean} mayRetry
 * @property {() => void} onEnd
 */

export class StepLoop {
  isRunning = false;
  /**
   * Why the last step failed, or null.
   * @type {unknown}
   */
  error = null;
  /** How many steps have failed in a row. */
  failures = 0;
  #source;
  #pause = new AbortController();

  /** @param {StepSource} source */
  constructor(source) {
    this.#source = source;
  }

  skipPause() { this.#pause.abort(); }

  /** Does nothing if the loop is already running. */
  async run() {
    if (this.isRunning) return;
    this.isRunning = true;
    // A stop that is followed by a start at once, as in React's StrictMode, releases nothing.
    await null;
    for (let step; (step = this.#source.nextStep());) {
      try {
        await step();
        [this.failures, this.error] = [0, null];
      } catch (error) {
        this.error = error;
        if (!this.#source.mayRetry()) break;
        this.#pause = new AbortController();
        await sleep(retryPause(this.failures++), this.#pause.signal);
      }
    }
    this.isRunning = false;
    this.#source.onEnd();
  }
}
