// TinyMCE on `byline.open`. The CMS is that of site.mjs.

import { setUpByline } from "./byline-redux.js";

const { token, id, user = "ada", forbidden, autosave } = Object.fromEntries(new URLSearchParams(location.search));
const refuse = () => { throw new DOMException("storage is forbidden", "SecurityError"); };
for (const name of forbidden?.split(",") ?? []) Object.defineProperty(window, name, { get: refuse });

async function request(init) {
  const response = await fetch(`http://127.0.0.1:9001/${id}`, { cache: "no-store", ...init });
  if (!response.ok) throw new Error("the CMS has a newer text");
  return response.json();
}

const byline = await setUpByline({ url: "http://127.0.0.1:7948", token });
const [editor] = await globalThis.tinymce.init({ selector: "#rich", license_key: "gpl", height: 250 });
const article = byline.open(id, {
  user, autosave: autosave && Number(autosave),
  load: (_, signal) => request({ signal }),
  save: async (_, text, { revision }) => (await request({ method: "POST", body: JSON.stringify({ text, revision }) })).revision,
});
let shown;
article.subscribe(({ text = "", generation, mayType }) => {
  if (generation !== shown) editor.setContent(text);
  shown = generation;
  editor.mode.set(mayType ? "design" : "readonly");
});
// Some editors report a click as a change.
editor.on("input change undo redo click", () => article.setText(editor.getContent()));
globalThis.app = { byline, article, words: () => editor.getContent({ format: "text" }) };
byline.drafts(user).subscribe((drafts) => { globalThis.app.drafts = drafts.map((draft) => draft.id); });
addEventListener("pageshow", ({ persisted }) => { globalThis.app.wasCached = persisted; });
