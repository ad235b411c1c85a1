// The saves of `byline.open`: intents, failures, merges and autosave.

import assert from "node:assert/strict";
import { test } from "node:test";
import { createPage, has, pass, saveAs, settled, withOffice } from "./open-office.mjs";

const type = (form, fields) => form.setText((old) => ({ ...old, ...fields }));
const trimmed = ({ title, body }) => ({ title: title.trim(), body: body.trim() });
const mergeNews = "Your changes were merged with a newer version. Check the result before you save it.";

for (const serverChecksBase of [false, true]) {
  const scene = (name, body) => test(`${name}${serverChecksBase ? ", with serverChecksBase" : ""}`, () => withOffice((office) => {
    office.cms.stored.text = { title: "A", body: "B" };
    return body(office);
  }, { serverChecksBase }));

  /** Opens a form that must stay editable. */
  async function openEditable(desk, options, byline) {
    const form = await desk.open(options, byline);
    form.subscribe(({ mayType }) => assert.ok(mayType));
    return form;
  }

  scene("Publish sends the form's text, also without changes, and a double click sends it once", async ({ cms, ada }) => {
    const form = await openEditable(ada);
    type(form, { body: "Mine" });
    form.beginSave({ type: "click" });
    const answers = [form.beginSave({ intent: "publish" }), form.beginSave({ intent: "publish" })];
    await pass(500);
    assert.equal(answers[0], answers[1]);
    assert.deepEqual([cms.permits.map(({ intent }) => intent), cms.saves[1].text.body], [[undefined, "publish"], "Mine"]);
    has(form, { state: "editing", isUnsaved: false, generation: 1 });
  });

  scene("after a failure, the user keeps typing, and Save again works", async ({ cms, ada }) => {
    const form = await openEditable(ada);
    type(form, { body: "Mine" });
    cms.failures.save.push("status 401");
    cms.failures.load.push("status 401", "status 401");
    await form.save();
    assert.deepEqual([form.now.message, form.verbs], ["Your text was not saved: status 401.", ["save"]]);
    type(form, { body: "Mine, too" });
    await form.press("save");
    assert.deepEqual([cms.permits.length, form.verbs], [1, ["save"]], "no save is sent before a load has succeeded");
    await form.press("save");
    has(form, { isUnsaved: false, message: "", generation: 1 });
    assert.equal(cms.stored.text.body, "Mine, too");
  });

  scene("a save whose answer was lost counts as saved, and what was typed since is saved too", async ({ cms, ada }) => {
    const form = await openEditable(ada);
    type(form, { title: "Title" });
    await form.save();
    type(form, { body: "One" });
    cms.failures.answer.push("timeout");
    assert.deepEqual([(await form.save()).outcome, cms.saves.length, ada.lock.lastRevision.revision], ["saved", 2, "3"]);
    type(form, { body: "Two" });
    const held = cms.hold();
    await form.save();
    type(form, { body: "Three" });
    cms.resume();
    await settled(held[0](new Error("timeout")));
    has(form, { isUnsaved: false, message: "", generation: 1 });
    assert.equal(cms.stored.text.body, "Three");
  });

  scene("a failed Publish is never repeated, and an autosave does not hide it", async ({ cms, ada }) => {
    const form = await openEditable(ada, { autosave: 500 });
    cms.failures.answer.push("timeout");
    assert.equal((await form.save({ intent: "publish" })).isDone, false);
    type(form, { body: "Check with lawyer" });
    await pass(5000);
    has(form, { isUnsaved: false, message: "Your last action may not have gone through: timeout.", buttons: [] });
    await form.press("save");
    await form.save();
    assert.deepEqual([cms.permits.map(({ intent }) => intent), form.now.message], [["publish", undefined], ""]);
  });

  scene("a failed Publish does not hide that a later autosave fails", async ({ cms, ada }) => {
    const form = await openEditable(ada, { autosave: 500 });
    const publishNews = "Your last action may not have gone through: no title.";
    const news = () => [form.now.message, form.now.error.message, form.verbs];
    cms.failures.save.push("no title");
    await form.save({ intent: "publish" });
    cms.failures.save.push(...Array(10).fill("status 500"));
    type(form, { body: "Mine" });
    await pass(1000);
    const autosaveNews = "Your text was not saved: status 500.";
    assert.deepEqual(news(), [`${publishNews} ${autosaveNews}`, "status 500", ["save"]]);
    cms.failures.save = [];
    await pass(5000);
    assert.deepEqual([cms.stored.text.body, ...news()], ["Mine", publishNews, "no title", []]);
  });

  scene("a Publish that waits sends the text of its press, with the server's changes", async ({ cms, ada }) => {
    cms.normalize = trimmed;
    const form = await openEditable(ada);
    const held = cms.hold();
    type(form, { title: "Title " });
    await form.save();
    type(form, { body: "Ready" });
    const answer = form.beginSave({ intent: "publish" });
    type(form, { body: "Ready, check with lawyer" });
    cms.resume();
    held[0]();
    assert.equal((await settled(answer)).outcome, "saved");
    assert.deepEqual([cms.saves.length, cms.saves[1].text], [2, { title: "Title", body: "Ready" }]);
    has(form, { text: { title: "Title", body: "Ready, check with lawyer" }, isUnsaved: true });
  });

  scene("a save that waits before a Publish stores nothing that the Publish would take back", async ({ cms, ada }) => {
    const form = await openEditable(ada);
    type(form, { body: "Ready" });
    form.beginSave();
    const answer = form.beginSave({ intent: "publish" });
    type(form, { body: "Ready, check with lawyer" });
    await settled(answer);
    assert.deepEqual([cms.saves.map(({ text }) => text.body), form.now.isUnsaved], [["Ready", "Ready"], true]);
  });

  scene("a save whose answer was lost, and which a colleague has undone, needs a review", async ({ cms, ada }) => {
    const form = await openEditable(ada, { autosave: 500 });
    const held = cms.hold();
    type(form, { body: "Mine" });
    await pass(1000);
    cms.resume();
    cms.write({ title: "A", body: "B" });
    held[0](new Error("timeout"));
    await pass(120_000);
    assert.equal(cms.stored.text.body, "B");
    has(form, { text: { title: "A", body: "Mine" }, needsReview: true });
    assert.equal((await form.save()).outcome, "saved");
  });

  scene("a conflict costs one field, and the user's other changes need a review", async ({ cms, ada }) => {
    const form = await openEditable(ada, { autosave: 500 });
    type(form, { title: "My title", body: "My body" });
    cms.write({ title: "Imported", body: "B" });
    await form.save();
    const { generations } = form.now;
    await form.press("load");
    await pass(20_000);
    has(form, {
      text: { title: "Imported", body: "My body" }, needsReview: true,
      message: "Some of your changes conflict with a newer version, and are kept as a draft. Check the rest before you save it.",
    });
    assert.deepEqual([form.now.generations.body, form.verbs, cms.saves], [generations.body, ["revert", "discard"], []]);
    await form.save();
    assert.deepEqual([cms.stored.text.body, form.now.draft.text], ["My body", { title: "My title", body: "My body" }]);
    assert.match(form.now.message, /^Your unsaved text from .* is kept as a draft/);
  });

  scene("with mergeInside, two editors keep their paragraphs", async ({ cms, ada }) => {
    cms.stored.text.body = "One\n\nTwo\n\nThree";
    const form = await openEditable(ada, { mergeInside: ["body"] });
    type(form, { body: "One, mine\n\nTwo\n\nThree" });
    cms.write({ title: "A", body: "One\n\nTwo\n\nThree, theirs" });
    await form.save();
    has(form, { draft: null, message: `Your text was not saved. ${mergeNews}` });
    await form.save();
    assert.equal(cms.stored.text.body, "One, mine\n\nTwo\n\nThree, theirs");
  });

  scene("a save is not done if a load has moved its changes into a draft", async ({ cms, ada }) => {
    const form = await openEditable(ada);
    type(form, { body: "Mine" });
    cms.write({ title: "A", body: "Imported" });
    await form.save();
    const held = cms.hold();
    await form.press("load");
    const answer = form.beginSave();
    held[0]();
    assert.deepEqual([(await settled(answer)).outcome, form.now.draft.text.body], ["needsReview", "Mine"]);
  });

  scene("an action that begins during the first load runs, because nothing is unsaved", async ({ cms, ada }) => {
    const held = cms.hold();
    const form = await ada.open();
    const answer = form.byline.whileHolding("budget", () => {});
    await pass(300);
    cms.resume();
    held[0]();
    assert.equal((await settled(answer)).outcome, "done");
  });

  scene("an action's load does not abort the load that the user has asked for", async ({ cms, ada }) => {
    const form = await openEditable(ada);
    type(form, { body: "Mine" });
    cms.write({ title: "A", body: "Imported" });
    await form.save();
    const held = cms.hold();
    await form.press("load");
    cms.resume();
    await settled(form.byline.whileHolding("budget", () => Promise.reject(new Error("status 500")), { discard: true }));
    await settled(held[0]());
    assert.deepEqual([form.now.text.body, form.now.draft?.text.body], ["Imported", "Mine"]);
  });

  scene("a row gets its id once, a deleted tag stays deleted, and merge sees neither", async ({ cms, ada }) => {
    let lastID = 0;
    cms.stored.text = { rows: [], tags: [] };
    cms.normalize = ({ rows, tags }) =>
      ({ rows: rows.map((row) => ({ ...row, id: row.id ?? ++lastID })), tags: tags.map((tag) => tag.toLowerCase()) });
    const paths = [];
    const form = await openEditable(ada, { autosave: 500, merge: (...values) => void paths.push(values[3]) });
    for (const [names, tags] of [[["A"], ["City", "Old"]], [["Ad"], ["City"]], [["New", "Ad"], ["City"]], [["New", "Ada"], []]]) {
      type(form, { rows: names.map((name) => ({ id: null, name })), tags });
      await pass(1000);
    }
    assert.deepEqual([cms.stored.text, paths], [{ rows: [{ id: 2, name: "New" }, { id: 1, name: "Ada" }], tags: [] }, []]);
    has(form, { isUnsaved: false, generation: 1 });
  });

  scene("a waiting Publish sends a row with its id, although the user has replaced that row since", async ({ cms, ada }) => {
    let lastID = 0;
    cms.stored.text = { rows: [] };
    cms.normalize = ({ rows }) => ({ rows: rows.map((row) => ({ ...row, id: row.id ?? ++lastID })) });
    const form = await openEditable(ada);
    type(form, { rows: [{ name: "Politics" }] });
    const held = cms.hold();
    await form.save();
    form.beginSave({ intent: "publish" });
    type(form, { rows: [{ name: "Sport" }] });
    cms.resume();
    await settled(held[0]());
    assert.deepEqual([cms.stored.text.rows, form.now.text.rows], [[{ id: 1, name: "Politics" }], [{ name: "Sport" }]]);
  });

  scene("unbroken typing is saved after ten times the pause", async ({ cms, ada }) => {
    const form = await openEditable(ada, { autosave: 1000 });
    for (let key = 1; key <= 50; key += 1) {
      type(form, { body: `${key}` });
      await pass(450);
    }
    assert.deepEqual(cms.saves.map(({ text }) => text.body), ["23", "46"]);
  });

  scene("after failures, the next change is saved after one pause", async ({ cms, ada }) => {
    const form = await openEditable(ada, { autosave: 1000 });
    cms.failures.save.push(...Array(6).fill("status 502"));
    type(form, { body: "One" });
    await pass(70_000);
    type(form, { body: "Two" });
    await pass(1200);
    assert.deepEqual([cms.permits.length, cms.stored.text.body], [7, "Two"]);
  });

  scene("a refused save merges a change of another field, and waits for a review", async ({ cms, ada, linus }) => {
    const form = await openEditable(ada, { autosave: 5000 });
    type(form, { body: "Mine" });
    cms.write({ title: "Imported", body: "B" });
    await form.save();
    has(form, { text: { title: "Imported", body: "Mine" }, needsReview: true, generation: 2 });
    await pass(30_000);
    assert.deepEqual([cms.saves, form.verbs], [[], ["save", "revert"]]);
    assert.equal((await form.save()).outcome, "saved");
    has(form, { needsReview: false, message: "" });
    assert.equal(linus.claim("budget"), false);
  });

  scene("the app's merge decides a conflict", async ({ cms, ada }) => {
    const form = await ada.open({ merge: (base, mine, theirs, path) => (path === "body" ? `${theirs} ${mine}` : undefined) });
    type(form, { body: "Mine" });
    cms.write({ title: "A", body: "Imported" });
    await form.save();
    has(form, { text: { title: "A", body: "Imported Mine" }, needsReview: true });
  });

  scene("a conflict is only offered, and no save overwrites the newer text", async ({ cms, ada }) => {
    const form = await openEditable(ada, { autosave: 500 });
    type(form, { body: "Mine" });
    cms.write({ title: "A", body: "Imported" });
    await pass(20_000);
    assert.equal((await form.save()).isDone, false);
    assert.deepEqual([cms.saves, form.now.text.body, form.verbs], [[], "Mine", ["save", "load"]]);
    assert.equal(cms.permits.length > 1, serverChecksBase);
    cms.failures.load.push("status 502");
    await form.press("load");
    await form.press("load");
    assert.deepEqual([form.now.text.body, form.now.draft.conflicts, form.verbs], ["Imported", ["body"], ["discard"]]);
  });

  scene("a Publish that waits is refused if a load brings somebody else's changes", async ({ cms, ada }) => {
    const form = await ada.open();
    type(form, { body: "Mine" });
    cms.write({ title: "Imported", body: "B" });
    form.beginSave();
    assert.equal((await form.save({ intent: "publish" })).outcome, "needsReview");
    assert.deepEqual(cms.saves, []);
  });

  scene("a colleague's title is merged into changes that a take-over has left unsaved", async ({ cms, ada, linus }) => {
    const form = await ada.open({ autosave: 5000 });
    type(form, { body: "Mine" });
    linus.take("budget");
    await saveAs(linus, cms, { title: "Linus's", body: "B" });
    linus.release("budget");
    await pass(300);
    await form.press("edit");
    linus.requestYield("budget");
    await pass(20_000);
    has(form, { state: "editing", text: { title: "Linus's", body: "Mine" }, needsReview: true, message: mergeNews });
    assert.deepEqual(cms.saves, []);
  });

  scene("an outdated tab merges the other tab's save in the background", async ({ cms, ada }) => {
    const [first, second] = [await ada.open(), await ada.open({}, ada.tab())];
    type(second, { body: "Second" });
    type(first, { title: "First" });
    await first.save();
    has(second, { state: "editing", text: { title: "First", body: "Second" }, message: mergeNews });
    await second.save();
    assert.deepEqual([cms.stored.text, first.now.text], Array(2).fill({ title: "First", body: "Second" }));
  });

  scene("revert after a lost answer shows what the CMS has", async ({ cms, ada }) => {
    const form = await ada.open();
    type(form, { body: "Mine" });
    cms.failures.answer.push("timeout");
    cms.failures.load.push("timeout");
    await form.save();
    await settled(form.revert());
    has(form, { text: { title: "A", body: "Mine" }, isUnsaved: false, message: "" });
  });

  scene("an autosave waits for a pause, which doubles after each failure up to a minute", async ({ cms, ada }) => {
    const times = [];
    const save = (...values) => times.push(Date.now()) && cms.save(...values);
    const form = await openEditable(ada, { autosave: 10_000, save });
    cms.failures.save.push(...Array(4).fill("status 502"));
    type(form, { body: "One" });
    await pass(9000);
    type(form, { body: "Two" });
    times.push(Date.now());
    await pass(200_000);
    type(form, { body: "Three" });
    times.push(Date.now());
    await pass(11_000);
    const pauses = times.slice(1).map((time, index) => Math.round((time - times[index]) / 1000));
    assert.deepEqual(pauses, [10, 20, 40, 60, 60, 10, 10]);
    has(form, { isUnsaved: false, message: "", generation: 1 });
  });

  scene("a pending autosave runs when the page is hidden, and when the article is closed", async ({ cms, ada }) => {
    const page = createPage();
    const form = await ada.open({ autosave: 60_000 }, ada.tab({ page }));
    type(form, { body: "Hidden" });
    await settled(page.hide());
    type(form, { body: "Closed" });
    await form.close();
    assert.deepEqual([cms.saves.map(({ text }) => text.body), ada.lock], [["Hidden", "Closed"], undefined]);
  });

  scene("what the server trims is kept in later autosaves, and shown after an explicit save", async ({ cms, ada }) => {
    cms.normalize = trimmed;
    const form = await openEditable(ada, { autosave: 500 });
    type(form, { title: "Title ", body: "One " });
    await pass(1000);
    has(form, { text: { title: "Title ", body: "One " }, isUnsaved: false, generation: 1 });
    type(form, { body: "One two" });
    cms.failures.answer.push("timeout");
    await pass(1000);
    has(form, { text: { title: "Title ", body: "One two" }, isUnsaved: false, generation: 1, message: "" });
    assert.deepEqual(cms.saves[1].text, { title: "Title", body: "One two" });
    assert.equal((await form.save()).outcome, "unchanged");
    has(form, { text: { title: "Title", body: "One two" }, isUnsaved: false, generation: 2 });
  });

  scene("after a failed autosave, even a clean merge waits for its button", async ({ cms, ada }) => {
    const form = await openEditable(ada, { autosave: 500 });
    type(form, { body: "Mine" });
    cms.write({ title: "Imported", body: "B" });
    await pass(20_000);
    has(form, { text: { title: "A", body: "Mine" }, generation: 1 });
    await form.press("load");
    has(form, { text: { title: "Imported", body: "Mine" }, message: mergeNews });
  });

  scene("a trimmed autosave whose answer was lost is settled by a server that checks the base", async ({ cms, ada }) => {
    cms.normalize = trimmed;
    const form = await openEditable(ada, { autosave: 500 });
    type(form, { body: "One " });
    cms.failures.answer.push("timeout");
    await pass(700);
    type(form, { body: "One two" });
    await pass(5000);
    has(form, { text: { title: "A", body: "One two" }, generation: 1, isUnsaved: !serverChecksBase });
    assert.deepEqual([cms.stored.text.body, form.verbs], serverChecksBase ? ["One two", []] : ["One", ["save", "load"]]);
  });
}

