// The directories that may become a folder of articles: what to say and ask about each, and which to offer.

import { t, tn } from "./language.js";
import * as words from "./words.js";

/** @import { Board, Folder } from "./state.js" */
/**
 * @typedef {object} Place
 * @property {string} path
 * @property {string} [name] from its name file
 * @property {string} [mode] absent if the editor must be asked
 * @property {string} [tool]
 * @property {string[]} rulesFiles
 * @property {number} [articles]
 * @property {boolean} [hasMore] whether the count was cut short
 * @property {string} [replaces] the path of her folder that this one would replace
 * @property {string} [leftover] the path of an unused name file above it, which would be deleted
 * @property {string} [problem]
 * @property {string} [editorText] the problem in her language
 * @property {string[]} [directories]
 */
/** @typedef {{wanted: string[], candidates: Place[], lacksExtension?: boolean}} Suggestions */

/** @type {(path: string) => string} */
export const parentOf = (path) => path.slice(0, path.lastIndexOf("/")) || "/";

/** @param {Place} place */
export function countText({ articles = 0, hasMore }) {
  if (articles === 0) return hasMore ? t("too large to count") : t("no articles");
  return hasMore
    ? tn("at least {count} article", "at least {count} articles", articles)
    : tn("{count} article", "{count} articles", articles);
}

/**
 * Fills in the name and the mode where the editor need not be asked.
 * @param {Place} place
 * @param {string[]} wanted
 * @param {Folder[]} folders
 * @returns {Place}
 */
export function completed(place, wanted, folders) {
  const own = words.shortName(place.path).normalize().toLowerCase();
  // A copy stays one when it moves. What replaces a share may be a local backup.
  const wasCopy = folders.some(({ path, mode }) => path === place.replaces && mode === "copy");
  return {
    ...place,
    name: place.name ?? wanted.find((name) => name.toLowerCase() === own),
    mode: place.mode ?? (wasCopy ? "copy" : undefined),
  };
}

/**
 * Whether the editor must answer or read something before the place is added.
 * @type {(place: Place, wanted: string[]) => boolean}
 */
export const needsReview = ({ name, mode, rulesFiles, replaces, leftover }, wanted) =>
  Boolean((!name && wanted.length) || !mode || rulesFiles.length || replaces || leftover);

/**
 * The body of the request that adds a place.
 * @type {(place: Place, answers: Record<string, string>) => object}
 */
export const addition = ({ path, name, mode, replaces, leftover }, answers) => ({
  path,
  name: name ?? answers.name,
  mode: mode ?? answers.mode,
  writeIgnores: "rules" in answers,
  replace: Boolean(replaces || leftover),
});

/**
 * A place that she has passed over is offered again once a sync has filled it.
 * @type {(place: Place) => string}
 */
export const offerKey = ({ path, name = "", articles }) => `offer\n${path}\n${name}\n${Boolean(articles)}`;

/**
 * The place that the board offers unasked. `isMove` means that it is the only known successor of a folder that has
 * gone, so that one press may adopt it.
 * @param {Board} board
 * @returns {{key: string, place: Place, isMove: boolean} | null}
 */
export function selectOffer({ suggestions, folders, dismissed }) {
  if (!suggestions || !folders) return null;
  const { wanted, candidates } = suggestions;
  const fresh = candidates.filter((one) => (wanted.length || one.replaces) && !dismissed.includes(offerKey(one)));
  const [best, ...others] = fresh;
  if (!best) return null;
  const place = completed(best, wanted, folders);
  const old = folders.find(({ path }) => path === best.replaces);
  const isSame = old?.state === "unavailable" && old.mode === place.mode && Boolean(best.name);
  const hasRival = others.some(({ name }) => name === best.name);
  return { key: offerKey(best), place, isMove: isSame && !hasRival && !best.leftover };
}
