// How an app's actions travel. The daemon carries only the fields of a Flux Standard Action, and older
// modules read only a start's type and payload, so all other fields travel beside them.

import { asJSON, fitContext, isObject } from "./details.js";

/** @import { Locking } from "../byline-redux.js" */

const credentialName = /token|secret|passw|credential|authorization|cookie|api_?key|private_?key|^jwt$/i;

/**
 * An action without Byline's mark.
 * @param {any} action
 */
export function unmarked({ meta: marked, ...fields }) {
  const meta = { ...marked };
  delete meta.byline;
  return Object.keys(meta).length > 0 ? { ...fields, meta } : fields;
}

/**
 * @param {any} action
 * @throws {TypeError} if it cannot be written as JSON
 */
export function packAction(action) {
  const { type, payload, meta, ...fields } = asJSON(action).value;
  const isStandardError = fields.error === undefined || typeof fields.error === "boolean";
  const error = isStandardError ? fields.error : Boolean(fields.error);
  if (isStandardError) delete fields.error;
  return { type, payload, error, meta: Object.keys(fields).length > 0 ? { ...meta, bylineFields: fields } : meta };
}

/**
 * A colleague's extra fields are input, and cannot replace the type or the verified author.
 * @param {any} packed
 */
export function unpackAction({ meta: { bylineFields, ...meta }, error, ...action }) {
  return { ...(error !== undefined && { error }), ...objectOrEmpty(bylineFields), ...action, meta };
}

/** @type {(value: any) => Record<string, any>} */
export const objectOrEmpty = (value) => (isObject(value) && !Array.isArray(value) ? value : {});

/**
 * The path of a key that looks like a credential, such as "payload.user.access_token".
 * @param {unknown} value
 * @param {Set<unknown>} [seen]
 * @returns {string | undefined}
 */
function findCredential(value, seen = new Set()) {
  if (!isObject(value) || seen.has(value)) return undefined;
  seen.add(value);
  for (const [key, inner] of Object.entries(value)) {
    if (inner && credentialName.test(key.replaceAll("-", "_"))) return key;
    const path = findCredential(inner, seen);
    if (path) return `${key}.${path}`;
  }
  return undefined;
}

/**
 * The warning for an action that colleagues are about to get, if it seems to carry a credential.
 * @type {(name: string, action: unknown, advice: string) => string | undefined}
 */
export function credentialWarning(name, action, advice) {
  const path = findCredential(action);
  return path && `${name}'s ${path} looks like a credential, and every colleague can read and keep it; ${advice}`;
}

/**
 * What colleagues get of a start. For a flat action, `share` returns the fields instead of a payload.
 * @param {any} action
 * @param {Locking["share"]} share
 * @param {(warning: string) => void} warn
 */
function sharedPart(action, share, warn) {
  let shared = action;
  if (share) shared = "payload" in action ? { payload: share(action) } : objectOrEmpty(share(action));
  const warning = credentialWarning("the start action", shared, "choose what they get with the option share");
  if (warning) warn(warning);
  return shared;
}

/**
 * The context of a start's claim. One without a payload still replaces that of another tab.
 * @param {any} action
 * @param {Locking["share"]} share
 * @param {(warning: string) => void} warn
 * @returns {{type: string, payload?: unknown, fields?: object}}
 */
export function contextOf(action, share, warn) {
  const { type } = action;
  try {
    const { payload, ...fields } = sharedPart(unmarked(action), share, warn);
    delete fields.type;
    if (Object.keys(fields).length === 0) return fitContext({ type, payload }, warn);
    try {
      return fitContext({ type, payload, fields }, warn);
    } catch (error) {
      if (payload === undefined) throw error;
      const context = fitContext({ type, payload }, warn);
      warn(`stores get only the payload of the start action: ${/** @type {Error} */ (error).message}`);
      return context;
    }
  } catch (error) {
    warn(`stores get the default payload instead of the start action: ${/** @type {Error} */ (error)?.message}; `
      + "share ids instead of whole records");
    return { type };
  }
}
