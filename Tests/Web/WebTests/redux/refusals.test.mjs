// The option `locking` never fails in silence: what is shared, what is dropped, and when the app is refused.

import assert from "node:assert/strict";
import { afterEach, beforeEach, mock, test } from "node:test";
import { createByline, emitAction, events, matchers, startEditingArticle }
  from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { breakable } from "./breakable.mjs";
import { locking, originalApp, startEditing, stopEditing } from "./original-app.mjs";
import { endAll, eventually, openStore, redux } from "./support.mjs";

let warnings, newsroom, ada, grace;

beforeEach(() => {
  warnings = [];
  mock.method(console, "warn", (text) => warnings.push(text));
  newsroom = createTestNewsroom({ grace: 20 });
  [ada, grace] = [newsroom.join("Ada"), newsroom.join("Grace")];
});

afterEach(() => {
  endAll();
  mock.restoreAll();
});

const data = (name, more = {}) => ({ article: "budget", user: { id: name, name, ...more } });
const sessionIn = (store) => store.getState().articlesInSession.budget;
const refusalsIn = (store) => store.dispatched.filter(({ type }) => type === locking.refused);
const lockIn = (store) => store.getState().byline.locks.entities.budget;
const isAway = (store) => eventually("it is away", () => store.getState().byline.connection.status === "away");

test("only the result of share leaves the page", async () => {
  const bodies = [];
  const fetch = (path, options) => bodies.push(options.body) && ada.fetch(path, options);
  const share = ({ payload: { article, user } }) => ({ article, user: { name: user.name } });
  const [hers, theirs] = [await originalApp({ fetch }, { locking: { ...locking, share } }), await originalApp(grace)];
  await hers.dispatch({ ...startEditing(data("ada", { access_token: "s3cret" })), extra: "s3cret" });
  await eventually("Grace has it", () => sessionIn(theirs));
  assert.deepEqual(sessionIn(theirs), { article: "budget", user: { name: "ada" } });
  assert.doesNotMatch(bodies.join(), /s3cret/);
  assert.deepEqual(warnings, []);
});

test("no detail costs the lock, and each loss of one gets a warning", async () => {
  const cyclic = data("ada");
  cyclic.user.self = cyclic;
  const deep = Array.from({ length: 40 }).reduce((inner) => [inner], 1);
  const fail = () => { throw new Error("no such field"); };
  for (const [payload, options, check] of [
    [data("ada"), { details: () => ({ title: "é".repeat(135) }) }, (lock) => lock.title === `${"é".repeat(126)}…`],
    [data("ada"), { details: () => ({ title: "📰".repeat(70) }) }, (lock) => lock.title === `${"📰".repeat(63)}…`],
    [data("ada"), { details: () => ({ title: "One\r\ntwo" }) }, (lock) => lock.title === "One two"],
    [data("ada"), { details: () => ({ desk: { id: 1 } }) }, (lock) => !lock.desk],
    [data("ada"), { details: () => ({ revision: "r".repeat(129) }) }, () => true],
    [data("ada"), { details: () => ({ note: cyclic }) }, () => true],
    [data("ada"), { details: fail }, (lock) => lock.context.payload.user.name === "ada"],
    [data("ada"), { share: fail }, (lock) => !lock.context.payload],
    [data("ada"), { share: () => ({ name: "ada" }) }, () => true],
    [data("ada", { bio: "\\ud83d📰📰".slice(0, -1) }), {}, (lock) => lock.context.payload.user.bio === "\\ud83d📰"],
    [cyclic, {}, (lock) => !lock.context.payload],
    [data("ada", { count: 1n }), {}, (lock) => !lock.context.payload],
    [data("ada", { deep }), {}, (lock) => !lock.context.payload],
  ]) {
    const hers = await originalApp(ada, { locking: { ...locking, ...options } });
    assert.equal((await hers.dispatch(startEditing(payload))).outcome, "held");
    assert.ok(check(lockIn(hers)), JSON.stringify(lockIn(hers)));
    assert.equal(sessionIn(hers).article, "budget");
    assert.equal(warnings.length, 1, `${check}`);
    await hers.dispatch(stopEditing(data("ada")));
    warnings.length = 0;
  }
});

