// Keeps credentials out of the actions that colleagues get, because their machines store them.

import { errorAsData, isObject } from "./details.js";

/** A text, an array or an object under such a key is left out. A number stays, because a fencing token is one. */
const credentialKey =
  /(token|secret|password(hash|hashes)?|passwd|credential|authorization|cookie|jwt|(api|private|secret|access)key)s?$/i;

/** Such a key is sent with a warning, because it can be `tokenValue` as well as `tokenCount`. */
const suspectKey = /token|secret|passw|credential|authorization|cookie|apikey|privatekey|^jwt$/i;

/**
 * Copies an action, or a part of one, as JSON without its credentials. It judges what JSON would contain, and so
 * also the results of `toJSON`.
 * @param {object} action
 * @param {{name: string, advice: string, warn: (warning: string) => void}} report `name` is the action's, and
 *   `advice` says how to withhold a field
 * @returns {{copy: any, isFiltered: boolean}}
 * @throws {TypeError} if it has a cycle or a BigInt
 */
export function withoutCredentials(action, { name, advice, warn }) {
  /** @type {Map<unknown, string>} */
  const paths = new Map();
  // By key, because a list of users would repeat each warning.
  const leftOut = /** @type {Map<string, string>} */ (new Map());
  const suspects = /** @type {Map<string, string>} */ (new Map());
  const text = JSON.stringify(action, function (key, value) {
    const path = paths.get(this) ? `${paths.get(this)}.${key}` : key;
    const letters = key.replace(/[-_ ]/g, "");
    const mayBeSecret = typeof value === "string" || isObject(value);
    if (mayBeSecret && credentialKey.test(letters)) return void leftOut.set(key, path);
    if (value && suspectKey.test(letters)) suspects.set(key, path);
    const data = errorAsData(value);
    if (isObject(data)) paths.set(data, path);
    return data;
  });
  for (const path of leftOut.values()) {
    warn(`${name}'s ${path} looks like a credential, so it was left out; rename it if colleagues must get it`);
  }
  for (const path of suspects.values()) {
    warn(`${name}'s ${path} looks like a credential, and every colleague can read and keep it; ${advice}`);
  }
  return { copy: JSON.parse(text), isFiltered: leftOut.size > 0 };
}
