// Which step the set-up page shows during a join by six digits, with a stub of the page and of its server.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { load } from "./support.mjs";

/** An element that has a child for every selector. */
class Stub extends EventTarget {
  #parts = new Map();
  children = [];
  classList = { toggle() {}, contains: () => false };
  elements = { namedItem: (name) => this.querySelector(name) };
  hidden = true;
  value = "";

  querySelector(id) {
    if (!this.#parts.has(id)) this.#parts.set(id, Object.assign(new Stub(), { id }));
    return this.#parts.get(id);
  }

  querySelectorAll() { return this.children; }
  insertBefore(child) { this.children.push(child); }
  reportValidity() { return true; }
}
for (const name of ["append", "focus", "replaceChildren", "setAttribute", "toggleAttribute"]) Stub.prototype[name] = () => {};

const door = { newsroom: "The Daily Example", editor: "Ada", device: "desk", address: "192.168.1.20:7000" };
const element = (id) => document.querySelector(id);

/** The ids of the visible steps, and the title of the one that shows progress. */
const shown = () => document.forms.filter(({ hidden }) => !hidden)
  .map(({ id }) => (id === "starting" ? element("starting-title").textContent : id));

let timers = [];

/** Ends the page's pauses, and lets it act. */
async function advance() {
  for (const run of timers.splice(0)) run();
  await nextTurn();
}

/** Presses "Yes, join". Returns the server's answers by path, which the test may change. */
async function confirmDigits(confirmation) {
  const answers = {
    "/v1/setup": {}, "/v1/setup/account": { editor: "Noor" }, "/v1/setup/neighbours": [], "/v1/setup/doors": [door],
    "/v1/setup/unreached": [], "/v1/setup/visit/begin": { digits: "123 456", door }, "/v1/setup/visit/wait": {},
    "/v1/setup/visit/confirm": confirmation, "/v1/setup/visit/leave": {}, "/v1/setup/finish": { url: "/#code=1" },
  };
  const page = Object.assign(new Stub(), { hidden: false, documentElement: new Stub(), body: new Stub() });
  timers = [];
  Object.assign(globalThis, {
    window: globalThis, addEventListener() {}, removeEventListener() {},
    setTimeout: (run) => timers.push(run), setInterval() {},
    location: { hash: "", replace(url) { this.href = url; } },
    sessionStorage: { getItem: (key) => (key === "byline-token" ? "token" : null), setItem() {}, removeItem() {} },
    fetch: async (path) => ({ ok: true, json: async () => answers[path] }),
    document: Object.assign(page, {
      getElementById: element, createElement: () => new Stub(),
      forms: ["welcome", "pairing", "starting"].map((id) => page.querySelector(id)),
    }),
  });
  await load("setup.js");
  await advance();
  element("doors").children[0].dispatchEvent(new Event("click"));
  await nextTurn();
  assert.deepEqual(shown(), ["pairing"]);
  answers["/v1/setup"] = { isJoining: true };
  element("matched").onclick();
  await nextTurn();
  return answers;
}

test("after Yes, join, the page shows only that it is joining, and then opens the board", async () => {
  let confirm;
  const answers = await confirmDigits(new Promise((resolve) => { confirm = resolve; }));
  assert.deepEqual(shown(), ["Joining…"]);
  confirm({});
  for (let round = 0; round < 3; round += 1) {
    await advance();
    assert.deepEqual(shown(), ["Joining…"]);
  }
  answers["/v1/setup"] = { hasNewsroom: true };
  await advance();
  assert.deepEqual([shown(), location.href], [["Starting Byline…"], "/#code=1"]);
});

const problem = () => element("welcome").querySelector(".problem").textContent;

test("a join that fails brings the form back, with the reason", async () => {
  const answers = await confirmDigits({});
  answers["/v1/setup"] = { problem: { text: "Nobody answered." } };
  await advance();
  assert.deepEqual([shown(), problem()], [["welcome"], "Nobody answered."]);
});

test("a confirmation that fails brings the form back, with the reason", async () => {
  await confirmDigits({ failure: "late" });
  assert.deepEqual(shown(), ["welcome"]);
  assert.match(problem(), /^That took too long/);
});
