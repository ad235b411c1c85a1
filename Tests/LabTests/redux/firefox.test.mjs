// Tab hand-over in Firefox.
/* global app */

import assert from "node:assert/strict";
import { test } from "node:test";
import { Firefox, serveSite, siteURL } from "./browsers.mjs";
import { ada, grace, isFree } from "./newsroom.mjs";

const leaders = async () => (await navigator.locks.query()).held.filter(({ name }) => name.includes(" stream ")).length;

test("in Firefox, the next tab leads when the leading tab closes or leaves the page", async () => {
  await ada.start([siteURL]);
  const browser = await new Firefox().start();
  try {
    await serveSite();
    const tabs = [];
    for (const article of ["first", "second", "third"]) tabs.push(await browser.openLive({ article }));
    const last = tabs[2];
    await last.until("all three are held", () => ["first", "second", "third"].every(app.isMine));
    await tabs[0].close();
    await grace.ask("claim", "sports");
    await last.until("events still arrive", () => app.holderOf("sports") === "Grace");
    await tabs[1].goTo(`${siteURL}/other.html`);
    await isFree("first", 20);
    await isFree("second", 20);
    assert.equal(await grace.holderOf("third"), "Ada");
    assert.equal((await last.save("third", 7)).outcome, "saved");
    await last.until("one stream is left", `async () => await (${leaders})() === 1`);
    await grace.take("third");
    await last.until("the loss arrives", () => app.editing("third") === "lost" && !app.isMine("third"));
  } finally {
    await browser.end();
    await ada.stop();
  }
});
