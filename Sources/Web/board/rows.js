// Derives the list of articles from the state: one row for each, with its labels and available actions.

import { now } from "./clock.js";
import { isSeat } from "./connection.js";
import { t } from "./language.js";
import { articlesAt, parsePath } from "./paths.js";
import { conflictState, freeState, lockState, saveSlack } from "./row-states.js";
import { conflictsOf, endsOnClosing, hasWarning, needsWarning } from "./state.js";
import * as words from "./words.js";

/** @import { Holder } from "../redux/byline-redux.js" */
/** @import { Board, Conflict, Folder, ListedLock, Marker, Past } from "./state.js" */
/**
 * @typedef {object} Facts
 * @property {string} article
 * @property {boolean} isFile
 * @property {ListedLock} [lock] the lock, or else a pending claim
 * @property {ListedLock} [ownPending]
 * @property {Past} [past]
 * @property {string} [modified]
 * @property {Partial<Conflict>} [conflict]
 * @property {Marker} [outside]
 */
/**
 * @typedef {Facts & {name: string, about: string, desk: string, group: string, state: string,
 *   person: Holder | null, isWarning: boolean, verbs: string[], mainLabel?: string}} Row the first verb is the main
 *   button
 */

/** A released article without a file stays in the list for so many milliseconds. */
const recent = 86_400_000;
/** So many times more of the articles in use are shown than of the free ones. */
const usedFactor = 4;
/** For so many milliseconds, a guest is asked whether a program's marker is hers. */
const newMarker = 3_600_000;
/** These need the file on this machine. */
const localVerbs = ["open", "merge", "versions"];

/** @type {Map<string, string>} */
const foldedNames = new Map();

/** @param {string} article */
function foldedName(article) {
  const name = words.fullName(article);
  if (!foldedNames.has(name)) foldedNames.set(name, words.folded(name));
  return foldedNames.get(name) ?? "";
}

/**
 * Whether a conflict in this article is dealt with in a row. Any listed file counts, because the watcher may drop
 * a merged conflict before its notice ends. A guest cannot merge, so she needs the notice's card to dismiss it.
 * @param {Board} board
 * @param {string} article
 * @returns {boolean}
 */
export function hasRowForConflict(board, article) {
  const ownFiles = isSeat ? [] : (board.folders ?? []).flatMap(({ files }) => files);
  const isListedByWatcher = [...conflictsOf(board), ...ownFiles].some((one) => one.article === article);
  return isListedByWatcher || Boolean(board.documents?.includes(article));
}

/**
 * @param {Board} board
 * @returns {Map<string, Facts>}
 */
function collect(board) {
  /** @type {Map<string, Facts>} */
  const all = new Map();
  const add = (/** @type {string} */ article, /** @type {Partial<Facts>} */ facts) =>
    all.set(article, Object.assign(all.get(article) ?? { article, isFile: false }, facts));
  const folders = board.folders ?? [];
  for (const article of board.documents ?? []) add(article, { isFile: true });
  for (const { files, openOutside } of folders) {
    for (const { article, modified } of files) add(article, { isFile: true, modified });
    for (const outside of openOutside) add(outside.article, { isFile: true, outside });
  }
  for (const lock of board.locks) {
    if (lock.state !== "pending" || !all.get(lock.article)?.lock) add(lock.article, { lock });
    if (lock.state === "pending" && lock.holder.self) add(lock.article, { ownPending: lock });
  }
  for (const { article, conflict, by } of board.notices) {
    if (conflict && article && all.get(article)?.isFile)
      add(article, { conflict: { own: true, others: [words.holder(by)] } });
  }
  for (const conflict of conflictsOf(board)) add(conflict.article, { isFile: true, conflict });
  for (const [article, past] of board.past) {
    const isDeleted = !all.has(article) && folders.some(({ name }) => article.startsWith(`${name}/`));
    if (board.query || all.has(article) || (!isDeleted && now() - Date.parse(past.at) < recent)) add(article, { past });
  }
  return all;
}

/**
 * @param {Facts} facts
 * @param {string[]} terms
 */
function matches({ article, lock, past }, terms) {
  const people = [lock?.holder, ...(lock?.line ?? []).map(({ who }) => who)].map((who) => who?.editor);
  const more =
    (lock || past) && words.folded([(lock ?? past)?.title, (lock ?? past)?.desk, lock?.note, ...people].join(" "));
  return terms.every((term) => foldedName(article).includes(term) || more?.includes(term));
}

