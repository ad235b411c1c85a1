// A browser whose clock is wrong, or is set while the page is open.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { createByline, emitAction, startEditingArticle } from "../../../../Sources/Web/redux/byline-redux.js";
import { Link } from "../../../../Sources/Web/redux/src/connection/link.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { endAll, openStore } from "./support.mjs";

const realNow = Date.now;
const hour = 3_600_000;
const noon = Date.parse("2026-03-02T12:00:00Z");

afterEach(() => {
  endAll();
  Date.now = realNow;
});

/** Stops the browser's clock at this time. */
function setClock(time) { Date.now = () => time; }

function dated(response, time) {
  response.headers.set("Date", new Date(time).toUTCString());
  return response;
}

for (const error of [-30 * hour, 30 * hour]) {
  test(`a browser that is off by ${error / hour} hours edits, and uses the daemon's time`, async () => {
    Date.now = () => realNow() + error;
    const mia = createTestNewsroom().join("Mia");
    const fetch = async (path, options) => dated(await mia.fetch(path, options), noon);
    const tab = await openStore(mia, {}, { fetch, optimistic: true });
    assert.ok((await tab.dispatch(startEditingArticle("budget"))).isDone);
    const { meta } = await tab.dispatch(emitAction(() => ({ type: "flagged" }))());
    for (const time of [tab.byline.now(), Date.parse(meta.byline.at)]) assert.ok(Math.abs(time - noon) < hour);
  });
}

test("a slow response, or one without a date, leaves a right clock alone", async () => {
  for (const response of [dated(Response.json({}), noon), Response.json({})]) {
    setClock(noon + 900);
    const fetch = async () => {
      setClock(noon + 9000);
      return response;
    };
    const byline = createByline({ fetch, locks: null });
    await byline.request("GET", "/v1/presence");
    assert.equal(byline.now(), noon + 9000);
  }
});

test("setting the clock back does not prolong a heartbeat's evidence", () => {
  const link = new Link({ event() {}, status() {}, sessions() {} });
  setClock(noon);
  link.confirm(noon + 3500);
  assert.ok(link.isLive);
  setClock(noon - hour);
  assert.ok(!link.isLive);
  link.confirm(noon - hour + 3500);
  assert.ok(link.isLive);
  link.interrupt();
});

test("typing is still reported after the clock was set back", async () => {
  const [mia, page] = [createTestNewsroom().join("Mia"), new EventTarget()];
  let reports = 0;
  const fetch = (path, options) => {
    if (path.endsWith("/activity")) reports += 1;
    return mia.fetch(path, options);
  };
  const tab = await openStore(mia, {}, { fetch, page });
  await tab.dispatch(startEditingArticle("budget"));
  for (const time of [noon, noon + 1, noon - hour, noon - hour + 1]) {
    setClock(time);
    page.dispatchEvent(new Event("keydown"));
  }
  assert.equal(reports, 2);
});
