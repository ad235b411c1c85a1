// A React component that uses the selectors, without a build step.

import { createByline, redeem } from "http://127.0.0.1:7948/byline-redux.js";

const { React: { createElement, useSyncExternalStore }, ReactDOM } = globalThis;
const url = "http://127.0.0.1:7948";
const byline = createByline({ url, token: await redeem(url, location.hash.split("=")[1]) });
const store = byline.createStore();

const useByline = (select) => useSyncExternalStore(store.subscribe, () => select(store.getState()));

function Edit({ article }) {
  const isLocked = useByline((state) => byline.selectors.isLocked(state, article));
  return createElement("button", { id: article, disabled: isLocked }, "Edit");
}

byline.start();
ReactDOM.createRoot(document.getElementById("root")).render(createElement(Edit, { article: "opinion" }));
