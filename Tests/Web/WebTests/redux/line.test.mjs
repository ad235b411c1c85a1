// Asking, waiting and answering by actions, with the real Redux and a newsroom in memory.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import {
  askForArticle, declineRequest, giveArticle, startEditingArticle, stopEditingArticle, stopWaiting, waitForArticle,
} from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { endAll, eventually, openStore } from "./support.mjs";

afterEach(endAll);

/** Grace holds the article, and the tab is Ada's. */
async function open(options) {
  const newsroom = createTestNewsroom();
  const grace = newsroom.join("Grace");
  grace.claim("budget");
  const ada = newsroom.join("Ada");
  const tab = await openStore(ada, {}, options);
  const select = (name) => tab.byline.selectors[name](tab.getState(), "budget");
  const becomes = (code) => eventually(`the status is ${code}`, () => select("statusOf").code === code);
  await becomes("editing");
  return { ada, grace, tab, select, becomes };
}

for (const [name, isRefusedFirst, revision] of [
  ["from the list", false, 2], ["after a refusal", true, 2], ["after a refusal, if Grace saves nothing", true, 1],
]) {
  test(`she may type only after the start that follows her turn: ${name}`, async () => {
    const { grace, tab, select, becomes } = await open();
    if (isRefusedFirst) await tab.dispatch(startEditingArticle("budget", { revision: 1 }));
    assert.equal((await tab.dispatch(waitForArticle("budget"))).outcome, "waiting");
    const mayType = [];
    const unsubscribe = tab.subscribe(() => mayType.push(select("isMine")));
    grace.release("budget", { revision });
    await becomes("needsText");
    unsubscribe();
    const { label, offers } = select("statusOf");
    assert.deepEqual([label, offers, mayType.includes(true)], ["It is your turn", ["edit", "unwait"], false]);

    const { claim } = tab.getState().byline.locks.entities.budget;
    const { lock } = await tab.dispatch(startEditingArticle("budget", { revision, latest: true }));
    await eventually("the tab has left the line", () => tab.getState().byline.awaited.length === 0);
    assert.deepEqual([lock.claim, select("isMine"), select("statusOf").code], [claim, true, "mine"]);
    assert.deepEqual((await tab.dispatch(stopEditingArticle("budget"))).released, ["budget"]);
  });
}

test("a start that repeats her old text does not let her type when her turn has come", async () => {
  const { grace, tab, select, becomes } = await open();
  await tab.dispatch(startEditingArticle("budget", { revision: 1 }));
  await tab.dispatch(waitForArticle("budget"));
  grace.release("budget");
  await becomes("needsText");
  await tab.dispatch(startEditingArticle("budget", { revision: 1 }));
  assert.deepEqual([select("isMine"), select("statusOf").code], [false, "needsText"]);
});

test("if she stops waiting when her turn has come, the article is released, and she never may type", async () => {
  const { grace, tab, select, becomes } = await open();
  assert.equal((await tab.dispatch(askForArticle("budget"))).outcome, "asked");
  assert.ok(grace.give("budget"));
  await becomes("needsText");
  const mayType = [];
  tab.subscribe(() => mayType.push(select("isMine")));
  assert.ok((await tab.dispatch(stopWaiting("budget"))).isDone);
  assert.deepEqual([select("statusOf").code, mayType.includes(true), grace.claim("budget")], ["free", false, true]);
});

test("a refused start keeps her place, and stopWaiting ends it", async () => {
  const { tab, select } = await open();
  await tab.dispatch(askForArticle("budget"));
  await tab.dispatch(startEditingArticle("budget"));
  await eventually("she has asked", () => select("statusOf").detail === "You have asked for it. You are next.");
  assert.deepEqual(select("statusOf").offers, ["unwait", "take"]);
  await tab.dispatch(stopWaiting("budget"));
  await eventually("she can ask again", () => select("statusOf").offers.join() === "ask,wait,take");
});

