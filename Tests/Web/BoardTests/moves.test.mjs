import assert from "node:assert/strict";
import { test } from "node:test";
import { ada, board, grace, load } from "./support.mjs";

const { loadUninvited, moveCards, pageReducer } = await load(["moves.js", "state.js"]);

const stored = new Map();
globalThis.localStorage = { getItem: (key) => stored.get(key) ?? null, setItem: (key, text) => stored.set(key, text) };

const uninvited = { colleagues: ["desk", "laptop"].map((device) => ({ editor: "Grace", device })), guests: ["Mia"] };
const headlines = (fields) => moveCards(board({ dismissed: [], ...fields })).map(({ headline }) => headline);

test("a visible page asks once for those still to be invited, and keeps them until she dismisses the card", async () => {
  let requests = 0;
  globalThis.fetch = async () => new Response(JSON.stringify(++requests === 1 ? uninvited : { colleagues: [], guests: [] }));
  const show = (instance, hidden) => {
    globalThis.document = { hidden };
    return loadUninvited({ connection: { status: "live" }, daemon: { instance } }, () => {});
  };
  const reloaded = () => pageReducer(undefined, { type: "start" });

  await show(1, true);
  assert.equal(requests, 0);
  for (const instance of [1, 1, 2]) await show(instance, false);
  assert.equal(requests, 2);
  assert.deepEqual(reloaded().uninvited, uninvited);

  moveCards(board(reloaded()), () => {})[0].choices[0].run();
  assert.deepEqual(headlines(reloaded()), []);
});

test("the card leaves out who has joined since the move", () => {
  assert.match(headlines({ uninvited })[0], /: Grace on laptop and Mia \(guest\)\.$/);
  const members = [ada, grace, { ...grace, device: "laptop" }, { editor: "Mia", device: "desk", host: "Ada" }];
  assert.deepEqual(headlines({ uninvited, members }), []);
});

test("an announced move is mentioned until she dismisses the card", () => {
  const daemon = { warningDetails: [{ code: "moveAnnounced", editorText: "Ask a colleague." }] };
  assert.deepEqual(headlines({ daemon }), ["Ask a colleague."]);
  const dismissed = [];
  moveCards(board({ daemon, dismissed }), (_, key) => dismissed.push(key))[0].choices[0].run();
  assert.deepEqual(headlines({ daemon, dismissed }), []);
});