const withServerCheck = (name, body) => test(name, () => withOffice(body, { serverChecksBase: true }));

withServerCheck("a save is not repeated for a revision that is already offered", async ({ cms, ada }) => {
  const form = await ada.open();
  form.setText("Mine.");
  cms.write("Imported.");
  await form.save();
  const { length } = cms.permits;
  await form.save();
  assert.equal(cms.permits.length, length + 1);
});

withServerCheck("a failing autosave's load does not abort the load that the user has asked for", async ({ cms, ada }) => {
  const slowSave = async (...values) => {
    await new Promise((resolve) => { setTimeout(resolve, 1000); });
    return cms.save(...values);
  };
  const form = await ada.open({ autosave: 10_000, save: slowSave });
  form.setText("Mine.");
  cms.write("Imported.");
  await settled(form.beginSave(), 3000);
  // After a failed load, its button is offered even during a save.
  cms.failures.load.push("status 502");
  await form.press("load");
  form.setText("Mine, too.");
  for (let wait = 0; wait < 60 && !form.now.isSaving; wait += 1) await pass(500);
  has(form, { isSaving: true });
  await form.press("load");
  assert.deepEqual([form.now.text, form.now.draft?.text], ["Imported.", "Mine, too."]);
});

withServerCheck("a change that the user has undone does not return from a save whose answer was lost", async ({ cms, ada }) => {
  cms.stored.text = { title: "A", body: "B" };
  cms.normalize = trimmed;
  const form = await ada.open({ autosave: 500 });
  cms.failures.answer.push("timeout");
  cms.failures.load.push("timeout");
  type(form, { title: "Undone ", body: "Mine" });
  await pass(700);
  cms.failures.save.push("status 502");
  type(form, { title: "A" });
  await pass(10_000);
  assert.deepEqual([cms.stored.text, form.now.isUnsaved], [{ title: "A", body: "Mine" }, false]);
});

test("a read-only form does not ask for a review", () => withOffice(async ({ cms, ada, linus }) => {
  cms.stored.text = { title: "A", body: "B" };
  const form = await ada.open();
  type(form, { body: "Mine" });
  linus.take("budget");
  await saveAs(linus, cms, { title: "Linus's", body: "B" });
  has(form, { text: { title: "Linus's", body: "Mine" }, mayType: false, needsReview: true });
  assert.match(form.now.message, /^You no longer hold this article\. Linus is editing it\./);
}));

test("a message names the article by its title", () => withOffice(async ({ cms, ada }) => {
  const form = await ada.open({ title: "Budget passes" });
  form.setText("Mine.");
  cms.hold();
  form.beginSave();
  await pass(61_000);
  assert.match(form.now.message, /Saving “Budget passes” takes more than a minute/);
}));
