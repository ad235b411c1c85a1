// Runs the README's example, with the real Redux and React, and a newsroom in memory.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import * as library from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { needsReact, startReact } from "./react.mjs";
import { endAll, eventually, openStore, redux } from "./support.mjs";

const readme = readFileSync(new URL("../../../../README.md", import.meta.url), "utf8");
const example = readme.match(/^```jsx\n(.*?)^```/ms)[1].replace(/^import (.*) from "byline-redux.*"/gm, "const $1 = library");

const cms = (flagged = [], { type, payload }) => (type === "cms/flagged" ? [...flagged, payload] : flagged);

test("the README's example broadcasts an action, and opens an article", needsReact, async (context) => {
  context.after(endAll);
  const react = await startReact();
  const newsroom = createTestNewsroom();
  const grace = await openStore(newsroom.join("Grace"), { cms });
  const signIn = async () => ({ fetch: newsroom.join("Ada").fetch, locks: null });
  const createByline = (options) => {
    const byline = library.createByline(options);
    context.after(() => byline.stop());
    return byline;
  };
  const load = async () => ({ text: "First.", revision: 1 });
  const scope = { ...redux, cms, load, save: assert.fail, user: 1, library: { ...library, ...react, signIn, createByline } };
  const run = new Function(...Object.keys(scope), `return (async () => { ${example} return { store, Row, useForm }; })();`);
  const { store: ada, Row, useForm } = await run(...Object.values(scope));
  let shown;
  react.render(react.createElement(() => {
    shown = [Row({ id: "budget" }), useForm("budget").text];
    return null;
  }));
  await eventually("her row and her form have the article", () => `${shown}` === "You are editing,First.");

  for (const store of [ada, grace]) {
    const lock = () => store.getState().byline.locks.entities.budget;
    await eventually("the store has the action and the lock", () => store.getState().cms.length > 0 && lock());
    assert.deepEqual([store.getState().cms, lock().holder.editor], [["budget"], "Ada"]);
  }
});
