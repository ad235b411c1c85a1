// A CMS's store, with the real Redux, in a newsroom in memory.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { createByline, emitAction, events, initialState, matchers, reducer, startEditingArticle, stopEditingArticle }
  from "../../../../Sources/Web/redux/byline-redux.js";
import { actionOfEvent } from "../../../../Sources/Web/redux/src/store/actions.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { endAll, eventually, openStore } from "./support.mjs";

afterEach(endAll);

const flagged = (id) => ({ type: "cms/flagged", payload: id });
const flags = (state = [], action) => (action.type === "cms/flagged" ? [...state, action.payload] : state);

async function twoStores(reducers, options) {
  const newsroom = createTestNewsroom();
  const [ada, grace] = [newsroom.join("Ada"), newsroom.join("Grace")];
  return { newsroom, ada, grace, one: await openStore(ada, reducers, options),
    other: await openStore(grace, reducers, options) };
}

test("an emitted action is dispatched in every store once, in its author's order", async () => {
  const { one, other, newsroom } = await twoStores({ flags });
  const flag = emitAction(flagged);
  const results = await Promise.all(["a", "b", "c"].map((id) => one.dispatch(flag(id))));
  assert.deepEqual(one.getState().flags, ["a", "b", "c"]);
  await eventually("the other has all", () => other.getState().flags.length === 3);
  assert.deepEqual(other.getState().flags, ["a", "b", "c"]);
  assert.ok(results.every(matchers.isOwn) && results.every(matchers.isEmitted));
  const heard = other.dispatched.filter(matchers.isEmitted);
  assert.ok(heard.every((action) => action.meta.byline.by.editor === "Ada" && !matchers.isOwn(action)));
  const late = await openStore(newsroom.join("Linus"), { flags });
  assert.deepEqual(late.getState().flags, ["a", "b", "c"], "whoever comes late is told the window");
  assert.ok(late.dispatched.filter(matchers.isEmitted).every(matchers.isFromWindow));
});

test("creators with a type, prepared ones and thunks emit, too", async () => {
  const { one, other } = await twoStores({ flags });
  // As RTK's createAction("cms/flagged", prepare) is.
  const prepared = Object.assign(
    (payload) => ({ type: "cms/flagged", payload, error: false, meta: { from: "test" } }),
    { type: "cms/flagged", match: (action) => action.type === "cms/flagged" });
  const flag = emitAction(prepared);
  assert.equal(flag.type, "cms/flagged");
  assert.equal(`${flag}`, "cms/flagged");
  assert.ok(flag.match(flag("a")));
  const told = await one.dispatch(flag("a"));
  assert.equal(told.meta.from, "test");
  const thunk = emitAction((id) => async (dispatch) => { await dispatch(flagged(`${id}1`)); dispatch(flagged(`${id}2`)); });
  one.dispatch(thunk("b"));
  await eventually("the other has all", () => other.getState().flags.length === 3);
  assert.deepEqual(other.getState().flags, ["a", "b1", "b2"]);
});

test("the loser of a race sees the lock in its store, and never a lock before the daemon said so", async () => {
  const { one, other } = await twoStores();
  const { isLocked, isMine, holderOf } = one.byline.selectors;
  const answers = [one, other].map((store) => store.dispatch(startEditingArticle("budget", { title: "Budget" })));
  assert.equal(holderOf(one.getState(), "budget"), undefined);
  const [first, second] = await Promise.all(answers);
  assert.deepEqual([first.outcome, second.outcome].sort(), ["held", "refused"]);
  const [winner, loser] = first.isDone ? [one, other] : [other, one];
  await eventually("the loser sees it", () => isLocked(loser.getState(), "budget"));
  await eventually("the winner has it", () => isMine(winner.getState(), "budget"));
  assert.ok(!isLocked(winner.getState(), "budget") && !isMine(loser.getState(), "budget"));
  assert.equal((await winner.dispatch(stopEditingArticle("budget"))).outcome, "released");
  await eventually("it is free for all", () => [one, other].every((store) =>
    store.getState().byline.locks.ids.length === 0));
});

