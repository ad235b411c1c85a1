// The drafts of `byline.open`. Tests/System/Web/test_open_articles.py has them in a browser's IndexedDB.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { FakeLockManager } from "./fake-locks.mjs";
import { createPage, has, pass, saveAs, withOffice } from "./open-office.mjs";

const scene = (name, body) => test(name, (context) => withOffice((office) => body(office, context)));
const shown = ({ now }) => [now.text, now.isUnsaved, now.draft?.text];

/** Types in a new tab, which then crashes. */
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
    cms.write(`After ${text}`);
  }
  cms.write("Two.");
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

scene("a second tab gets a draft only after the first one has closed the article", async ({ cms, ada }) => {
  const first = await ada.open();
  first.setText("Mine.");
  await pass(600);
  const second = await ada.open({ autosave: 100 }, ada.tab());
  assert.deepEqual(shown(second), ["First.", false, undefined]);
  await first.close();
  assert.deepEqual([shown(second), cms.saves], [["Mine.", true, undefined], []]);
  assert.deepEqual(shown(await reopen(ada)), ["First.", false, undefined]);
});

scene("a draft is merged with a colleague's changes to other fields, and needs a review", async ({ cms, ada }) => {
  cms.stored.text = { title: "A", body: "B" };
  await typeAndCrash(ada, { title: "A", body: "Mine" });
  cms.write({ title: "Theirs", body: "B" });
  const form = await reopen(ada, { autosave: 100 });
  await pass(5000);
  has(form, { text: { title: "Theirs", body: "Mine" }, needsReview: true, draft: null });
  assert.match(form.now.message, /were restored\. Your changes were merged with a newer version\./);
  assert.deepEqual(cms.saves, []);
  form.setText((old) => ({ ...old, body: "Mine, checked" }));
  await pass(500);
  assert.deepEqual(cms.stored.text, { title: "Theirs", body: "Mine, checked" });
});

scene("a draft with a conflict has its base and its fields, and ends when the CMS has its changes", async ({ cms, ada }) => {
  const base = cms.stored.text = { title: "A", seo: { slug: "a" } };
  await typeAndCrash(ada, { title: "A", seo: { slug: "mine" } });
  cms.write({ title: "B", seo: { slug: "theirs" } });
  const form = await reopen(ada);
  const { text, at, ...rest } = form.now.draft;
  assert.deepEqual([text.seo.slug, at > 0, rest], ["mine", true, { base, conflicts: ["seo"] }]);
  form.setText({ title: "B", seo: { slug: "mine" } });
  await form.save();
  has(form, { draft: null, message: "" });
});

scene("a stored draft returns except for the field that conflicts, and never twice", async ({ cms, ada }) => {
  cms.stored.text = { summary: "A", body: "B" };
  const mine = { summary: "My summary", body: "My body" };
  await typeAndCrash(ada, mine);
  cms.write({ summary: "Theirs", body: "B" });
  for (let visit = 0; visit < 2; visit += 1) {
    const form = await reopen(ada, { autosave: 100 });
    has(form, { text: { summary: "Theirs", body: "My body" }, needsReview: true });
    const { text, base, conflicts } = form.now.draft;
    assert.deepEqual([text, base, conflicts], [mine, { summary: "A", body: "My body" }, ["summary"]]);
    await form.close();
  }
  let form = await reopen(ada);
  await form.press("revert");
  await form.close();
  form = await reopen(ada);
  assert.deepEqual([shown(form), cms.saves], [[{ summary: "Theirs", body: "B" }, false, mine], []]);
  await form.press("discard");
  has(form, { draft: null });
});

