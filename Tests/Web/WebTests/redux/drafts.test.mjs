// The drafts of `byline.open`. Tests/System/Canaries/test_redux_app.py has them in a browser's IndexedDB.

import assert from "node:assert/strict";
import { test } from "node:test";
import { DraftStore } from "../../../../Sources/Web/redux/src/draft-store.js";
import { DraftText } from "../../../../Sources/Web/redux/src/draft-text.js";
import { pass, saveAs, withOffice } from "./open-office.mjs";

const scene = (name, body) => test(name, (context) => withOffice((office) => body(office, context)));
const shown = ({ now }) => [now.text, now.isUnsaved, now.draft?.text];

/** She types in a new tab, which then crashes. */
async function typeAndCrash(desk, text, options) {
  const form = await desk.open(options, desk.tab());
  form.setText(text);
  await pass(600);
  form.byline.stop();
  await pass(1500);
}

const reopen = (desk, options) => desk.open(options, desk.tab());

scene("a draft returns onto the same revision, and a save ends it", async ({ cms, ada }) => {
  await typeAndCrash(ada, "Mine.");
  const form = await reopen(ada);
  assert.deepEqual([shown(form), form.verbs], [["Mine.", true, undefined], ["revert"]]);
  assert.match(form.now.message, /^Your unsaved changes from .* were restored\.$/);
  await form.save();
  await form.close();
  cms.write("Later.");
  assert.deepEqual(shown(await reopen(ada)), ["Later.", false, undefined]);
});

scene("a draft can be copied while the text cannot be loaded, and returns once it can", async ({ cms, ada }) => {
  await typeAndCrash(ada, "Mine.");
  const held = cms.hold();
  const form = await reopen(ada);
  assert.deepEqual(shown(form), [undefined, false, undefined]);
  cms.resume();
  held[0](new Error("no such article"));
  await pass(300);
  assert.deepEqual([shown(form), form.verbs], [[undefined, false, "Mine."], ["load", "discard"]]);
  await form.press("load");
  assert.deepEqual(shown(form), ["Mine.", true, undefined]);
});

scene("revert ends a draft, and so does typing the saved text again", async ({ ada }) => {
  for (const undo of [(form) => form.press("revert"), (form) => form.setText("First.")]) {
    await typeAndCrash(ada, "Mine.");
    const form = await reopen(ada);
    await undo(form);
    await form.close();
    const next = await reopen(ada);
    assert.deepEqual(shown(next), ["First.", false, undefined]);
    await next.close();
  }
});

scene("a draft of another revision stays beside the text until she discards it", async ({ cms, ada }) => {
  await typeAndCrash(ada, "Mine.");
  cms.write("Newer.");
  let form = await reopen(ada);
  assert.deepEqual(shown(form), ["Newer.", false, "Mine."]);
  form.setText("Newest.");
  await form.save();
  form.revert();
  await form.close();
  form = await reopen(ada);
  assert.deepEqual(shown(form), ["Newest.", false, "Mine."]);
  await form.press("discard");
  await form.close();
  assert.deepEqual(shown(await reopen(ada)), ["Newest.", false, undefined]);
});

scene("each of several drafts is shown, and one that equals the text is not", async ({ cms, ada }) => {
  for (const text of ["One.", "Two.", "Three."]) {
    await typeAndCrash(ada, text);
    cms.write("Two.");
    if (text === "One.") cms.write("Other.");
  }
  const form = await reopen(ada);
  const drafts = [];
  for (; form.now.draft; await form.press("discard")) drafts.push(form.now.draft.text);
  assert.deepEqual(drafts, ["Three.", "One."]);
});

scene("words that she typed during a save are a draft of its revision", async ({ cms, ada }) => {
  const form = await ada.open();
  const held = cms.hold();
  form.setText("One");
  form.beginSave();
  await pass();
  form.setText("One two");
  cms.resume();
  held[0]();
  await pass();
  form.byline.stop();
  assert.deepEqual(shown(await reopen(ada)), ["One two", true, undefined]);
});

scene("a yield does not save a restored draft that she has not touched", async ({ cms, ada, linus }) => {
  await typeAndCrash(ada, "Mine.");
  const form = await reopen(ada);
  form.setText("Mine.");
  linus.requestYield("budget");
  await pass(300);
  linus.take("budget");
  await saveAs(linus, cms, "Linus's.");
  assert.deepEqual([cms.saves, shown(form)], [[], ["Linus's.", false, "Mine."]]);
  await form.close();
  assert.deepEqual(shown(await reopen(ada)), ["Linus's.", false, "Mine."]);
});