test("a second tab does not release what the first has open", async () => {
  const newsroom = createTestNewsroom();
  const ada = newsroom.join("Ada");
  const [one, other] = [await openStore(ada), await openStore(ada)];
  for (const tab of [one, other]) assert.ok((await tab.dispatch(startEditingArticle("budget"))).isDone);
  await other.dispatch(stopEditingArticle("budget"));
  assert.ok(one.byline.selectors.isMine(one.getState(), "budget"));
  await one.dispatch(stopEditingArticle("budget"));
  await eventually("both know", () => !other.byline.selectors.holderOf(other.getState(), "budget"));
});

test("whoever loses an article has a notice of it, and who has it now", async () => {
  const { one, grace } = await twoStores();
  await one.dispatch(startEditingArticle("budget"));
  grace.take("budget");
  await eventually("Ada is told", () => one.getState().byline.notices.ids.length === 1);
  assert.equal(one.byline.selectors.holderOf(one.getState(), "budget").editor, "Grace");
  assert.ok(one.dispatched.some(events.articleLost.match));
  assert.ok(one.dispatched.filter(matchers.isAbout("budget")).length >= 2);
});

test("what is emitted while the daemon is away waits for it, in order", async () => {
  const member = createTestNewsroom().join("Ada");
  let isAway = false;
  const breaks = new Set();
  const fetch = (path, options) => {
    if (isAway) return Promise.reject(new TypeError("fetch failed"));
    const controller = new AbortController();
    breaks.add(controller);
    options.signal?.addEventListener("abort", () => controller.abort());
    return member.fetch(path, { ...options, signal: controller.signal });
  };
  const store = await openStore({ fetch }, { flags });
  await store.dispatch(emitAction(flagged)("a"));
  isAway = true;
  for (const one of breaks) one.abort(new TypeError("network error"));
  await eventually("it is away", () => store.getState().byline.connection.status === "away");
  const waiting = ["b", "c"].map((id) => store.dispatch(emitAction(flagged)(id)));
  isAway = false;
  await Promise.all(waiting);
  assert.deepEqual(store.getState().flags, ["a", "b", "c"]);
  assert.equal(store.dispatched.filter(events.synced.match).length, 1, "the stream went on where it was");
});

test("what the daemon refuses to emit is told by an action, and nothing is lost", async () => {
  const member = createTestNewsroom().join("Ada");
  const refusal = { error: "tooLarge", detail: "the action says 20000 bytes of JSON, and may say 16384" };
  const fetch = (path, options) => path.endsWith("/v1/actions") && options.body.includes("big")
    ? Promise.resolve(new Response(JSON.stringify(refusal), { status: 413 })) : member.fetch(path, options);
  const store = await openStore({ fetch }, { flags });
  const [failed, next] = await Promise.all(["big", "small"].map((id) => store.dispatch(emitAction(flagged)(id))));
  assert.ok(events.emitFailed.match(failed) && failed.error);
  assert.equal(failed.payload.text, refusal.detail);
  assert.deepEqual(failed.payload.action, flagged("big"));
  assert.equal(next.payload, "small");
});

test("nobody speaks into a store in the name of Redux", async () => {
  const { one, ada } = await twoStores({ flags });
  ada.emit({ type: "@@redux/INIT", payload: "x" });
  ada.emit(flagged("a"));
  await eventually("the flag has come", () => one.getState().flags.length === 1);
  assert.ok(!one.dispatched.some((action) => action.type.startsWith("@@")));
});

test("an unknown event of a newer daemon changes nothing that is known", () => {
  const state = reducer(initialState, { type: "byline/weather", payload: { event: "weather", text: "it rains" } });
  assert.deepEqual(state, initialState);
});

test("a question is open until it is answered, or its asker leaves", () => {
  const [me, grace] = [{ member: "a", self: true }, { member: "b", self: false }];
  const lock = (line) => ({ article: "budget", holder: me, state: "held", line });
  const asks = [{ who: grace, asks: true }];
  const fold = (state, event) => reducer(state, { type: `byline/${event.event}`, payload: event, meta: { at: 1000 } });
  const asked = fold(initialState, { event: "asked", article: "budget", by: grace, seconds: 60, lock: lock(asks) });
  assert.equal(Object.values(asked.questions.entities)[0].until, 61_000);
  const answered = fold(asked, { event: "line", article: "budget", line: [{ who: grace, asks: false }], lock: lock([]) });
  assert.deepEqual(answered.questions.ids, []);
  assert.equal(answered.line.entities.budget.waiters.length, 1);
  const gone = fold(asked, { event: "released", article: "budget" });
  assert.deepEqual([gone.questions.ids, gone.locks.ids], [[], []]);
});

