// The three-way merge of a list by its items, and of a string by its lines.
//
// It cuts all versions at the items that nobody has changed or moved, and takes each piece between two cuts from the
// side that has changed it. It never looks inside an item, and its time is linear in the size of the text.

import { itemKey } from "../support/json.js";

/**
 * One version of a list.
 * @template Item
 * @typedef {{items: Item[], keys: string[]}} KeyedList
 */

/** @param {string} key */
const isBlank = (key) => key.trim() === "";

/** @param {string[]} keys */
function countKeys(keys) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const key of keys) if (!isBlank(key)) counts.set(key, (counts.get(key) ?? 0) + 1);
  return counts;
}

/**
 * The keys that every version has exactly once, and at the same rank among such keys.
 * @param {string[][]} versions
 * @param {Map<string, number>[]} counts of each version's keys
 */
function findCuts(versions, counts) {
  const [first, ...others] = versions.map((keys) => keys.filter((key) => counts.every((count) => count.get(key) === 1)));
  return new Set(first.filter((key, rank) => others.every((keys) => keys[rank] === key)));
}

/**
 * Each piece but the last ends with a cut.
 * @type {<Item>(items: Item[], keys: string[], cuts: Set<string>) => KeyedList<Item>[]}
 */
function cutIntoPieces(items, keys, cuts) {
  const ends = keys.flatMap((key, index) => (cuts.has(key) ? [index + 1] : []));
  return [0, ...ends].map((start, place) => ({ items: items.slice(start, ends[place]), keys: keys.slice(start, ends[place]) }));
}

/** @type {(one: KeyedList<unknown>, other: KeyedList<unknown>) => boolean} */
const isSamePiece = (one, other) =>
  one.keys.length === other.keys.length && one.keys.every((key, index) => key === other.keys[index]);

/**
 * @template Item
 * @param {Item[][]} versions mine, theirs, the base, and the text of a save in doubt if there is one
 * @param {(item: Item) => string} keyOf
 * @returns {Item[] | undefined} undefined for a conflict
 */
function mergeKeyed(versions, keyOf) {
  const keys = versions.map((items) => items.map(keyOf));
  const counts = keys.map(countKeys);
  const cuts = findCuts(keys, counts);
  const [mine, theirs, ...bases] = versions.map((items, index) => cutIntoPieces(items, keys[index], cuts));
  const pieces = [];
  for (const [place, piece] of mine.entries()) {
    // A piece of theirs that equals the save in doubt still counts as changed, because that save may have been refused.
    if (isSamePiece(theirs[place], bases[0][place])) pieces.push(piece);
    else if (bases.every((base) => isSamePiece(piece, base[place]))) pieces.push(theirs[place]);
    else return undefined;
  }
  const isDoubled = [...countKeys(pieces.flatMap((piece) => piece.keys))]
    .some(([key, count]) => count > Math.max(counts[0].get(key) ?? 0, counts[1].get(key) ?? 0));
  return isDoubled ? undefined : pieces.flatMap((piece) => piece.items);
}

/**
 * The white space between two lines becomes an item of its own, so that it cannot make a line look changed.
 * @param {string} text
 */
const splitLines = (text) => text.split(/(\S(?:.*\S)?)/);

/**
 * @param {unknown[]} versions mine, theirs, the base, and the text of a save in doubt if there is one
 * @returns {unknown} undefined for a conflict, which includes versions that are not all arrays or all strings
 */
export function mergeItems(versions) {
  if (versions.every(Array.isArray)) return mergeKeyed(versions, itemKey);
  if (!versions.every((version) => typeof version === "string")) return undefined;
  return mergeKeyed(versions.map(splitLines), (line) => line)?.join("");
}
