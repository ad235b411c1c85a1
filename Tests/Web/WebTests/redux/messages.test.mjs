// What an editor reads when her text is outdated, her article is gone, or her daemon does not answer.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { createByline, startEditingArticle as start } from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { endAll, eventually, openStore } from "./support.mjs";

const daemon = "http://127.0.0.1:7948";
const copyAdvice = "Keep a copy of your text, and reload the article.";

afterEach(() => {
  endAll();
  for (const name of ["location", "navigator", "isSecureContext"]) delete globalThis[name];
});

async function open() {
  const newsroom = createTestNewsroom();
  const [ada, grace] = [newsroom.join("Ada"), newsroom.join("Grace")];
  const tab = await openStore(ada);
  await tab.dispatch(start("budget", { revision: 1 }));
  const editing = () => tab.byline.selectors.editingOf(tab.getState(), "budget");
  const becomes = (status) => eventually(`the article is ${status}`, () => editing().status === status);
  return { ada, grace, tab, editing, becomes };
}

for (const [way, isUnsaved, needsCopy] of [
  ["give", false, false], ["give", true, true], ["give", undefined, true], ["take", false, true],
]) {
  test(`after a ${way} with unsaved changes ${isUnsaved}, a copy is advised: ${needsCopy}`, async () => {
    const { ada, grace, tab, editing, becomes } = await open();
    if (isUnsaved !== undefined) tab.byline.setUnsaved("budget", isUnsaved);
    if (way === "give") assert.ok(grace.ask("budget") && ada.give("budget"));
    else grace.take("budget");
    await becomes("lost");
    assert.equal(editing().text.includes(copyAdvice), needsCopy);
    assert.equal((await tab.byline.save("budget", assert.fail)).text.includes("keep a copy"), needsCopy);
    tab.byline.setUnsaved("budget");
    assert.ok(editing().text.endsWith(copyAdvice));
  });
}

test("an outdated text is explained in the element's words", async () => {
  for (const [revision, news] of [[2, "A newer version has been saved."], [undefined, "A newer version may have been saved."]]) {
    const { grace, tab, editing, becomes } = await open();
    grace.take("budget");
    grace.release("budget", { revision });
    await becomes("lost");
    await tab.dispatch(start("budget", { revision: 1 }));
    await becomes("stale");
    assert.equal(editing().text, `${news} ${copyAdvice}`);
  }
});

/** Starts a page of a CMS on the intranet, whose daemon runs until `stop`. */
function startPage({ isSecureContext, permission, isRunning }) {
  Object.assign(globalThis, { location: new URL("http://cms.office.example"), isSecureContext });
  const permissions = { query: async () => ({ state: permission }) };
  Object.defineProperty(globalThis, "navigator", { value: { permissions }, configurable: true });
  const ada = createTestNewsroom().join("Ada");
  const fetch = (url, options) =>
    (isRunning ? ada.fetch(url.slice(daemon.length), options) : Promise.reject(new TypeError("fetch failed")));
  const byline = createByline({ url: daemon, fetch, locks: null });
  return { byline, store: byline.createStore(), stop: () => { isRunning = false; } };
}

test("a page without HTTPS that has connected blames the daemon, in the board's words", async () => {
  for (const [page, code, label] of [
    [{ isSecureContext: false, permission: "denied", isRunning: true }, null,
      /^Byline is not running\. Choose Byline in the application menu\.$/],
    [{ isSecureContext: false, permission: "denied", isRunning: false }, "insecureOrigin", /HTTPS/],
    [{ isSecureContext: true, permission: "denied", isRunning: true }, "localNetworkDenied", /site settings/],
    [{ isSecureContext: true, permission: "prompt", isRunning: true }, "localNetworkPrompt", /Remember/],
  ]) {
    const { byline, store, stop } = startPage(page);
    await byline.request("GET", "/v1/locks").catch(() => {});
    stop();
    byline.start();
    try {
      await eventually("it is away", () => store.getState().byline.connection.status === "away");
      assert.equal(store.getState().byline.connection.code, code);
      assert.match(byline.selectors.outageOf(store.getState()).label, label);
    } finally {
      byline.stop();
    }
  }
});