test("the holder sees a request, and declines or gives", async () => {
  const { grace, tab, select, becomes } = await open();
  grace.release("budget");
  await tab.dispatch(startEditingArticle("budget"));
  assert.equal((await tab.dispatch(giveArticle("budget"))).isDone, false);
  for (const [answer, code] of [[declineRequest, "mine"], [giveArticle, "editing"]]) {
    grace.ask("budget", { message: "Two minutes" });
    await eventually("she is asked", () => select("statusOf").offers.join() === "give,decline");
    assert.equal(select("statusOf").detail, "Grace asks for this article: “Two minutes”");
    assert.ok((await tab.dispatch(answer("budget"))).isDone);
    await eventually("the request has ended", () => !select("statusOf").offers.includes("give"));
    await becomes(code);
  }
});

test("a request that gets no answer fails with a text, and does not throw", async () => {
  const { tab } = await open({ timeout: 200 });
  tab.byline.stop();
  const { isDone, outcome, text } = await tab.dispatch(waitForArticle("budget"));
  assert.deepEqual([isDone, outcome], [false, "failed"]);
  assert.match(text, /does not answer/);
  await eventually("she is in no line", () => tab.getState().byline.awaited.length === 0);
});

test("the text of a refusal follows the lock", async () => {
  const { grace, tab, select } = await open();
  await tab.dispatch(startEditingArticle("budget"));
  assert.equal(select("editingOf").text, "Grace is editing.");
  grace.release("budget");
  await eventually("the text has changed", () => select("editingOf").text === "Nobody is editing it now.");
});

test("the text of a loss follows the lock", async () => {
  const { grace, tab, select } = await open();
  grace.release("budget");
  await tab.dispatch(startEditingArticle("budget"));
  const says = (text) => eventually(text, () => select("editingOf").text
    === `You no longer hold this article. ${text} Keep a copy of your text, and reload the article.`);
  grace.take("budget");
  await says("Grace is editing.");
  grace.release("budget");
  await says("Nobody is editing it now.");
});

test("once her place has ended, an article that she gets in another window is not this tab's turn", async () => {
  const { ada, grace, tab, select, becomes } = await open();
  await tab.dispatch(askForArticle("budget"));
  assert.ok(grace.decline("budget"));
  await eventually("she is still in line", () => select("statusOf").detail === "You are next.");
  assert.ok(ada.stopWaiting("budget"));
  await eventually("she has left the line", () => tab.getState().byline.awaited.length === 0);
  ada.take("budget");
  await becomes("mine");
  assert.equal(select("statusOf").label, "You are editing");
});

test("a colleague who shuts down keeps only an article with unsaved changes", async () => {
  for (const [unsaved, code] of [[false, "free"], [true, "offline"]]) {
    const { grace, tab, becomes } = await open();
    grace.shutDown({ unsaved });
    await becomes(code);
    assert.equal((await tab.dispatch(startEditingArticle("budget"))).isDone, !unsaved);
  }
});

test("a reserved story stays with a colleague who shuts down, until it is taken over", async () => {
  const { grace, tab, select, becomes } = await open();
  grace.claim("budget", { reserve: true });
  await tab.dispatch(waitForArticle("budget"));
  grace.shutDown();
  await becomes("reserved");
  assert.deepEqual([select("isLocked"), select("statusOf").offers], [true, ["unwait", "take"]]);
  assert.equal((await tab.dispatch(askForArticle("budget"))).isDone, false);
  assert.equal((await tab.dispatch(startEditingArticle("budget", { title: "Budget" }))).refusal, "heldByOther");
  assert.equal((await tab.byline.save("budget", assert.fail)).text,
    "Grace holds “Budget”; keep a copy of your text, and wait for the article or take it over");
  const { isDone, lock } = await tab.dispatch(startEditingArticle("budget", { take: true }));
  assert.deepEqual([isDone, lock.reserved], [true, undefined]);
});

test("a reserved story with unsaved changes gets the usual warning after a shutdown", async () => {
  const { grace, select, becomes } = await open();
  grace.claim("budget", { reserve: true });
  grace.shutDown({ unsaved: true });
  await becomes("offline");
  assert.equal(select("statusOf").label, "Grace is offline, and has unsaved changes");
});

test("a tab that opens and closes the user's reserved story leaves it reserved", async () => {
  const { ada, grace, tab } = await open();
  ada.claim("derby", { reserve: true });
  assert.equal((await tab.dispatch(startEditingArticle("derby"))).lock.reserved, true);
  assert.deepEqual((await tab.dispatch(stopEditingArticle("derby"))).released, []);
  assert.equal(grace.claim("derby"), false);
});