for (const reopens of [false, true]) {
  scene(`fields that conflict one after the other make one draft${reopens ? ", also in a later opening" : ""}`, async ({ cms, ada, linus }) => {
    const [base, mine] = [{ title: "A", body: "B" }, { title: "My title", body: "My body" }];
    cms.stored.text = base;
    let form = await ada.open();
    form.setText(mine);
    cms.failures.save.push("status 500");
    linus.take("budget");
    await pass(3000);
    await saveAs(linus, cms, { title: "A", body: "His body" });
    if (reopens) await form.close();
    await saveAs(linus, cms, { title: "His title", body: "His next body" });
    if (reopens) form = await reopen(ada);
    for (let visit = 0; visit < 2; visit += 1) {
      const { draft } = form.now;
      assert.deepEqual([draft.text, draft.base, [...draft.conflicts].sort()], [mine, base, ["body", "title"]]);
      await form.close();
      form = await reopen(ada);
    }
    await form.press("discard");
    has(form, { draft: null, text: cms.stored.text });
  });
}

scene("two versions of one field stay two drafts", async ({ cms, ada }) => {
  cms.stored.text = { title: "A", body: "B" };
  for (const body of ["One", "Two"]) {
    await typeAndCrash(ada, { title: "A", body });
    cms.write({ title: "A", body: `After ${body}` });
  }
  const form = await reopen(ada);
  assert.equal(form.now.draft.text.body, "Two");
  await form.press("discard");
  assert.equal(form.now.draft.text.body, "One");
});

scene("a draft knows the save that was on its way when the tab crashed", async ({ cms, ada }) => {
  const form = await ada.open();
  cms.hold();
  form.setText("One");
  await form.save();
  form.setText("One two");
  await pass(600);
  form.byline.stop();
  cms.resume();
  assert.deepEqual(shown(await reopen(ada)), ["One two", true, undefined]);
});

scene("a double click discards only one draft", async ({ cms, ada }) => {
  for (const text of ["One.", "Two."]) {
    await typeAndCrash(ada, text);
    cms.write(`After ${text}`);
  }
  const form = ada.tab().open("budget", { user: 1, load: () => cms.stored });
  await pass(300);
  for (const [pause, draft] of [[900, "One."], [200, "One."], [0, undefined]]) {
    form.press("discard");
    await pass(pause);
    assert.equal(form.getSnapshot().draft?.text, draft);
  }
});

