// Runs recipes of ReduxApps.md and Forms.md, with the real Redux and a newsroom in memory.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { afterEach, test } from "node:test";
import { emitAction, events } from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { endAll, eventually, openStore } from "./support.mjs";

afterEach(endAll);

const manual = ["ReduxApps", "Forms"]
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

test("a form in Redux gets the loaded text, and an import that the manual's rule has merged", async () => {
  const form = (fields = {}, { type, payload }) => ({ "form/replaced": payload, "form/typed": { ...fields, ...payload } }[type] ?? fields);
  const store = await openStore(createTestNewsroom().join("Ada"), { form });
  let stored = { text: { title: "A", tags: ["old", "kept", "gone"] }, revision: 1 };
  const cms = {
    merge: runRecipe("function merge", {}, "merge"),
    load: async () => stored,
    async save(_, text, { revision }) {
      assert.equal(revision, String(stored.revision));
      return stored = { text, revision: stored.revision + 1 };
    },
  };
  const article = runRecipe("form/replaced", { byline: store.byline, store, cms, user: 1 }, "article");
  await eventually("the form is loaded", () => article.getSnapshot().mayType);
  assert.deepEqual([store.getState().form, article.getSnapshot().isUnsaved], [stored.text, false]);
  store.dispatch({ type: "form/typed", payload: { tags: ["kept", "gone", "mine"] } });
  stored = { text: { title: "Imported", tags: ["old", "kept", "theirs"] }, revision: 2 };
  await article.save();
  const merged = { title: "Imported", tags: ["kept", "theirs", "mine"] };
  assert.deepEqual([store.getState().form, article.getSnapshot().needsReview], [merged, true]);
  await article.save();
  assert.deepEqual(stored.text, merged);
  article.close();
});
