// The browser's clock may be wrong, and may be set while a page is open.
//
// Intervals still use it, because `performance.now()` stops while the machine sleeps, and differs between tabs.

/** Milliseconds that a Date header leaves open. A smaller correction of the browser's clock is ignored. */
const clockResolution = 1000;

/**
 * Whether the browser's clock has been set back to before an earlier reading.
 * @type {(reading: number) => boolean}
 */
export const wasSetBack = (reading) => Date.now() < reading - clockResolution;

/**
 * Whether an interval may have passed since a reading of the browser's clock.
 * @type {(milliseconds: number, reading: number) => boolean}
 */
export const mayHavePassed = (milliseconds, reading) => Date.now() - reading >= milliseconds || wasSetBack(reading);

/** Estimates the daemon's clock from its responses. */
export class DaemonClock {
  /** Milliseconds by which it is ahead of the browser's. */
  #offset = 0;

  /** Milliseconds since 1970. */
  now() { return Date.now() + this.#offset; }

  /** The time in the API's format. */
  timestamp() { return new Date(this.now()).toISOString(); }

  /**
   * Corrects the estimate only as far as the response contradicts it, so a slow response does no harm.
   * @param {Response} response one of testing.js has no Date header
   * @param {number} sent the browser's time before the request
   */
  observe(response, sent) {
    const stated = Date.parse(response.headers?.get("Date") ?? "");
    if (Number.isNaN(stated)) return;
    const least = stated - Date.now();
    const most = stated + clockResolution - sent;
    this.#offset = Math.max(least, Math.min(this.#offset, most));
  }
}
