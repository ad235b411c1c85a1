// The example CMS's running order, with a server and a newsroom in memory.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { followOrder, order } from "../../../Sources/Web/example/order.js";
import { createTestNewsroom } from "../../../Sources/Web/redux/testing.js";
import { endAll, eventually, openStore } from "./support.mjs";

afterEach(endAll);

test("a page gets a move whose announcement was lost within a minute", async (context) => {
  const store = await openStore(createTestNewsroom().join("Grace"), { order });
  let stored = { revision: 1, articles: [{ id: "budget" }, { id: "mayor" }] };
  context.mock.method(globalThis, "fetch", async () => new Response(JSON.stringify(stored)));
  const { mock: intervals } = context.mock.method(globalThis, "setInterval", () => {});
  followOrder(store.byline, store);
  await eventually("the order is loaded", () => store.getState().order.revision === 1);

  stored = { revision: 2, articles: [{ id: "mayor" }, { id: "budget" }] };
  assert.deepEqual(intervals.calls.map((call) => call.arguments[1]), [60_000]);
  await intervals.calls[0].arguments[0]();
  assert.deepEqual(store.getState().order, stored);
});
