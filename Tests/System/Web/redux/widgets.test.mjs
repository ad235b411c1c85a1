// <byline-lock> around real editors, with real keys and clicks, in the browser that the argument names.
/* global app */

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { Chromium, Firefox, pageURL, serveSite, siteURL } from "./browsers.mjs";
import { ada, eventually, grace, isFree } from "./newsroom.mjs";

const pythons = fileURLToPath(new URL("../../../../.build/django/lib", import.meta.url));
const packages = `${pythons}/${readdirSync(pythons)[0]}/site-packages`;
const folders = {
  admin: `${packages}/django/contrib/admin/static/admin`, tinymce: `${packages}/tinymce/static/tinymce`,
  bootstrap: "/usr/share/javascript/bootstrap5", codemirror: "/usr/share/javascript/codemirror",
};

/** Longer than the element waits after a release, and than its report needs to reach Grace. */
const reportDelay = 800;

const framed = "#framed_ifr >>> ";
const bar = "byline-lock >>> ";

const changes = async () => (await grace.get("/v1/locks/budget")).changes?.state;
const contentOf = (tab) => tab.run(() => app.content());
const isIn = (tab, state) =>
  tab.until(`the form is ${state}`, (one) => app.isReady && document.querySelector(`byline-lock[state=${one}]`) !== null, state);

async function markSaved(tab) {
  await tab.run(() => app.byline.setUnsaved("budget", false));
  await eventually("Grace sees no changes", async () => await changes() !== "unsaved");
}

