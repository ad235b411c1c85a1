// How an app's actions travel. The daemon carries only the fields of a Flux Standard Action, and a start's
// context has a type and a payload, so all other fields travel beside them.

import { asJSON, fitContext, isObject } from "../locks/details.js";
import { findCredential } from "./credentials.js";

/** @import { Locking } from "../../byline-redux.js" */

/**
 * An action without Byline's mark.
 * @param {any} action
 */
export function unmarked({ meta: marked, ...fields }) {
  const meta = { ...marked };
  delete meta.byline;
  return Object.keys(meta).length > 0 ? { ...fields, meta } : fields;
}

/** @param {any} json an action that has been written as JSON */
export function packAction({ type, payload, meta, ...fields }) {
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
 * What stores get of an action. For a flat action, `share` returns the fields instead of a payload.
 * @type {(action: any, share: Locking["share"]) => any}
 */
export function sharedPart(action, share) {
  if (!share) return action;
  const { type, error } = action;
  if (!("payload" in action)) return { ...objectOrEmpty(share(action)), type };
  return { type, payload: share(action), ...(error && { error: true }) };
}

/**
 * Adapts `share` to all actions of a thunk. Some have nothing to select from, such as Redux Toolkit's `pending`.
 * @type {(share: Locking["share"]) => Locking["share"]}
 */
export const skippingEmptyActions = (share) => share && ((action) => {
  const dataKeys = Object.keys(action).filter((key) => !["type", "meta", "error"].includes(key));
  return dataKeys.some((key) => action[key] !== undefined) ? share(action) : undefined;
});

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
    const { payload, ...fields } = sharedPart(unmarked(action), share);
    delete fields.type;
    const credential = credentialIn({ payload }) ?? credentialIn(fields);
    const finding = `the start action's ${credential} looks like a credential`;
    if (credential && !share && !action.meta?.byline?.isShared) {
      warn(`${finding}, so stores get the default payload; choose what they get with the option share`);
      return { type };
    }
    if (credential) warn(`${finding}, and every colleague can read and keep it; leave it out of the result of share`);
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

/**
 * A part that cannot be written as JSON is not sent, and the sender says why.
 * @param {object} part
 */
function credentialIn(part) {
  try {
    return findCredential(asJSON(part).value);
  } catch {
    return undefined;
  }
}
