// The open article. `byline.open` claims it, loads it, saves it before a take-over, and keeps unsaved changes as a draft.

import { request } from "./api.js";
import { newArticleID } from "./list.js";
import { announceChange } from "./order.js";

/** @import { ArticleOptions, ArticleSnapshot, BylineClient, OpenArticle } from "../redux/byline-redux.js" */
/** @import { Article, Store } from "./order.js" */
/** @typedef {{title: string, body: string}} Fields */

/** This CMS has no logins. If yours has, use the login's id, so that users do not get each other's drafts. */
export const user = "editor";

const autosaveMilliseconds = 2000;

/** @type {(stored: {title: string, text: string, revision: number}) => {text: Fields, revision: number}} */
const asForm = ({ title, text, revision }) => ({ text: { title, body: text }, revision });

/** @type {(store: Store) => ArticleOptions<Fields>} */
const connectTo = (store) => ({
  // Two editors who have changed different paragraphs both keep their work.
  mergeInside: ["body"],
  load: async (id, signal) => asForm(await request("GET", `/articles/${id}`, undefined, signal)),
  async save(id, { title, body }, { revision, form, sequence, intent, signal }) {
    const stored = await request("PUT", `/articles/${id}`, { title, text: body, revision, form, sequence, intent }, signal);
    /** @type {Article[]} */
    const listed = store.getState().order.articles;
    const isListed = listed.some((article) => article.id === id && article.headline === stored.title);
    if (intent || !isListed) store.dispatch(announceChange());
    return asForm(stored);
  },
});

/** @type {(store: Store, onCreated: (article: Article) => void) => ArticleOptions<Fields>} */
const creationIn = (store, onCreated) => ({
  isNew: true,
  load: async () => asForm({ title: "", text: "", revision: 0 }),
  async save(_, { title, body }, { intent, signal }) {
    const stored = await request("POST", "/articles", { title, text: body, intent }, signal);
    store.dispatch(announceChange());
    onCreated({ id: stored.id, headline: stored.title });
    return asForm(stored);
  },
});

/** @type {(byline: BylineClient, store: Store) => {open: (article: Article) => void}} */
export function setUpEditor(byline, store) {
  const page = /** @type {HTMLElement} */ (document.querySelector("#page"));
  /** @type {(selector: string) => any} */
  const find = (selector) => page.querySelector(selector);
  const [bar, message, choices, title, textarea] = ["#bar", "#bar p", ".choices", "#title", "textarea"].map(find);
  /** @type {OpenArticle<Fields> | undefined} */
  let article;
  /** @type {Partial<ArticleSnapshot<Fields>>} */
  let shown = {};
  let openID = "";
  /** @type {Article | undefined} */
  let created;
  /** What the footer says once everything is saved. It is empty while the user has only read the text. */
  let result = "";

  /** @param {{verb: string, label: string}} choice */
  function choiceButton({ verb, label }) {
    const button = document.createElement("button");
    button.textContent = label;
    button.dataset.verb = verb;
    button.onclick = () => article?.press(verb);
    return button;
  }

  /** @param {ArticleSnapshot<Fields>} now */
  function render(now) {
    page.dataset.state = now.state;
    if (now.generation !== shown.generation) {
      title.value = now.text?.title ?? "";
      textarea.value = now.text?.body ?? "";
    }
    title.readOnly = !now.mayType;
    textarea.readOnly = !now.mayType;
    if (now.message !== shown.message) message.textContent = now.message;
    if (now.buttons !== shown.buttons) {
      if (choices.contains(document.activeElement)) bar.focus();
      choices.replaceChildren(...now.buttons.map(choiceButton));
    }
    const draft = now.draft?.text;
    if (now.draft !== shown.draft) find("#draft").textContent = draft ? `${draft.title}\n\n${draft.body}` : "";
    if (!now.mayType || now.needsReview) result = "";
    const progress = now.isUnsaved ? "" : result;
    find("#progress").textContent = now.isSaving ? "Saving…" : progress;
    if (now.mayType && !shown.mayType) (title.value ? textarea : title).focus();
    shown = now;
    if (now.state === "reading" && created) open(created);
  }

  /** @param {Article} next with an empty id to close the form */
  async function open({ id, headline }) {
    if (id === openID) return textarea.focus();
    // A call of `save` would count as the review of a restored draft, or would create the new article.
    const staysDraft = shown.needsReview || openID === newArticleID;
    const isKept = !shown.isUnsaved || staysDraft || (await article?.save())?.isDone;
    if (!isKept && !confirm("Your changes are not saved. Keep them as a draft, and close the article?")) return;
    article?.close();
    openID = id;
    shown = {};
    created = undefined;
    const isNew = id === newArticleID;
    find("h2").textContent = isNew ? "New article" : `Article “${id}”`;
    find("#autosave").disabled = isNew;
    page.hidden = !id;
    page.scrollIntoView({ block: "nearest" });
    const connection = isNew ? creationIn(store, (one) => { created = one; }) : connectTo(store);
    article = id ? byline.open(id, {
      ...connection, user, title: headline,
      get autosave() { return find("#autosave").checked ? autosaveMilliseconds : undefined; },
    }) : undefined;
    article?.subscribe(render);
  }

  /** @param {string} [intent] */
  async function save(intent) {
    const saved = article;
    result = intent ? "" : "Saved.";
    const answer = await saved?.save({ intent });
    if (intent && answer?.isDone && saved === article) result = "Published.";
    if (article) render(article.getSnapshot());
  }

  title.oninput = textarea.oninput = () => {
    result = "Saved.";
    article?.setText({ title: title.value, body: textarea.value });
  };
  find("#save").onclick = () => save();
  find("#publish").onclick = () => save("publish");
  find("#close").onclick = () => open({ id: "", headline: "" });
  return { open };
}
