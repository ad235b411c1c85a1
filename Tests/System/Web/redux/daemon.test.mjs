// What byline-redux needs of a real daemon: restarts, revisions, and the original app's actions.

import assert from "node:assert/strict";
import { test } from "node:test";
import * as sources from "../../../../Sources/Web/redux/byline-redux.js";
import { locking, originalApp, startEditing, stopEditing } from "../../../Web/WebTests/redux/original-app.mjs";
import { newPage, openSocketApp, rules } from "../../../Web/WebTests/redux/socket-app.mjs";
import { endAll, openStore } from "../../../Web/WebTests/redux/support.mjs";
import { ada, daemonURL, eventually, grace, isFree, isHeldBy } from "./newsroom.mjs";

const { emitAction, startEditingArticle, stopEditingArticle } = sources;
const isMine = (store, article) => store.byline.selectors.isMine(store.getState(), article);

test("with real daemons", async (context) => {
  await ada.start();
  const run = (name, body) => context.test(name, () => body().finally(endAll));
  try {
    await run("the daemon serves one file with the exports of the sources", servedModule);
    await run("a tab keeps its claim, and records its save, across a crash of the daemon", crashDuringSave);
    await run("a tab follows its claim to a higher token", risingToken);
    await run("a save that ends after a take-over makes the new holder's copy stale", lateSave);
    await run("a loaded revision that Byline has not seen is current, and an earlier one can be declared so", unknownRevision);
    await run("a release on the command line is not undone", releaseElsewhere);
    await run("a tab that cannot save ends the yield, and takes the article back", failedYield);
    await run("the original app's actions follow the locks", originalActions);
    await run("awkward details keep the lock, and awkward actions arrive whole", awkwardInput);
    await run("a second login's payload goes when it leaves", secondLogin);
    await run("an app for socket.io is refused, and shares no secret", socketApp);
  } finally {
    await ada.stop();
  }
});

async function servedModule() {
  const text = await (await fetch(`${daemonURL}/byline-redux.js`)).text();
  const served = await import(`data:text/javascript,${encodeURIComponent(text)}`);
  assert.deepEqual(Object.keys(served), Object.keys(sources));
}

async function crashDuringSave() {
  const store = await openStore(ada);
  await store.dispatch(startEditingArticle("crash", { revision: 1 }));
  // The claim reaches the disk after its answer.
  await eventually("the claim is established", async () => (await ada.get("/v1/locks/crash")).established);
  const answer = await store.byline.save("crash", async () => {
    await ada.stop("SIGKILL");
    return 2;
  });
  assert.deepEqual([answer.outcome, isMine(store, "crash")], ["saved", false]);
  assert.match(answer.warning, /colleagues do not know/);
  await ada.start();
  await eventually("the article is the tab's again", () => isMine(store, "crash"), 20);
  await eventually("Grace knows the revision", async () =>
    (await grace.get("/v1/locks/crash")).lastRevision.revision === "2");
  assert.equal((await store.byline.save("crash", () => 3)).outcome, "saved");
}

async function risingToken() {
  const store = await openStore(ada);
  const { lock } = await store.dispatch(startEditingArticle("rising"));
  const tokens = [];
  const raise = async () => (await ada.ask("claim", "rising", { above: (await ada.get("/v1/locks/rising")).token })).lock;
  const raised = await raise();
  const answer = await store.byline.save("rising", async ({ token }) => {
    tokens.push(token);
    await raise();
    return "r1";
  });
  assert.deepEqual([answer.outcome, answer.warning, tokens], ["saved", undefined, [raised.token]]);
  assert.ok(raised.token > lock.token);
  assert.equal((await ada.get("/v1/locks/rising")).lastRevision.revision, "r1");
}

async function lateSave() {
  const [hers, theirs] = [await openStore(ada), await openStore(grace)];
  await hers.dispatch(startEditingArticle("late", { revision: 1 }));
  await hers.byline.save("late", async () => {
    await grace.take("late");
    await theirs.dispatch(startEditingArticle("late", { revision: 1 }));
    await eventually("Ada's daemon knows", async () => await ada.holderOf("late") === "Grace");
    return 2;
  });
  await eventually("Grace's copy is stale", () => theirs.getState().byline.editing.entities.late.status === "stale");
  const refused = await theirs.byline.save("late", () => assert.fail("the save must not run"));
  assert.match(refused.text, /^Ada saved revision 2 .* reload/);
}

async function unknownRevision() {
  await grace.ask("claim", "imported");
  await grace.ask("release", "imported", { revision: "1" });
  const store = await openStore(ada);
  await eventually("Ada's daemon knows the save", async () =>
    (await ada.get("/v1/history?article=imported")).tenures[0].end);
  await store.dispatch(startEditingArticle("imported", { revision: 5 }));
  assert.equal((await store.byline.save("imported", () => 6)).outcome, "saved");
  await store.dispatch(stopEditingArticle("imported"));
  await store.dispatch(startEditingArticle("imported", { revision: 5 }));
  assert.equal((await store.byline.save("imported", () => 7)).outcome, "staleCopy");
  store.dispatch(stopEditingArticle("imported"));
  await store.dispatch(startEditingArticle("imported", { revision: 5, latest: true }));
  assert.equal((await store.byline.save("imported", () => 7)).outcome, "saved");
}

