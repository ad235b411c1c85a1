// The open article. `byline.open` claims it, loads it, saves it before a take-over, and keeps her drafts.

import { request } from "./api.js";

/** @import { ArticleSnapshot, BylineClient, OpenArticle, OpenOptions } from "../redux/byline-redux.js" */
/** @import { Article } from "./order.js" */

/**
 * If your CMS has logins, add `user: login.id`, so that they do not get each other's drafts.
 * @type {OpenOptions<string>}
 */
const cms = {
  load: (id, signal) => request("GET", `/articles/${id}`, undefined, signal),
  async save(id, text, { revision, form, sequence, signal }) {
    return (await request("PUT", `/articles/${id}`, { text, revision, form, sequence }, signal)).revision;
  },
};

/** @param {BylineClient} byline */
export function setUpEditor(byline) {
  const page = /** @type {HTMLElement} */ (document.querySelector("#page"));
  /** @type {any[]} */
  const [heading, bar, message, choices, textarea, draft, progress, saveButton, closeButton] =
    ["h2", "#bar", "#bar p", ".choices", "textarea", "#draft", "#progress", "#save", "#close"]
      .map((part) => page.querySelector(part));
  /** @type {OpenArticle<string> | undefined} */
  let article;
  /** @type {Partial<ArticleSnapshot<string>>} */
  let shown = {};
  let openID = "";
  /** False for a text that she has only read, such as a restored draft. */
  let isTouched = false;

  /** @param {{verb: string, label: string}} choice */
  function choiceButton({ verb, label }) {
    const button = document.createElement("button");
    button.textContent = label;
    button.dataset.verb = verb;
    button.onclick = () => article?.press(verb);
    return button;
  }

  /** @param {ArticleSnapshot<string>} now */
  function render(now) {
    page.dataset.state = now.state;
    if (now.generation !== shown.generation) {
      textarea.value = now.text ?? "";
      isTouched = false;
    }
    textarea.readOnly = !now.mayType;
    if (now.message !== shown.message) message.textContent = now.message;
    if (now.buttons !== shown.buttons) {
      if (choices.contains(document.activeElement)) bar.focus();
      choices.replaceChildren(...now.buttons.map(choiceButton));
    }
    if (now.draft !== shown.draft) draft.textContent = now.draft?.text ?? "";
    const isSaved = isTouched && !now.isUnsaved && now.state === "editing";
    progress.textContent = now.isSaving ? "Saving…" : isSaved ? "Saved." : "";
    if (now.mayType && !shown.mayType) textarea.focus();
    shown = now;
  }

  /** @param {Article} next with an empty id to close the form */
  async function open({ id, headline }) {
    if (id === openID) return textarea.focus();
    const isKept = !isTouched || (await article?.save())?.isDone;
    if (!isKept && !confirm("Your changes are not saved. Keep them as a draft, and close the article?")) return;
    article?.close();
    openID = id;
    shown = {};
    isTouched = false;
    heading.textContent = headline;
    page.hidden = !id;
    page.scrollIntoView({ block: "nearest" });
    article = id ? byline.open(id, { ...cms, title: headline }) : undefined;
    article?.subscribe(render);
  }

  textarea.oninput = () => {
    isTouched = true;
    article?.setText(textarea.value);
  };
  saveButton.onclick = () => {
    isTouched = true;
    article?.save();
  };
  closeButton.onclick = () => open({ id: "", headline: "" });
  return { open };
}
