// The time to compare with the daemon's timestamps. A guest's own clock may be wrong by hours.

let source = () => Date.now();

/** The daemon's time, in milliseconds since 1970. */
export const now = () => source();

/** @param {() => number} clock */
export function useClock(clock) {
  source = clock;
}
