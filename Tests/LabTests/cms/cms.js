// A small CMS in plain Redux. Byline's elements show who edits an article, and guard the form.

import { converge, createByline, emitAction, signIn } from "./byline/byline-redux.js";

// Editors and guests sign in on their boards. A script can bring a code instead, as `#CODE`.
const code = location.hash.match(/^#(\w+)$/)?.[1];
if (code) history.replaceState(null, "", location.pathname);
const { gateway } = await (await fetch("/settings")).json();
const serverChecksBase = true;
const byline = createByline({ ...await signIn({ gateway, code, serverChecksBase }), serverChecksBase, onYield: save });

/** Which articles are flagged, and by whom last: the order matters, and `converge` sees to it. */
const flags = (state = {}, action) =>
  action.type === "cms/flagged"
    ? { ...state, [action.payload]: action.meta.byline.by.editor } : state;
const flag = emitAction((article) => ({ type: "cms/flagged", payload: article }));

const { applyMiddleware, combineReducers, createStore } = globalThis.Redux;
const store = createStore(
  combineReducers({ byline: byline.reducer, flags: converge(flags) }), applyMiddleware(byline.middleware));

const find = (selector) => document.querySelector(selector);
const [lock, textarea] = [find("byline-lock"), find("textarea")];

lock.load = async (article, signal) => {
  const { text, revision } = await (await fetch(`/articles/${article}`, { signal })).json();
  textarea.value = text;
  byline.setUnsaved(article, false);
  return revision;
};

async function save({ article }) {
  const { text } = await byline.save(article, async ({ revision, form, sequence }) => {
    const body = JSON.stringify({ text: textarea.value, revision, form, sequence });
    const response = await fetch(`/articles/${article}`, { method: "PUT", body });
    if (!response.ok) throw new Error("the CMS has a newer text");
    return (await response.json()).revision;
  });
  find("#message").textContent = text;
}

/** An empty id closes the form. */
function open(article) {
  lock.setAttribute("article", article);
  find("#page").hidden = !article;
  find("#page h2").textContent = article;
  find("#message").textContent = "";
}

const articles = ["budget", "mayor", "weather"];
for (const article of articles) {
  const row = Object.assign(find("template").content.firstElementChild.cloneNode(true), { id: article });
  row.prepend(article);
  row.querySelector("byline-holder").setAttribute("article", article);
  row.querySelector(".edit").onclick = () => open(article);
  row.querySelector(".flag").onclick = () => store.dispatch(flag(article));
  find("#articles").append(row);
}
find("#close").onclick = () => open("");
find("#save").onclick = () => save({ article: lock.getAttribute("article") });
textarea.oninput = () => {
  find("#message").textContent = "";
};

store.subscribe(() => {
  const { byline: { connection }, flags: { present } } = store.getState();
  find("#status").textContent = connection.status;
  find("#cause").textContent = connection.cause;
  for (const id of articles) find(`#${id} .flag`).textContent = present[id] ? `Flagged by ${present[id]}` : "Flag";
});
byline.defineElements();
byline.start();
