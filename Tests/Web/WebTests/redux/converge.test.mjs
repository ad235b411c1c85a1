// `converge`: one state for all, whatever the order in which actions come.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { converge, emitAction } from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { endAll, eventually, openStore } from "./support.mjs";

afterEach(endAll);

/** Numbers that a seed gives (mulberry32). */
function random(seed) {
  let state = seed;
  return (limit) => {
    state = state + 0x6d2b79f5 | 0;
    let mixed = Math.imul(state ^ state >>> 15, 1 | state);
    mixed = mixed + Math.imul(mixed ^ mixed >>> 7, 61 | mixed) ^ mixed;
    return ((mixed ^ mixed >>> 14) >>> 0) % limit;
  };
}

/** Its order matters: each action says what the one before it was. */
const story = (state = "", action) => (action.type === "story/told" ? `${state.slice(-40)}(${action.payload})` : state);

const start = Date.parse("2026-01-01T00:00:00Z");

function emission(author, number, stamp, at = start + stamp) {
  return { type: "story/told", payload: `${author}${number}`, meta: { byline: {
    id: `${stamp}-${author}`, stamp, by: { member: author }, at: new Date(at).toISOString(), window: false } } };
}

/** Some authors' actions, whose stamps rise; those of two authors may be equal. */
function draw(pick) {
  return Array.from({ length: 1 + pick(4) }, (_, author) => {
    let stamp = pick(5);
    return Array.from({ length: pick(12) }, (_, number) => emission("abcd"[author], number, stamp += 1 + pick(4)));
  });
}

/** One of the orders in which they may come: each author's own stays. */
function interleave(authors, pick) {
  const rest = authors.map((actions) => [...actions]).filter((actions) => actions.length);
  const all = [];
  while (rest.length) {
    const place = pick(rest.length);
    all.push(rest[place].shift());
    if (rest[place].length === 0) rest.splice(place, 1);
  }
  return all;
}

test("every interleaving leads to the same state, for a reducer that does not commute", () => {
  const reducer = converge(story);
  let different = 0;
  for (let seed = 1; seed <= 400; seed += 1) {
    const pick = random(seed);
    const authors = draw(pick);
    const orders = Array.from({ length: 4 }, () => interleave(authors, pick));
    const states = orders.map((order) => order.reduce((state, action) => reducer(state, action), undefined));
    for (const state of states) assert.deepEqual(state, states[0], `seed ${seed}`);
    const plain = new Set(orders.map((order) => order.reduce(story, undefined)));
    if (plain.size > 1) different += 1;
  }
  assert.ok(different > 200, "most of these orders matter to the reducer alone");
});

test("an action that comes twice counts once, and what nobody emitted counts nothing", () => {
  const reducer = converge(story);
  const [first, second] = [emission("a", 1, 3), emission("b", 1, 5)];
  const state = [first, second].reduce(reducer, undefined);
  for (const action of [first, second, { type: "story/told", payload: "local" }]) {
    assert.equal(reducer(state, action), state);
  }
});

test("what is beyond every window is kept no longer, and still counts", () => {
  const reducer = converge((state = 0, action) => (action.type === "story/told" ? state + 1 : state));
  const hour = 3600 * 1000;
  let state;
  for (let number = 0; number < 200; number += 1) {
    state = reducer(state, emission("a", number, number + 1, start + number * hour));
  }
  assert.equal(state.present, 200);
  assert.ok(state.log.length <= 26, `${state.log.length}`);
  assert.equal(reducer(state, emission("b", 0, 199, start + 199 * hour)).present, 201);
});

test("after a cut the stores of both sides are equal", async () => {
  const newsroom = createTestNewsroom();
  const members = ["Ada", "Grace", "Linus"].map((editor) => newsroom.join(editor));
  const stores = await Promise.all(members.map((member) => openStore(member, { story: converge(story) })));
  const tell = emitAction((payload) => ({ type: "story/told", payload }));
  for (let round = 0; round < 4; round += 1) {
    members[round % 3].cut();
    await Promise.all(stores.map((store, index) => store.dispatch(tell(`${index}${round}`))));
    const seen = new Set(stores.map((store) => store.getState().story.present));
    assert.ok(seen.size > 1, "during the cut they differ");
    members[round % 3].heal();
    await eventually("all are equal", () =>
      new Set(stores.map((store) => store.getState().story.present)).size === 1
      && stores.every((store) => store.getState().story.log.length === 3 * (round + 1)));
  }
});
