// Lasting state: the server stores the running order, and an emitted action only announces that it has changed.

import { emitAction, events, matchers } from "../redux/byline-redux.js";
import { request } from "./api.js";

/** @import { Action, Byline } from "../redux/byline-redux.js" */
/** @typedef {ReturnType<Byline["createStore"]>} Store */
/** @typedef {{id: string, headline: string, isPublished?: boolean}} Article */
/** @typedef {{revision: number, articles: Article[], problem?: string}} Order */

const retryMilliseconds = 2000;
const refreshMilliseconds = 60_000;

export const announceChange = emitAction(() => ({ type: "order/changed" }));

/** @param {Action} action */
export const isOrderChange = (action) => action.type === "order/changed";

/** @type {(state: Order | undefined, action: Action & {payload?: any}) => Order} */
export function order(state = { revision: 0, articles: [] }, { type, payload }) {
  // Answers can overtake each other.
  if (type === "order/loaded" && payload.revision >= state.revision) return payload;
  if (type === "order/failed") return { ...state, problem: payload };
  return state;
}

/**
 * Sends the move instead of the whole list, so that it cannot undo a colleague's move.
 * @type {(store: Store, article: string, before: string | null) => Promise<void>}
 */
export async function move(store, article, before) {
  try {
    store.dispatch({ type: "order/loaded", payload: await request("PATCH", "/order", { article, before }) });
    store.dispatch(announceChange());
  } catch (/** @type {any} */ error) {
    store.dispatch({ type: "order/failed", payload: `The article was not moved: ${error.message}.` });
  }
}

/** @type {(byline: Byline, store: Store) => void} */
export function followOrder(byline, store) {
  let retry = 0;
  async function load() {
    try {
      store.dispatch({ type: "order/loaded", payload: await request("GET", "/order") });
    } catch (/** @type {any} */ error) {
      store.dispatch({ type: "order/failed", payload: `The running order may be outdated: ${error.message}.` });
      clearTimeout(retry);
      retry = setTimeout(load, retryMilliseconds);
    }
  }
  byline.listen((action) => {
    // Each connection begins with `synced`, and then repeats the window: the day's old actions. One load covers them.
    const isNewChange = isOrderChange(action) && !matchers.isFromWindow(action);
    // A daemon that has just started marks colleagues' new actions as old too, until `caughtUp`.
    if (isNewChange || events.synced.match(action) || events.caughtUp.match(action)) load();
  });
  // An announcement is lost if its page closes while the daemon is away.
  setInterval(load, refreshMilliseconds);
  load();
}
