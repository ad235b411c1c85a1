// Renders the store: who is here, and the running order. <byline-holder> says who edits each article.

import { flag, unflag } from "./flags.js";
import { move } from "./order.js";

/** @import { Byline, DraftList, Member } from "../redux/byline-redux.js" */
/** @import { Article, Store } from "./order.js" */

/** It names the draft of an article that has no id yet. */
export const newArticleID = "new";

/** @type {Record<string, string>} */
const outageNames = { cutOff: "offline", away: "not connected" };

/** @type {(selector: string, within?: ParentNode) => any} */
const find = (selector, within = document) => within.querySelector(selector);

/**
 * A screen reader may repeat a status whenever it is set.
 * @type {(selector: string, text?: string | null) => void}
 */
function show(selector, text) {
  if (find(selector).textContent !== (text ?? "")) find(selector).textContent = text;
}

/** @param {Member} member */
function personItem({ editor, self }) {
  const item = document.createElement("li");
  item.textContent = self ? `${editor} (you)` : editor;
  item.classList.toggle("self", self);
  return item;
}

/** @type {(byline: Byline, store: Store, drafts: DraftList, open: (article: Article) => void) => void} */
export function setUpList(byline, store, drafts, open) {
  const list = find("#articles");
  find("#new").onclick = () => open({ id: newArticleID, headline: "New article" });

  /** @param {Article} article */
  function createRow(article) {
    const row = find("template").content.firstElementChild.cloneNode(true);
    row.id = article.id;
    find("byline-holder", row).setAttribute("article", article.id);
    return row;
  }

  /** @type {(article: Article, place: number, articles: Article[]) => void} */
  function renderRow(article, place, articles) {
    const row = document.getElementById(article.id) ?? createRow(article);
    const [edit, flagButton, up, down] = [".edit", ".flag", ".up", ".down"].map((part) => find(part, row));
    edit.textContent = article.headline || article.id;
    edit.onclick = () => open(article);
    find(".published", row).hidden = !article.isPublished;
    // The open article has a draft whenever the user types, and a mark that comes and goes would move the form.
    const isOpen = Boolean(byline.selectors.editingOf(store.getState(), article.id));
    find(".drafted", row).hidden = isOpen || !drafts.getSnapshot().some(({ id }) => id === article.id);
    const flaggedBy = store.getState().flags.present[article.id];
    flagButton.textContent = flaggedBy ? `Flagged by ${flaggedBy}` : "Flag";
    flagButton.classList.toggle("set", Boolean(flaggedBy));
    flagButton.onclick = () => store.dispatch(flaggedBy ? unflag(article.id) : flag(article.id));
    up.disabled = place === 0;
    up.onclick = () => move(store, article.id, articles[place - 1].id);
    down.disabled = place === articles.length - 1;
    down.onclick = () => move(store, article.id, articles[place + 2]?.id ?? null);
    if (list.children[place] !== row) list.insertBefore(row, list.children[place] ?? null);
  }

  function render() {
    const state = store.getState();
    const outage = byline.selectors.outageOf(state);
    show("#status", outage ? outageNames[outage.code] ?? outage.code : "live");
    show("#cause", outage && outage.code !== "connecting" ? outage.label : null);
    show("#problem", state.order.problem);
    const people = outage ? [] : [...byline.selectors.whoIsHere(state)];
    people.sort((one, other) => one.editor.localeCompare(other.editor));
    find("#people").replaceChildren(...people.map(personItem));
    find("#new + .drafted").hidden = !drafts.getSnapshot().some(({ id }) => id === newArticleID);
    // A row that moves loses the focus.
    const focused = find("#articles :focus");
    state.order.articles.forEach(renderRow);
    focused?.focus({ preventScroll: true });
  }
  store.subscribe(render);
  drafts.subscribe(render);
}
