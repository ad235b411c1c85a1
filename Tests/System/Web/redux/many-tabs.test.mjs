// Many tabs that open at once on a busy machine.
/* global app */

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { test } from "node:test";
import { Chromium, pageURL, serveSite, siteURL } from "./browsers.mjs";
import { ada, eventually } from "./newsroom.mjs";

test("50 tabs that open under CPU load all get their article", async () => {
  await ada.start([siteURL]);
  const browser = await new Chromium().start(["--renderer-process-limit=6"]);
  try {
    await serveSite();
    await fiftyTabs(browser);
    assert.deepEqual(browser.errors, []);
  } finally {
    await browser.end();
    await ada.stop();
  }
});

async function fiftyTabs(browser) {
  const articles = Array.from({ length: 50 }, (_, number) => `tab-${number}`);
  const load = [0, 1].map(() => spawn("timeout", ["20", "sh", "-c", "while :; do :; done"]));
  try {
    const tabs = await Promise.all(articles.map((article) => browser.open(pageURL({ article }))));
    for (const [number, tab] of tabs.entries()) {
      await eventually(`tab ${number} has its answer and its article`, () =>
        tab.run((article) => app.answer && app.isMine(article), articles[number]), 90);
    }
    const held = (await ada.get("/v1/locks")).map(({ article }) => article).filter((id) => id.startsWith("tab-"));
    assert.deepEqual(held.sort(), [...articles].sort());
    const board = await browser.open((await ada.post("/v1/board/links")).url);
    await board.until("the board shows them", () => document.querySelector("#rows").textContent.includes("tab-49"));
  } finally {
    for (const loop of load) loop.kill();
  }
}
