// The example CMS's list, with a server and a newsroom in memory.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { setUpList } from "../../../Sources/Web/example/list.js";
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

test("while its daemon is cut off, the page says that it is offline, and lists nobody as here", async (context) => {
  const store = await openStore(createTestNewsroom().join("Grace"), { order });
  const elements = {};
  const element = () => ({ focus() {}, replaceChildren(...all) { this.children = all; } });
  globalThis.document = {
    querySelector: (selector) => (elements[selector] ??= element()),
    createElement: () => ({ classList: { toggle() {} } }),
  };
  context.after(() => delete globalThis.document);
  setUpList(store.byline, store, () => {});
  function shown(cutOff) {
    store.dispatch({ type: "byline/refreshed", payload: { event: "refreshed", daemon: { cutOff } } });
    return [elements["#status"].textContent, elements["#people"].children.length];
  }
  assert.deepEqual([shown(true), shown(false)], [["offline", 0], ["live", 1]]);
});
