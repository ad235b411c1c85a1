// Runs recipes of ReduxApps.md, with the real Redux and a newsroom in memory.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { afterEach, test } from "node:test";
import { emitAction, events } from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { endAll, eventually, openStore } from "./support.mjs";

afterEach(endAll);

const manual = readFileSync(new URL("../../../../Sources/Documentation/integrator/ReduxApps.md", import.meta.url), "utf8");

/** Runs the example that has this word, with the given global names. */
function runRecipe(word, scope) {
  const [, code] = [...manual.matchAll(/^```js\n(.*?)^```/gms)].find((example) => example[1].includes(word));
  new Function(...Object.keys(scope), code)(...Object.values(scope));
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
