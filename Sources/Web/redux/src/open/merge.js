// The three-way merge of the user's text with somebody else's. No function here changes its arguments.

import { hasFields, isDraftJS, isEqualJSON, jsonCopy, mapFields, ownField } from "../support/json.js";
import { mergeItems } from "./merge-items.js";

/** @import { ArticleOptions } from "../../byline-redux.js" */
/** @typedef {Pick<ArticleOptions, "merge" | "mergeInside">} MergeRules */

/**
 * The versions of one value. A field that a version lacks is undefined.
 * @typedef {object} Versions
 * @property {unknown} mine
 * @property {unknown} theirs
 * @property {unknown[]} bases The base comes first. `theirs` is unchanged if it equals one of these, and `mine` only if
 *   it equals all.
 */

/** The result for a value that cannot be merged. */
const unmergeable = Symbol("conflict");

/** @type {(versions: Versions, name: string) => Versions} */
const versionsOfField = ({ mine, theirs, bases }, name) =>
  ({ mine: ownField(mine, name), theirs: ownField(theirs, name), bases: bases.map((base) => ownField(base, name)) });

/**
 * Takes the side that has changed. If both have, it asks the app's `merge`, and then `byDefault`.
 * @type {(versions: Versions, path: string, rules: MergeRules, byDefault: () => unknown) => unknown}
 */
function mergeValue({ mine, theirs, bases }, path, { merge }, byDefault) {
  if (bases.every((base) => isEqualJSON(mine, base))) return theirs;
  if ([mine, ...bases].some((one) => isEqualJSON(theirs, one))) return mine;
  try {
    const merged = merge?.(jsonCopy(bases[0]), jsonCopy(mine), jsonCopy(theirs), path);
    // As JSON, a promise would be an empty object, and would replace both texts.
    if (merged instanceof Promise) return unmergeable;
    if (merged !== undefined) return jsonCopy(merged);
  } catch {
    return unmergeable;
  }
  return byDefault();
}

/**
 * Merges a value that the option `mergeInside` names, or a part of one.
 * @type {(versions: Versions, path: string, rules: MergeRules) => unknown}
 */
function mergeInsideValue(versions, path, rules) {
  const { mine, theirs, bases } = versions;
  return mergeValue(versions, path, rules, () => {
    if (!hasFields(mine) || !hasFields(theirs)) return mergeItems([mine, theirs, ...bases]) ?? unmergeable;
    // Two members may depend on each other, as the blocks and the links of Draft.js do.
    const [name, ...others] = Object.keys({ ...theirs, ...mine })
      .filter((one) => !isEqualJSON(ownField(mine, one), ownField(theirs, one)));
    if (others.length > 0) return unmergeable;
    const merged = mergeInsideValue(versionsOfField(versions, name), path ? `${path}.${name}` : name, rules);
    return merged === unmergeable ? merged : mapFields([mine, theirs], (one) => (one === name ? merged : mine[one]));
  });
}

/**
 * Wherever it finds a conflict, the result has `theirs`.
 * @param {Versions} versions
 * @param {MergeRules} rules
 * @returns {{text: unknown, conflicts: string[]}} the top-level fields that conflict, or "" for the whole text
 */
export function mergeVersions(versions, rules) {
  const { mine, theirs } = versions;
  const { mergeInside } = rules;
  /** @type {string[]} */
  const conflicts = [];

  /** @param {string} name */
  function mergeField(name) {
    const field = versionsOfField(versions, name);
    const merged = Array.isArray(mergeInside) && mergeInside.includes(name)
      ? mergeInsideValue(field, name, rules) : mergeValue(field, name, rules, () => unmergeable);
    if (merged !== unmergeable) return merged;
    conflicts.push(name);
    return field.theirs;
  }

  const isForm = hasFields(mine) && hasFields(theirs) && !isDraftJS(mine);
  const text = mergeInside === true
    ? mergeInsideValue(versions, "", rules)
    : mergeValue(versions, "", rules, () => (isForm ? mapFields([theirs, mine], mergeField) : unmergeable));
  return text === unmergeable ? { text: theirs, conflicts: [""] } : { text, conflicts };
}
