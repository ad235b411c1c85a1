// Carries the changes that a server has made to a saved text, such as trimming it or numbering its rows, into a later
// version of that text. Nobody else has written anything, so there are no conflicts: the user's value wins.

import { isObject } from "../locks/details.js";
import { hasFields, isDraftJS, isEqualJSON, itemKey, mapFields, ownField } from "../support/json.js";
import { pairEditedRows, pairStoredRows, replacesFile } from "./row-pairs.js";

/** @typedef {(saved: unknown, stored: unknown, mine: unknown) => unknown} Carrier */

/** @type {(saved: unknown[], stored: unknown[], mine: unknown[]) => unknown[]} */
function fillRows(saved, stored, mine) {
  const storedPlaces = pairStoredRows(saved, stored);
  const known = [...saved, ...mine];
  /** @type {Map<string, Set<string>>} */
  const knownValues = new Map();
  /** @type {(name: string, value: unknown) => boolean} whether a row has it already, so that it may be that row's id */
  function isTaken(name, value) {
    const values = knownValues.get(name) ?? new Set(known.map((row) => itemKey(ownField(row, name))));
    knownValues.set(name, values);
    return values.has(itemKey(value));
  }
  const rows = [...mine];
  for (const [savedPlace, place] of pairEditedRows(saved, mine)) {
    const row = mine[place];
    const filled = fillMissing(saved[savedPlace], stored[storedPlaces.get(savedPlace) ?? -1], row);
    rows[place] = filled === row || !hasFields(filled) ? filled : mapFields([filled], (name) =>
      (filled[name] === ownField(row, name) || isTaken(name, filled[name]) ? ownField(row, name) : filled[name]));
  }
  return rows;
}

/** @type {(saved: unknown, stored: unknown, mine: unknown, carry: Carrier) => unknown} */
function carryParts(saved, stored, mine, carry) {
  if (hasFields(saved) && hasFields(stored) && hasFields(mine) && !isDraftJS(mine)) {
    return mapFields([stored, mine], (name) => carry(ownField(saved, name), ownField(stored, name), ownField(mine, name)));
  }
  return Array.isArray(saved) && Array.isArray(stored) && Array.isArray(mine) ? fillRows(saved, stored, mine) : mine;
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
 * If the user has replaced an object's file, the object gets nothing that the server has added or filled in.
 * @type {Carrier}
 */
function carryField(saved, stored, mine) {
  const carried = withServerChanges(saved, stored, mine);
  if (!hasFields(saved) || !hasFields(mine) || !hasFields(carried) || !replacesFile(saved, mine)) return carried;
  return mapFields([mine], (name) => (isObject(mine[name]) ? ownField(carried, name) : mine[name]));
}

/**
 * @param {unknown} saved the form's text in a save
 * @param {unknown} stored what the server has made of it
 * @param {unknown} mine another version of the form's text
 * @returns {unknown}
 */
export function withServerChanges(saved, stored, mine) {
  if (isEqualJSON(saved, stored)) return mine;
  return isEqualJSON(mine, saved) ? stored : carryParts(saved, stored, mine, carryField);
}
