// Starting, stopping and saving articles, in a newsroom in memory.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { createByline, startEditingArticle as start, stopEditingArticle as stop }
  from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { breakable } from "./breakable.mjs";
import { FakeLockManager } from "./fake-locks.mjs";
import { endAll, eventually, openStore, redux, timed } from "./support.mjs";

afterEach(endAll);

async function open(options, newsroomOptions) {
  const newsroom = createTestNewsroom(newsroomOptions);
  const [ada, grace] = [breakable(newsroom.join("Ada")), newsroom.join("Grace")];
  return { ada, grace, tab: await openStore(ada, {}, options) };
}

const isMine = (tab) => tab.byline.selectors.isMine(tab.getState(), "budget");
const statusIn = (tab) => tab.byline.selectors.editingOf(tab.getState(), "budget")?.status;
const lockIn = (tab) => tab.getState().byline.locks.entities.budget;
const mustNotRun = () => assert.fail("the save ran");

test("start, stop, start holds the article, and keeps the claim if it had one", async () => {
  const { tab } = await open();
  const remount = () => Promise.all([start("budget"), stop("budget"), start("budget")].map(tab.dispatch));
  assert.deepEqual((await remount()).map(({ outcome }) => outcome), ["held", "released", "held"]);
  assert.ok(isMine(tab));
  const { claim } = lockIn(tab);
  await Promise.all([stop("budget"), start("budget")].map(tab.dispatch));
  assert.equal(lockIn(tab).claim, claim);
  assert.deepEqual((await tab.dispatch(stop("budget"))).released, ["budget"]);
});

test("a start that is stopped at once claims nothing", async () => {
  const { tab, grace } = await open();
  const [started] = await Promise.all([start("budget"), stop("budget")].map(tab.dispatch));
  assert.equal(started.outcome, "left");
  assert.ok(grace.claim("budget"));
  assert.equal(statusIn(tab), undefined);
});

test("an article stays held until its last component stops", async () => {
  const { tab, grace } = await open();
  await tab.dispatch(start("budget"));
  await tab.dispatch(start("budget"));
  await tab.dispatch(stop("budget"));
  assert.ok(!grace.claim("budget"));
  await tab.dispatch(stop("budget"));
  assert.ok(grace.claim("budget"));
  assert.equal((await tab.dispatch(stop("budget"))).outcome, "free");
});

test("a refused or lost start needs no stop, and is not claimed later", async () => {
  const { tab, grace } = await open();
  grace.claim("budget");
  assert.equal((await tab.dispatch(start("budget"))).outcome, "refused");
  grace.release("budget");
  await tab.dispatch(start("budget"));
  grace.take("budget");
  grace.release("budget");
  await eventually("it is lost and free", () => statusIn(tab) === "lost" && !lockIn(tab));
  await tab.dispatch(start("budget"));
  await tab.dispatch(stop("budget"));
  assert.ok(grace.claim("budget"));
});

test("a start while the daemon is down fails in time, and is claimed when the daemon is back", timed, async () => {
  const { tab, ada } = await open({ timeout: 100 });
  ada.break();
  const { outcome, text } = await tab.dispatch(start("budget"));
  assert.equal(outcome, "failed");
  assert.match(text, /start bylined/);
  assert.equal((await tab.byline.save("budget", mustNotRun)).outcome, "failed");
  ada.mend();
  await eventually("it is held", () => isMine(tab));
});

test("a stopped client shows nothing as its own, and resumes its articles when it starts", async () => {
  const { tab, grace } = await open({}, { grace: 20 });
  await Promise.all([start("budget"), start("mayor")].map(tab.dispatch));
  tab.byline.stop();
  assert.ok(!isMine(tab));
  await eventually("Grace gets one", () => grace.claim("mayor"));
  grace.release("mayor");
  tab.byline.start();
  tab.byline.start();
  await eventually("the other is back", () => isMine(tab));
  await eventually("hers is lost", () => tab.getState().byline.editing.entities.mayor.status === "lost");
  assert.ok(grace.claim("mayor"));
});