/**
 * Whether a text is an article's id, or its file's name with or without the extension.
 * @param {string} query folded
 * @param {Facts} facts
 */
function isNamed(query, { article }) {
  const id = foldedName(article);
  return [id, id.replace(/\.\w+$/, "")].some((name) => name === query || name.endsWith(`/${query}`));
}

/**
 * The held article or the file that has this id, file name or path. The history is left out, so that the name of
 * a released story can be used again.
 * @param {Board} board
 * @param {string} name
 */
export function existingArticle(board, name) {
  const all = collect({ ...board, past: new Map() });
  if (all.has(name)) return name;
  const folders = board.folders ?? [];
  const path = parsePath(name, folders);
  if (path) return articlesAt(path, [...all.keys()], folders).at(0);
  const query = words.folded(name);
  return query ? [...all.values()].find((facts) => isNamed(query, facts))?.article : undefined;
}

/**
 * The id that a file of this name or path would have. Versions are kept under a hash of the id, so a deleted file
 * without a history can only be found by its whole name.
 * @param {string} name
 * @param {Folder[]} folders
 * @param {boolean} isPath
 */
function idOfFile(name, folders, isPath) {
  if (isSeat || !/\.\w+$/.test(name)) return undefined;
  for (const folder of folders) {
    const root = [folder.name, folder.path].find((one) => one && name.startsWith(`${one}/`));
    if (root) return folder.name + name.slice(root.length);
  }
  return folders.length === 1 && !isPath ? `${folders[0].name}/${name}` : undefined;
}

/**
 * The rows to show, how many are left out, and whether the search is a path, or may name a deleted
 * file.
 * @param {Board} board
 */
export function selectRows(board) {
  const query = words.folded(board.query.trim());
  const terms = query.split(/\s+/);
  const [all, folders] = [collect(board), board.folders ?? []];
  const path = parsePath(board.query, folders);
  const meant = new Set(path ? articlesAt(path, [...all.keys()], folders) : [board.query.trim()]);
  const found = [...all.values()].filter((facts) => !query || meant.has(facts.article) || matches(facts, terms));
  const exact = new Set(query ? found.filter((facts) => meant.has(facts.article) || isNamed(query, facts)) : []);
  const rank = (/** @type {Facts} */ facts) =>
    `${Number(exact.has(facts))}${Number(Boolean(facts.conflict))}${facts.modified ?? facts.past?.at ?? ""}`;
  const isUrgent = (/** @type {Facts} */ { lock, conflict }) =>
    Boolean(conflict || lock?.line.some(({ who }) => who.self));
  const busy = found
    .filter((facts) => facts.lock || facts.outside)
    .sort((a, b) => compare(foldedName(a.article), foldedName(b.article)));
  const own = busy.filter(({ lock }) => lock?.holder.self);
  const used = busy
    .filter(({ lock }) => !lock?.holder.self)
    .filter((facts, index) => index < usedFactor * board.limit || isUrgent(facts) || exact.has(facts));
  const free = found
    .filter((facts) => !facts.lock && !facts.outside)
    .map((facts) => ({ facts, rank: rank(facts) }))
    .sort((a, b) => compare(b.rank, a.rank) || compare(a.facts.article, b.facts.article));
  const shown = [...own, ...used, ...free.slice(0, board.limit).map(({ facts }) => facts)];
  const isUnknown = query !== "" && exact.size === 0 && board.documents !== null;
  return {
    rows: shown.map((facts) => describe(facts, board)),
    hidden: found.length - shown.length,
    isPath: path !== null,
    deleted: isUnknown ? idOfFile(board.query.trim(), folders, path !== null) : undefined,
  };
}

/**
 * How far back the rows need the history, in milliseconds since 1970: to the last save of the oldest file shown.
 * It is 0 for a search, and if files of unknown age are shown.
 * @param {Board} board
 */
export function historyStart({ query, folders, documents, locks, limit }) {
  const held = new Set(locks.map(({ article }) => article));
  const files = (folders ?? []).flatMap((folder) => folder.files).filter(({ article }) => !held.has(article));
  const showsUndatedFiles = files.length < limit && Boolean(documents?.length);
  if (query || showsUndatedFiles) return 0;
  const saves = files.map(({ modified }) => (Date.parse(modified) || 0) - saveSlack).sort((a, b) => b - a);
  const start = Math.min(now() - recent, ...saves.slice(0, limit));
  // Whole days, so that the next older file seldom needs another request.
  return Math.max(0, start - (start % recent));
}

