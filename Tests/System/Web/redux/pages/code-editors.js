// A CMS whose form has Ace, two generations of CodeMirror 6, and a widget that keeps its text outside the page.
/* global ace, CM6, WagtailHtmlEditor */

import { createByline } from "./byline-redux.js";

const find = (selector) => document.querySelector(selector);
const byline = createByline({
  url: "http://127.0.0.1:7948", token: new URLSearchParams(location.search).get("token"), onYield: () => save(),
});

const aceEditor = ace.edit("ace");
const views = [
  new CM6.EditorView({ parent: find("#older"), extensions: CM6.basicSetup }),
  WagtailHtmlEditor.initEditor(find("#newer textarea")).view,
];
let unreadable = "";
find("#unreadable").onkeydown = ({ key }) => {
  if (key === "Backspace") unreadable = unreadable.slice(1);
};

const app = globalThis.app = {
  byline, loads: 0, saves: 0,
  /** A save calls this, and lasts until its result settles. */
  server: () => {},
  content: () => [aceEditor.getValue(), ...views.map(({ state }) => String(state.doc)), unreadable],
};

const save = () => byline.save("budget", () => app.server()).then(() => { app.saves += 1; });

find("form").onsubmit = (event) => {
  event.preventDefault();
  save();
};
// As in Wagtail, this runs before any listener in the form.
addEventListener("keydown", (event) => {
  if (!event.ctrlKey || event.key !== "s") return;
  event.preventDefault();
  find("form").requestSubmit();
}, true);

find("byline-lock").load = () => {
  // The editors draw only some of these lines.
  const text = Array.from({ length: 2000 }, (_, line) => `Line ${line}`).join("\n");
  aceEditor.setValue(text, -1);
  for (const view of views) view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text } });
  unreadable = text;
  byline.setUnsaved("budget", false);
  app.loads += 1;
};

byline.createStore();
byline.defineElements();
byline.start();
