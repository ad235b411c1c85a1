// The app's own copy of a form's text, and the counters that tell its editors when Byline has replaced it.

import { hasFields, isEqualJSON, jsonCopy, mapFields, ownField } from "../support/json.js";

export class FormValue {
  /**
   * The app may change it in place.
   * @type {unknown}
   */
  text;
  generation = 0;
  /**
   * By top-level field. No two fields have the same number, because React needs different keys for siblings.
   * @type {Record<string, number>}
   */
  generations = {};
  #fieldReplacements = 0;

  /**
   * Shows a text that the user has not typed. A field that has not changed keeps its identity.
   * @param {unknown} before what the form shows, as JSON
   * @param {unknown} after
   */
  replace(before, after) {
    if (isEqualJSON(before, after)) return;
    const replaced = [...new Set([before, after].filter(hasFields).flatMap(Object.keys))]
      .filter((name) => !isEqualJSON(ownField(before, name), ownField(after, name)));
    const { text } = this;
    /** @param {string} name */
    const fieldOf = (name) => (replaced.includes(name) ? undefined : ownField(text, name)) ?? jsonCopy(ownField(after, name));
    this.text = hasFields(after) ? mapFields([after], fieldOf) : jsonCopy(after);
    this.generation += 1;
    this.generations = { ...this.generations, ...Object.fromEntries(replaced.map((name) => [name, ++this.#fieldReplacements])) };
  }
}