scene("the list has each article of a login once, with drafts that are only in memory", async ({ cms, ada }) => {
  for (const text of ["One.", "Two."]) {
    await typeAndCrash(ada, text, { title: text });
    cms.write(`After ${text}`);
  }
  const byline = ada.tab();
  const list = byline.drafts(1);
  list.subscribe(() => {});
  const passing = byline.open(7, { user: 1, drafts: false, load: () => cms.stored });
  await pass(300);
  passing.setText("Private.");
  await pass(600);
  assert.deepEqual(list.getSnapshot().map(({ id, title }) => [id, title]), [[7, null], ["budget", "Two."]]);
  assert.throws(() => byline.drafts(), TypeError);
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

/** The first page of another tab, or with `items` the next page of that tab. Its drafts are its own. */
function openPage(desk, window, options) {
  const page = createPage(window);
  return Object.assign(desk.tab({ page, fetch: (...values) => desk.member.fetch(...values), ...options }), { page });
}

/** Leaves a draft in the tab's session storage, and returns that. */
async function typeAndLeave(desk, window) {
  const items = new Map();
  const form = await desk.open({}, openPage(desk, { items, ...window }));
  form.setText("Mine.");
  form.byline.page.fire("pagehide");
  form.byline.page.hide();
  await pass();
  return items;
}

scene("a page that is hidden after its pagehide leaves one draft", async ({ ada }) => {
  const items = await typeAndLeave(ada);
  assert.deepEqual(shown(await ada.open({}, openPage(ada, { items }))), ["Mine.", true, undefined]);
});

scene("a leaving page keeps its record's key, so that another tab's tombstone covers a repeated write", async ({ ada }) => {
  const items = new Map();
  const form = await ada.open({}, openPage(ada, { items }));
  const keys = () => JSON.parse(items.get("byline-record drafts")).value.map(([key]) => key);
  form.setText("Mine.");
  form.byline.page.fire("pagehide");
  const before = keys();
  form.byline.page.hide();
  assert.deepEqual(keys(), before);
});

scene("if IndexedDB fails, the next page of the tab gets the draft, also without a daemon", async ({ ada }, context) => {
  const { mock: warnings } = context.mock.method(console, "warn", () => {});
  const indexedDB = { open() { throw new Error("blocked"); } };
  const items = await typeAndLeave(ada, { indexedDB });
  ada.member.stopDaemon();
  const next = await ada.open({}, openPage(ada, { items, indexedDB }));
  await pass(11_000);
  assert.deepEqual(shown(next), ["Mine.", true, undefined]);
  assert.match(warnings.calls[0].arguments[0], /IndexedDB failed: Error: blocked/);
});

scene("if IndexedDB hangs, the form opens after a second, with the drafts that are in memory", async ({ ada }) => {
  const items = await typeAndLeave(ada);
  const form = await ada.open({}, openPage(ada, { items, indexedDB: { open: () => ({}) } }));
  await pass(900);
  has(form, { text: "Mine.", mayType: true });
});

for (const types of [false, true]) {
  scene(`a late draft ${types ? "goes beside what the user has typed" : "returns if the user has not typed"}`, async ({ ada }) => {
    const items = await typeAndLeave(ada);
    const [[key]] = JSON.parse(items.get("byline-record drafts")).value.filter(([, record]) => record);
    const manager = new FakeLockManager();
    const other = manager.client();
    other.request(`byline-drafts ${key.split(" ")[0]}`, {}, () => new Promise(() => {}));
    const form = await ada.open({}, openPage(ada, { items }, { locks: manager.client(), Channel: null }));
    assert.deepEqual(shown(form), ["First.", false, undefined]);
    if (types) form.setText("Typed.");
    other.end();
    for (let turn = 0; turn < 3; turn += 1) await pass();
    assert.deepEqual(shown(form), types ? ["Typed.", true, "Mine."] : ["Mine.", true, undefined]);
  });
}

/** A tab has what the module of an earlier release left in its session storage. The file says how that was recorded. */
function oldScene(release, name, body) {
  const { storage, at } = JSON.parse(readFileSync(new URL(`drafts-${release}.json`, import.meta.url)));
  scene(`a draft of ${release} ${name}`, (office, context) => {
    const { now } = Date;
    const shift = at - now();
    context.mock.method(Date, "now", () => now() + shift);
    const open = (desk, options) => desk.open(options, openPage(desk, { items: new Map(Object.entries(storage)) }));
    return body({ ...office, open });
  });
}

oldScene("0.22.0", "returns onto its revision, for its user or for any if it had none", async ({ cms, ada, open }) => {
  cms.stored.text = { title: "A", body: "B", kicker: "Deleted in the draft" };
  const form = await open(ada, { user: 7 });
  has(form, { text: { title: "A", body: "With user 7" }, needsReview: true });
  assert.equal(form.now.draft.text.body, "Without a user");
  has(await open(ada, { user: 8 }), { text: { title: "A", body: "Without a user" }, draft: null });
});

oldScene("0.22.0", "is not merged into another revision, or shown to another member", async ({ cms, ada, grace, open }) => {
  cms.write({ title: "A" });
  const form = await open(ada, { user: 8 });
  assert.deepEqual([shown(form), form.now.draft.base], [[{ title: "A" }, false, { title: "A", body: "Without a user" }], undefined]);
  assert.equal((await open(grace, { user: 7 })).now.draft, null);
});

oldScene("0.23.0", "returns with the server's changes, and knows the save that was on its way", async ({ cms, ada, open }) => {
  for (const [revision, body] of [[2, "B"], [3, "Sent"]]) {
    cms.stored = { text: { title: "Title", body }, revision };
    has(await open(ada), { text: { title: "Title", body: "Sent, and more" }, needsReview: true, draft: null });
  }
});
