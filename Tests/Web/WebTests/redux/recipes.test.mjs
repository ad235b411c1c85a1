// Runs recipes of ReduxApps.md, Forms.md and Merging.md, with the real Redux and a newsroom in memory.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { afterEach, test } from "node:test";
import { emitAction, events } from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { endAll, eventually, openStore } from "./support.mjs";

afterEach(endAll);

const manual = ["ReduxApps", "Forms", "Merging"]
  .map((page) => readFileSync(new URL(`../../../../Sources/Documentation/integrator/${page}.md`, import.meta.url), "utf8")).join("");

/** Runs the example that has this word, with the given global names. Returns the value of the expression `result`. */
function runRecipe(word, scope, result) {
  const [, code] = [...manual.matchAll(/^```js\n(.*?)^```/gms)].find((example) => example[1].includes(word));
  return new Function(...Object.keys(scope), `${code}; return ${result};`)(...Object.values(scope));
}

test("a field's text is emitted after a pause and when she leaves it, and not for each key", async () => {
  const newsroom = createTestNewsroom();
  const notes = (texts = [], { type, payload }) => (type === "cms/noteSet" ? [...texts, payload] : texts);
  const [store, grace] = [await openStore(newsroom.join("Ada")), await openStore(newsroom.join("Grace"), { notes })];
  const textarea = { value: "" };
  const timers = new Set();
  const setTimeout = (run) => {
    const timer = { run };
    timers.add(timer);
    return timer;
  };
  runRecipe("cms/noteSet", { emitAction, store, textarea, setTimeout, clearTimeout: (timer) => timers.delete(timer) });
  const type = (keys) => [...keys].forEach((key) => {
    textarea.value += key;
    textarea.oninput();
  });

  type("Call the");
  timers.forEach(({ run }) => run());
  type(" mayor");
  textarea.onchange();
  await eventually("Grace has the whole text", () => grace.getState().notes.includes("Call the mayor"));
  assert.deepEqual([grace.getState().notes, timers.size], [["Call the", "Call the mayor"], 0]);
});

test("a loss that the daemon repeats after a reload is shown once", () => {
  const kept = new Map();
  const sessionStorage = { getItem: (key) => kept.get(key) ?? null, setItem: (key, value) => kept.set(key, value) };
  const warnings = [];
  function openPage(...losses) {
    const startListening = ({ matcher, effect }) => losses.map((loss) => events.articleLost(loss)).filter(matcher).forEach(effect);
    runRecipe("articleLost", { events, sessionStorage, listener: { startListening }, warn: (text) => warnings.push(text) });
  }
  const [budget, mayor] = [{ notice: "1-a", text: "you lost budget" }, { notice: "2-a", text: "you lost mayor" }];
  openPage(budget);
  openPage(budget, mayor);
  assert.deepEqual(warnings, [budget.text, mayor.text]);
});

/** Opens the recipe's form in a store whose CMS has `text`. */
async function openReduxForm(text) {
  const form = (fields = {}, { type, payload }) =>
    ({ "form/replaced": payload, "form/edited": { ...fields, ...payload }, loggedOut: {} }[type] ?? fields);
  const store = await openStore(createTestNewsroom().join("Ada"), { form });
  const server = { stored: { text, revision: 1 } };
  const cms = {
    merge: runRecipe("function merge", {}, "merge"),
    load: async () => server.stored,
    async save(_, text, { revision }) {
      assert.equal(revision, String(server.stored.revision));
      return server.stored = { text, revision: server.stored.revision + 1 };
    },
  };
  const recipe = runRecipe("form/replaced", { byline: store.byline, store, cms, user: 1 }, "{ article, edit }");
  await eventually("the form is loaded", () => recipe.article.getSnapshot().mayType);
  return { ...recipe, store, server };
}

test("a form in Redux gets the loaded text, and an import that the manual's rule has merged", async () => {
  const { article, edit, store, server } = await openReduxForm({ title: "A", tags: ["old", "kept", "gone"] });
  assert.deepEqual([store.getState().form, article.getSnapshot().isUnsaved], [server.stored.text, false]);
  edit({ tags: ["kept", "gone", "mine"] });
  server.stored = { text: { title: "Imported", tags: ["old", "kept", "theirs"] }, revision: 2 };
  await article.save();
  const merged = { title: "Imported", tags: ["kept", "theirs", "mine"] };
  assert.deepEqual([store.getState().form, article.getSnapshot().needsReview], [merged, true]);
  await article.save();
  assert.deepEqual(server.stored.text, merged);
  article.close();
});

test("a store that is reset at a logout saves the user's changes, and no empty article", async () => {
  const { article, edit, store, server } = await openReduxForm({ title: "A", body: "B" });
  edit({ body: "Mine" });
  store.dispatch({ type: "loggedOut" });
  article.close();
  await eventually("the pending autosave has run", () => server.stored.revision === 2);
  assert.deepEqual(server.stored.text, { title: "A", body: "Mine" });
});

test("the manual's rule keeps a caption from a colleague's picture", async () => {
  const { article, edit, server } = await openReduxForm({ picture: "a.jpg", caption: "" });
  edit({ caption: "The mayor" });
  server.stored = { text: { picture: "b.jpg", caption: "" }, revision: 2 };
  await article.save();
  await article.press("load");
  assert.deepEqual([article.getSnapshot().text, article.getSnapshot().draft.text.caption], [server.stored.text, "The mayor"]);
  article.close();
});

test("the router's guard saves, and asks only if it cannot or must not", async () => {
  const { article, edit, server } = await openReduxForm({ title: "A", body: "B" });
  let questions = 0;
  const mayLeave = runRecipe("function mayLeave", { confirm: () => ++questions < 0 }, "mayLeave");
  const leave = () => mayLeave({ ...article.getSnapshot(), save: article.save });
  edit({ body: "One" });
  assert.deepEqual([await leave(), server.stored.text.body, questions], [true, "One", 0]);
  edit({ body: "Two" });
  server.stored = { text: { title: "Imported", body: "One" }, revision: 3 };
  assert.deepEqual([await leave(), await leave(), server.stored.text.body, questions], [false, false, "One", 2]);
  article.close();
});