test("a stop releases at once even if the client stops with it", async () => {
  const { tab, grace } = await open();
  await tab.dispatch(start("budget"));
  const stopped = tab.dispatch(stop("budget"));
  tab.byline.stop();
  assert.ok((await stopped).isDone);
  assert.ok(grace.claim("budget"));
});

test("saves run in turn, each from the last revision, and a stop waits for them", async () => {
  const { tab, grace } = await open();
  const { lock } = await tab.dispatch(start("budget", { revision: 1 }));
  const permits = [];
  const save = () => tab.byline.save("budget", async ({ token, claim, revision }) => {
    assert.ok(!grace.claim("budget"));
    permits.push([token, claim, revision]);
    return Number(revision) + 1;
  });
  const answers = await Promise.all([save(), save(), tab.dispatch(stop("budget"))]);
  assert.deepEqual(answers.map(({ outcome }) => outcome), ["saved", "saved", "released"]);
  assert.deepEqual(permits, [[lock.token, lock.claim, "1"], [lock.token, lock.claim, "2"]]);
  grace.claim("budget");
  await eventually("Grace has the last revision", () => lockIn(tab)?.lastRevision?.revision === "3");
});

test("a component that mounts again with its first revision can still save", async () => {
  const { tab } = await open();
  await tab.dispatch(start("budget", { revision: 1 }));
  await tab.byline.save("budget", () => 2);
  await Promise.all([stop("budget"), start("budget", { revision: 1 })].map(tab.dispatch));
  assert.equal((await tab.byline.save("budget", ({ revision }) => `after ${revision}`)).revision, "after 2");
});

test("a callback's error is the answer, and the next save works", async () => {
  const { tab } = await open();
  assert.equal((await tab.byline.save("budget", mustNotRun)).outcome, "notOpen");
  await tab.dispatch(start("budget", { revision: 1 }));
  const error = new Error("the CMS is down");
  const failed = await tab.byline.save("budget", () => { throw error; });
  assert.deepEqual([failed.isDone, failed.error], [false, error]);
  assert.equal((await tab.byline.save("budget", ({ revision }) => `after ${revision}`)).revision, "after 1");
});

test("a stop records its revision", async () => {
  const { tab } = await open();
  await tab.dispatch(start("budget"));
  await tab.dispatch(stop("budget", { revision: 7 }));
  assert.equal((await tab.dispatch(start("budget"))).lock.lastRevision.revision, "7");
});

test("an old tab cannot save, even after it starts again, until it names the last revision", async () => {
  const { tab: old, ada, grace } = await open();
  await old.dispatch(start("budget"));
  grace.take("budget");
  grace.release("budget", { revision: 42 });
  await (await openStore(ada)).dispatch(start("budget"));
  await eventually("the old tab sees the new lock", () => lockIn(old)?.lastRevision);
  assert.ok(!isMine(old));
  assert.match((await old.byline.save("budget", mustNotRun)).text, /reload/);
  await Promise.all([stop("budget"), start("budget")].map(old.dispatch));
  assert.deepEqual([statusIn(old), isMine(old)], ["stale", false]);
  assert.match((await old.byline.save("budget", mustNotRun)).text, /^Grace saved revision 42 .* reload/);
  await Promise.all([stop("budget"), start("budget", { revision: 42 })].map(old.dispatch));
  assert.ok(isMine(old));
  assert.ok((await old.byline.save("budget", () => 43)).isDone);
});

test("of two tabs with one article, the one that did not save is stale", async () => {
  const { tab, ada } = await open();
  const other = await openStore(ada);
  for (const one of [tab, other]) await one.dispatch(start("budget", { revision: 1 }));
  await other.byline.save("budget", () => 2);
  await eventually("the first is stale", () => statusIn(tab) === "stale");
  assert.deepEqual([isMine(tab), isMine(other)], [false, true]);
  assert.equal((await tab.byline.save("budget", mustNotRun)).outcome, "staleCopy");
});

