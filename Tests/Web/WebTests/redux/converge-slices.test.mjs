// `converge` in an app: reducers that throw, typing, persisted slices, time travel, and slices that start late.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { converge, convergeOptimistically, emitAction, events, matchers, replayWindow }
  from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { breakable } from "./breakable.mjs";
import { endAll, eventually, openStore, redux } from "./support.mjs";

afterEach(endAll);

const list = (state = [], { type, payload }) => (type === "said" ? [...state, payload] : state);
const said = (payload) => ({ type: "said", payload });
const reduceAll = (reducer, actions, state) => actions.reduce((last, action) => reducer(last, action), state);
const persisted = (state) => JSON.parse(JSON.stringify(state));

function emitted(member, stamp, hours = 0, action = said(`${member}${stamp}`)) {
  const at = new Date(Date.parse("2026-01-02T09:00:00Z") + hours * 3600 * 1000).toISOString();
  return { ...action, meta: { byline: { id: `${stamp}-${member}`, stamp, by: { member }, at, window: false } } };
}

test("an action that throws is skipped with one warning, and tried again at each replay", (context) => {
  const warn = context.mock.method(console, "warn", () => {});
  const reducer = converge((node = { count: 0 }, { type }) => {
    if (type === "incremented") return { count: node.count + 1 };
    return { deleted: null, added: { count: 10 }, other: node, "byline/init": node }[type];
  });
  const [deleted, other, added, incremented] =
    ["deleted", "other", "added", "incremented"].map((type, index) => emitted("a", index + 1, 0, { type }));
  const state = reduceAll(reducer, [incremented, deleted, other]);
  assert.equal(state.present, null);
  assert.deepEqual(reducer(state, added).present, { count: 11 });
  assert.equal(warn.mock.callCount(), 1);
  assert.match(warn.mock.calls[0].arguments[0], /skips incremented \(4-a\).*TypeError/);
});

test("a reducer may change a payload, although the state that gets it is frozen", () => {
  const reducer = converge((tasks = [], { type, payload }) => {
    if (type !== "added") return tasks;
    // As in Redux Toolkit, a new item is the payload itself, and is frozen with the result.
    const [task] = payload.tasks;
    task.number = tasks.length + 1;
    return [...tasks, Object.freeze(task)];
  });
  const added = (member, stamp) => emitted(member, stamp, 0, { type: "added", payload: { tasks: [{ member }] } });
  for (const actions of [[added("a", 1), added("b", 2)], [added("b", 2), added("a", 1)]]) {
    const { present, log } = reduceAll(reducer, actions);
    assert.deepEqual(present, [{ member: "a", number: 1 }, { member: "b", number: 2 }]);
    assert.deepEqual(log, [added("a", 1), added("b", 2)]);
  }
});

test("the reducer's copy of an action keeps its cycles, functions, instances and unusual keys", () => {
  const payload = Object.assign(JSON.parse('{"__proto__": {"isAdmin": true}}'), {
    callback() {}, date: new Date(0), index: Object.create(null), items: [],
  });
  payload.items.push(payload);
  const action = { ...said(payload), meta: { byline: { local: true, sequence: 1 } } };
  const [copy] = convergeOptimistically(list)(undefined, action).present;
  assert.deepEqual(copy, payload);
  const shared = ["callback", "date", "index", "items", "__proto__"].filter((key) => copy[key] === payload[key]);
  assert.deepEqual(shared, ["callback", "date"]);
  assert.equal(copy.items[0], copy);
});

test("a clock that jumps two days ahead makes no action count twice", () => {
  const window = [emitted("a", 1), emitted("b", 2), emitted("b", 3, 48)];
  const state = persisted(reduceAll(converge(list), window));
  assert.equal(state.log.length, 1);
  assert.equal(reduceAll(converge(list), window, state), state);
});

test("an action from next year does not keep the log growing", () => {
  const actions = Array.from({ length: 100 }, (_, hours) => emitted("a", hours + 2, hours));
  const { present, log } = reduceAll(converge(list), [emitted("b", 1, 9000), ...actions]);
  assert.deepEqual([present.length, log.length], [101, 26]);
});

test("a slice that 0.15.0 persisted counts its folded actions once, and takes late ones", () => {
  const [friday, monday] = [emitted("a", 1), emitted("a", 9, 72)];
  const old = { present: ["a1", "a9"], base: ["a1"], log: [monday] };
  const state = persisted(reduceAll(converge(list), [friday, monday, emitted("b", 5, 71)], old));
  assert.deepEqual(reduceAll(converge(list), [friday, emitted("b", 10, 73)], state).present, ["a1", "b5", "a9", "b10"]);

  const unfolded = { present: ["a9"], base: [], log: [monday] };
  assert.deepEqual(converge(list)(unfolded, friday).present, ["a1", "a9"]);
});

test("each earlier state continues on its own, as time travel needs", () => {
  const reducer = converge(list);
  const states = [undefined];
  for (let stamp = 1; stamp <= 60; stamp += 1) states.push(reducer(states.at(-1), emitted("b", stamp, stamp)));
  for (let stamp = 60; stamp > 1; stamp -= 1) {
    const { present } = states[stamp];
    const late = reducer(states[stamp], emitted("a", stamp, stamp));
    assert.deepEqual(late.present, [...present.slice(0, -1), `a${stamp}`, `b${stamp}`]);
  }
});

