// Copies and compares JSON values. No function here changes its arguments.

import { isObject } from "../locks/details.js";

/** A value that is nested more deeply is taken to contain itself. */
const copyDepthLimit = 1000;

/** @type {(value: unknown) => value is Record<string, unknown>} */
export const hasFields = (value) => isObject(value) && !Array.isArray(value);

/** @type {(value: unknown, name: string) => unknown} */
export const ownField = (value, name) => (hasFields(value) && Object.hasOwn(value, name) ? value[name] : undefined);

/**
 * The blocks of Draft.js refer to its `entityMap` by number, so the two must come from the same version.
 * @param {unknown} value
 */
export const isDraftJS = (value) => ownField(value, "entityMap") !== undefined;

/**
 * Makes an object that has a field for each name in `objects`, except where `valueOf` returns undefined.
 * @type {(objects: object[], valueOf: (name: string) => unknown) => Record<string, unknown>}
 */
export function mapFields(objects, valueOf) {
  const names = [...new Set(objects.flatMap(Object.keys))];
  return Object.fromEntries(names.map((name) => [name, valueOf(name)]).filter(([, value]) => value !== undefined));
}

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

/** @type {(value: unknown) => string} */
function sortedJSON(value) {
  if (Array.isArray(value)) return `[${value.map(sortedJSON)}]`;
  if (!hasFields(value)) return JSON.stringify(value);
  return `{${Object.keys(value).sort().map((name) => `${JSON.stringify(name)}:${sortedJSON(value[name])}`)}}`;
}

/**
 * Each autosave may need the keys of a long list, whose items are mostly those of the last one.
 * @type {WeakMap<object, string>}
 */
const itemKeys = new WeakMap();

/**
 * A string that is the same for equal values.
 * @param {unknown} item a result of `jsonCopy` that is never changed
 */
export function itemKey(item) {
  if (!isObject(item)) return sortedJSON(item);
  const key = itemKeys.get(item) ?? sortedJSON(item);
  itemKeys.set(item, key);
  return key;
}
