// Tab hand-over, and restored forms, in Firefox.
/* global app */

import assert from "node:assert/strict";
import { test } from "node:test";
import { Firefox, pageURL, serveSite, siteURL } from "./browsers.mjs";
import { ada, eventually, grace, isFree } from "./newsroom.mjs";

const leaders = async () => (await navigator.locks.query()).held.filter(({ name }) => name.includes(" stream ")).length;

async function restoredEditsAreOutdated(tab) {
  const shows = (...expected) => tab.until(`the form is ${expected}`, (state, text) =>
    document.querySelector(`byline-lock[state=${state}] textarea`).value === text, ...expected);
  await tab.goTo(pageURL({}, "form.html"));
  await shows("editing", "Stored");
  await tab.run(() => { document.forms[0].text.value = "Her edit"; });
  await grace.take("form");
  await shows("lost", "Her edit");
  await grace.ask("release", "form");
  await eventually("Ada's daemon knows", async () => !await ada.holderOf("form"));
  await tab.run(() => { setTimeout(() => location.reload()); });
  await shows("outdated", "Her edit");
  for (const verb of ["load", "loadNow"]) {
    await tab.run((name) => document.querySelector("byline-lock").shadowRoot.querySelector(name).click(),
      `[data-verb=${verb}]`);
  }
  await shows("editing", "Stored");
}

test("in Firefox, the next tab leads when the leading tab closes or leaves the page", async (context) => {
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
    await context.test("a reload that restores her edits is no fresh load", () => restoredEditsAreOutdated(last));
  } finally {
    await browser.end();
    await ada.stop();
  }
});