test("a reset, rehydrated or preloaded state is replaced by the true one", async () => {
  const { tab, ada, grace } = await open();
  await tab.dispatch(start("budget"));
  const persisted = JSON.parse(JSON.stringify(tab.getState()));
  grace.take("budget");
  const byline = createByline({ fetch: ada.fetch, locks: null });
  const reduce = redux.combineReducers({ byline: byline.reducer });
  const root = (state, action) => (action.type === "replace" ? action.payload ?? reduce(undefined, action) : reduce(state, action));
  const store = { ...redux.createStore(root, persisted, redux.applyMiddleware(byline.middleware)), byline };
  try {
    byline.start();
    assert.ok(!isMine(store));
    await eventually("it is live", () => store.getState().byline.connection.status === "live");
    const expected = store.getState();
    for (const payload of [undefined, {}, persisted]) {
      store.dispatch({ type: "replace", payload });
      assert.deepEqual(store.getState(), expected);
    }
  } finally {
    byline.stop();
  }
});

test("a timeout has a text as its code", async () => {
  const byline = createByline({ fetch: () => new Promise(() => {}), locks: null, timeout: 20 });
  const store = byline.createStore();
  byline.start();
  await eventually("it is away", () => store.getState().byline.connection.status === "away");
  assert.equal(store.getState().byline.connection.code, "timeout");
  byline.stop();
});

test("a start without a usable id fails with a clear text", async () => {
  const { tab } = await open();
  for (const id of [undefined, "", {}]) assert.match((await tab.dispatch(start(id))).text, /must be a string or a number/);
});

test("typing sends one report, and a save during which the editor typed leaves the text unsaved", async () => {
  const member = createTestNewsroom().join("Ada");
  let reports = 0;
  const fetch = (path, options) => {
    if (path.endsWith("/changes")) reports += 1;
    return member.fetch(path, options);
  };
  const tab = await openStore({ fetch });
  const stateIn = () => tab.byline.selectors.changesOf(tab.getState(), "budget")?.state;
  await tab.dispatch(start("budget"));
  assert.equal(stateIn(), undefined);
  for (let key = 0; key < 100; key += 1) tab.byline.setUnsaved("budget");
  await eventually("it is unsaved", () => stateIn() === "unsaved");
  await tab.byline.save("budget", () => {
    tab.byline.setUnsaved("budget");
    return 1;
  });
  await eventually("the save is known", () => lockIn(tab).lastRevision);
  assert.equal(stateIn(), "unsaved");
  await tab.byline.save("budget", () => 2);
  await eventually("it is saved", () => stateIn() === "saved");
  assert.equal(reports, 1);
});

test("a yield stops the typing, and calls onYield only for unsaved changes", async () => {
  const requests = [];
  const onYield = ({ article, to }) => {
    requests.push([to.editor, isMine(tab), statusIn(tab)]);
    return tab.byline.save(article, () => 2);
  };
  const { tab, grace } = await open({ onYield });
  await tab.dispatch(start("budget"));
  tab.byline.setUnsaved("budget");
  grace.requestYield("budget");
  await eventually("it is saved", () => lockIn(tab).changes?.state === "saved");
  grace.requestYield("budget");
  grace.take("budget");
  await eventually("it is lost", () => statusIn(tab) === "lost");
  assert.deepEqual(requests, [["Grace", false, "yielding"]]);
  assert.ok((await tab.dispatch(start("budget", { undo: true }))).isDone);
  assert.equal(statusIn(tab), "stale", "Grace may have saved with a permit");
  await Promise.all([stop("budget"), start("budget", { revision: 2 })].map(tab.dispatch));
  assert.ok(isMine(tab));
});

