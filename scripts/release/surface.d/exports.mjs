// Exports `surface`, which lists what a JavaScript module offers at run time.

/**
 * Adds a fact for each property of `object`, and for those of the plain objects in it.
 * @param {string} subject the path to the object
 * @param {Record<string, any>} object
 * @returns {[string, string][]}
 */
function properties(subject, object) {
  return Object.entries(object).flatMap(([name, value]) => {
    /** @type {[string, string][]} */
    const facts = [[subject, name]];
    // Reducers compare the type of an action as text.
    if (typeof value?.type === "string") facts.push([`${subject}.${name}`, `type:${value.type}`]);
    const isPlain = value?.constructor === Object;
    return isPlain ? [...facts, ...properties(`${subject}.${name}`, value)] : facts;
  });
}

/**
 * The exports of a module, and the members of the objects that its `create...` functions return.
 * @param {string} name the module's name in the facts
 * @param {string} url where to import it from
 * @returns {Promise<[string, string][]>} pairs of a subject and a word
 */
export async function surface(name, url) {
  const module = await import(url);
  const factories = Object.keys(module).filter((key) => key.startsWith("create"));
  return [
    ...properties(name, module),
    ...factories.flatMap((key) => properties(`${name}.${key}()`, module[key]())),
  ];
}
