// The options `locking` and `optimistic`.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { converge, createByline, emitAction, events } from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { locking, originalApp, startEditing, stopEditing } from "./original-app.mjs";
import { endAll, eventually, openStore } from "./support.mjs";
import { breakable } from "./breakable.mjs";

afterEach(endAll);

const data = (name, article = "budget") => ({ article, user: { id: name, name }, channel: { id: "news" } });
const editorIn = (store, article = "budget") => store.getState().articlesInSession[article]?.user.name;
const ownActions = (store) => store.dispatched.filter(({ type }) => !type.startsWith("byline/"))
  .map(({ type, payload }) => `${type} ${payload.user.name}`);

async function twoApps(options) {
  const newsroom = createTestNewsroom({ grace: 50 });
  const [ada, grace] = [newsroom.join("Ada"), newsroom.join("Grace")];
  return { newsroom, ada, grace, one: await originalApp(ada, options), other: await originalApp(grace, options) };
}

test("only a granted start reaches the stores, and the refused editor gets the holder's payload", async () => {
  const { one, other } = await twoApps();
  const start = startEditing(data("ada"));
  assert.ok((await one.dispatch(start)).isDone);
  assert.deepEqual(one.getState().articlesInSession.budget, start.payload);
  assert.equal((await other.dispatch(startEditing(data("grace")))).outcome, "refused");
  assert.deepEqual(other.getState().lockedBy, start.payload);
  await other.dispatch(stopEditing(data("grace")));
  await one.dispatch(stopEditing(data("ada")));
  await eventually("it is over in both stores", () => !editorIn(one) && !editorIn(other));
  assert.deepEqual(ownActions(one), ["START_EDITING_ARTICLE ada", "STOP_EDITING_ARTICLE ada"]);
  assert.deepEqual(ownActions(other), ["START_EDITING_ARTICLE ada", "ARTICLE_LOCKED ada", "STOP_EDITING_ARTICLE ada"]);
});

test("a take-over is a stop and a start, and a refusal for the loser", async () => {
  const { one, other, newsroom } = await twoApps();
  await one.dispatch(startEditing(data("ada")));
  newsroom.join("Linus").take("budget");
  await eventually("both know", () => editorIn(other) === "Linus" && one.getState().lockedBy);
  const seenByAll = ["START_EDITING_ARTICLE ada", "STOP_EDITING_ARTICLE ada", "START_EDITING_ARTICLE Linus"];
  assert.deepEqual(ownActions(other), seenByAll);
  assert.deepEqual(ownActions(one), [...seenByAll, "ARTICLE_LOCKED Linus"]);
});

test("a closed tab and an orphaned lock are stops", async () => {
  const { one, other, grace } = await twoApps();
  await one.dispatch(startEditing(data("ada")));
  one.byline.stop();
  await eventually("the tab's lock has ended", () => ownActions(other).length === 2 && !editorIn(other));
  // The machine of the holder crashes, and comes back.
  let state = "held";
  const fetch = async (...request) => {
    const response = await grace.fetch(...request);
    const rewrite = (text) => text.replaceAll('"state":"held"', `"state":"${state}"`);
    return new Response(response.body.pipeThrough(new TextDecoderStream())
      .pipeThrough(new TransformStream({ transform: (text, stream) => stream.enqueue(rewrite(text)) }))
      .pipeThrough(new TextEncoderStream()));
  };
  grace.claim("budget");
  const watcher = await originalApp({ fetch });
  for (const [next, editor] of [["orphaned", undefined], ["held", "Grace"]]) {
    state = next;
    grace.save("budget", next);
    await eventually(`the ${next} lock shows`, () => editorIn(watcher) === editor);
  }
});

test("a late store, and one that was reset, get a start for each lock", async () => {
  const { one, grace, newsroom } = await twoApps();
  await one.dispatch(startEditing(data("ada", 17)));
  grace.claim("mayor", { desk: "local" });
  const late = await originalApp(newsroom.join("Linus"));
  const expected = late.getState().articlesInSession;
  assert.deepEqual([expected[17].article, expected.mayor.user.name, expected.mayor.channel.name], [17, "Grace", "local"]);
  late.dispatch({ type: "LOGOUT" });
  late.byline.restart();
  assert.deepEqual(late.getState().articlesInSession, expected);
});

test("a broadcast start and a payload about another article take no effect", async () => {
  const { one, grace } = await twoApps();
  grace.emit({ type: locking.start, payload: data("nobody", "weather") });
  grace.claim("budget", { context: { type: locking.start, payload: data("nobody", "mayor") } });
  grace.claim("sports", { context: { type: locking.start } });
  await eventually("the locks have come", () => editorIn(one, "sports"));
  assert.deepEqual(Object.keys(one.getState().articlesInSession), ["budget", "sports"]);
  assert.equal(editorIn(one), "Grace");
});

test("a payload that is too large still gets its lock, with a warning", async () => {
  const { one, other } = await twoApps({ locking: { ...locking, payload: (lock) => data("unknown", lock.article) } });
  const { isDone, warning } = await one.dispatch(startEditing({ ...data("ada"), text: "x".repeat(2000) }));
  assert.ok(isDone);
  assert.match(warning, /limit is 1024/);
  await eventually("the other store has the app's fallback", () => editorIn(other) === "unknown");
});

test("an incomplete option is an error", () => {
  assert.throws(() => createByline({ locking: { start: "A", stop: "B" } }), /function article/);
});

test("an optimistic action applies at once while the daemon is down, and once in every store", async () => {
  const newsroom = createTestNewsroom();
  const ada = breakable(newsroom.join("Ada"));
  const typed = (state = "", action) => (action.type === "typed" ? state + action.payload : state);
  const reducers = { typed, ordered: converge(typed) };
  const [one, secondTab, other] = [
    await openStore(ada, reducers, { optimistic: ({ type }) => type === "typed" }),
    await openStore(ada, reducers, { optimistic: true }), await openStore(newsroom.join("Grace"), reducers),
  ];
  const type = emitAction((payload) => ({ type: "typed", payload }));
  ada.break();
  await eventually("the daemon is away", () => one.getState().byline.connection.status === "away");
  for (const letter of "abc") one.dispatch(type(letter));
  assert.equal(one.getState().typed, "abc");
  ada.mend();
  const stores = [one, secondTab, other];
  await eventually("all have it", () => stores.every((store) => store.getState().ordered.present === "abc"));
  assert.deepEqual(stores.map((store) => store.getState().typed), ["abc", "abc", "abc"]);
  assert.deepEqual(Object.keys(other.dispatched.find((action) => action.type === "typed").meta), ["byline"]);
});

test("an emitted action's promise settles when the client stops, and the action follows later", async () => {
  const seen = (state = false, action) => state || action.type === "flagged";
  const store = await openStore(createTestNewsroom().join("Ada"), { seen });
  store.byline.stop();
  const result = store.dispatch(emitAction(() => ({ type: "flagged" }))());
  assert.ok(events.emitDelayed.match(await result));
  store.byline.start();
  await eventually("it has come", () => store.getState().seen);
});
