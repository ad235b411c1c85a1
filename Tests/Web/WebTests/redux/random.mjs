// Seeded random numbers.

/** Returns a function that gives a whole number below `count`. */
export function randomFrom(seed) {
  let state = seed * 2654435761 % 2 ** 32;
  return (count) => {
    state = (state * 1664525 + 1013904223) % 2 ** 32;
    return Math.floor(state / 2 ** 32 * count);
  };
}
