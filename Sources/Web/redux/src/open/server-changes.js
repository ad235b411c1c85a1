// Carries the changes that a server has made to a saved text, such as trimming it or numbering its rows, into a later
// version of that text. Nobody else has written anything, so there are no conflicts: the user's value wins.

import { hasFields, isDraftJS, isEqualJSON, itemKey, mapFields, ownField } from "../support/json.js";

/** @typedef {(saved: unknown, stored: unknown, mine: unknown) => unknown} Carrier */

/**
 * For each row, the index of the same row in `others`. Equal rows pair first, and the rest in order.
 * @type {(rows: unknown[], others: unknown[]) => (number | undefined)[]}
 */
function pairRows(rows, others) {
  /** @type {Map<string, number[]>} */
  const places = new Map();
  for (let index = others.length - 1; index >= 0; index -= 1) {
    const key = itemKey(others[index]);
    const equalRows = places.get(key) ?? [];
    equalRows.push(index);
    places.set(key, equalRows);
  }
  const pairs = rows.map((row) => places.get(itemKey(row))?.pop());
  const unpaired = [...places.values()].flat().sort((one, other) => other - one);
  return pairs.map((index) => index ?? unpaired.pop());
}

/** @type {(saved: unknown, stored: unknown, mine: unknown, carry: Carrier) => unknown} */
function carryParts(saved, stored, mine, carry) {
  if (hasFields(saved) && hasFields(stored) && hasFields(mine) && !isDraftJS(mine)) {
    return mapFields([stored, mine], (name) => carry(ownField(saved, name), ownField(stored, name), ownField(mine, name)));
  }
  if (!Array.isArray(saved) || !Array.isArray(stored) || !Array.isArray(mine)) return mine;
  const storedPlaces = pairRows(saved, stored);
  return pairRows(mine, saved).map((place, index) => {
    if (place === undefined || storedPlaces[place] === undefined) return mine[index];
    return fillMissing(saved[place], stored[storedPlaces[place]], mine[index]);
  });
}

/**
 * The pairing of rows is a guess, so it replaces nothing that the user has entered.
 * @type {Carrier}
 */
function fillMissing(saved, stored, mine) {
  if (saved === stored) return mine;
  return saved == null && mine == null ? stored ?? mine : carryParts(saved, stored, mine, fillMissing);
}

/**
 * @param {unknown} saved the form's text in a save
 * @param {unknown} stored what the server has made of it
 * @param {unknown} mine another version of the form's text
 * @returns {unknown}
 */
export function withServerChanges(saved, stored, mine) {
  if (isEqualJSON(saved, stored)) return mine;
  return isEqualJSON(mine, saved) ? stored : carryParts(saved, stored, mine, withServerChanges);
}
