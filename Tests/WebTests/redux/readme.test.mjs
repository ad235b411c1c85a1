// Runs the README's example, with the real Redux and a newsroom in memory.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import * as library from "../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../Sources/Web/redux/testing.js";
import { endAll, eventually, openStore, redux } from "./support.mjs";

const readme = readFileSync(new URL("../../../README.md", import.meta.url), "utf8");
const example = readme.match(/^```js\n(.*?)^```/ms)[1].replace(/^import (.*) from "byline-redux"/, "const $1 = library");

const cms = (flagged = [], { type, payload }) => (type === "cms/flagged" ? [...flagged, payload] : flagged);

test("the README's example broadcasts an action and locks an article", async (context) => {
  context.after(endAll);
  const newsroom = createTestNewsroom();
  const grace = await openStore(newsroom.join("Grace"), { cms });
  const signIn = async () => ({ fetch: newsroom.join("Ada").fetch, locks: null });
  const createByline = (options) => {
    const byline = library.createByline(options);
    context.after(() => byline.stop());
    return byline;
  };
  const scope = { ...redux, cms, library: { ...library, signIn, createByline } };
  const run = new Function(...Object.keys(scope), `return (async () => { ${example} return store; })();`);
  const ada = await run(...Object.values(scope));

  for (const store of [ada, grace]) {
    const lock = () => store.getState().byline.locks.entities.budget;
    await eventually("the store has the action and the lock", () => store.getState().cms.length > 0 && lock());
    assert.deepEqual([store.getState().cms, lock().holder.editor], [["budget"], "Ada"]);
  }
});
