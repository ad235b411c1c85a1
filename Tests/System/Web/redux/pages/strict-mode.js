// A hook that dispatches starts and stops, in StrictMode, which runs every effect twice.

import { createByline, startEditingArticle, stopEditingArticle } from "./byline-redux.js";

const { React, ReactDOM, Redux } = globalThis;
const { StrictMode, createElement, useEffect, useId, useState, useSyncExternalStore } = React;
const byline = createByline({ url: "http://127.0.0.1:7948", token: new URLSearchParams(location.search).get("token") });
const store = Redux.createStore(
  Redux.combineReducers({ byline: byline.reducer }), Redux.applyMiddleware(byline.middleware));
const answers = [];

function useEditing(article, loadedRevision) {
  const owner = useId();
  const [revision] = useState(loadedRevision);
  useEffect(() => {
    store.dispatch(startEditingArticle(article, { revision, owner })).then(({ outcome }) => answers.push(outcome));
    return () => { store.dispatch(stopEditingArticle(article, { owner })); };
  }, [article, revision, owner]);
  return useSyncExternalStore(store.subscribe, () => byline.selectors.isMine(store.getState(), article));
}

function Field({ article, id }) {
  return createElement("textarea", { id, readOnly: !useEditing(article, "1") });
}

function App({ article, fields }) {
  // The children's effects run first, so articles are started before the client is.
  useEffect(() => {
    byline.start();
    return () => byline.stop();
  }, []);
  return fields.map((id) => createElement(Field, { article, id, key: `${article} ${id}` }));
}

const root = ReactDOM.createRoot(document.getElementById("root"));
const show = (article, fields) => ReactDOM.flushSync(() =>
  root.render(createElement(StrictMode, null, createElement(App, { article, fields }))));
globalThis.app = { answers, show };
