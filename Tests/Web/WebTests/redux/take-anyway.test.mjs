// When a start and the bar of <byline-lock> send `offline`, in simulated time.

import assert from "node:assert/strict";
import { test } from "node:test";
import { startEditingArticle } from "../../../../Sources/Web/redux/byline-redux.js";
import { actionOfEvent } from "../../../../Sources/Web/redux/src/store/actions.js";
import { elementForm } from "../../../../Sources/Web/redux/src/forms/element-form.js";
import { LockControl } from "../../../../Sources/Web/redux/src/forms/lock-control.js";
import { StoreBridge } from "../../../../Sources/Web/redux/src/store/store.js";
import { pass, receiverOf, withTabs } from "./model-browser.mjs";

const advice = "Wait, or take it over anyway.";

/** Runs `body` with Ada's page, whose daemon cannot reach Grace, the holder. `takes` has each take-over's body. */
const withUnreachableHolder = (body) => withTabs({}, async ({ ada, grace }) => {
  await grace.load();
  const { fetch } = ada.daemon;
  const daemon = { takes: [], refusal: { refusal: "cutOff" }, isSilent: false };
  ada.daemon.fetch = async (path, options) => {
    if (!/\/(claim|take)$/.test(path)) return fetch(path, options);
    if (daemon.isSilent) throw new TypeError("fetch failed");
    const request = JSON.parse(options.body);
    if (path.endsWith("/take")) daemon.takes.push(request);
    if (request.offline) return fetch(path, options);
    const answer = { outcome: "refused", text: advice, editorText: advice, ...daemon.refusal };
    return new Response(JSON.stringify(answer), { status: 409 });
  };
  await body(await ada.load(), daemon);
});

const start = ({ store }, details) => store.dispatch(startEditingArticle("budget", details));
const settled = async (promise) => (await Promise.all([promise, pass(1500)]))[0];

/** Returns the control of an element in the page, and a function that reports the lock's state. */
async function mount({ byline, editor, store }) {
  const bridge = receiverOf(StoreBridge, "listen", byline.listen);
  const element = { getAttribute: () => null, hasAttribute: () => false, querySelector: () => null };
  const control = new LockControl("budget", elementForm(element), { editor, store: bridge }, () => {});
  await settled(control.begin(false));
  const lock = store.getState().byline.locks.entities.budget;
  const report = (state) => bridge.deliver(actionOfEvent({ event: "refreshed", locks: [{ ...lock, state }] }));
  return { control, report };
}

const verbsOf = ({ view }) => view.choices.map(([verb]) => verb);

test("only takeAnyway gets the article of a holder who cannot be reached", () =>
  withUnreachableHolder(async (page, { takes }) => {
    assert.equal((await settled(start(page, { take: true }))).refusal, "cutOff");
    assert.equal((await settled(start(page, { takeAnyway: true }))).outcome, "held");
    assert.deepEqual(takes.map(({ confirmed, offline, takeAnyway }) => [confirmed, offline, takeAnyway]),
      [[true, undefined, undefined], [true, true, undefined]]);
  }));

test("takeAnyway ends when its start stops waiting, although a later start still waits", () =>
  withUnreachableHolder(async (page, daemon) => {
    daemon.isSilent = true;
    const first = start(page, { takeAnyway: true });
    await pass(9000);
    const second = start(page);
    await pass(1500);
    assert.equal((await first).outcome, "failed");
    daemon.isSilent = false;
    await pass(8000);
    assert.deepEqual([(await second).outcome, daemon.takes], ["refused", []]);
  }));

test("an outdated Take over leads to the warning, and only the answer to that takes the article", () =>
  withUnreachableHolder(async (page, { takes }) => {
    const { control, report } = await mount(page);
    await control.press("take");
    report("unverified");
    assert.deepEqual(verbsOf(control), ["takeNow", "cancel"]);
    await settled(control.press("takeNow"));
    assert.match(control.view.text, /Take this article anyway\? If you both edit it, there will be a conflict\.$/);
    assert.deepEqual(verbsOf(control), ["takeAnywayNow", "cancel"]);
    await settled(control.press("takeAnywayNow"));
    assert.deepEqual(takes.map(({ offline }) => offline), [undefined, true]);
  }));

test("the warning goes when the lock is confirmed, and its button then takes nothing", () =>
  withUnreachableHolder(async (page, { takes }) => {
    const { control, report } = await mount(page);
    report("unverified");
    await control.press("takeAnyway");
    report("held");
    assert.deepEqual(verbsOf(control), ["ask", "wait", "take"]);
    await settled(control.press("takeAnywayNow"));
    assert.deepEqual(takes, []);
  }));

test("the bar does not repeat the daemon's advice to take over an article that has no holder yet", () =>
  withUnreachableHolder(async (page, daemon) => {
    const { control } = await mount(page);
    const linus = { editor: "Linus", self: false };
    const pending = { state: "pending", holder: linus };
    for (const refusal of [{ refusal: "keptForOther", next: linus }, { refusal: "pendingOther", lock: pending }]) {
      daemon.refusal = refusal;
      await settled(control.press("edit"));
      assert.match(control.view.text, /\. Linus is about to get this article\.$/);
    }
  }));
