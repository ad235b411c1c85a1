// A CMS without a user interface. Tests drive it through `app`.

import { createByline, startEditingArticle, stopEditingArticle } from "./byline-redux.js";

const query = new URLSearchParams(location.search);
const { applyMiddleware, combineReducers, createStore } = globalThis.Redux;
const byline = createByline({ url: "http://127.0.0.1:7948", token: query.get("token") });
const store = createStore(combineReducers({ byline: byline.reducer }), applyMiddleware(byline.middleware));

const app = globalThis.app = {
  byline, store,
  /** The connection's status and the articles that are this tab's, after each change. */
  history: [],
  status: () => store.getState().byline.connection.status,
  isMine: (article) => byline.selectors.isMine(store.getState(), article),
  holderOf: (article) => byline.selectors.holderOf(store.getState(), article)?.editor,
  editing: (article) => byline.selectors.editingOf(store.getState(), article)?.status,
  start: (article, details) => store.dispatch(startEditingArticle(article, details)),
  stop: (article) => store.dispatch(stopEditingArticle(article)),
  async save(article, revision) {
    let wasCalled = false;
    const answer = await byline.save(article, () => {
      wasCalled = true;
      return revision;
    });
    return { ...answer, wasCalled };
  },
};
store.subscribe(() => {
  app.history.push({ status: app.status(), mine: store.getState().byline.locks.ids.filter(app.isMine) });
});
addEventListener("pageshow", ({ persisted }) => { app.wasCached = persisted; });

byline.start();
if (query.has("article")) app.answer = await app.start(query.get("article"));
