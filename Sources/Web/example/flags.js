// State of the day: flags live only in emitted actions, so a new page gets those of the last 24 hours.

import { converge, emitAction } from "../redux/byline-redux.js";

/** @import { EmittedAction, Reducer } from "../redux/byline-redux.js" */

export const flag = emitAction((article) => ({ type: "cms/flagged", payload: article }));
export const unflag = emitAction((article) => ({ type: "cms/unflagged", payload: article }));

/** @param {EmittedAction} action */
export const isFlagAction = ({ type, payload }) =>
  ["cms/flagged", "cms/unflagged"].includes(type) && typeof payload === "string";

/** @type {Reducer<Record<string, string | null>>} */
function flaggedBy(state = {}, { type, payload: article, meta }) {
  if (type === "cms/flagged") return { ...state, [article]: meta.byline.by.editor };
  if (type === "cms/unflagged") return { ...state, [article]: null };
  return state;
}

/** If Ada flags an article while Grace unflags it, `converge` applies both in the same order on every page. */
export const flags = converge(flaggedBy);
