// Tabs, React and permissions in Chromium.
/* global app */

import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { Chromium, pageURL, serveSite, siteURL } from "./browsers.mjs";
import { ada, eventually, grace, isFree, isHeldBy } from "./newsroom.mjs";

/** The same site under names that Chromium treats as public. Only the first counts as secure. */
const [secureSite, insecureSite] = ["http://cms.example:9000", "http://plain.example:9000"];

/** Ada's own address in the lab. */
const intranetSite = "http://10.77.0.1:9000";

/** Runs a test in a browser of its own. */
const inChromium = (context, name, body, options) => context.test(name, async () => {
  const browser = await new Chromium().start(options);
  try {
    await body(browser);
    assert.deepEqual(browser.errors, []);
  } finally {
    await browser.end();
  }
});

test("in Chromium", async (context) => {
  await ada.start([siteURL, secureSite, insecureSite, intranetSite]);
  try {
    await serveSite();
    await inChromium(context, "React's StrictMode and two components keep one lock", reactKeepsOneLock);
    await inChromium(context, "an old tab cannot save after a new tab got the article back", oldTabIsStale);
    await inChromium(context, "the cause of a blocked request is named", blockedRequestsAreExplained, [
      "--host-resolver-rules=MAP *.example 127.0.0.1", "--ip-address-space-overrides=127.0.0.1:9000=public",
      `--unsafely-treat-insecure-origin-as-secure=${secureSite}`,
    ]);
    await inChromium(context, "a CMS on the intranet blames a stopped daemon, and not HTTPS", stoppedDaemonIsNamed);
  } finally {
    await ada.stop();
  }
});

async function reactKeepsOneLock(browser) {
  const tab = await browser.open(pageURL({}, "react.html"));
  await tab.until("the page has loaded", () => Boolean(globalThis.app));
  await tab.run(() => app.show("opinion", ["title", "body"]));
  await tab.until("both fields are editable", () => document.querySelectorAll("textarea:read-write").length === 2);
  await tab.until("every start is answered", () => app.answers.length === 4);
  assert.deepEqual(await tab.run(() => app.answers), ["held", "held", "held", "held"]);
  const { claim } = await ada.get("/v1/locks/opinion");
  await tab.run(() => app.show("opinion", ["body"]));
  // New keys mount the component again, as a hot reload does.
  await tab.run(() => app.show("opinion", ["reloaded"]));
  await tab.until("the new component has its answers", () => app.answers.length === 6);
  assert.equal((await ada.get("/v1/locks/opinion")).claim, claim);
  await tab.run(() => app.show("weather", ["reloaded"]));
  await isHeldBy("Ada", "weather");
  await isFree("opinion", 5);
  await tab.run(() => app.show("weather", []));
  await isFree("weather", 5);
}

async function oldTabIsStale(browser) {
  const old = await browser.openLive();
  await old.start("budget", { revision: 40 });
  assert.equal((await old.save("budget", 41)).outcome, "saved");
  await grace.take("budget");
  await grace.ask("release", "budget", { revision: "42" });
  await eventually("Ada's daemon knows", async () => !await ada.holderOf("budget"));
  await old.until("the old tab knows of its loss", () => app.editing("budget") === "lost");
  const fresh = await browser.openLive();
  assert.equal((await fresh.start("budget", { revision: 42 })).outcome, "held");
  await old.until("the old tab sees the new lock", () => app.holderOf("budget") === "Ada");
  assert.deepEqual([await old.isMine("budget"), await fresh.isMine("budget")], [false, true]);
  const refused = await old.save("budget", 43);
  assert.deepEqual([refused.isDone, refused.wasCalled], [false, false]);
  assert.match(refused.text, /reload/);
  assert.equal((await fresh.save("budget", 43)).outcome, "saved");
  await eventually("Grace knows the revision", async () =>
    (await grace.get("/v1/locks/budget")).lastRevision.revision === "43");
}

async function blockedRequestsAreExplained(browser) {
  const codeIs = (tab, code) => tab.until(`the code is ${code}`,
    (expected) => app.store.getState().byline.connection.code === expected, code);
  const allow = (setting) => browser.send("Browser.setPermission",
    { origin: secureSite, permission: { name: "loopback-network" }, setting });
  await allow("denied");
  const tab = await browser.open(pageURL({}, "tab.html", secureSite));
  await codeIs(tab, "localNetworkDenied");
  assert.doesNotMatch(await tab.run(() => app.store.getState().byline.connection.cause), /bylined/);
  await allow("granted");
  await tab.until("the page connects once it may", () => app.status() === "live");
  await codeIs(await browser.open(pageURL({}, "tab.html", insecureSite)), "insecureOrigin");
  const unlisted = "http://localhost:9000";
  await browser.send("Browser.setPermission",
    { origin: unlisted, permission: { name: "loopback-network" }, setting: "granted" });
  await codeIs(await browser.open(pageURL({}, "tab.html", unlisted)), "originNotAllowed");
}

async function stoppedDaemonIsNamed(browser) {
  const tab = await browser.open(pageURL({}, "tab.html", intranetSite));
  await tab.until("the page is live", () => app.status() === "live" && !isSecureContext);
  await ada.stop();
  try {
    // The first failure is that of the open stream, which gets no diagnosis.
    await sleep(3000);
    const label = await tab.run(() => app.byline.selectors.outageOf(app.store.getState()).label);
    assert.equal(label, "Byline is not running. Choose Byline in the application menu.");
  } finally {
    await ada.start();
  }
}
