// What the board's buttons and dialogs send, and what the page shows of the daemon's answers.

import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import { ada, board, grace, load, local, lock } from "./support.mjs";

/** The parts of a DOM element that the dialogs and the message at the bottom of the page use. */
class Element extends EventTarget {
  children = [];
  dataset = {};
  textContent = "";
  isOpen = false;
  setAttribute(name, value) { this[name] = value; }
  append(...children) { this.children.push(...children); }
  replaceChildren(...children) { this.children = children; }
  showModal() { this.isOpen = true; }
  close() { this.isOpen = false; }
  querySelector() { return null; }
  focus() {}
  scrollIntoView() {}
}

let elements = {};
/** The values of the open dialog's fields. */
let typed = {};
let timers = [];

globalThis.document = {
  body: new Element(),
  createElement: () => new Element(),
  getElementById: (id) => (elements[id] ??= new Element()),
  querySelector: () => null,
  querySelectorAll: () => [],
};
globalThis.FormData = function () { return Object.entries(typed); };

const { Acts, openNewStory } = await load(["acts.js", "new-story.js"]);

globalThis.setTimeout = (run) => timers.push(run);
globalThis.clearTimeout = () => {};
beforeEach(() => { [elements, typed, timers] = [{}, {}, []]; });

const nextTurn = () => new Promise((resolve) => setImmediate(resolve));
const dialog = () => document.body.children.at(-1);
const problem = () => dialog().children[0].children.find(({ role }) => role === "alert").textContent;
const perform = (verb, held) =>
  new Acts(() => board({ locks: [held] }), () => {}).perform(verb, { article: held.article, name: held.article, lock: held });

/** Fills in the open dialog, and presses its main button. */
function submit(values = {}) {
  typed = values;
  dialog().children[0].dispatchEvent(new Event("submit"));
}

/** Answers every request that `work` sends in the same way, and returns their paths and bodies. */
async function requestsOf(work, answer = { outcome: "granted", editorText: "Done." }, status = 200) {
  const requests = [];
  globalThis.fetch = async (path, { body }) => {
    requests.push([path, JSON.parse(body)]);
    return { ok: status === 200, status, json: async () => answer };
  };
  work();
  await nextTurn();
  return requests;
}

/** The message that is still shown after the page's timers have run. */
function lastingMessage() {
  for (const run of timers.splice(0)) run();
  return elements.toast.hidden ? null : elements.outcome.textContent;
}

test("Confirm does not make a lock last, and Claim does", async () => {
  perform("confirm", lock("budget", ada, { state: "unverified" }));
  assert.deepEqual(await requestsOf(submit), [["/v1/locks/budget/claim", { untilOpened: true }]]);
  assert.deepEqual(await requestsOf(() => perform("claim", lock("budget", ada))), [["/v1/locks/budget/claim", {}]]);
});

test("Ask and Wait leave the lock's lifetime to the daemon", async () => {
  assert.deepEqual(await requestsOf(() => perform("wait", lock("budget", grace))), [["/v1/locks/budget/wait", {}]]);
  perform("ask", lock("budget", grace));
  assert.deepEqual(await requestsOf(() => submit({ seconds: "120" })), [["/v1/locks/budget/ask", { seconds: 120 }]]);
});

test("one dialog confirms a take-over, also of unsaved changes", async () => {
  perform("take", lock("budget", grace, { state: "orphaned", changes: { state: "unsaved" } }));
  assert.deepEqual(await requestsOf(submit), [["/v1/locks/budget/take", { from: "Grace", confirmed: true, offline: false }]]);
  assert.equal(dialog().isOpen, false);
});

test("New story reserves a name that was released an hour ago, with its note", async () => {
  openNewStory(() => board({ past: new Map([["weather", { by: grace, at: local("14:00") }]]) }), () => {});
  assert.deepEqual(
    await requestsOf(() => submit({ name: "weather", note: "by six" })),
    [["/v1/locks/weather/claim", { note: "by six", reserve: true }]]);
});

const reservationChanges = {
  Reserve: () => perform("reserve", lock("derby", ada)),
  Release: () => perform("release", lock("derby", ada, { lasting: true, reserved: true })),
  "New story"() {
    openNewStory(board, () => {});
    submit({ name: "derby" });
  },
};

for (const [name, work] of Object.entries(reservationChanges)) {
  test(`after ${name}, a warning stays on the page, and a plain success does not`, async () => {
    const answer = { outcome: "granted", text: "done", editorText: "Done." };
    await requestsOf(work, answer);
    assert.deepEqual([elements.outcome.textContent, lastingMessage()], ["Done.", null]);
    await requestsOf(work, { ...answer, warning: "nobody knows", editorText: "Done. No colleague knows of this yet." });
    assert.equal(lastingMessage(), "Done. No colleague knows of this yet.");
  });
}

test("the error about a reservation on a full disk stays on the page or in the dialog", async () => {
  const error = { error: "failed", detail: "disk full", editorText: "The reservation lasts only until a restart." };
  await requestsOf(reservationChanges.Reserve, error, 500);
  assert.equal(lastingMessage(), error.editorText);
  await requestsOf(reservationChanges["New story"], error, 500);
  assert.deepEqual([dialog().isOpen, problem()], [true, error.editorText]);
});