async function releaseElsewhere() {
  const store = await openStore(ada);
  await store.dispatch(startEditingArticle("released"));
  await isHeldBy("Ada", "released");
  await ada.ask("release", "released");
  await eventually("the tab gives up", () => store.getState().byline.editing.entities.released.status === "lost");
  await isFree("released");
}

async function failedYield() {
  const onYield = ({ article }) => store.byline.save(article, () => Promise.reject(new Error("the CMS is down")));
  const store = await openStore(ada, {}, { onYield });
  await store.dispatch(startEditingArticle("failing"));
  store.byline.setUnsaved("failing");
  const isUnsaved = async () => (await grace.get("/v1/locks/failing")).changes.state === "unsaved";
  await eventually("Grace sees the changes", isUnsaved);
  assert.equal((await grace.take("failing")).lock.handover.state, "unsaved");
  await eventually("the tab has lost it", () => store.getState().byline.editing.entities.failing.status === "lost");
  assert.equal((await store.dispatch(startEditingArticle("failing", { undo: true }))).outcome, "held");
  await eventually("the changes are reported again", isUnsaved);
}

async function originalActions() {
  const [hers, theirs] = [await originalApp(ada), await originalApp(grace)];
  const data = (name) => ({ article: "story", user: { id: name, name }, channel: { id: "c1", type: "editorial" } });
  const editorIn = (store) => store.getState().articlesInSession.story?.user.name;
  const allShow = (name, stores) => eventually(`all show ${name}`, () => stores.every((one) => editorIn(one) === name));
  // Both daemons may grant it at first.
  await Promise.all([hers.dispatch(startEditing(data("ada"))), theirs.dispatch(startEditing(data("grace")))]);
  await eventually("one is refused", () => hers.getState().lockedBy || theirs.getState().lockedBy);
  const [winner, loser, name] = hers.getState().lockedBy ? [theirs, hers, "grace"] : [hers, theirs, "ada"];
  await allShow(name, [hers, theirs]);
  assert.deepEqual([winner.getState().lockedBy, loser.getState().lockedBy.user.name], [null, name]);
  const late = await originalApp(grace);
  assert.deepEqual(late.getState().articlesInSession.story, winner.getState().articlesInSession.story);
  await winner.dispatch(stopEditing(data(name)));
  await allShow(undefined, [hers, theirs, late]);
  await ada.ask("claim", "story");
  await allShow("Ada", [hers, theirs, late]);
  await hers.dispatch(startEditing(data("ada")));
  await allShow("ada", [hers, theirs, late]);
}

async function awkwardInput() {
  const details = () => ({ title: `One\n${"é".repeat(135)}`, note: "two\nlines" });
  const [hers, theirs] = [await originalApp(ada, { locking: { ...locking, details } }), await originalApp(grace)];
  const nested = (depth) => Array.from({ length: depth }).reduce((inner) => [inner], 1);
  for (const [index, text] of ["📰".slice(0, 1), "/".repeat(800), nested(29), nested(31), nested(200)].entries()) {
    const article = `awkward-${index}`;
    assert.equal((await hers.dispatch(startEditing({ article, text }))).outcome, "held");
    await eventually("Grace's store has a start", () => theirs.getState().articlesInSession[article]);
    assert.match((await grace.get(`/v1/locks/${article}`)).title, /^One é+…$/);
  }
  const action = { type: "save/rejected", id: 7, error: { message: "down" } };
  await hers.dispatch(emitAction(() => action)());
  const received = await eventually("it arrives", () => theirs.dispatched.find(({ type }) => type === action.type));
  assert.deepEqual(received, { ...action, meta: { byline: received.meta.byline } });
}

async function secondLogin() {
  const [first, second, theirs] = [await originalApp(ada), await originalApp(ada), await originalApp(grace)];
  const data = (name) => ({ article: "shared", user: { name } });
  const sees = (name) =>
    eventually(`Grace sees ${name}`, () => theirs.getState().articlesInSession.shared.user.name === name);
  await first.dispatch(startEditing(data("ada")));
  await second.dispatch(startEditing(data("intern")));
  await sees("intern");
  await second.dispatch(stopEditing(data("intern")));
  await sees("ada");
  await ada.ask("give", "shared", { to: "Grace" });
  await eventually("she is told who has it now", () => first.getState().lockedBy.user.name === "Grace");
}

async function socketApp() {
  const database = new Map();
  const open = async (name, { fetch }) => {
    const io = await newPage();
    const { permit } = io.configure({ ...rules, fetch, locks: null });
    const user = { id: name, name, access_token: "s3cret" };
    const app = openSocketApp(io, { user, channel: { id: "news" }, database, mayWrite: permit });
    app.open("ported");
    return app;
  };
  const apps = [await open("Ada", ada)];
  try {
    await isHeldBy("Ada", "ported");
    apps.push(await open("Grace", grace));
    await eventually("Grace is refused", () => apps[1].received.includes(rules.refused));
    for (const [index, app] of apps.entries()) app.type("ported", index);
    assert.equal(database.get("ported"), 0);
    assert.doesNotMatch(JSON.stringify(await grace.get("/v1/locks/ported")), /s3cret/);
  } finally {
    for (const { socket } of apps) socket.disconnect();
  }
}
