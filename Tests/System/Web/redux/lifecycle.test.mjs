// The page lifecycle in Chromium: frozen, stalled, cached, reloaded, closed and crashed tabs.
/* global app */

import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { Chromium, serveSite, siteURL } from "./browsers.mjs";
import { ada, eventually, grace, isFree, isHeldBy } from "./newsroom.mjs";

/** Longer than the daemon keeps a session without a connection. */
const beyondGrace = 12_000;

test("in Chromium", async (context) => {
  await ada.start([siteURL]);
  const browser = await new Chromium().start();
  const run = (name, body) => context.test(name, async () => {
    const tabs = [];
    try {
      await body(async (query) => tabs[tabs.push(await browser.openLive(query)) - 1]);
      assert.deepEqual(browser.errors.splice(0), []);
    } finally {
      for (const tab of tabs) await tab.close().catch(() => {});
    }
  });
  try {
    await serveSite();
    await run("a frozen leader hands over, and keeps its article", frozenLeader);
    await run("the only tab keeps its article while it is frozen", frozenAlone);
    await run("a stalled leader is replaced, and its stream keeps no closed tab's article", stalledLeader);
    await run("a page from the back/forward cache resumes only what nobody has held since", cachedPage);
    await run("a reload keeps the lock, and a crash ends it", reloadAndCrash);
    await run("no tab is live while the daemon stalls", stalledDaemon);
  } finally {
    await browser.end();
    await ada.stop();
  }
});

async function frozenLeader(open) {
  const [leader, follower] = [await open(), await open()];
  await leader.start("frozen-a");
  await leader.start("frozen-b");
  await follower.start("frozen-c");
  await leader.freeze();
  await grace.take("frozen-c");
  await grace.take("frozen-b");
  await follower.until("the follower learns of its loss", () => app.editing("frozen-c") === "lost");
  await sleep(beyondGrace);
  assert.equal(await grace.holderOf("frozen-a"), "Ada");
  await leader.thaw();
  await leader.until("the thawed tab has its article", () => app.isMine("frozen-a"));
  const history = await leader.run(() => app.history);
  const sinceFreeze = history.slice(history.findLastIndex(({ status }) => status !== "live"));
  assert.ok(sinceFreeze.every(({ mine }) => !mine.includes("frozen-b")), "the lost article never shows as its own");
}

async function frozenAlone(open) {
  const tab = await open();
  const { lock } = await tab.start("alone");
  await tab.freeze();
  await sleep(beyondGrace);
  assert.equal((await grace.get("/v1/locks/alone")).claim, lock.claim);
  await tab.thaw();
  await tab.until("the thawed tab has its article", () => app.isMine("alone"));
}

async function stalledLeader(open) {
  const [leader, follower, closed] = [await open(), await open(), await open()];
  await leader.start("stalled-a");
  await follower.start("stalled-b");
  await closed.start("stalled-c");
  await leader.stall();
  await grace.take("stalled-b");
  await eventually("the follower stops showing the article as its own", async () => !await follower.isMine("stalled-b"), 8);
  await follower.until("the follower leads", () => app.status() === "live" && app.holderOf("stalled-b") === "Grace");
  await closed.close();
  await isFree("stalled-c", 25);
  assert.equal(await grace.holderOf("stalled-a"), "Ada");
  await leader.unstall();
  await leader.until("the former leader follows", () => app.isMine("stalled-a") && app.holderOf("stalled-b") === "Grace");
}

async function cachedPage(open) {
  const tab = await open();
  await tab.start("cached-a");
  await tab.start("cached-b");
  for (const id of ["cached-a", "cached-b"]) await isHeldBy("Ada", id);
  await tab.run(() => { setTimeout(() => location.assign("other.html")); });
  await isFree("cached-a", 20);
  await isFree("cached-b");
  await grace.ask("claim", "cached-b");
  await grace.ask("release", "cached-b");
  await eventually("Ada's daemon knows of that tenure", async () =>
    (await ada.get("/v1/history?article=cached-b")).tenures.some(({ holder, end }) => holder.editor === "Grace" && end));
  await tab.run(() => { setTimeout(() => history.back()); });
  await tab.until("the untouched article is back", () => app.isMine("cached-a"));
  assert.ok(await tab.run(() => app.wasCached), "the page came from the cache");
  await tab.until("the other one is lost", () => app.editing("cached-b") === "lost");
  assert.equal(await ada.holderOf("cached-b"), undefined);
}

async function reloadAndCrash(open) {
  const [tab, other] = [await open({ article: "reloaded" }), await open()];
  await isHeldBy("Ada", "reloaded");
  const { claim } = await ada.get("/v1/locks/reloaded");
  await tab.run(() => { app.isOld = true; });
  await tab.send("Page.reload");
  await tab.until("the new page has the article", () => !app.isOld && app.answer?.isDone);
  await sleep(beyondGrace);
  assert.equal((await ada.get("/v1/locks/reloaded")).claim, claim);
  await other.start("survivor");
  tab.crash();
  await isFree("reloaded", 20);
  await other.until("the other tab keeps its article", () => app.isMine("survivor"));
}

async function stalledDaemon(open) {
  const tabs = [await open(), await open()];
  await tabs[1].start("paused");
  ada.process.kill("SIGSTOP");
  try {
    for (const tab of tabs) {
      await eventually("the tab is not live", () => tab.run(() => app.status() !== "live" && !app.isMine("paused")), 8);
    }
  } finally {
    ada.process.kill("SIGCONT");
  }
  await tabs[1].until("the article is the tab's again", () => app.isMine("paused"));
}
