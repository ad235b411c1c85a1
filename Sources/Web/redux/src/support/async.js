// Small helpers for promises and timers.

/** Milliseconds between retries. The longest is well below a session's grace time of 10 s. */
const retryPauses = [250, 500, 1000, 2000, 4000];

/** @param {number} failures how many attempts in a row failed before the last one */
export const retryPause = (failures) => retryPauses[Math.min(failures, retryPauses.length - 1)];

/**
 * Resolves after a time, or as soon as the signal aborts.
 * @param {number} milliseconds
 * @param {AbortSignal} [signal]
 * @returns {Promise<void>}
 */
export function sleep(milliseconds, signal) {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, signal?.aborted ? 0 : milliseconds);
    signal?.addEventListener("abort", end);
  });
}

/**
 * Settles as `promise` does, or rejects as soon as the signal aborts.
 * @template Value
 * @param {Promise<Value>} promise
 * @param {AbortSignal} signal
 * @returns {Promise<Value>}
 */
export function abortable(promise, signal) {
  return new Promise((resolve, reject) => {
    const abort = () => reject(signal.reason);
    if (signal.aborted) abort();
    signal.addEventListener("abort", abort);
    promise.then(resolve, reject).finally(() => signal.removeEventListener("abort", abort));
  });
}

/**
 * Callers that wait for a result, each with its own deadline.
 * @template Value
 */
export class Waiters {
  /** @type {Set<{resolve: (value: Value) => void, fallback: () => Value}>} */
  #waiting = new Set();

  get isEmpty() { return this.#waiting.size === 0; }

  /**
   * @param {number} milliseconds
   * @param {() => Value} fallback makes the result if the time runs out
   * @returns {Promise<Value>}
   */
  add(milliseconds, fallback) {
    return new Promise((resolve) => {
      const waiter = {
        fallback,
        resolve: (/** @type {Value} */ value) => {
          clearTimeout(timer);
          this.#waiting.delete(waiter);
          resolve(value);
        },
      };
      const timer = setTimeout(() => waiter.resolve(fallback()), milliseconds);
      this.#waiting.add(waiter);
    });
  }

  /** @param {Value} value */
  resolve(value) {
    for (const waiter of this.#waiting) waiter.resolve(value);
  }

  /** Gives every caller its fallback now. */
  expire() {
    for (const waiter of this.#waiting) waiter.resolve(waiter.fallback());
  }
}

/**
 * Runs the application's code. An exception is reported as uncaught, and does not break the caller.
 * @param {() => unknown} body
 */
export function safely(body) {
  try {
    body();
  } catch (error) {
    queueMicrotask(() => { throw error; });
  }
}

/** 32 hexadecimal digits, the format of a session's id. */
export const randomID = () => [...crypto.getRandomValues(new Uint8Array(16))]
  .map((byte) => byte.toString(16).padStart(2, "0")).join("");
