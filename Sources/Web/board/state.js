// The board's own slice of the store, beside the module's slice `byline`.

import { isSeat } from "./connection.js";
import { t } from "./language.js";
import { Newsroom } from "./newsroom.js";

/** @import { ArticleStatus, Byline, Holder, Lock, Member, NewsroomEvent, NewsroomState, Waiter } from "../redux/byline-redux.js" */
/** @import { Suggestions } from "./places.js" */
/** @typedef {(type: string, payload?: unknown) => void} Dispatch */
/** @typedef {{state: string, code?: string, folder?: string, path?: string, editorText: string}} Protection */
/** @typedef {{article: string, program: string, user?: string, since?: string, alternatives?: string[]}} Marker */
/** @typedef {Lock & {line: Waiter[], activity?: string, lastActive?: string}} ListedLock */
/** @typedef {Member & {editing: string[], folders?: string[]}} Person */
/** @typedef {{article: string, authors: string[], own?: boolean, others?: string[], text: string}} Conflict */
/**
 * @typedef {object} Folder
 * @property {string} name may be empty while it is unavailable
 * @property {string} path
 * @property {string} mode
 * @property {"watched" | "partial" | "unavailable"} [state]
 * @property {boolean} [unnamed] whether it is unavailable because its name file is missing, empty or damaged
 * @property {string} [editorLimitation] why saves without a marker are not kept, or their overwrites not reported
 * @property {number} fileCount
 * @property {{article: string, modified: string, fullName?: string}[]} files
 * @property {Marker[]} openOutside
 * @property {Conflict[]} [conflicts]
 */
/** @typedef {{colleagues: {editor: string, device: string}[], guests: string[]}} Uninvited */
/**
 * @typedef {{title?: string | null, desk?: string | null, by: Holder, at: string,
 *   changes?: {state: string, since?: string} | null}} Past `changes` is the state of the holder's text at the end
 */
/**
 * @typedef {object} Page
 * @property {string} query
 * @property {number} limit how many free articles are shown
 * @property {Folder[] | null} folders null until they are known
 * @property {NewsroomEvent[]} alerts those that the editor has not read
 * @property {boolean | null} hasSites whether she has allowed a site, such as a CMS; null until that is known
 * @property {string[]} declined the colleagues' folders that the editor does not use
 * @property {Protection | null} hostProtection for a guest; null until it is known
 * @property {Suggestions | null} suggestions while a folder is missing
 * @property {string[] | null} openedKinds the extensions that Open accepts; null until they are known
 * @property {string[]} unopenable the articles that Open has refused for their content
 * @property {number} folderRefreshes counts the reasons to fetch the folders again
 * @property {string[]} dismissed the keys of the cards that the editor has closed
 * @property {string[] | null} documents all files; null while the folders' lists lack some
 * @property {Map<string, Past>} past who had each article last
 * @property {Map<string, {to: Holder, until: number}>} yields the articles that must be saved now
 * @property {Uninvited | null} uninvited the members of her former newsroom who were missing when she moved
 * @property {boolean} isCaughtUp
 * @property {boolean} isTouring whether the editor has just added a first folder
 */
/**
 * @typedef {object} Room
 * @property {NonNullable<NewsroomState["daemon"]> & {foldersVersion?: number, protection?: Protection,
 *   language?: string}} daemon
 * @property {Person} self
 * @property {ListedLock[]} locks
 * @property {Person[]} members
 * @property {NewsroomEvent[]} notices
 * @property {(NewsroomEvent & {until: number | null})[]} questions
 * @property {(article: string) => ArticleStatus} statusOf as last known, also while the daemon does not answer
 */
/** @typedef {Room & Page & {connection: NewsroomState["connection"]}} Board */

const pageSize = 30;

/** @type {Protection} */
const silentHost = {
  state: "unprotected",
  editorText: t("The machine that hosts your guest account does not answer, so this list may be out of date."),
};

/** @type {() => Page} */
const initialPage = () => ({
  query: "",
  limit: pageSize,
  folders: null,
  alerts: [],
  hasSites: null,
  declined: [],
  hostProtection: null,
  suggestions: null,
  openedKinds: null,
  unopenable: [],
  folderRefreshes: 0,
  documents: null,
  past: new Map(),
  yields: new Map(),
  dismissed: JSON.parse(localStorage.getItem("dismissed") ?? "[]"),
  uninvited: JSON.parse(localStorage.getItem("uninvited") ?? "null"),
  isCaughtUp: false,
  isTouring: false,
});

/**
 * @param {Page | undefined} page
 * @param {{type: string, payload?: any, meta?: any}} action
 * @returns {Page}
 */
