// An app in the style of the CMS that Byline descends from, as FromSocketIO.md describes it.

import { emitAction } from "../../../../Sources/Web/redux/byline-redux.js";
import { openStore } from "./support.mjs";

const creator = (type) => emitAction((data) =>
  ({ type, key: "socket message", payload: { timestamp: new Date().toISOString(), ...data } }));

export const startEditing = creator("START_EDITING_ARTICLE");
export const stopEditing = creator("STOP_EDITING_ARTICLE");

export const locking = {
  start: "START_EDITING_ARTICLE", stop: "STOP_EDITING_ARTICLE", refused: "ARTICLE_LOCKED",
  article: (action) => action.payload.article,
};

function articlesInSession(state = {}, { type, payload }) {
  if (type === "LOGOUT") return {};
  if (type === locking.start) return { ...state, [payload.article]: payload };
  if (type !== locking.stop) return state;
  return Object.fromEntries(Object.entries(state).filter(([article]) => article !== String(payload.article)));
}

const lockedBy = (state = null, { type, payload }) => (type === locking.refused ? payload : state);

export const originalApp = (member, options = {}) =>
  openStore(member, { articlesInSession, lockedBy }, { locking, ...options });
