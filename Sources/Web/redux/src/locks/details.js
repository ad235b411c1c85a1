// Makes a start's details acceptable to the daemon. They are decoration, and never cost the lock.

import { revisionName } from "./form-base.js";

/** @import { ClaimDetails } from "./claim-state.js" */

/** The daemon's limits, in bytes of UTF-8. */
const detailBytes = { title: 256, desk: 64, revision: 128, context: 1024 };

/** How deeply the daemon lets JSON be nested. */
const jsonDepth = 32;

/** @param {string} text */
const byteCount = (text) => new TextEncoder().encode(text).length;

/** @type {(value: unknown) => value is object} */
export const isObject = (value) => typeof value === "object" && value !== null;

/** @param {string} warning */
export const warnDeveloper = (warning) => console.warn(`Byline: ${warning}`);

/**
 * Why a value cannot be an article's id. The daemon has more rules.
 * @param {unknown} name
 */
export function idProblem(name) {
  if (typeof name !== "number" && (typeof name !== "string" || name === "")) {
    const given = isObject(name) ? "an object" : String(name) || "an empty string";
    return `an article's id must be a string or a number, not ${given}`;
  }
  // No address can name these.
  return /^\.\.?$|\p{Surrogate}/u.test(String(name)) ? `${JSON.stringify(name)} is not a valid article id` : undefined;
}

/** @param {unknown} value */
const errorAsData = (value) =>
  (value instanceof Error ? { ...value, name: value.name, message: value.message } : value);

/**
 * A value as it can be sent. Half of an emoji is removed, and an `Error` keeps its name and message.
 * @param {unknown} value
 * @returns {{value: any, bytes: number, isRepaired: boolean}}
 * @throws {TypeError} if it has a cycle or a BigInt
 */
export function asJSON(value) {
  const written = JSON.stringify(value ?? null, (_, one) => errorAsData(one)) ?? "null";
  // JSON.stringify escapes a surrogate only if it lacks its partner.
  const text = written.replace(/(\\\\)|\\ud[89a-f][0-9a-f]{2}/g, "$1");
  return { value: JSON.parse(text), bytes: byteCount(text), isRepaired: text !== written };
}

/** @type {(value: unknown, depth: number) => boolean} */
const isDeeper = (value, depth) => isObject(value)
  && (depth === 0 || Object.values(value).some((inner) => isDeeper(inner, depth - 1)));

/**
 * One line of at most `limit` bytes.
 * @param {unknown} value
 * @param {number} limit
 */
function fitLine(value, limit) {
  const line = String(value).replace(/\p{Cc}+/gu, " ").replace(/\p{Surrogate}/gu, "").normalize("NFC");
  if (byteCount(line) <= limit) return line;
  const { read } = new TextEncoder().encodeInto(line, new Uint8Array(limit - byteCount("…")));
  return `${line.slice(0, read)}…`;
}

/**
 * @param {string} name
 * @param {unknown} value
 * @param {(warning: string) => void} warn
 * @throws if it must be dropped
 */
function fitDetail(name, value, warn) {
  if (name === "title" || name === "desk") {
    if (isObject(value)) throw new TypeError("it is not a string");
    const line = fitLine(value, detailBytes[name]);
    const limit = `one line of at most ${detailBytes[name]} bytes`;
    if (line !== String(value).normalize("NFC")) warn(`the start's ${name} was shortened to ${limit}`);
    return line;
  }
  if (name === "revision") {
    // A shortened revision could equal another one.
    const revision = revisionName(value);
    if (revision === undefined || revision === fitLine(revision, detailBytes.revision)) return revision;
    throw new TypeError(`it is not one line of at most ${detailBytes.revision} bytes`);
  }
  if (["latest", "confirmed", "take", "takeAnyway", "undo"].includes(name)) return Boolean(value);
  return name === "owner" ? value : asJSON(value).value;
}

/**
 * @param {ClaimDetails} details
 * @param {(warning: string) => void} warn
 * @returns {ClaimDetails}
 */
export function fitDetails(details, warn) {
  return Object.fromEntries(Object.entries(details).flatMap(([name, value]) => {
    try {
      return value === undefined || value === null ? [] : [[name, fitDetail(name, value, warn)]];
    } catch (error) {
      warn(`the start's ${name} was dropped: ${/** @type {Error} */ (error).message}`);
      return [];
    }
  }));
}

/**
 * @param {object} context
 * @param {(warning: string) => void} warn
 * @throws if the daemon would refuse it
 */
export function fitContext(context, warn) {
  const { value, bytes, isRepaired } = asJSON(context);
  if (bytes > detailBytes.context) {
    throw new RangeError(`it has ${bytes} bytes of JSON, and the limit is ${detailBytes.context}`);
  }
  if (isDeeper(value, jsonDepth)) throw new RangeError(`it is nested more than ${jsonDepth} levels deep`);
  if (isRepaired) warn("the start action has a text that was cut inside a character, which was removed");
  return value;
}