/** A step is a key, or a selector to click. */
async function act(tab, steps) {
  for (const step of steps) await (/^[#.]/.test(step) ? tab.click(step) : tab.press(step));
}

async function changesAreNoticed(tab) {
  await tab.until("TinyMCE's toolbar is enabled after `load`",
    () => !document.querySelector(".tox [aria-label='Bullet list'][aria-disabled=true]"));
  for (const steps of [
    [".CodeMirror", "Backspace"],
    [".CodeMirror", "Control+z"],
    ["#rich", "#list"],
    [".select2-selection", ".select2-results__option:last-child"],
    [`${framed}p`, ".tox [aria-label='Bullet list']"],
    [".tox [aria-label='Align center']"],
    [`${framed}li`, "Control+z"],
  ]) {
    const before = await contentOf(tab);
    await act(tab, steps);
    assert.notDeepEqual(await contentOf(tab), before, `${steps}`);
    await eventually(`${steps} is unsaved`, async () => await changes() === "unsaved");
    await markSaved(tab);
  }
}

async function dragIsNoticed(tab) {
  await tab.drag("#order li", "#order li:last-child");
  await eventually("the new order is unsaved", async () => await changes() === "unsaved");
}

async function readingIsNoChange(tab) {
  for (const steps of [
    ["#heading", "PageDown", "#headline", "Control+a", "Control+c", "Tab", "Tab"],
    [".CodeMirror", "ArrowDown", "PageDown", "Control+a", "Control+c", "#rich", "ArrowLeft"],
    [`${framed}a`, `${framed}td`, `${framed}[contenteditable=false]`, "ArrowLeft", "ArrowDown", "Control+a", "#notes"],
    [".select2-selection", "Escape", "#open", "#dismiss", "#sources"],
    // The page puts the new revision into a hidden field.
    ["#save"],
  ]) {
    await act(tab, steps);
    await sleep(reportDelay);
    assert.notEqual(await changes(), "unsaved", `${steps}`);
  }
}

async function saveCountsOnlyEarlierChanges(tab) {
  await act(tab, [".CodeMirror", "Backspace"]);
  assert.ok((await tab.run(() => app.byline.save("budget", () => 7))).isDone);
  await sleep(reportDelay);
  assert.notEqual(await changes(), "unsaved");

  await tab.run(() => { app.server = new Promise((resolve) => { app.answer = resolve; }); });
  await act(tab, ["Backspace", "#save", ".CodeMirror", "Backspace"]);
  await sleep(reportDelay);
  assert.ok((await tab.run(() => (app.answer(), app.saved))).isDone);
  await sleep(reportDelay);
  assert.equal(await changes(), "unsaved");
}

async function takeOverKeepsHerChange(tab) {
  await act(tab, [".CodeMirror", "Backspace"]);
  const changed = await contentOf(tab);
  await eventually("it is unsaved", async () => await changes() === "unsaved");
  assert.equal((await grace.take("budget")).lock.handover.state, "unsaved");
  await isIn(tab, "lost");
  assert.equal(await tab.run(() => app.yields), 1);
  await grace.ask("release", "budget");
  await tab.click(`${bar}[data-verb=edit]`);
  await isIn(tab, "outdated");
  assert.deepEqual(await contentOf(tab), changed);
}

async function dialogCanBeClosed(tab) {
  await tab.click("#open");
  await grace.take("budget");
  await isIn(tab, "lost");
  // In a small window, the floating bar covers the dialog's button.
  await tab.click(`${bar}.placing button`);
  for (const steps of [["#dismiss"], ["#caption", "x", "Escape"]]) {
    await tab.run(() => globalThis.bootstrap.Modal.getInstance("#dialog").show());
    await act(tab, steps);
    await tab.until(`${steps} closes the dialog`, () => !document.querySelector(".modal.show, .modal-backdrop"));
  }
  assert.equal(await tab.run(() => document.querySelector("#caption").value), "The town hall");
}

async function foreignFrameLosesTheKeys(tab) {
  await act(tab, ["#foreign", "x"]);
  await tab.until("the frame takes keys", () => app.foreignText === "x");
  await grace.take("budget");
  await isIn(tab, "lost");
  await tab.press("y");
  await sleep(reportDelay);
  assert.equal(await tab.run(() => app.foreignText), "x");
}

async function lockedFormOnlyReads(tab) {
  const before = await contentOf(tab);
  assert.ok(before.includes(true), "`load` has clicked the checkbox");
  for (const field of [
    "#headline", "#notes", "#status", "#shadow >>> input", "#shadow >>> select", "#foreign", ".CodeMirror", "#rich", `${framed}p`,
  ]) {
    await act(tab, [field, "x", "Backspace", "Backspace", "ArrowDown", "Enter"]);
    await tab.send?.("Input.imeSetComposition", { text: "^", selectionStart: 1, selectionEnd: 1 });
    await tab.send?.("Input.insertText", { text: "ê" });
    await act(tab, ["Control+a", "Control+c", "Control+x", "Control+v", "Control+z"]);
    assert.deepEqual(await contentOf(tab), before, field);
  }
  await act(tab, ["#label", "#list", ".select2-selection", "ArrowDown", "Enter", ".tox [aria-label='Bullet list']"]);
  await act(tab, ["#save", "#remove"]);
  await tab.drag("#order li", "#order li:last-child");
  await tab.run(() => document.forms[0].requestSubmit());
  assert.deepEqual(await contentOf(tab), before);
  assert.equal(await tab.run(() => app.submissions), 0);

  await act(tab, ["#rich", "Control+a"]);
  assert.equal(await tab.run(() => String(getSelection())), "Plain rich text");
  assert.ok(await tab.run(() => (getSelection().removeAllRanges(), globalThis.find("Quay"))));
  await act(tab, [".CodeMirror", "PageDown", "PageDown"]);
  await tab.until("the code scrolls", () => document.querySelector(".CodeMirror-scroll").scrollTop > 0);

  await grace.ask("release", "budget");
  await tab.click(`${bar}[data-verb=edit]`);
  await isIn(tab, "editing");
  const lockedParts = () => [...document.querySelectorAll("[readonly], [inert]")].map(({ id }) => id);
  assert.deepEqual(await tab.run(lockedParts), ["slug"]);
  for (const field of ["#copy", "#shadow >>> input", "#foreign", ".CodeMirror", "#rich", `${framed}p`]) {
    const unchanged = JSON.stringify(await contentOf(tab));
    await act(tab, [field, "x"]);
    await tab.until(`${field} takes keys again`, (text) => JSON.stringify(app.content()) !== text, unchanged);
  }
  await tab.click(".tox [aria-label='Bullet list']");
  assert.match((await contentOf(tab)).join(), /<ul>/);
}

async function play(browser, context) {
  const scenario = (name, body, state = "editing") => context.test(name, async () => {
    if (state === "locked") await grace.ask("claim", "budget");
    const tab = await browser.open(pageURL({}, "widgets.html"));
    try {
      await isIn(tab, state);
      if (state === "editing") await markSaved(tab);
      await body(tab);
      assert.deepEqual(browser.errors, []);
    } finally {
      await tab.run(() => document.querySelector("byline-lock").remove());
      await grace.ask("release", "budget");
      await isFree("budget", 20);
      await tab.close();
    }
  });
  await scenario("a change without an input event counts as unsaved", changesAreNoticed);
  await scenario("so does a new order of the fields", dragIsNoticed);
  await scenario("a reader changes nothing", readingIsNoChange);
  await scenario("a save counts for the press before it, and not for a press during it", saveCountsOnlyEarlierChanges);
  await scenario("after Backspace in CodeMirror, a take-over lets her save and replaces nothing", takeOverKeepsHerChange);
  await scenario("a dialog that is open at a loss can be closed", dialogCanBeClosed);
  await scenario("a foreign frame in which she was typing takes no key after a loss", foreignFrameLosesTheKeys);
  await scenario("a colleague's article can be read, and neither changed nor submitted", lockedFormOnlyReads, "locked");
}

test("a form with real editors", async (context) => {
  await ada.start([siteURL]);
  try {
    await serveSite(folders);
    const Browser = { Chromium, Firefox }[process.argv[2] ?? "Chromium"];
    const browser = await new Browser().start();
    await play(browser, context).finally(() => browser.end());
  } finally {
    await ada.stop();
  }
});
