// The rarer transitions of a form's lock, and when each notice of its bar ends. They run in simulated time.

import assert from "node:assert/strict";
import { test } from "node:test";
import { actionOfEvent } from "../../../../Sources/Web/redux/src/store/actions.js";
import { Editor } from "../../../../Sources/Web/redux/src/locks/editor.js";
import { elementForm } from "../../../../Sources/Web/redux/src/forms/element-form.js";
import { LockControl } from "../../../../Sources/Web/redux/src/forms/lock-control.js";
import { StoreBridge } from "../../../../Sources/Web/redux/src/store/store.js";
import { receiverOf } from "./model-browser.mjs";
import { pass, settled, withOffice } from "./open-office.mjs";

/** A page of Ada's with one <byline-lock>. */
class LockPage {
  /** The control's own requests, which the newsroom in memory has no route for. */
  requests = [];
  requestFailure = null;
  loads = 0;

  constructor(desk) {
    this.member = desk.member;
    // A test may replace the member's `fetch` later.
    const byline = desk.tab({ fetch: (path, options) => desk.member.fetch(path, options) });
    this.editor = receiverOf(Editor, "permit", byline.permit);
    this.store = receiverOf(StoreBridge, "listen", byline.listen);
  }

  async mount({ hasLoad = false, hasDraft = false, focusedField = null, attributes = [] } = {}) {
    const load = async () => {
      this.loads += 1;
      return 1;
    };
    const request = async (method, path) => {
      this.requests.push(`${method} ${path}`);
      if (this.requestFailure) throw this.requestFailure;
    };
    const element = {
      getAttribute: () => null, hasAttribute: (name) => attributes.includes(name), querySelector: () => focusedField,
      load: hasLoad ? load : undefined,
    };
    const parts = { editor: this.editor, store: this.store, http: { request } };
    this.control = new LockControl("budget", elementForm(element), parts, () => {});
    await settled(this.control.begin(hasDraft));
    return this;
  }

  get state() { return this.control.view.state; }

  get text() { return this.control.view.text; }

  get verbs() { return (this.control.view.choices ?? []).map(([verb]) => verb); }

  press(verb) { return settled(this.control.press(verb)); }

  hear(event) {
    this.store.deliver(actionOfEvent({ article: "budget", lock: this.store.state.locks.entities.budget, ...event }));
  }
}

const scenario = (name, body, options) =>
  test(name, () => withOffice((office) => body(new LockPage(office.ada), office), options));

/** Leaves Ada with a take-over that waits for a majority. */
async function takeWithoutMajority(page, linus) {
  linus.claim("budget");
  await page.mount({ hasLoad: true });
  const { state } = page.store;
  const lock = { ...state.locks.entities.budget, state: "pending", claim: "9-ada", holder: { member: state.self, self: true } };
  const { fetch } = page.member;
  page.member.fetch = (path, options) =>
    (path.endsWith("/take") ? new Response(JSON.stringify({ outcome: "pending", lock, text: "" })) : fetch(path, options));
  await page.press("takeNow");
  page.member.fetch = fetch;
}

scenario("Withdraw releases a pending claim, and a later grant loads nothing", async (page, { linus }) => {
  await takeWithoutMajority(page, linus);
  assert.equal(page.state, "waiting");
  await page.press("withdraw");
  assert.deepEqual([page.state, page.requests], ["locked", ["POST /v1/locks/budget/release"]]);
  linus.release("budget");
  await settled(page.editor.start("budget", {}));
  assert.deepEqual([page.state, page.loads], ["outdated", 1]);
});

scenario("Withdraw gives up the place in the queue", async (page, { linus }) => {
  linus.claim("budget");
  await page.mount();
  await page.press("wait");
  await page.press("withdraw");
  linus.release("budget");
  await pass(1500);
  assert.deepEqual([page.text, page.verbs], ["Nobody is editing it now.", ["edit"]]);
});

scenario("the bar reports a button that fails, until the next press", async (page, { linus }) => {
  await takeWithoutMajority(page, linus);
  page.requestFailure = new TypeError("fetch failed");
  await page.press("withdraw");
  assert.match(page.text, /^Linus is editing this article\. Byline is not running\./);
  await page.press("cancel");
  assert.equal(page.text, "Linus is editing this article.");
});

scenario("a blocked submission is reported until one is sent", async (page, { ada }) => {
  await page.mount();
  page.control.noteInput();
  ada.member.setOffline(true);
  await pass();
  page.control.noteSubmission(true);
  assert.match(page.text, /^Your text was not sent\. Byline cannot check/);
  ada.member.setOffline(false);
  await pass();
  assert.deepEqual([page.text, page.control.view.isUrgent], ["Your text was not sent. Save it again.", true]);
  page.control.noteInput();
  assert.equal(page.text, "Your text was not sent. Save it again.");
  page.control.noteSubmission(false);
  assert.equal(page.text, "");
});

scenario("a blocked submission is forgotten once the app has saved the text in another way", async (page) => {
  await page.mount();
  page.control.noteInput();
  page.control.noteSubmission(true);
  await settled(page.editor.save("budget", () => 2));
  assert.equal(page.text, "");
  page.control.noteInput();
  assert.equal(page.text, "");
});

scenario("a blocked submission is forgotten when its text is replaced", async (page, { linus }) => {
  await page.mount({ hasLoad: true });
  page.control.noteInput();
  linus.take("budget");
  await pass();
  page.control.noteSubmission(true);
  for (const verb of ["takeNow", "load"]) await page.press(verb);
  assert.match(page.text, /^Your text was not sent\./);
  await page.press("loadNow");
  linus.take("budget");
  await pass();
  assert.doesNotMatch(page.text, /not sent/);
});

