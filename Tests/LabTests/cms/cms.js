// A small CMS on the newsroom's bus: its home page marks what colleagues edit, which can be read and not
// edited meanwhile. It is plain Redux, and all that it needs of Byline is in the first lines.

import { converge, createByline, emitAction, signIn, startEditingArticle, stopEditingArticle }
  from "./byline/byline-redux.js";

// An editor with a daemon brings its code once, as `#CODE`. A guest signs in through the gateway.
const code = location.hash.match(/^#(\w+)$/)?.[1];
if (code) history.replaceState(null, "", location.pathname);
const { gateway } = await (await fetch("/settings")).json();
const byline = createByline({ ...await signIn({ gateway, code }), onYield: save });

const articles = ["budget", "mayor", "weather"];

/** Which articles are flagged, and by whom last: the order matters, and `converge` sees to it. */
const flags = (state = {}, action) =>
  action.type === "cms/flagged"
    ? { ...state, [action.payload]: action.meta.byline.by.editor } : state;
const flag = emitAction((article) => ({ type: "cms/flagged", payload: article }));

const opened = (state = null, action) => (action.type === "cms/opened" ? action.payload : state);

const { applyMiddleware, combineReducers, createStore } = globalThis.Redux;
const store = createStore(
  combineReducers({ byline: byline.reducer, flags: converge(flags), opened }),
  applyMiddleware(byline.middleware));

/** Opens an article for editing, or, where a colleague has it, for reading. It is loaded after the claim. */
async function open(article, take = false) {
  const { isDone, lock } = await store.dispatch(startEditingArticle(article, { title: `About ${article}`, take }));
  const { text, revision } = await (await fetch(`/articles/${article}`)).json();
  if (isDone) {
    // A stop and a start at once keep the lock. Without the revision, a tab that had an older text stays stale.
    store.dispatch(stopEditingArticle(article));
    store.dispatch(startEditingArticle(article, { revision }));
  }
  byID("page").querySelector("textarea").value = text;
  byID("message").textContent = lock?.holder.self && lock.handover?.text || "";
  byline.setUnsaved(article, false);
  store.dispatch({ type: "cms/opened", payload: { article } });
}

async function save({ article }) {
  const { text } = await byline.save(article, async ({ token, claim }) => {
    const body = JSON.stringify({ text: byID("page").querySelector("textarea").value, token, claim });
    const response = await fetch(`/articles/${article}`, { method: "PUT", body });
    if (!response.ok) throw new Error("the CMS has a newer text");
    return (await response.json()).revision;
  });
  byID("message").textContent = text;
}

async function close() {
  const { article } = store.getState().opened;
  store.dispatch({ type: "cms/opened", payload: null });
  await store.dispatch(stopEditingArticle(article));
}

const byID = (id) => document.getElementById(id);

const rows = articles.map((article) => {
  const row = document.createElement("li");
  row.id = article;
  const [name, mark, edit, take, flagged] = ["span", "em", "button", "button", "button"].map((tag) => {
    const one = document.createElement(tag);
    row.append(one, " ");
    return one;
  });
  name.textContent = article;
  edit.textContent = "Edit";
  edit.className = "edit";
  edit.onclick = () => open(article);
  take.textContent = "Take over";
  take.className = "take";
  take.onclick = () => open(article, true);
  flagged.className = "flag";
  flagged.onclick = () => store.dispatch(flag(article));
  byID("articles").append(row);
  return { article, mark, edit, take, flagged };
});
byID("close").onclick = close;
byID("save").onclick = () => save(store.getState().opened);
byID("page").querySelector("textarea").oninput = () => byline.setUnsaved(store.getState().opened.article);

function render() {
  const state = store.getState();
  const { changesOf, isLocked, holderOf } = byline.selectors;
  byID("status").textContent = state.byline.connection.status;
  byID("cause").textContent = state.byline.connection.cause;
  for (const { article, mark, edit, take, flagged } of rows) {
    const by = state.flags.present[article];
    const unsaved = changesOf(state, article)?.state === "unsaved" ? ", with unsaved changes" : "";
    mark.textContent = isLocked(state, article) ? `${holderOf(state, article).editor} edits it${unsaved}` : "";
    take.hidden = !isLocked(state, article);
    edit.disabled = isLocked(state, article);
    flagged.textContent = by ? `Flagged by ${by}` : "Flag";
  }
  const { opened } = state;
  byID("page").hidden = !opened;
  if (!opened) return;
  // Whoever loses an article reads on, with all that was written.
  const isMine = byline.selectors.isMine(state, opened.article);
  byID("page").querySelector("h2").textContent = opened.article;
  byID("mode").textContent = isMine ? "You edit it." : "You read it.";
  byID("page").querySelector("textarea").readOnly = !isMine;
}

store.subscribe(render);
render();
byline.start();