test("a page without Redux has a store, too", async () => {
  const newsroom = createTestNewsroom();
  const [ada, grace] = [newsroom.join("Ada"), newsroom.join("Grace")];
  const byline = createByline({ fetch: ada.fetch, locks: null });
  const store = byline.createStore();
  let turns = 0;
  const end = store.subscribe(() => { turns += 1; });
  byline.start();
  grace.claim("budget");
  await eventually("the lock is there", () => byline.selectors.isLocked(store.getState(), "budget"));
  assert.ok(turns > 0);
  assert.deepEqual(byline.selectors.whoIsHere(store.getState()).map((one) => one.editor), ["Ada", "Grace"]);
  end();
  byline.stop();
});

test("whoever types in an open article is at work, and whoever only reads is not", async () => {
  const member = createTestNewsroom().join("Ada");
  const said = [];
  const fetch = (path, options) => {
    if (path.endsWith("/activity")) said.push(JSON.parse(options.body).state);
    return member.fetch(path, options);
  };
  const page = new EventTarget();
  const byline = createByline({ fetch, locks: null, page });
  const store = byline.createStore();
  byline.start();
  const type = () => page.dispatchEvent(new Event("keydown"));
  type();
  assert.ok((await store.dispatch(startEditingArticle("budget"))).isDone);
  assert.deepEqual(said, []);
  type();
  type();
  assert.deepEqual(said, ["active"], "it is said once a minute");
  byline.stop();
  type();
  assert.equal(said.length, 1);
});

test("an article may be called as what every object has", async () => {
  const { one, other } = await twoStores();
  const names = ["constructor", "toString", "__proto__"];
  for (const name of names) {
    assert.ok(!one.byline.selectors.isLocked(one.getState(), name));
    assert.equal(one.byline.selectors.holderOf(one.getState(), name), undefined);
    assert.ok((await one.dispatch(startEditingArticle(name))).isDone);
  }
  await eventually("all are locked", () => names.every((name) =>
    other.byline.selectors.isLocked(other.getState(), name)));
  assert.equal(other.getState().byline.locks.ids.length, 3);
  await one.dispatch(stopEditingArticle("constructor"));
  await eventually("one is free", () => other.getState().byline.locks.ids.length === 2);
});

test("a cache entry is told what happened while its data was loaded, and nothing once it is removed", async () => {
  const { one, ada } = await twoStores({ flags });
  const [loaded, removed] = [resolvers(), resolvers()];
  const applied = [];
  const done = one.byline.whileCached(
    { cacheDataLoaded: loaded.promise, cacheEntryRemoved: removed.promise },
    (action) => action.type === "cms/flagged", (action) => applied.push(action.payload));
  const emit = async (payload) => {
    ada.emit(flagged(payload));
    await eventually(`${payload} has come`, () => one.getState().flags.includes(payload));
  };
  await emit("early");
  assert.deepEqual(applied, []);
  loaded.resolve();
  await eventually("it is applied", () => applied.length === 1);
  await emit("late");
  removed.resolve();
  await done;
  await emit("too late");
  assert.deepEqual(applied, ["early", "late"]);
});

function resolvers() {
  const one = {};
  one.promise = new Promise((resolve) => { one.resolve = resolve; });
  return one;
}

test("the notice of an overlap has a creator, and leaves the lock with its holder", async () => {
  const { one } = await twoStores({});
  await one.dispatch(startEditingArticle("budget"));
  await eventually("the store has the lock", () => one.getState().byline.locks.ids.length === 1);
  const before = one.getState().byline;
  const lock = before.locks.entities.budget;
  const action = actionOfEvent({ event: "overlapped", text: "", article: "budget", notice: "7-grace", lock });
  assert.equal(events.overlapped.type, "byline/overlapped");
  assert.ok(events.overlapped.match(action));
  const after = reducer(before, action);
  assert.deepEqual(after.notices.ids, ["7-grace"]);
  assert.deepEqual(after.locks, before.locks);
});