scenario("a blocked submission of a form that was never editable is not reported", async (page, { linus }) => {
  linus.claim("budget");
  await page.mount();
  page.control.noteSubmission(true);
  assert.equal(page.text, "Linus is editing this article.");
});

scenario("a declined Edit anyway is explained until the lock is verified", async (page, { ada }) => {
  const setOffline = (isOffline) => settled(ada.member.setOffline(isOffline));
  await page.mount();
  await setOffline(true);
  await page.press("confirm");
  assert.match(page.text, /It must connect to your colleagues first\./);
  await setOffline(false);
  await setOffline(true);
  assert.match(page.text, /^Byline cannot check/);
  assert.doesNotMatch(page.text, /must reach/);
});

scenario("Take over anyway is named as the cause until the lock is verified", async (page, { ada, linus }) => {
  const setOffline = (isOffline) => settled(ada.member.setOffline(isOffline));
  linus.claim("budget");
  await page.mount({ hasLoad: true });
  await setOffline(true);
  for (const verb of ["takeAnyway", "takeAnywayNow"]) await page.press(verb);
  assert.match(page.text, /^You have taken this article, but Byline cannot confirm that\./);
  await setOffline(false);
  await setOffline(true);
  assert.match(page.text, /^Byline cannot check/);
});

scenario("the question before a take-over ends with Cancel, or when the app gets the article", async (page, { linus }) => {
  linus.claim("budget");
  await page.mount();
  for (const verb of ["take", "cancel"]) await page.press(verb);
  assert.deepEqual(page.verbs, ["ask", "wait", "take"]);
  await page.press("take");
  await settled(page.editor.start("budget", { take: true }));
  linus.take("budget");
  await pass();
  assert.deepEqual(page.verbs, ["ask", "wait", "take"]);
});

scenario("a user who waits gets the article and its text without another press", async (page, { linus }) => {
  linus.claim("budget");
  await page.mount({ hasLoad: true });
  await page.press("wait");
  linus.release("budget");
  await pass(1500);
  assert.deepEqual([page.state, page.loads], ["editing", 2]);
});

scenario("a text that was loaded before the daemon answered is loaded again at the grant", async (page, { ada }) => {
  ada.member.stopDaemon();
  await page.mount({ hasLoad: true });
  await pass(12_000);
  assert.deepEqual([page.state, page.loads], ["offline", 1]);
  ada.member.startDaemon();
  await pass(6000);
  assert.deepEqual([page.state, page.loads], ["editing", 2]);
});

scenario("Edit anyway loads the text of a form that has no current one", async (page, { ada }) => {
  ada.member.stopDaemon();
  await page.mount({ hasLoad: true });
  await pass(12_000);
  await page.press("confirm");
  assert.deepEqual([page.state, page.loads], ["editing", 2]);
  assert.match(page.text, /^You are editing without a lock\./);
}, { serverChecksBase: true });

for (const [source, options] of Object.entries({
  "a draft": { hasDraft: true, hasLoad: true },
  "typing before the element was defined": { focusedField: { value: "Dear", defaultValue: "" } },
})) {
  scenario(`a text from ${source} counts as the user's own`, async (page, { linus }) => {
    linus.claim("budget");
    await page.mount(options);
    assert.deepEqual([page.text, page.loads],
      ["Linus is editing this article. Your text is still below: copy what you want to keep.", 0]);
  });
}

scenario("a form that only a submission saves asks for that before a hand-over", async (page, { linus }) => {
  await page.mount({ attributes: ["fields"] });
  linus.ask("budget");
  await pass();
  assert.equal(page.text, "Linus asks for this article.");
  page.control.noteInput();
  assert.equal(page.text, "Linus asks for this article. Save your changes before you hand it over.");
});

for (const [cause, end] of Object.entries({
  "a press": (page) => page.press("cancel"),
  "a release": (page) => page.hear({ event: "released" }),
})) {
  scenario(`the holder's answer ends with ${cause}`, async (page, { linus }) => {
    linus.claim("budget");
    await page.mount();
    page.hear({ event: "answered", text: "not now" });
    assert.match(page.text, /Not now\.$/);
    await end(page);
    assert.doesNotMatch(page.text, /Not now/);
  });
}

for (const [cause, end] of Object.entries({
  "a save": (page) => page.control.noteSave(),
  "a press": (page) => page.press("cancel"),
  "a loss": (page) => page.hear({ event: "lost" }),
  "a release": (page) => page.hear({ event: "released" }),
})) {
  for (const hasTyped of [false, true]) {
    scenario(`the news of a hand-over ends with ${cause}${hasTyped ? " after typing" : ""}`, async (page, { linus }) => {
      linus.claim("budget");
      await page.mount({ hasLoad: true });
      linus.release("budget", { unsaved: true });
      await page.press("edit");
      if (hasTyped) page.control.noteInput();
      assert.match(page.text, /^Unsaved changes by Linus remain/);
      await end(page);
      assert.doesNotMatch(page.text, /Unsaved changes by Linus/);
    });
  }
}

scenario("the cause of a loss is forgotten at the next claim", async (page, { linus }) => {
  await page.mount();
  linus.take("budget");
  await pass();
  page.hear({ event: "lost", reason: "takenOver", by: { editor: "Linus" } });
  assert.match(page.text, /^Linus took this article over\./);
  await page.press("edit");
  assert.doesNotMatch(page.text, /took this article over/);
});
