// The tabs of one browser: one stream for all, whoever comes and goes.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { emitAction, events, matchers, startEditingArticle, stopEditingArticle }
  from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { FakeLockManager } from "./fake-locks.mjs";
import { endAll, eventually, openStore, timed } from "./support.mjs";

afterEach(endAll);

/**
 * A browser as its tabs know it: Web Locks, and connections that can be counted and that end with their
 * tab. Node has no locks yet; the lab has real browsers.
 */
class Browser {
  streams = 0;
  most = 0;
  #locks = new FakeLockManager();

  constructor(member) { this.member = member; }

  async open(reducers) {
    const tab = { locks: this.#locks.client(), streams: new Set(), isGone: false };
    const store = await openStore({ fetch: (...request) => this.#fetch(tab, ...request) }, reducers, {
      locks: tab.locks,
      Channel: class extends BroadcastChannel {
        postMessage(message) { if (!tab.isGone) super.postMessage(message); }
      },
    });
    return { ...store, kill: () => this.#kill(tab) };
  }

  /** Takes the lead from whoever has it, as a tab does that hears nothing of it, and is closed at once. */
  rob() {
    return this.#locks.client().request("byline/2 ", { steal: true }, () => {});
  }

  /** The tab's process is gone: it says nothing more. */
  #kill(tab) {
    tab.isGone = true;
    for (const stream of tab.streams) stream.abort(new TypeError("network error"));
    tab.locks.end();
  }

  async #fetch(tab, path, options) {
    const { signal } = options;
    if (tab.isGone) {
      return new Promise((_, reject) => { signal.addEventListener("abort", () => reject(signal.reason)); });
    }
    if (!path.includes("/v1/events")) return this.member.fetch(path, options);
    const controller = new AbortController();
    tab.streams.add(controller);
    this.streams += 1;
    this.most = Math.max(this.most, this.streams);
    controller.signal.addEventListener("abort", () => { this.streams -= 1; }, { once: true });
    signal.addEventListener("abort", () => controller.abort());
    return this.member.fetch(path, { ...options, signal: controller.signal });
  }
}

const counted = (state = 0, action) => (action.type === "cms/counted" ? state + 1 : state);
const count = emitAction(() => ({ type: "cms/counted" }));

test("ten tabs share one stream, and each is told all once", timed, async () => {
  const newsroom = createTestNewsroom();
  const [browser, grace] = [new Browser(newsroom.join("Ada")), newsroom.join("Grace")];
  const tabs = [];
  for (let number = 0; number < 10; number += 1) tabs.push(await browser.open({ counted }));
  await eventually("one stream is left", () => browser.streams === 1);
  assert.ok(browser.most <= 2, "a tab that comes has one for a moment");
  grace.claim("budget");
  await Promise.all(tabs.map((tab) => tab.dispatch(count())));
  grace.emit({ type: "cms/counted" });
  await eventually("all have counted", () => tabs.every((tab) => tab.getState().counted === 11));
  for (const tab of tabs) {
    assert.ok(tab.byline.selectors.isLocked(tab.getState(), "budget"));
    assert.equal(tab.dispatched.filter(events.articleLocked.match).length, 1);
    assert.equal(tab.dispatched.filter(matchers.isEmitted).length, 11);
  }
  assert.equal(browser.streams, 1);
});

test("when the tab that reads the stream is killed another goes on, and nobody sees a break", timed, async () => {
  const newsroom = createTestNewsroom();
  const [browser, grace] = [new Browser(newsroom.join("Ada")), newsroom.join("Grace")];
  const [first, ...others] = [await browser.open({ counted }), await browser.open({ counted }), await browser.open({ counted })];
  assert.ok((await others[0].dispatch(startEditingArticle("budget"))).isDone);
  grace.emit({ type: "cms/counted" });
  first.kill();
  for (let number = 0; number < 5; number += 1) grace.emit({ type: "cms/counted" });
  await eventually("the others have all", () => others.every((tab) => tab.getState().counted === 6));
  await others[1].dispatch(count());
  await eventually("and go on", () => others.every((tab) => tab.getState().counted === 7));
  assert.equal(browser.streams, 1);
  for (const tab of others) {
    const statuses = tab.dispatched.filter(events.connectionChanged.match).map((action) => action.payload.status);
    assert.deepEqual(statuses, ["live"]);
    assert.ok(tab.byline.selectors.isMine(tab.getState(), "budget"));
  }
});

test("a tab that lost the lead follows again, and is told nothing twice", timed, async () => {
  const newsroom = createTestNewsroom();
  const [browser, grace] = [new Browser(newsroom.join("Ada")), newsroom.join("Grace")];
  const tabs = [await browser.open({ counted }), await browser.open({ counted })];
  for (let number = 1; number <= 6; number += 1) {
    await browser.rob();
    grace.claim(`article-${number}`);
    await eventually("both have it, over one stream", () => browser.streams === 1
      && tabs.every((tab) => tab.getState().byline.locks.ids.length === number));
  }
  for (const tab of tabs) assert.equal(tab.dispatched.filter(events.articleLocked.match).length, 6);
});

test("the articles of a killed tab are free after its grace, and those of the others stay", timed, async () => {
  const newsroom = createTestNewsroom({ grace: 200 });
  const [browser, grace] = [new Browser(newsroom.join("Ada")), newsroom.join("Grace")];
  const tabs = [await browser.open(), await browser.open(), await browser.open()];
  for (const [number, tab] of tabs.entries()) {
    assert.ok((await tab.dispatch(startEditingArticle(`article-${number}`))).isDone);
  }
  tabs[1].kill();
  assert.ok(!grace.claim("article-1"), "a tab that is reloaded comes back to it");
  await eventually("it is free", () => grace.claim("article-1"));
  assert.ok(!grace.claim("article-0") && !grace.claim("article-2"));
  await tabs[2].dispatch(stopEditingArticle("article-2"));
  assert.ok(grace.claim("article-2"));
});