test("a component that was refused does not free the article under another", async () => {
  const { tab, grace } = await open();
  grace.claim("budget");
  await tab.dispatch(start("budget", { owner: "title" }));
  grace.release("budget");
  await tab.dispatch(start("budget", { owner: "body" }));
  await tab.dispatch(stop("budget", { owner: "title" }));
  assert.ok(!grace.claim("budget"));
  await tab.dispatch(stop("budget", { owner: "body" }));
  assert.ok(grace.claim("budget"));
});

test("a refused tab does not show the article as its own when another tab gets it", async () => {
  const { tab, ada, grace } = await open();
  grace.claim("budget");
  await tab.dispatch(start("budget", { revision: 1 }));
  grace.release("budget", { revision: 42 });
  await (await openStore(ada)).dispatch(start("budget"));
  await eventually("the first tab sees the lock", () => lockIn(tab)?.holder.self);
  assert.deepEqual([statusIn(tab), isMine(tab)], ["refused", false]);
  await tab.dispatch(stop("budget"));
  await eventually("a stop forgets the refusal", () => statusIn(tab) === undefined);
});

test("of two tabs that save at once, the second is refused", timed, async () => {
  const [locks, ada] = [new FakeLockManager(), createTestNewsroom().join("Ada")];
  const tabs = [await openStore(ada, {}, { locks: locks.client() }), await openStore(ada, {}, { locks: locks.client() })];
  for (const tab of tabs) await tab.dispatch(start("budget", { revision: 1 }));
  const answers = await Promise.all(tabs.map((tab, number) => tab.byline.save("budget", () => 2 + number)));
  assert.deepEqual(answers.map(({ outcome }) => outcome), ["saved", "staleCopy"]);
});

test("a yield does not make a tab without changes save", async () => {
  let calls = 0;
  const { tab, grace } = await open({ onYield: () => { calls += 1; } });
  await tab.dispatch(start("budget"));
  grace.requestYield("budget");
  await eventually("it yields", () => statusIn(tab) === "yielding");
  assert.equal(calls, 0);
});

test("typing right after a save was asked for stays unsaved, and a reload clears it", async () => {
  const { tab } = await open();
  await tab.dispatch(start("budget", { revision: 1 }));
  tab.byline.setUnsaved("budget");
  const saved = tab.byline.save("budget", () => 2);
  tab.byline.setUnsaved("budget");
  await saved;
  await eventually("it is saved and unsaved", () => lockIn(tab).lastRevision && lockIn(tab).changes.state === "unsaved");
  await Promise.all([stop("budget"), start("budget", { revision: 3, latest: true })].map(tab.dispatch));
  await eventually("nothing is unsaved", () => lockIn(tab).changes.state !== "unsaved");
});

test("a stop with the revision that was loaded does not undo a save", async () => {
  const { tab } = await open();
  await tab.dispatch(start("budget", { revision: 1 }));
  await tab.byline.save("budget", () => 2);
  await tab.dispatch(stop("budget", { revision: 1 }));
  assert.equal((await tab.dispatch(start("budget"))).lock.lastRevision.revision, "2");
});

test("a second start with a refused title keeps the article, and a stopped take-over takes nothing", async () => {
  const newsroom = createTestNewsroom();
  const [ada, grace] = [newsroom.join("Ada"), newsroom.join("Grace")];
  const fetch = async (path, options) => (options.body?.includes("too long")
    ? new Response(JSON.stringify({ detail: "the title is too long" }), { status: 400 }) : ada.fetch(path, options));
  const tab = await openStore({ fetch });
  await tab.dispatch(start("budget"));
  assert.equal((await tab.dispatch(start("budget", { title: "too long" }))).outcome, "held");
  assert.ok(isMine(tab));
  grace.claim("mayor");
  const answers = await Promise.all([start("mayor", { take: true }), stop("mayor"), start("mayor")].map(tab.dispatch));
  assert.equal(answers[2].outcome, "refused");
});
