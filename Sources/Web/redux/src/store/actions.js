// Action creators and matchers.

import { isObject } from "../locks/details.js";
import { sharedPart, skippingEmptyActions } from "../sharing/sharing.js";

/** @import { EditingDetails, Locking, Revision } from "../../byline-redux.js" */

/**
 * The action names of the daemon's events. Other events keep the daemon's name.
 * @type {Record<string, string>}
 */
const eventNames = {
  snapshot: "synced", claimed: "articleLocked", released: "articleReleased",
  offered: "articleOffered", given: "articleGiven", taken: "articleTaken", lost: "articleLost",
  orphaned: "articleOrphaned", restored: "articleRestored", moved: "articleMoved",
  unverified: "articleUnverified", verified: "articleVerified", pending: "claimPending",
  withdrawn: "claimWithdrawn", line: "lineChanged", asked: "questionAsked",
  answered: "questionAnswered", missed: "questionMissed", seen: "noticesSeen", yield: "yieldRequested",
  blocked: "waitBlocked",
};

/**
 * An action creator with `type` and `match`, like those of Redux Toolkit's `createAction`.
 * @param {string} name
 */
function creator(name) {
  const type = `byline/${name}`;
  /** @type {(payload: any, meta?: object) => {type: string, payload: any, meta?: object}} */
  const create = (payload, meta) => ({ type, payload, ...(meta && { meta }) });
  return Object.assign(create, { type, match: (/** @type {any} */ action) => action?.type === type });
}

/** The actions that Byline dispatches, by name. */
export const events = Object.fromEntries([
  ...Object.values(eventNames), "caughtUp", "memberHere", "memberGone", "connectionChanged",
  "editingChanged", "stateRestored", "emitConfirmed", "emitDelayed", "emitFailed", "overlapped",
].map((name) => [name, creator(name)]));

/**
 * The action for one of the daemon's events.
 * @param {{event: string}} event
 */
export const actionOfEvent = (event) =>
  creator(eventNames[event.event] ?? event.event)(event, { at: Date.now() });

/** The actions that only Byline's own reducers read. */
export const signals = {
  windowReplayed: creator("windowReplayed"), burstBegan: creator("burstBegan"), burstEnded: creator("burstEnded"),
  placeChanged: creator("placeChanged"), languageChanged: creator("languageChanged"),
};

export const requests = {
  start: creator("startEditing"), stop: creator("stopEditing"), replay: creator("replayWindow"),
  line: creator("lineRequested"),
};

/** Gives the window's actions to the `converge` slices again. */
export const replayWindow = () => requests.replay({});

/**
 * Claims an article for as long as this tab has it open.
 * @param {string} article
 * @param {EditingDetails} [details]
 */
export const startEditingArticle = (article, { title, desk, ...rest } = {}) =>
  requests.start({ ...rest, article, title, desk });

/**
 * Undoes one start.
 * @param {string} article
 * @param {{revision?: Revision, owner?: string}} [details]
 */
export const stopEditingArticle = (article, details) => requests.stop({
  article, ...(details?.revision !== undefined && { revision: details.revision }),
  ...(details?.owner !== undefined && { owner: details.owner }),
});

/** @type {(verb: string) => (article: string, details?: {message?: string}) => object} */
const lineRequest = (verb) => (article, { message } = {}) =>
  requests.line({ verb, article, ...(message !== undefined && { message }) });

export const askForArticle = lineRequest("ask");
export const waitForArticle = lineRequest("wait");
export const stopWaiting = lineRequest("unwait");
export const giveArticle = lineRequest("give");
export const declineRequest = lineRequest("decline");

/** Matchers for listener middleware. */
export const matchers = {
  /** @param {any} action */
  isEmitted: (action) => action?.meta?.byline?.id !== undefined,
  /** @param {any} action */
  isOwn: (action) => action?.meta?.byline?.by?.self === true,
  /** @param {any} action */
  isFromWindow: (action) => action?.meta?.byline?.window === true,
  /** @param {any} action */
  isByline: (action) => String(action?.type).startsWith("byline/") || action?.meta?.byline !== undefined,
  /** @type {(article: string) => (action: any) => boolean} */
  isAbout: (article) => (action) =>
    Boolean(action?.type?.startsWith("byline/")) && action.payload?.article === article,
};

/**
 * Wraps an action creator so that every member's store dispatches its actions. Of a thunk, the actions
 * that it dispatches are emitted. The creator's properties stay, such as `match` and a thunk's `fulfilled`.
 * @param {((...values: any[]) => any) & {type?: string, match?: unknown}} actionCreator
 * @param {Locking["share"]} [share]
 */
export function emitAction(actionCreator, share) {
  if (isObject(share)) throw new TypeError("the second argument of emitAction must be the function share");
  // `creators.map(emitAction)` passes an index.
  const select = typeof share === "function" ? share : undefined;
  const emitting = (/** @type {any[]} */ ...values) => markForEmission(actionCreator(...values), select);
  const { type, match } = actionCreator;
  return Object.assign(emitting, actionCreator, type === undefined ? {} : { type, match, toString: () => type });
}

/** The reducers and matchers of a `createAsyncThunk` need these. The rest of its meta may be private, such as `arg`. */
const thunkStatusNames = ["requestId", "requestStatus", "aborted", "condition", "rejectedWithValue"];

/** @param {any} meta */
function thunkStatus(meta) {
  if (!meta?.requestId || !meta.requestStatus) return {};
  return Object.fromEntries(Object.entries(meta).filter(([name]) => thunkStatusNames.includes(name)));
}

/** @type {(action: any, share: Locking["share"]) => any} */
function markForEmission(action, share) {
  if (typeof action === "function") {
    return (/** @type {(action: any) => any} */ dispatch, /** @type {any[]} */ ...rest) =>
      action((/** @type {any} */ inner) => dispatch(markForEmission(inner, skippingEmptyActions(share))), ...rest);
  }
  const shared = sharedPart(action, share);
  const isShared = share !== undefined || action.meta?.byline?.isShared;
  const byline = { emit: true, ...(isShared && { isShared }) };
  return { ...shared, meta: { ...shared.meta, ...thunkStatus(action.meta), byline } };
}