test("a claim is repeated without the details that the daemon refuses", async () => {
  const fetch = (path, options) => (options.body?.includes("context")
    ? Response.json({ error: "tooLarge", detail: "the context is too large" }, { status: 413 }) : ada.fetch(path, options));
  const hers = await originalApp({ fetch }, { locking: { ...locking, details: () => ({ title: "Budget" }) } });
  assert.equal((await hers.dispatch(startEditing(data("ada")))).outcome, "held");
  assert.deepEqual([lockIn(hers).title, lockIn(hers).context], ["Budget", undefined]);
  assert.match(warnings.join(), /claimed without its context/);
});

test("an invalid id is a refusal with a warning", async () => {
  const hers = await originalApp(ada);
  for (const article of ["..", "📰".slice(0, 1)]) {
    assert.equal((await hers.dispatch(startEditing({ article }))).outcome, "failed");
    assert.equal(refusalsIn(hers).at(-1).payload.article, article);
    assert.match(warnings.at(-1), /is not a valid article id/);
  }
});

test("a start that is refused after the daemon comes back dispatches one refusal", async () => {
  const daemon = breakable(ada);
  const hers = await originalApp(daemon, { timeout: 50 });
  daemon.break();
  await isAway(hers);
  grace.claim("budget");
  assert.equal((await hers.dispatch(startEditing(data("ada")))).outcome, "failed");
  daemon.mend();
  await eventually("she is refused", () => hers.getState().lockedBy);
  grace.save("budget", 1);
  await eventually("more has happened", () => lockIn(hers).lastRevision);
  assert.deepEqual(refusalsIn(hers).map(({ payload }) => payload.user.name), ["Grace"]);
});

test("a tab that slept while a colleague took, saved and left the article is refused in her name", async () => {
  const daemon = breakable(ada);
  const hers = await originalApp(daemon);
  await hers.dispatch(startEditing(data("ada")));
  daemon.break();
  await eventually("Grace gets it", () => grace.claim("budget"));
  grace.release("budget", { revision: 2 });
  daemon.mend();
  await eventually("she is refused", () => hers.getState().lockedBy);
  assert.deepEqual(refusalsIn(hers).map(({ payload }) => payload.user.name), ["Grace"]);
  assert.equal(hers.byline.permit("budget"), null);
});

test("a release elsewhere is a refusal in nobody's name", async () => {
  const hers = await originalApp(ada);
  await hers.dispatch(startEditing(data("ada")));
  ada.release("budget");
  await eventually("she is refused", () => hers.getState().lockedBy);
  const [{ payload, meta }, ...more] = refusalsIn(hers);
  assert.deepEqual([payload.user.name, more], ["Nobody", []]);
  assert.match(meta.byline.text, /keep a copy/);
});

test("a loss is reported before the next start is granted", async () => {
  const hers = await originalApp(ada);
  await hers.dispatch(startEditing(data("ada")));
  ada.release("budget");
  await eventually("it is free", () => !lockIn(hers));
  await hers.dispatch(startEditing(data("ada")));
  await eventually("she has it again", () => sessionIn(hers));
  assert.deepEqual(refusalsIn(hers).map(({ payload }) => payload.user.name), ["Nobody"]);
  assert.equal(hers.dispatched.findLast(({ meta }) => meta?.byline).type, locking.start);
});

test("when a second login on one machine leaves, the first one's payload returns", async () => {
  const [first, second, theirs] = [await originalApp(ada), await originalApp(ada), await originalApp(grace)];
  await first.dispatch(startEditing(data("ada")));
  await second.dispatch(startEditing(data("intern")));
  await eventually("Grace sees the second", () => sessionIn(theirs)?.user.name === "intern");
  await second.dispatch(stopEditing(data("intern")));
  await eventually("Grace sees the first", () => sessionIn(theirs)?.user.name === "ada");
});

test("flat actions and a thunk's rejection arrive whole, and the daemon gets standard actions", async () => {
  const bodies = [];
  const fetch = (path, options) => bodies.push(options.body) && ada.fetch(path, options);
  const [hers, theirs] = [await openStore({ fetch }), await openStore(grace)];
  for (const action of [
    { type: "typed", id: 7, text: "a" },
    { type: "save/rejected", error: { message: "down" }, meta: { requestId: "r" } },
    { type: "failed", payload: 1, error: true },
  ]) {
    await hers.dispatch(emitAction(() => action)());
    assert.notEqual(typeof JSON.parse(bodies.at(-1)).error, "object");
    for (const store of [hers, theirs]) {
      await eventually("it arrives", () => store.dispatched.at(-1).type === action.type);
      const received = store.dispatched.at(-1);
      assert.deepEqual(received, { ...action, meta: { ...action.meta, byline: received.meta.byline } });
    }
  }
});

