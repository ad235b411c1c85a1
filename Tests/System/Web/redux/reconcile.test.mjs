// Random orders of starts, stops, saves and restarts, over a connection that loses and delays requests.
// FIRST_SEED and SEEDS choose other seeds. A seed fixes the operations; the timing is real.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { createByline, startEditingArticle, stopEditingArticle }
  from "../../../../Sources/Web/redux/byline-redux.js";
import { FakeLockManager } from "../../../Web/WebTests/redux/fake-locks.mjs";
import { redux } from "../../../Web/WebTests/redux/support.mjs";
import { ada, daemonURL, eventually, grace } from "./newsroom.mjs";

const [firstSeed, seeds] = [Number(process.env.FIRST_SEED ?? 1), Number(process.env.SEEDS ?? 24)];
const seedsAtOnce = 8;

/** A linear congruential generator, with the constants of Numerical Recipes. */
function generator(seed) {
  let state = Math.imul(seed, 0x9e3779b1);
  const next = () => ((state = Math.imul(state, 1664525) + 1013904223 | 0) >>> 0) / 2 ** 32;
  return { next, pick: (items) => items[Math.floor(next() * items.length)] };
}

/** A `fetch` that loses requests and answers, delivers requests after their timeout, and cuts streams. */
function unreliableFetch(random, faults) {
  return async (url, options) => {
    const fault = faults.areOn ? random.next() : 1;
    const failure = new TypeError("fetch failed");
    if (fault < 0.08) throw failure;
    if (fault < 0.12) return new Promise(() => {});
    if (fault < 0.3) await sleep(random.next() * 150);
    if (url.includes("/v1/events")) {
      const controller = new AbortController();
      options.signal.addEventListener("abort", () => controller.abort());
      if (options.signal.aborted) throw failure;
      if (fault > 0.7 && fault < 1) setTimeout(() => controller.abort(failure), random.next() * 400);
      return fetch(url, { ...options, signal: controller.signal });
    }
    if (fault >= 0.3 && fault < 0.36) await sleep(700 + random.next() * 700);
    const response = await fetch(url, { ...options, signal: undefined });
    if (fault >= 0.36 && fault < 0.46) throw failure;
    return response;
  };
}

/** A tab, and what its app expects of it. */
class ModelTab {
  /** Starts without a stop, by article. */
  counts = new Map();
  isStarted = false;
  promises = [];

  constructor(options) {
    this.byline = createByline({ url: daemonURL, token: ada.token, timeout: 600, ...options });
    const reduce = redux.combineReducers({ byline: this.byline.reducer });
    this.store = redux.createStore((state, action) => reduce(action.type === "logout" ? undefined : state, action),
      redux.applyMiddleware(this.byline.middleware));
  }

  count(article) { return this.counts.get(article) ?? 0; }

  start(article) {
    this.counts.set(article, this.count(article) + 1);
    this.promises.push(this.store.dispatch(startEditingArticle(article)));
  }

  stop(article) {
    this.counts.set(article, Math.max(0, this.count(article) - 1));
    this.promises.push(this.store.dispatch(stopEditingArticle(article)));
  }

  /** If a claim's answer was lost, a late claim cannot tell that the term before it was this tab's own. */
  async reloadIfInDoubt(article) {
    if (this.editing(article)?.status !== "stale") return;
    // Only the refusal of a save names the doubt.
    const { text } = await this.byline.save(article, () => assert.fail("a stale text was saved"));
    assert.match(text, /a colleague may have saved/);
    this.store.dispatch(stopEditingArticle(article));
    this.store.dispatch(startEditingArticle(article, { latest: true }));
  }

  editing(article) { return this.byline.selectors.editingOf(this.store.getState(), article); }

  isMine(article) { return this.byline.selectors.isMine(this.store.getState(), article); }
}

/** One browser with two tabs. Each has articles of its own, which it must never lose. */
async function play(seed) {
  const [random, faults] = [generator(seed), { areOn: true }];
  const manager = new FakeLockManager();
  const Channel = class extends BroadcastChannel { constructor(name) { super(`${seed} ${name}`); } };
  const tabs = [0, 1].map((number) => Object.assign(
    new ModelTab({ fetch: unreliableFetch(generator(-seed * 2 - number), faults), locks: manager.client(), Channel }),
    { articles: ["a", "b", "c"].map((name) => `${seed}/${number}${name}`) }));
  const saved = new Map();
  const operations = {
    start: (tab, article) => tab.start(article),
    stop: (tab, article) => tab.stop(article),
    remount(tab, article) {
      tab.stop(article);
      tab.start(article);
    },
    save(tab, article, step) {
      tab.promises.push(tab.byline.save(article, async ({ claim }) => {
        await sleep(20);
        assert.ok(claim);
        saved.set(article, `r${step}`);
        return `r${step}`;
      }));
    },
    type: (tab, article) => tab.byline.setUnsaved(article),
    discard: (tab, article) => tab.byline.setUnsaved(article, false),
    startClient: (tab) => tab.byline.start(),
    stopClient: (tab) => tab.byline.stop(),
    restartClient: (tab) => tab.byline.restart(),
    logout: (tab) => tab.store.dispatch({ type: "logout" }),
  };
  const names = [...Object.keys(operations), "start", "stop", "stop", "save", "startClient", "startClient"];
  try {
    for (let step = 0; step < 120; step += 1) {
      const tab = random.pick(tabs);
      operations[random.pick(names)](tab, random.pick(tab.articles), step);
      const pause = random.next();
      if (pause > 0.4) await sleep(pause > 0.9 ? 200 : pause * 30);
    }
    faults.areOn = false;
    for (const tab of tabs) tab.byline.start();
    await Promise.all(tabs.flatMap((tab) => tab.promises));
    for (const tab of tabs) for (const article of tab.articles) tab.byline.setUnsaved(article, article.endsWith("a"));
    // Late requests arrive.
    await sleep(1500);
    await checkAtRest(seed, tabs, saved);
  } finally {
    for (const tab of tabs) tab.byline.stop();
  }
}

async function checkAtRest(seed, tabs, saved) {
  const wanted = tabs.flatMap((tab) => tab.articles.filter((article) => tab.count(article) > 0));
  await eventually(`seed ${seed}: the articles held equal the articles wanted`, async () => {
    const locks = (await grace.get("/v1/locks")).filter(({ article }) => article.startsWith(`${seed}/`));
    assert.deepEqual(locks.map(({ article }) => article), wanted);
    for (const tab of tabs) {
      for (const article of tab.articles) {
        await tab.reloadIfInDoubt(article);
        const isWanted = wanted.includes(article);
        assert.equal(tab.isMine(article), isWanted, `isMine of ${article}: ${JSON.stringify(tab.editing(article))}`);
        assert.equal(tab.editing(article)?.status, isWanted ? "held" : undefined, article);
      }
    }
    for (const { article, lastRevision, changes } of locks) {
      assert.equal(lastRevision?.revision, saved.get(article), article);
      assert.equal(changes?.state === "unsaved", article.endsWith("a"), `the changes of ${article}`);
    }
    return true;
  }, 25);
}

test("at rest, the articles held equal the articles wanted", async () => {
  await ada.start();
  try {
    for (let first = firstSeed; first < firstSeed + seeds; first += seedsAtOnce) {
      const results = await Promise.allSettled(Array.from({ length: seedsAtOnce }, (_, number) => play(first + number)));
      assert.deepEqual(results.flatMap(({ reason }) => reason?.message ?? []), []);
    }
  } finally {
    await ada.stop();
  }
});
