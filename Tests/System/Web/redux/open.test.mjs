// `byline.open` of the daemon's one-file module, with TinyMCE and real keys, in the browser that the argument names.
/* global app */

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { Chromium, Firefox, pageURL, serveSite, siteURL } from "./browsers.mjs";
import { ada, eventually, grace, isFree, isHeldBy } from "./newsroom.mjs";

const pythons = fileURLToPath(new URL("../../../../.build/django/lib", import.meta.url));
const tinymce = `${pythons}/${readdirSync(pythons)[0]}/site-packages/tinymce/static/tinymce`;
const name = process.argv[2] ?? "Chromium";

/** Longer than a draft waits until it is written. */
const draftDelay = 1200;

const articles = new Map();
const stored = (id) => articles.get(id) ?? { text: "<p>A</p>", revision: 1 };
const write = (id, text) => articles.set(id, { text, revision: stored(id).revision + 1 });

const serveCMS = () => createServer(async (request, response) => {
  const id = request.url.slice(1);
  const save = request.method === "POST" && await json(request);
  const isRefused = save && save.revision !== String(stored(id).revision);
  if (save && !isRefused) write(id, save.text);
  response.writeHead(isRefused ? 409 : 200, { "Access-Control-Allow-Origin": siteURL }).end(JSON.stringify(stored(id)));
}).listen(9001, "127.0.0.1").unref();

const changesOf = async (id) => (await grace.get(`/v1/locks/${id}`)).changes?.state;
const snapshotOf = (tab) => tab.run(() => app.article.getSnapshot());
const press = (tab, verb) => tab.run((one) => app.article.press(one), verb);

async function shows(tab, state, words, draft = null) {
  const look = () => [app.article.getSnapshot().state, app.words(), app.article.getSnapshot().draft?.text ?? null];
  await eventually("she sees her text", async () => assert.deepEqual(await tab.run(look), [state, words, draft]) ?? true, 20);
  return tab;
}

async function type(tab, ...keys) {
  await tab.click("#rich_ifr >>> p");
  await tab.press(...keys);
}

async function reload(tab) {
  await tab.run(() => {
    app.isOld = true;
    setTimeout(() => location.reload());
  });
  await tab.until("the page is new", () => !app.isOld);
}

async function takeOverAndRead(open) {
  const tab = await shows(await open({ id: "budget" }), "editing", "A");
  await tab.click("byline-lock[state=editing] #caption");
  await tab.press("x");
  await eventually("the element's article is unsaved", async () => await changesOf("caption") === "unsaved");
  assert.equal(await changesOf("budget"), "unchanged");
  await type(tab, "b");
  await eventually("her text is unsaved", async () => await changesOf("budget") === "unsaved");
  assert.equal((await grace.take("budget")).lock.handover.state, "saved");
  await shows(tab, "lost", "Ab");
  await eventually("Grace sees her read", async () =>
    (await grace.get("/v1/presence")).some(({ editor, viewing }) => editor === "Ada" && viewing.includes("budget")));
  write("budget", "<p>Abc</p>");
  await grace.ask("saved", "budget", { revision: "3" });
  await shows(tab, "lost", "Abc");
  await press(tab, "wait");
  await grace.ask("release", "budget");
  await shows(tab, "editing", "Abc");
  assert.equal(await changesOf("caption"), "unsaved");
  await tab.close();
}

async function lastKeySurvives(open) {
  let tab = await shows(await open({ id: "ferry", user: 1 }), "editing", "A");
  for (const words of ["Ab", "Abc", "Abcd"]) {
    await type(tab, words.at(-1));
    await reload(tab);
    await shows(tab, "editing", words);
  }
  await type(tab, "e");
  await sleep(draftDelay);
  await (tab.crash ?? tab.close)();
  await (await shows(await open({ id: "ferry", user: 2 }), "editing", "A")).close();
  tab = await shows(await open({ id: "ferry", user: 1 }), "editing", "Abcde");
  write("ferry", "<p>Z</p>");
  assert.equal((await tab.run(() => app.article.save())).isDone, false);
  await press(tab, "load");
  await reload(await shows(tab, "editing", "Z", "<p>Abcde</p>"));
  await press(await shows(tab, "editing", "Z", "<p>Abcde</p>"), "discard");
  await reload(tab);
  await (await shows(tab, "editing", "Z")).close();
}

async function twoTabsKeepTwoDrafts(open) {
  const first = await shows(await open({ id: "mayor" }), "editing", "A");
  const second = await shows(await open({ id: "mayor" }), "editing", "A");
  await first.run(() => app.article.setText("<p>First</p>"));
  await type(second, "b");
  await sleep(draftDelay);
  for (const tab of [first, second]) await tab.close();
  await (await shows(await open({ id: "mayor" }), "editing", "Ab", "<p>First</p>")).close();
}

async function worksWithoutStorage(open) {
  const tab = await shows(await open({ id: "weather", forbidden: "indexedDB" }), "editing", "A");
  await type(tab, "b");
  await reload(tab);
  await (await shows(tab, "editing", "Ab")).close();
  const bare = await shows(await open({ id: "sports", forbidden: "indexedDB,localStorage,sessionStorage" }), "editing", "A");
  await type(bare, "b");
  await sleep(draftDelay);
  assert.equal((await bare.run(() => app.article.save())).outcome, "saved");
  await bare.close();
}

async function actionsNeedTheLock(open) {
  const tab = await shows(await open({ id: "school" }), "editing", "A");
  const act = (id, revision) => tab.run((...values) => app.byline.whileHolding(values[0], () => values[1]), id, revision);
  await grace.ask("claim", "opinion");
  await eventually("Ada's daemon knows", () => ada.holderOf("opinion"));
  assert.equal((await act("opinion", 5)).editorText, "Grace is editing.");
  await grace.ask("release", "opinion");
  await eventually("Ada's daemon knows", async () => !await ada.holderOf("opinion"));
  assert.deepEqual(await act("opinion", 5), { isDone: true, outcome: "done", text: "the action on opinion is done", revision: "5" });
  await isFree("opinion");
  write("school", "<p>Renamed</p>");
  assert.equal((await act("school", 2)).outcome, "done");
  await shows(tab, "editing", "Renamed");
  await isHeldBy("Ada", "school");
  assert.equal((await snapshotOf(tab)).isUnsaved, false);
}

test(`byline.open in ${name}`, async (context) => {
  await ada.start([siteURL]);
  const browser = await new { Chromium, Firefox }[name]().start();
  try {
    serveCMS();
    await serveSite({ tinymce });
    const open = (query) => browser.open(pageURL(query, "open.html"));
    await context.test("a take-over saves rich text, and she then reads the holder's", () => takeOverAndRead(open));
    await context.test("her last key survives a reload, a crash and a refused save", () => lastKeySurvives(open));
    await context.test("two tabs keep two drafts", () => twoTabsKeepTwoDrafts(open));
    await context.test("she can work where storage is forbidden", () => worksWithoutStorage(open));
    await context.test("whileHolding releases only what it has taken", () => actionsNeedTheLock(open));
    assert.deepEqual(browser.errors, []);
  } finally {
    await browser.end();
    await ada.stop();
  }
});
