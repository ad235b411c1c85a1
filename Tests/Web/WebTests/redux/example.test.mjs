// The example CMS's list, with a server and a newsroom in memory.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { setUpList } from "../../../../Sources/Web/example/list.js";
import { followOrder, order } from "../../../../Sources/Web/example/order.js";
import { events } from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { snapshots } from "../../../Support/Situations/snapshots.mjs";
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

test("a page whose daemon is out of touch with the newsroom says so, and lists nobody as here", async (context) => {
  const store = await openStore(createTestNewsroom().join("Grace"), { order });
  const elements = {};
  const element = () => ({ focus() {}, replaceChildren(...all) { this.children = all; } });
  globalThis.document = {
    querySelector: (selector) => (elements[selector] ??= element()),
    createElement: () => ({ classList: { toggle() {} } }),
  };
  context.after(() => delete globalThis.document);
  setUpList(store.byline, store, store.byline.drafts(1), () => {});
  function shown(situation) {
    store.dispatch(events.synced(snapshots[situation]));
    return [elements["#status"].textContent, elements["#cause"].textContent, elements["#people"].children.length];
  }
  const offline = ["offline", "You are offline, so a colleague may be editing too.", 0];
  assert.deepEqual([shown("cutOff"), shown("minority")], [offline, offline]);
  const removal = "This machine is no longer in the newsroom. Ask for a new invitation.";
  assert.deepEqual(shown("removed"), ["removed", removal, 0]);
  assert.deepEqual(shown("firstIn"), ["live", null, 1]);
});
