// Finds the article that a pasted path means, as Linux, macOS and Windows write paths.

import * as words from "./words.js";

/** @import { Folder } from "./state.js" */

const fileURL = /^(file|smb|afp|nfs):\//i;
const unixPath = /^(~[^/\s]*|\.{0,2})\//;
const windowsPath = /^[a-z]:\/|\\/i;

/** @param {string} url */
function decoded(url) {
  try {
    return decodeURIComponent(url);
  } catch {
    // The percent sign is part of a name.
    return url;
  }
}

/** @param {string} path */
function partsOf(path) {
  /** @type {string[]} */
  const parts = [];
  for (const part of words.folded(path).split("/")) {
    if (part === "..") parts.pop();
    else if (part && part !== ".") parts.push(part);
  }
  return parts;
}

/**
 * A folder's directory may be called differently from the folder.
 * @type {(folder: Folder) => string[]}
 */
const namesOf = ({ name, path }) => [...partsOf(name), ...partsOf(path).slice(-1)];

/**
 * Returns the folded parts of a path; null if the text is a search or an id.
 * @param {string} text
 * @param {Folder[]} folders
 */
export function parsePath(text, folders) {
  const path = text.trim().replace(/^["'“‘](.*)["'”’]$/, "$1");
  if (fileURL.test(path)) return partsOf(decoded(path));
  // A terminal escapes blanks with a backslash.
  if (unixPath.test(path)) return partsOf(path.replace(/\\(.)/g, "$1"));
  if (windowsPath.test(path)) return partsOf(path.replaceAll("\\", "/"));
  if (folders.some(({ name }) => path.startsWith(`${name}/`))) return null;
  const [parts, names] = [partsOf(path), folders.flatMap(namesOf)];
  const isInFolder = parts.slice(1, -1).some((part) => names.includes(part));
  const isFileInFolder = parts.length > 1 && names.includes(parts[0]) && /\.\w+$/.test(path);
  return isInFolder || isFileInFolder ? parts : null;
}

/**
 * Counts the parts at the end of a path that agree with an article's place; 0 if the path is another file's.
 * @param {string[]} path
 * @param {string} article
 * @param {Folder[]} folders
 */
function agreement(path, article, folders) {
  const folder = folders.find(({ name }) => name && article.startsWith(`${name}/`));
  if (!folder) return 0;
  const endsWith = (/** @type {string[]} */ tail) => path.slice(-tail.length).join("/") === tail.join("/");
  const inner = partsOf(words.fullName(article)).slice(1);
  if (!endsWith(inner)) return 0;
  // A guest's board knows no directory, and her share may be a drive letter.
  const roots = [partsOf(folder.path), ...namesOf(folder).map((name) => [name])];
  const places = roots.map((root) => [...root, ...inner]);
  return Math.max(0, ...places.filter(endsWith).map(({ length }) => length));
}

/**
 * The articles that agree best with a path.
 * @param {string[]} path from `parsePath`
 * @param {string[]} articles
 * @param {Folder[]} folders
 */
export function articlesAt(path, articles, folders) {
  const scores = articles.map((article) => agreement(path, article, folders));
  const best = scores.reduce((most, score) => Math.max(most, score), 1);
  return articles.filter((_, index) => scores[index] === best);
}