scene("a tab writes her words again when it closes, although another tab has discarded them", async ({ ada }) => {
  const first = await ada.open();
  first.setText("Mine.");
  await pass(600);
  const second = await reopen(ada);
  await second.press("revert");
  await first.close();
  await second.close();
  assert.deepEqual(shown(await reopen(ada)), ["Mine.", true, undefined]);
});

scene("a page that is hidden after its pagehide leaves one draft", async () => {
  const drafts = new DraftStore({ state: { self: { member: "ada" } }, listen() {} });
  const text = new DraftText(drafts, ["budget"]);
  const read = () => drafts.read('["ada","budget"]');
  text.load({ json: '"First."', revision: "1" });
  text.set("Mine.");
  text.write();
  const [handedOver] = await read();
  text.write();
  drafts.replace(undefined, handedOver);
  assert.deepEqual((await read()).map(({ json }) => json), ['"Mine."']);
});

scene("another login gets no draft, even if it replaces hers at once", async ({ cms, ada }) => {
  const options = (user) => ({ load: () => cms.stored, user });
  const byline = ada.tab();
  const hers = byline.open("budget", options(7));
  await pass(300);
  hers.setText("Mine.");
  assert.throws(() => byline.open("budget", options(8)), /open for another user/);
  hers.close();
  const other = await ada.open(options(8));
  assert.deepEqual([shown(other), other.now.state], [["First.", false, undefined], "editing"]);
  await other.close();
  assert.deepEqual(shown(await ada.open(options("7"))), ["Mine.", true, undefined]);
});

scene("another member in that browser gets no draft", async ({ ada, grace }) => {
  let { member } = ada;
  const browser = { fetch: (...values) => member.fetch(...values) };
  const form = await ada.open({}, ada.tab(browser));
  form.setText("Mine.");
  await form.close();
  form.byline.stop();
  ({ member } = grace);
  assert.deepEqual(shown(await grace.open({}, grace.tab(browser))), ["First.", false, undefined]);
});

scene("with drafts: false, a draft lasts only as long as the page", async ({ ada }) => {
  const form = await ada.open({ drafts: false });
  form.setText("Mine.");
  await form.close();
  assert.deepEqual(shown(await reopen(ada, { drafts: false })), ["First.", false, undefined]);
  assert.deepEqual(shown(await reopen(ada)), ["First.", false, undefined]);
  assert.deepEqual(shown(await ada.open({ drafts: false })), ["Mine.", true, undefined]);
});

scene("a draft ends after 45 days", async ({ ada }, context) => {
  await typeAndCrash(ada, "Mine.");
  const { now } = Date;
  for (const [days, text] of [[44, "Mine."], [46, "First."]]) {
    context.mock.method(Date, "now", () => now() + days * 86_400_000);
    const form = await reopen(ada);
    assert.equal(form.now.text, text);
    await form.close();
  }
  Date.now = now;
});

for (const types of [false, true]) {
  scene(`a late draft ${types ? "goes beside what she has typed" : "returns if she has not typed"}`, async ({ ada }, context) => {
    await typeAndCrash(ada, "Mine.");
    const { read } = DraftStore.prototype;
    context.mock.method(DraftStore.prototype, "read", async function (owner) {
      await new Promise((resolve) => { setTimeout(resolve, 3000); });
      return read.call(this, owner);
    });
    const form = await reopen(ada);
    await pass(1200);
    assert.ok(form.now.mayType);
    if (types) form.setText("Typed.");
    await pass(2000);
    assert.deepEqual(shown(form), types ? ["Typed.", true, "Mine."] : ["Mine.", true, undefined]);
  });
}

scene("if IndexedDB fails, the next page of the tab gets her draft, also without a daemon", async ({ ada }, context) => {
  const { mock: warnings } = context.mock.method(console, "warn", () => {});
  const items = new Map();
  const sessionStorage = { getItem: (key) => items.get(key) ?? null, setItem: (key, value) => items.set(key, value) };
  function openPage() {
    const indexedDB = { open() { throw new Error("blocked"); } };
    const page = Object.assign(new EventTarget(), { defaultView: Object.assign(new EventTarget(), { sessionStorage, indexedDB }) });
    return Object.assign(ada.tab({ page, fetch: (...values) => ada.daemon.fetch(...values) }), { window: page.defaultView });
  }
  const form = await ada.open({}, openPage());
  form.setText("Mine.");
  form.byline.window.dispatchEvent(new Event("pagehide"));
  ada.daemon.break();
  const next = await ada.open({}, openPage());
  await pass(11_000);
  assert.deepEqual(shown(next), ["Mine.", true, undefined]);
  assert.match(warnings.calls[0].arguments[0], /IndexedDB failed: Error: blocked/);
});
