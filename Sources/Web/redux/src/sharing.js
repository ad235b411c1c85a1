// How an app's actions travel. The daemon carries only the fields of a Flux Standard Action, and a start's
// context has a type and a payload, so all other fields travel beside them.

import { withoutCredentials } from "./credentials.js";
import { asJSON, fitContext, isObject } from "./details.js";

/** @import { Locking } from "../byline-redux.js" */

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
 * What colleagues get of a start. For a flat action, `share` returns the fields instead of a payload.
 * @param {any} action
 * @param {Locking["share"]} share
 */
function sharedPart(action, share) {
  if (!share) return action;
  return "payload" in action ? { payload: share(action) } : objectOrEmpty(share(action));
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
  const report = { name: "the start action", advice: "choose what they get with the option share", warn };
  try {
    const { payload, ...fields } = sharedPart(unmarked(action), share);
    delete fields.type;
    const standard = withoutCredentials({ type, payload }, report).copy;
    if (Object.keys(fields).length === 0) return fitContext(standard, warn);
    try {
      return fitContext({ ...standard, fields: withoutCredentials(fields, report).copy }, warn);
    } catch (error) {
      if (payload === undefined) throw error;
      const context = fitContext(standard, warn);
      warn(`stores get only the payload of the start action: ${/** @type {Error} */ (error).message}`);
      return context;
    }
  } catch (error) {
    warn(`stores get the default payload instead of the start action: ${/** @type {Error} */ (error)?.message}; `
      + "share ids instead of whole records");
    return { type };
  }
}