/** @type {(a: string, b: string) => number} */
const compare = (a, b) => (a < b ? -1 : a > b ? 1 : 0);

/**
 * Whether an id begins with the name of a folder, the editor's or a colleague's. A CMS's article has no file.
 * @param {string} article
 * @param {Board} board
 */
function looksLikeFile(article, { folders, members }) {
  const names = [...(folders ?? []).map(({ name }) => name), ...members.flatMap((member) => member.folders ?? [])];
  return names.some((name) => article.startsWith(`${name}/`));
}

/**
 * @param {Facts} facts
 * @param {Board} board
 * @returns {Row}
 */
function describe(facts, board) {
  const { article, lock, past, conflict, outside, isFile } = facts;
  const folders = board.folders ?? [];
  const isOwn = Boolean(lock?.holder.self);
  const directories = words
    .fullName(article)
    .split("/")
    .slice(folders.length === 1 ? 1 : 0, -1);
  const place = isFile ? directories.map(words.isolated).join(" › ") : "";
  const title = words.isolated((lock ?? past)?.title ?? "");
  const hasNoFile = !isFile && board.documents !== null && looksLikeFile(article, board);
  const mayBeHers = isSeat && !lock && outside?.since && now() - Date.parse(outside.since) < newMarker;
  const isKnownFree = !lock && board.connection.status === "live" && board.statusOf(article).code === "free";
  const state = [
    conflict && conflictState(conflict),
    lock ? lockState(lock, board) : !conflict && freeState(facts, board),
  ];
  return {
    ...facts,
    name: isFile ? words.shortName(article) : words.clean(article),
    about: [place, title, hasNoFile && t("no file here")].filter(Boolean).join(" · "),
    desk: words.clean((lock ?? past)?.desk ?? ""),
    group: isOwn ? "yours" : lock || outside ? "used" : isKnownFree ? "free" : "unknown",
    state: state.filter(Boolean).join("; "),
    person: lock && !isOwn ? lock.holder : null,
    isWarning: Boolean(conflict || (lock && needsWarning(lock, board))),
    verbs: verbsOf(facts, board).filter((verb) => !isSeat || !localVerbs.includes(verb)),
    mainLabel: mayBeHers ? t("Claim (I opened it)") : undefined,
  };
}

/**
 * @param {Facts} facts
 * @param {Board} board
 */
function verbsOf({ article, lock, ownPending, isFile, conflict }, board) {
  const { daemon, folders, openedKinds, unopenable } = board;
  // A shortened id has a hash after the extension.
  const name = article.toLowerCase().replace(/~[0-9a-f]{16}$/, "");
  const isOpenedKind = openedKinds?.some((kind) => name.endsWith(`.${kind}`)) ?? true;
  const open = isFile && isOpenedKind && !unopenable.includes(article) ? ["open"] : [];
  const merge = conflict ? ["merge"] : [];
  // A deleted file has versions too.
  const hasVersions = isFile || folders?.some(({ name }) => article.startsWith(`${name}/`));
  const rest = [...(hasVersions ? ["versions"] : []), "history"];
  if (hasWarning(board, "excluded")) return [...open, ...rest];
  if (ownPending) return ["withdraw", ...open, ...rest];
  if (!lock) return [...merge, ...open, "claim", "note", ...rest];
  if (lock.holder.self) {
    const confirm = lock.state === "unverified" && daemon.connectivity === "alone" ? ["confirm"] : [];
    // Claim and Reserve would also confirm an unverified lock, without the warning that Confirm shows.
    const mayReserve = lock.state === "held" && !lock.reserved && !lock.holder.agent;
    const keep = mayReserve ? [...(endsOnClosing(lock) ? ["claim"] : []), "reserve"] : [];
    return [...confirm, ...merge, ...open, "release", "leaveNote", "give", ...keep, ...rest];
  }
  if (lock.state === "pending") return ["take", ...open, ...rest];
  const { code, offers } = board.statusOf(article);
  const place = lock.line.find(({ who }) => who.self);
  if (offers.includes("edit")) return [...merge, ...open, "claim", ...(place ? ["unwait"] : []), ...rest];
  // She can repeat a request here, with another message or time.
  const ways = place?.asks && code === "editing" ? [...offers, "ask"] : offers;
  // Waiting does not get her the article of an absent holder who has unsaved changes.
  const order = code === "offline" ? ["take", "wait", "unwait"] : ["unwait", "ask", "wait", "take", "takeAnyway"];
  return [...order.filter((verb) => ways.includes(verb)), ...merge, ...open, ...rest];
}