export function pageReducer(page = initialPage(), { type, payload, meta }) {
  switch (type) {
    case "board/searched":
      return { ...page, query: payload, limit: pageSize };
    case "board/extended":
      return { ...page, limit: page.limit + 3 * pageSize };
    case "board/foldersLoaded":
      return {
        ...page,
        folders: payload.folders,
        // A guest's alerts stay open until she has read them.
        alerts: (isSeat ? payload.openAlerts : payload.unseenAlerts) ?? [],
        declined: payload.declined ?? [],
        hostProtection: payload.protection ?? null,
        openedKinds: payload.openedKinds ?? null,
      };
    case "board/alertsSeen":
      return { ...page, alerts: page.alerts.filter(({ alert }) => !payload.includes(alert)) };
    case "board/foldersOutdated":
      return { ...page, folderRefreshes: page.folderRefreshes + 1 };
    case "board/hostFailed":
      return { ...page, hostProtection: silentHost };
    case "board/sitesLoaded":
      return { ...page, hasSites: payload.length > 0 };
    case "board/suggested":
      return { ...page, suggestions: payload };
    case "board/openRefused":
      return { ...page, unopenable: [...page.unopenable, payload] };
    case "board/documentsLoaded":
      return { ...page, documents: payload };
    case "board/dismissed":
      return { ...page, dismissed: [...page.dismissed, payload].slice(-100) };
    case "board/uninvitedChanged":
      return { ...page, uninvited: payload };
    case "board/toured":
      return { ...page, isTouring: payload };
    case "board/historyLoaded":
      return { ...page, past: new Map([...payload.toSorted(byEnd).map(pastOfTenure), ...page.past]) };
    case "byline/caughtUp":
      return { ...page, isCaughtUp: true };
    case "byline/yieldRequested": {
      const until = meta.at + payload.seconds * 1000;
      return { ...page, yields: new Map(page.yields).set(payload.article, { to: payload.to, until }) };
    }
    case "board/locksEnded": {
      const yields = new Map(page.yields);
      for (const lock of payload.locks) yields.delete(lock.article);
      const ended = payload.locks.map((/** @type {Lock} */ lock) => pastOfLock(lock, payload.at));
      return { ...page, yields, past: new Map([...page.past, ...ended]) };
    }
    default:
      return page;
  }
}

/** @type {(tenure: any) => number} */
const endOf = ({ since, end }) => (end ? Date.parse(end.at ?? since) : Number.MAX_SAFE_INTEGER);

/**
 * The history is in the order of beginnings. After a conflict, the loser's tenure may have begun last.
 * @type {(one: unknown, other: unknown) => number}
 */
const byEnd = (one, other) => endOf(one) - endOf(other);

/** @type {(tenure: any) => [string, Past]} */
const pastOfTenure = ({ article, title, desk, holder, since, end }) => [
  article,
  { title, desk, by: holder, at: end?.at ?? since, changes: end?.handover },
];

/** @type {(lock: Lock, at: string) => [string, Past]} */
const pastOfLock = ({ article, title, desk, holder, changes }, at) => [
  article,
  { title, desk, by: holder, at, changes },
];

const newsroom = new Newsroom();
/** @type {{state: NewsroomState | null, room: any}} */
let last = { state: null, room: null };

/**
 * Everything that the page shows. `daemon` is null until the daemon has answered.
 * @param {{byline: NewsroomState, page: Page}} state
 * @param {Byline["selectors"]} selectors
 * @returns {Board}
 */
export function selectBoard({ byline, page }, selectors) {
  if (last.state !== byline) {
    const asLive = { byline: { ...byline, connection: { ...byline.connection, status: "live" } } };
    const statusOf = (/** @type {string} */ article) => selectors.statusOf(asLive, article);
    last = { state: byline, room: { ...newsroom.look(byline), statusOf } };
  }
  return { ...last.room, ...page, connection: byline.connection };
}

/** @type {(board: Board, code: string) => boolean} */
export const hasWarning = ({ daemon }, code) => (daemon.warningDetails ?? []).some((one) => one.code === code);

/**
 * Whether a lock's row must warn that it is not confirmed. While the user's machine is offline, that is true of every
 * lock, and the status above the list says it once.
 * @type {(lock: Lock, board: Board) => boolean}
 */
export const needsWarning = ({ state }, { daemon }) =>
  state === "unverified" && !["cutOff", "unknownNetwork"].includes(daemon.protection?.code ?? "");

/**
 * Whether the holder is known to be at work on the article. Activity alone may be only her claim.
 * @param {ListedLock} lock
 * @param {Board} board
 */
export function isWorkingOn(lock, { members }) {
  const holder = members.find(({ member }) => member === lock.holder.member);
  const isPresent = holder?.state === "here" && !holder.away && !lock.away;
  return isPresent && lock.state === "held" && lock.activity === "active" && Boolean(lock.changes);
}

/**
 * Whether the holder is known to have changed the article. Otherwise she may only have it open.
 * @type {(lock: Lock) => boolean}
 */
export const hasTyped = ({ changes }) => changes?.state === "unsaved" || changes?.state === "saved";

/**
 * Whether the user's own lock ends when the last program closes the article.
 * @type {(lock: Lock) => boolean}
 */
export const endsOnClosing = ({ lasting, untilOpened }) => !lasting || Boolean(untilOpened);

/** @type {(board: Board) => Conflict[]} */
export const conflictsOf = ({ folders }) => (folders ?? []).flatMap((folder) => folder.conflicts ?? []);

/**
 * Whether nobody in the newsroom has chosen a folder, and nothing suggests that it uses only a CMS.
 * @type {(board: Board) => boolean}
 */
export const needsFirstFolder = (board) =>
  board.hasSites === false &&
  board.folders?.length === 0 &&
  !hasWarning(board, "watcherStopped") &&
  !hasWarning(board, "excluded") &&
  board.members.every(({ folders }) => !folders?.length);

/** @type {(alert: NewsroomEvent) => string} */
export const alertKey = ({ article, at }) => `alert\n${article}\n${at}`;
