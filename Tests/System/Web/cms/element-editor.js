// Replaces the example CMS's editor.js with a form in <byline-lock>, which loads and saves by itself.

import { request } from "./api.js";

export const user = "editor";

const markup = `<h2></h2>
  <byline-lock inline><textarea aria-label="Text" rows="5" autofocus></textarea></byline-lock>
  <footer><button id="close">Close</button><p id="message" role="status"></p><button id="save">Save</button></footer>`;

export function setUpEditor(byline) {
  const page = document.querySelector("#page");
  page.innerHTML = markup;
  // The example's style shows Save only in this state.
  page.dataset.state = "editing";
  const [heading, lock, textarea, message, saveButton, closeButton] =
    ["h2", "byline-lock", "textarea", "#message", "#save", "#close"].map((part) => page.querySelector(part));
  let storedText = "";
  const isUnsaved = () => textarea.value !== storedText;

  const report = (text) => { message.textContent = text; };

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
    report(result.isDone ? "Saved." : result.text);
  }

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
    document.querySelector(".edit:focus")?.blur();
  }

  lock.load = load;
  saveButton.onclick = save;
  closeButton.onclick = () => open({ id: "", headline: "" });
  textarea.oninput = () => report("");
  addEventListener("beforeunload", (event) => isUnsaved() && event.preventDefault());
  return { open, save };
}
