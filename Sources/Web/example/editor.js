// The open article. <byline-lock> claims it, and shows the bar with Ask, Wait and Take over.

import { request } from "./api.js";

/** @import { BylineClient } from "../redux/byline-redux.js" */
/** @import { Article } from "./order.js" */

/** @param {BylineClient} byline */
export function setUpEditor(byline) {
  const page = /** @type {HTMLElement} */ (document.querySelector("#page"));
  /** @type {any[]} */
  const [heading, lock, textarea, message, saveButton, closeButton] =
    ["h2", "byline-lock", "textarea", "#message", "#save", "#close"].map((part) => page.querySelector(part));
  let storedText = "";
  const isUnsaved = () => textarea.value !== storedText;

  /** @type {(text: string, isFailure?: boolean) => void} */
  function report(text, isFailure = false) {
    message.textContent = text;
    message.classList.toggle("failed", isFailure);
  }

  /**
   * The element calls this after each claim, so that she starts from the last holder's text.
   * @type {(id: string, signal: AbortSignal) => Promise<number>}
   */
  async function load(id, signal) {
    const { text, revision } = await request("GET", `/articles/${id}`, undefined, signal);
    textarea.value = text;
    storedText = textarea.value;
    report("");
    byline.setUnsaved(id, false);
    return revision;
  }

  async function save() {
    const [id, text] = [lock.getAttribute("article"), textarea.value];
    report("Saving…");
    const result = await byline.save(id, async ({ revision, form, sequence, signal }) => {
      const saved = await request("PUT", `/articles/${id}`, { text, revision, form, sequence }, signal);
      return saved.revision;
    });
    if (id !== lock.getAttribute("article")) return;
    if (result.isDone) storedText = text;
    report(result.isDone ? "Saved." : result.text, !result.isDone);
  }

  /** @param {Article} article with an empty id to close the form */
  async function open({ id, headline }) {
    if (id === lock.getAttribute("article")) return textarea.focus();
    if (isUnsaved()) await save();
    if (isUnsaved() && !confirm("Your changes are not saved. Discard them?")) return;
    textarea.value = "";
    storedText = "";
    report("");
    heading.textContent = headline;
    lock.setAttribute("headline", headline);
    lock.setAttribute("article", id);
    page.hidden = !id;
    page.scrollIntoView({ block: "nearest" });
    // Once the article is hers, the element puts the cursor into the text, unless the focus is elsewhere.
    /** @type {HTMLElement | null} */ (document.querySelector(".edit:focus"))?.blur();
  }

  lock.load = load;
  saveButton.onclick = save;
  closeButton.onclick = () => open({ id: "", headline: "" });
  textarea.oninput = () => report("");
  addEventListener("beforeunload", (event) => isUnsaved() && event.preventDefault());
  return { open, save };
}
