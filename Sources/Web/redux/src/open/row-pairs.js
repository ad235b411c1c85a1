// Finds the same row in two versions of a list, by its field `key` or else by its values. In doubt, a row stays
// unpaired: the server then creates it again, whereas a wrong pair would give it another row's id.

import { isObject } from "../locks/details.js";
import { hasFields, itemKey, ownField } from "../support/json.js";

/**
 * @typedef {{row: unknown, place: number}} Row
 * @typedef {(saved: Row[], others: Row[]) => [Row, Row][]} PairRule gets the unpaired rows, and uses each at most once
 */

/** A file's name or an address. Two of them may differ in one letter, and still name different things. */
const fileOrAddress = /^(\w+:)?\/\S*$|\.[a-z][a-z\d]{1,3}$/i;

/** A text of fewer words may be a name, as "New York Times" is. */
const sentenceWords = 4;

/** A changed row is compared with only this many others, because an app may change every row of a long list. */
const comparedRows = 10;

/** @type {(part: string, whole: string) => boolean} whether letters were only added, in any number of places */
function isSpreadOver(part, whole) {
  let place = 0;
  return part.split("").every((letter) => (place = whole.indexOf(letter, place) + 1) > 0);
}

/** @type {(before: string, after: string) => boolean} */
function isTypedFrom(before, after) {
  if (!before || !after) return !before;
  const [short, long] = [before, after].sort((one, other) => one.length - other.length);
  if (/^\d+$/.test(short + long)) return short === long;
  if (long.startsWith(short)) return true;
  if (fileOrAddress.test(short) && fileOrAddress.test(long)) return false;
  let start = 0;
  while (short[start] === long[start]) start += 1;
  if (long.endsWith(short.slice(start))) return true;
  const [fewWords, manyWords] = [short, long].map((text) => text.replace(/\p{P}/gu, "").split(/\s+/));
  const known = new Set(manyWords);
  const keepsWords = fewWords.filter((word) => known.has(word)).length >= fewWords.length / 2;
  return keepsWords && (manyWords.length >= sentenceWords || isSpreadOver(short, long));
}

/**
 * Whether the user has only filled in, typed or ticked something, and has replaced no value. A changed number counts as
 * replaced, also in a string, because it may be an id: picture 12 has nothing to do with picture 1.
 * @type {(before: unknown, after: unknown) => boolean}
 */
function isEdit(before, after) {
  if (before === after || before == null || typeof before === "boolean") return true;
  if (typeof before === "string") return typeof after === "string" && isTypedFrom(before.trim(), after.trim());
  if (hasFields(before)) return hasFields(after) && Object.keys(before).every((name) => isEdit(before[name], ownField(after, name)));
  if (!Array.isArray(before) || !Array.isArray(after)) return false;
  return before.length === 0 || before.some((one) => after.some((other) => isEdit(one, other)));
}

/**
 * Whether one of an object's own values named a file or an address, and no longer does or names another.
 * @type {(before: Record<string, unknown>, after: unknown) => boolean}
 */
export const replacesFile = (before, after) => Object.entries(before).some(([name, value]) =>
  typeof value === "string" && fileOrAddress.test(value) && !isEdit(value, ownField(after, name)));

/**
 * The app's `key` decides if there is one. Otherwise a row that keeps a whole sentence may also change its other values,
 * such as its kind.
 * @type {(before: unknown, after: unknown) => boolean}
 */
function isSameRow(before, after) {
  if (!hasFields(before)) return isEdit(before, after);
  if (before.key) return before.key === ownField(after, "key") && !replacesFile(before, after);
  const keepsSentence = Object.entries(before).some(([name, value]) =>
    typeof value === "string" && value.split(/\s+/).length >= sentenceWords && value === ownField(after, name));
  return keepsSentence && !replacesFile(before, after) || isEdit(before, after);
}

