// Copies, compares and merges JSON values. No function here changes its arguments.

import { isObject } from "./details.js";

/** @typedef {(base: any, mine: any, theirs: any, path: string) => unknown} MergeRule the app's option `merge` */

/**
 * The versions of one value. A field that a version lacks is undefined.
 * @typedef {object} Versions
 * @property {unknown} mine
 * @property {unknown} theirs
 * @property {unknown[]} bases The base comes first. `theirs` is unchanged if it equals one of these, and `mine` only if
 *   it equals all.
 * @property {unknown[]} normalized what the server has made of the base, if anything. `mine` wins against that.
 */

/** A value that is nested more deeply is taken to contain itself. */
const copyDepthLimit = 1000;

/** @type {(value: unknown) => value is Record<string, unknown>} */
const hasFields = (value) => isObject(value) && !Array.isArray(value);

/** @type {(value: unknown, name: string) => unknown} */
const ownField = (value, name) => (hasFields(value) && Object.hasOwn(value, name) ? value[name] : undefined);

/**
 * Returns what `JSON.parse(JSON.stringify(value))` would, but shares every unchanged part with `previous`. So it
 * returns `previous` itself if the two are equal, and it never has to copy a long string.
 * @param {any} value
 * @param {unknown} [previous] an earlier result
 * @param {number} [depth]
 * @returns {unknown}
 * @throws {TypeError} if the value has a cycle or a BigInt
 */
export function jsonCopy(value, previous, depth = 0) {
  const plain = typeof value === "object" && typeof value?.toJSON === "function" ? value.toJSON() : value;
  if (typeof plain === "string" || typeof plain === "boolean" || plain === null) return plain;
  if (typeof plain === "number") return Number.isFinite(plain) ? plain : null;
  if (typeof plain === "bigint") throw new TypeError("the text must be JSON, but it has a BigInt; convert that to a string");
  if (typeof plain !== "object") return undefined;
  if (depth > copyDepthLimit) throw new TypeError("the text must be JSON, but it contains itself; remove the cycle");
  return Array.isArray(plain) ? copyItems(plain, previous, depth + 1) : copyFields(plain, previous, depth + 1);
}

// These two run for each keystroke, so they allocate no copy until they have found a difference.

/** @type {(items: unknown[], previous: unknown, depth: number) => unknown} */
function copyItems(items, previous, depth) {
  const old = Array.isArray(previous) ? previous : [];
  let copy = old === previous && old.length === items.length ? undefined : old.slice(0, items.length);
  for (let index = 0; index < items.length; index += 1) {
    const item = jsonCopy(items[index], old[index], depth) ?? null;
    if (item !== old[index]) (copy ??= [...old])[index] = item;
  }
  return copy ?? old;
}

/** @type {(fields: Record<string, unknown>, previous: unknown, depth: number) => unknown} */
function copyFields(fields, previous, depth) {
  const names = Object.keys(fields);
  const old = hasFields(previous) ? previous : {};
  const oldNames = Object.keys(old);
  /** @type {Map<string, unknown> | undefined} */
  let changes;
  let kept = 0;
  for (let index = 0; index < names.length; index += 1) {
    const name = names[index];
    const oldField = name === oldNames[index] ? old[name] : ownField(old, name);
    const field = jsonCopy(fields[name], oldField, depth);
    if (field !== oldField) (changes ??= new Map()).set(name, field);
    else if (field !== undefined) kept += 1;
  }
  if (!changes && kept === oldNames.length) return old;
  const entries = names.map((name) => [name, changes?.has(name) ? changes.get(name) : ownField(old, name)]);
  return Object.fromEntries(entries.filter(([, field]) => field !== undefined));
}

/**
 * Ignores the order of keys.
 * @type {(one: unknown, other: unknown) => boolean}
 */
export function isEqualJSON(one, other) {
  if (one === other) return true;
  if (Array.isArray(one) && Array.isArray(other)) {
    return one.length === other.length && one.every((item, index) => isEqualJSON(item, other[index]));
  }
  if (!hasFields(one) || !hasFields(other)) return false;
  const names = Object.keys(one);
  return names.length === Object.keys(other).length && names.every((name) => isEqualJSON(one[name], ownField(other, name)));
}

/**
 * A three-way merge. Wherever it finds a conflict, the result has `mine`.
 * @param {Versions} versions
 * @param {MergeRule} [rule]
 * @returns {{text: unknown, conflicts: string[]}} the dotted paths of the conflicts; the root's is empty
 */
export function mergeVersions(versions, rule) {
  /** @type {string[]} */
  const conflicts = [];

  /** @type {(versions: Versions, path: string[]) => unknown} */
  function mergeAt({ mine, theirs, bases, normalized }, path) {
    if (bases.every((base) => isEqualJSON(mine, base))) return theirs;
    if ([mine, ...bases].some((one) => isEqualJSON(theirs, one))) return mine;
    const conflict = () => {
      if (!normalized.some((one) => isEqualJSON(theirs, one))) conflicts.push(path.join("."));
      return mine;
    };
    try {
      const merged = rule?.(jsonCopy(bases[0]), jsonCopy(mine), jsonCopy(theirs), path.join("."));
      // As JSON, a promise would be an empty object, and would replace both texts.
      if (merged instanceof Promise) return conflict();
      if (merged !== undefined) return jsonCopy(merged);
    } catch {
      return conflict();
    }
    if (!hasFields(mine) || !hasFields(theirs)) return conflict();
    return Object.fromEntries(Object.keys({ ...theirs, ...mine }).flatMap((name) => {
      const field = (/** @type {unknown} */ value) => ownField(value, name);
      const inner = { mine: field(mine), theirs: field(theirs), bases: bases.map(field), normalized: normalized.map(field) };
      const merged = mergeAt(inner, [...path, name]);
      return merged === undefined ? [] : [[name, merged]];
    }));
  }

  return { text: mergeAt(versions, []), conflicts };
}
