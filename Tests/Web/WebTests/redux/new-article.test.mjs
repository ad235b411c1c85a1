// `byline.open` with the option `isNew`.

import assert from "node:assert/strict";
import { test } from "node:test";
import { has, pass, settled, withOffice } from "./open-office.mjs";

const template = { title: "", body: "" };
const typed = { title: "Ferry", body: "It returns." };

/** `creations` has the arguments of each call of the app's `save`, which takes 100 ms and throws the next of `failures`. */
const scene = (name, body) => test(name, () => withOffice((office) => {
  const [creations, failures] = [[], []];
  let loads = 0;
  const options = {
    isNew: true, autosave: 100,
    load: async () => ({ text: template, revision: ++loads }),
    async save(id, text, { token, revision, intent }) {
      creations.push({ id, text, token, revision, intent });
      await new Promise((resolve) => { setTimeout(resolve, 100); });
      if (failures.length > 0) throw failures.shift();
      return 1;
    },
  };
  return body({ ...office, creations, failures, options, open: (byline) => office.ada.open(options, byline) });
}));

scene("a new article has no lock and no autosave, and is created once", async ({ ada, linus, creations, open }) => {
  linus.claim("budget");
  const form = await open();
  form.setText(typed);
  await pass(5000);
  has(form, { state: "editing", mayType: true, isUnsaved: true, message: "", buttons: [] });
  assert.deepEqual([creations, ada.member.viewing], [[], []]);
  const answers = [form.beginSave(), form.beginSave(), form.beginSave({ intent: "publish" })];
  has(form, { mayType: false, isSaving: true });
  assert.deepEqual((await settled(Promise.all(answers))).map(({ outcome }) => outcome), ["saved", "saved", "notOpen"]);
  has(form, { state: "reading", text: typed, mayType: false, isUnsaved: false, isSaving: false });
  assert.equal((await form.save()).outcome, "unchanged");
  assert.deepEqual(creations, [{ id: "budget", text: typed, token: 0, revision: null, intent: undefined }]);
});

scene("a new article's draft survives a crash without a daemon, and ends with the creation", async ({ ada, options, open }) => {
  ada.member.stopDaemon();
  const crashed = await open();
  crashed.setText(typed);
  await pass(600);
  crashed.byline.stop();
  const byline = ada.tab();
  const form = byline.open("budget", { ...options, user: 1 });
  await pass(300);
  assert.deepEqual([form.getSnapshot().text, form.getSnapshot().needsReview], [typed, true]);
  await settled(form.save());
  form.close();
  has(await open(byline), { text: template, mayType: true, draft: null });
});

for (const [moment, delay] of [["during", 50], ["after", 500]]) {
  scene(`the user is told of words that an editor reports ${moment} the creation`, async ({ creations, open }) => {
    const form = await open();
    form.setText(typed);
    form.beginSave();
    await pass(delay);
    form.setText({ ...typed, body: "It returns on Monday." });
    await pass(1000);
    assert.deepEqual(creations.map(({ text }) => text), [typed]);
    has(form, { isUnsaved: true, message: "The article was created without your last changes: copy them into it." });
    await form.close();
    assert.equal((await open()).now.draft.text.body, "It returns on Monday.");
  });
}

scene("a failed creation keeps the text, and is repeated only by a press", async ({ creations, failures, open }) => {
  const form = await open();
  const error = new Error("the title is required");
  failures.push(error, error);
  await form.save();
  has(form, { mayType: true, error, message: "Your text was not saved: the title is required." });
  form.setText(typed);
  await form.save();
  await pass(5000);
  assert.deepEqual([creations.length, form.now.text, form.verbs], [2, typed, ["save"]]);
  await form.press("save");
  has(form, { mayType: false, error: null, message: "" });
  assert.equal(creations.length, 3);
});

scene("a template that fails to load can be loaded again", async ({ ada, cms }) => {
  cms.failures.load.push("status 502");
  const form = await ada.open({ isNew: true });
  has(form, { mayType: false, message: "The text could not be loaded: status 502." });
  await form.press("load");
  has(form, { text: "First.", mayType: true });
});