test("a colleague's extra fields cannot replace an action's type or author", async () => {
  const hers = await openStore(ada);
  grace.emit({ type: "noted", meta: { bylineFields: { type: "byline/synced", meta: { byline: {} } } } });
  await eventually("it arrives", () => hers.dispatched.at(-1).type === "noted");
  assert.equal(hers.dispatched.at(-1).meta.byline.by.editor, "Grace");
});

test("a cyclic action fails with its cause, and the next one is sent", async () => {
  const hers = await openStore(ada);
  const payload = {};
  payload.self = payload;
  const emit = emitAction((value) => ({ type: "noted", payload: value }));
  const [failure, next] = await Promise.all([payload, 1].map((value) => hers.dispatch(emit(value))));
  assert.ok(events.emitFailed.match(failure));
  assert.match(failure.payload.text, /cannot be written as JSON/);
  assert.equal(next.payload, 1);
});

test("a flat start arrives whole, and a lock without a start is flat too", async () => {
  const flat = { start: "open", stop: "close", article: ({ id }) => id, payload: (lock) => ({ id: lock.article }) };
  const [hers, theirs] = [await openStore(ada, {}, { locking: flat }), await openStore(grace, {}, { locking: flat })];
  await hers.dispatch({ type: "open", id: 7, name: "Ada" });
  await hers.dispatch({ type: "close", id: 7 });
  ada.claim("mayor");
  const seen = () => theirs.dispatched.filter(({ id }) => id).map(({ type, id, name }) => [type, id, name]);
  await eventually("all have come", () => seen().length === 3);
  assert.deepEqual(seen(), [["open", 7, "Ada"], ["close", 7, "Ada"], ["open", "mayor", undefined]]);
});

test("an emitting thunk keeps its creators", () => {
  const thunk = Object.assign(() => () => {}, { fulfilled: { type: "save/fulfilled" }, typePrefix: "save" });
  assert.equal(emitAction(thunk).fulfilled, thunk.fulfilled);
});

test("an emitting creator keeps a type and a matcher that are not enumerable", () => {
  const creator = Object.defineProperties(() => {}, { type: { value: "noted" }, match: { value: () => true } });
  const { type, match } = emitAction(creator);
  assert.deepEqual([type, match], ["noted", creator.match]);
});

test("a client refuses a second store until it is stopped", () => {
  const byline = createByline({ fetch: ada.fetch, locks: null });
  const create = () => redux.createStore(redux.combineReducers({ byline: byline.reducer }),
    redux.applyMiddleware(byline.middleware));
  create();
  assert.throws(create, /in another store already/);
  byline.stop();
  create();
});

test("with the manual's filter, tabs that mirror their actions count each once", async () => {
  const count = (state = 0, { type }) => state + Number(type === "counted");
  const tabs = [await openStore(ada, { count }), await openStore(ada, { count })];
  await tabs[0].dispatch(startEditingArticle("budget"));
  await tabs[0].dispatch(emitAction(() => ({ type: "counted" }))());
  tabs[0].dispatch({ type: "counted" });
  for (const action of tabs[0].dispatched) if (!matchers.isByline(action)) tabs[1].dispatch(action);
  await eventually("both have both", () => tabs.every((tab) => tab.getState().count === 2));
  assert.deepEqual(tabs[1].getState().byline.editing.ids, []);
});

test("permit gives the token at once, and only while this tab may save", async () => {
  const daemon = breakable(ada);
  const hers = await openStore(daemon);
  assert.equal(hers.byline.permit("budget"), null);
  const { lock } = await hers.dispatch(startEditingArticle("budget", { revision: 4 }));
  assert.deepEqual(hers.byline.permit("budget"), { token: lock.token, claim: lock.claim, revision: "4" });
  assert.equal((await openStore(ada)).byline.permit("budget"), null);
  daemon.break();
  await isAway(hers);
  assert.equal(hers.byline.permit("budget"), null);
  daemon.mend();
  await eventually("it is back", () => hers.byline.permit("budget"));
  ada.save("budget", 5);
  await eventually("her text is outdated", () => hers.getState().byline.editing.entities.budget.status === "stale");
  assert.equal(hers.byline.permit("budget"), null);
});