/** @type {(rows: Row[], keysOf: (row: unknown) => string[]) => Map<string, Row[]>} */
function groupRows(rows, keysOf) {
  const groups = new Map();
  for (const one of rows) {
    for (const key of keysOf(one.row)) (groups.get(key) ?? groups.set(key, []).get(key)).push(one);
  }
  return groups;
}

/** @type {PairRule} */
function equalRows(saved, others) {
  const groups = groupRows([...others].reverse(), (row) => [itemKey(row)]);
  return saved.flatMap((one) => {
    const other = groups.get(itemKey(one.row))?.pop();
    return other ? [[one, other]] : [];
  });
}

/**
 * The longest row chooses first, because any row is an edit of a blank one.
 * @type {PairRule}
 */
function editedRows(saved, others) {
  const free = new Set(others);
  const keyOf = (/** @type {unknown} */ row) => itemKey(ownField(row, "key") ?? null);
  const byKey = groupRows(others, (row) => [keyOf(row)]);
  return [...saved].sort((one, other) => itemKey(other.row).length - itemKey(one.row).length).flatMap((one) => {
    const distance = (/** @type {Row} */ { place }) => Math.abs(place - one.place);
    const candidates = ownField(one.row, "key")
      ? (byKey.get(keyOf(one.row)) ?? []).filter((other) => free.has(other))
      : [...free];
    const nearest = candidates.sort((first, second) => distance(first) - distance(second)).slice(0, comparedRows);
    const edited = nearest.find(({ row }) => isSameRow(one.row, row));
    return edited && free.delete(edited) ? [[one, edited]] : [];
  });
}

/** @type {(value: unknown, type: string, path?: string) => string[]} each value of this type inside, with its path */
function valuesIn(value, type, path = "") {
  if (isObject(value)) return Object.entries(value).flatMap(([name, part]) => valuesIn(part, type, `${path}.${name}`));
  return typeof value === type ? [`${path} ${String(value).trim().toLowerCase()}`] : [];
}

/**
 * Pairs two rows that share a value which no other row has, unless another such value contradicts that.
 * @type {(type: "string" | "number") => PairRule}
 */
const rowsSharing = (type) => (saved, others) => {
  const [savedGroups, otherGroups] = [saved, others].map((rows) => groupRows(rows, (row) => valuesIn(row, type)));
  /** @type {Map<Row, Set<Row>>} */
  const partners = new Map([...saved, ...others].map((one) => [one, new Set()]));
  for (const [value, [one, ...more]] of savedGroups) {
    const [other, ...moreOthers] = otherGroups.get(value) ?? [];
    if (!other || more.length + moreOthers.length > 0) continue;
    partners.get(one)?.add(other);
    partners.get(other)?.add(one);
  }
  return saved.flatMap((one) => {
    const [other, rival] = partners.get(one) ?? [];
    return other && !rival && partners.get(other)?.size === 1 ? [[one, other]] : [];
  });
};

/**
 * The order does not matter if only one row is left, or only equal ones.
 * @type {PairRule}
 */
function lastRows(saved, others) {
  const isClear = saved.length === others.length && saved.every(({ row }) => itemKey(row) === itemKey(saved[0].row));
  return isClear ? saved.map((one, index) => [one, others[index]]) : [];
}

/** @type {(...rules: PairRule[]) => (saved: unknown[], others: unknown[]) => Map<number, number>} by the place in `saved` */
const pairing = (...rules) => (saved, others) => {
  const [savedRows, otherRows] = [saved, others].map((rows) => new Set(rows.map((row, place) => ({ row, place }))));
  const places = new Map();
  for (const rule of rules) {
    for (const [one, other] of rule([...savedRows], [...otherRows])) {
      places.set(one.place, other.place);
      savedRows.delete(one);
      otherRows.delete(other);
    }
  }
  return places;
};

/** A server may sort, drop and change rows. Strings go before numbers, because it may also renumber positions. */
export const pairStoredRows = pairing(equalRows, rowsSharing("string"), rowsSharing("number"), lastRows);

/** A user may also put a different row in the place of another. */
export const pairEditedRows = pairing(equalRows, editedRows);