test("a slightly late action replays only the end of a long log", () => {
  let calls = 0;
  const reducer = converge((count = 0) => { calls += 1; return count + 1; });
  const state = reduceAll(reducer, Array.from({ length: 3000 }, (_, stamp) => emitted("b", stamp + 1)));
  calls = 0;
  reduceAll(reducer, Array.from({ length: 100 }, (_, number) => emitted("a", 2901 + number)), state);
  assert.ok(calls < 6000, `${calls} calls`);
});

test("a slice that was persisted during a burst catches up on the next page", async () => {
  const reducer = converge(list);
  const during = persisted(reduceAll(reducer, [emitted("a", 2), { type: "byline/burstBegan" }, emitted("a", 1)]));
  assert.deepEqual(during.present, ["a2"]);
  const store = await openStore(createTestNewsroom().join("Ada"), { slice: (state = during, action) => reducer(state, action) });
  assert.deepEqual(store.getState().slice.present, ["a1", "a2"]);
});

test("a text field shows each key at once, and a key that fails is withdrawn", async () => {
  const member = createTestNewsroom().join("Ada");
  const fetch = async (path, options) =>
    (options.body?.includes("!") ? new Response("{}", { status: 413 }) : member.fetch(path, options));
  const text = (state = "at five", { type, payload }) => (type === "typed" ? payload : state);
  const store = await openStore({ fetch }, { field: convergeOptimistically(text), late: converge(text) }, { optimistic: true });
  const shown = () => store.getState().field.present;
  const type = (key, caret) =>
    store.dispatch(emitAction(() => ({ type: "typed", payload: shown().slice(0, caret) + key + shown().slice(caret) }))());
  [..."Bo !"].forEach(type);
  assert.deepEqual([shown(), store.getState().late.present], ["Bo !at five", "at five"]);
  await eventually("all is settled", () => !store.getState().field.unconfirmed);
  assert.equal(shown(), "Bo at five");
  assert.ok(store.dispatched.some(events.emitFailed.match));
  assert.deepEqual(store.getState().field, store.getState().late);
});

test("replayWindow fills a slice that was added late, and runs no other reducer or listener again", async () => {
  const newsroom = createTestNewsroom();
  const grace = newsroom.join("Grace");
  for (const word of ["one", "secret", "two"]) grace.emit(said(word));
  const store = await openStore(newsroom.join("Ada"), { list }, { accept: ({ payload }) => payload !== "secret" });
  const heard = [];
  store.byline.listen((action) => heard.push(action));
  store.replaceReducer(redux.combineReducers({ byline: store.byline.reducer, list, added: converge(list) }));
  assert.equal((await store.dispatch(replayWindow())).outcome, "replayed");
  assert.deepEqual([store.getState().added.present, store.getState().list], [["one", "two"], ["one", "two"]]);
  assert.deepEqual([heard, store.dispatched.filter(matchers.isEmitted).length], [[], 2]);
});

test("replayWindow says that the daemon is away, and follows when it is back", async () => {
  const member = createTestNewsroom().join("Ada");
  member.emit(said("one"));
  const [daemon, reducer] = [breakable(member), converge(list)];
  const store = await openStore(daemon, { slice: (state, action) => reducer(action.type === "logout" ? undefined : state, action) });
  daemon.break();
  store.dispatch({ type: "logout" });
  const answer = store.dispatch(replayWindow());
  store.byline.stop();
  assert.deepEqual([(await answer).outcome, store.getState().slice.present], ["failed", []]);
  daemon.mend();
  store.byline.start();
  await eventually("the slice is filled", () => store.getState().slice.present.length === 1);
});

test("replayWindow reports a refusal", async () => {
  const member = createTestNewsroom().join("Ada");
  const fetch = async (path, options) =>
    (path === "/v1/actions" ? new Response('{"detail": "not for pages"}', { status: 403 }) : member.fetch(path, options));
  const { outcome, text } = await (await openStore({ fetch })).dispatch(replayWindow());
  assert.deepEqual([outcome, text], ["refused", "not for pages"]);
});

test("an action that replayWindow confirms before the stream does counts once", async () => {
  const member = createTestNewsroom().join("Ada");
  let open;
  const gate = new Promise((resolve) => { open = resolve; });
  let isHeld = false;
  const fetch = async (path, options) => {
    const response = await member.fetch(path, options);
    const transform = async (chunk, stream) => stream.enqueue(isHeld ? await gate.then(() => chunk) : chunk);
    return path.includes("/events") ? new Response(response.body.pipeThrough(new TransformStream({ transform }))) : response;
  };
  const store = await openStore({ fetch }, { slice: convergeOptimistically(list) }, { optimistic: true });
  isHeld = true;
  await store.dispatch(emitAction(said)("one"));
  await store.dispatch(replayWindow());
  assert.deepEqual([store.getState().slice.present, store.getState().slice.log.length], [["one"], 1]);
  open();
  await eventually("the stream confirms it", () => store.dispatched.some(events.emitConfirmed.match));
  assert.deepEqual(store.getState().slice.present, ["one"]);
});

test("a Map or a Set arrives as {}, with one warning", async (context) => {
  const warn = context.mock.method(console, "warn", () => {});
  const store = await openStore(createTestNewsroom().join("Ada"), { list });
  const withJSON = Object.assign(new Set([1]), { toJSON: () => [1] });
  await store.dispatch(emitAction(said)(withJSON));
  assert.equal(warn.mock.callCount(), 0);
  for (const payload of [{ tags: [new Set([1])] }, new Map([[1, 2]])]) await store.dispatch(emitAction(said)(payload));
  assert.deepEqual(store.getState().list, [[1], { tags: [{}] }, {}]);
  assert.deepEqual(warn.mock.calls.map((call) => /said has a Map or a Set/.test(call.arguments[0])), [true]);
});
