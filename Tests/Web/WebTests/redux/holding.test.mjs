// `byline.whileHolding`.

import assert from "node:assert/strict";
import { test } from "node:test";
import { has, pass, settled, withOffice } from "./open-office.mjs";

const scene = (name, body) => test(name, () => withOffice(body));

scene("the action runs under the lock, its revision is recorded, and the article is released", async ({ ada, linus }) => {
  const answer = await settled(ada.tab().whileHolding("budget", async ({ token, claim }) => {
    assert.deepEqual([token > 0, claim.startsWith(`${token}-`), linus.claim("budget")], [true, true, false]);
    return 7;
  }));
  assert.deepEqual([answer.isDone, answer.outcome, answer.revision, linus.claim("budget")], [true, "done", "7", true]);
  await pass();
  assert.equal(ada.lock.lastRevision.revision, "7");
});

scene("nothing runs while a colleague has the article, and a refused form stays refused", async ({ ada, grace }) => {
  const hers = await grace.open();
  const form = await ada.open();
  const refusal = await settled(form.byline.whileHolding("budget", assert.fail));
  assert.deepEqual([refusal.isDone, refusal.outcome, refusal.editorText], [false, "refused", "Grace is editing."]);
  await hers.close();
  assert.ok((await settled(form.byline.whileHolding("budget", () => {}))).isDone);
  assert.deepEqual([form.now.state, ada.lock], ["locked", undefined]);
});

scene("an open form keeps the lock, and follows the action's revision", async ({ cms, ada }) => {
  const form = await ada.open();
  const { claim } = ada.lock;
  await settled(form.byline.whileHolding("budget", () => {
    cms.write("Published.");
    return cms.stored.revision;
  }));
  assert.deepEqual([ada.lock.claim, form.now.state, form.now.text], [claim, "editing", "Published."]);
});

scene("a failure is an answer, and leaves no lock", async ({ ada }) => {
  const byline = ada.tab();
  const error = new Error("status 500");
  const answer = await settled(byline.whileHolding("budget", () => Promise.reject(error)));
  assert.deepEqual([answer.outcome, answer.error, answer.editorText, ada.lock], ["failed", error, "Status 500.", undefined]);
  for (const id of ["..", undefined]) assert.match((await byline.whileHolding(id, assert.fail)).text, /id/);
  ada.member.stopDaemon();
  await pass(500);
  assert.match((await byline.whileHolding("budget", assert.fail)).editorText, /^Byline is not running/);
});

/** An action that changes the stored text, as a route of the CMS would. */
const changing = (cms, changes) => () => {
  cms.write({ ...cms.stored.text, ...changes });
  return cms.stored.revision;
};

scene("the action follows the form's save, and the form never becomes read-only", async ({ cms, ada }) => {
  cms.stored.text = { body: "Old." };
  const form = await ada.open();
  form.setText({ body: "New." });
  form.subscribe(({ mayType }) => assert.ok(mayType));
  const answer = await settled(form.byline.whileHolding("budget", () => changing(cms, { published: cms.stored.text.body })()));
  has(form, { state: "editing", text: { body: "New.", published: "New." }, isUnsaved: false, message: "" });
  assert.deepEqual([answer.warning, ada.lock.lastRevision.revision], [undefined, "3"]);
  form.setText((old) => ({ ...old, body: "Newer." }));
  assert.equal((await form.save()).outcome, "saved");
});

scene("the action does not run if the form cannot be saved, or needs a review", async ({ cms, ada }) => {
  let form = await ada.open();
  form.setText("Mine.");
  cms.failures.save.push("status 502");
  const act = () => settled(form.byline.whileHolding("budget", assert.fail));
  assert.equal((await act()).outcome, "unsaved");
  await form.close();
  form = await ada.open();
  assert.match((await act()).editorText, /changes that are not saved/);
  assert.deepEqual(cms.saves, []);
});

scene("with discard, nothing is saved, and the form is reverted only after success", async ({ cms, ada }) => {
  const form = await ada.open({ autosave: 5000 });
  const remove = (action) => settled(form.byline.whileHolding("budget", action, { discard: true }));
  form.setText("Mine.");
  await remove(() => Promise.reject(new Error("status 500")));
  has(form, { text: "Mine.", isUnsaved: true });
  let finish;
  await remove(() => new Promise((resolve) => { finish = resolve; }));
  await pass(10_000);
  await form.close();
  await settled(finish());
  assert.deepEqual([cms.saves, ada.lock], [[], undefined]);
  has(await ada.open(), { text: "First.", isUnsaved: false, draft: null });
});

scene("an action may call the form's save", async ({ cms, ada }) => {
  const form = await ada.open();
  const answer = await settled(form.byline.whileHolding("budget", () => form.beginSave({ intent: "publish" })));
  assert.deepEqual([answer.outcome, cms.permits.map(({ intent }) => intent)], ["done", ["publish"]]);
});

test("with serverChecksBase, an action runs without a daemon, with token 0 and a warning", () => withOffice(async ({ cms, ada }) => {
  ada.member.stopDaemon();
  cms.stored.text = { body: "Old." };
  const form = await ada.open();
  form.setText({ body: "New." });
  const answer = await settled(form.byline.whileHolding("budget", ({ token }) => changing(cms, { token })()));
  assert.deepEqual([answer.outcome, answer.warning], ["done", "Byline does not answer, so the article was not locked"]);
  has(form, { text: { body: "New.", token: 0 }, mayType: true });
}, { serverChecksBase: true }));

test("after Edit anyway, an action runs with token 0 and a warning, unless a colleague has the article", () => withOffice(async ({ ada, linus }) => {
  ada.member.setOffline(true);
  const form = await ada.open();
  const tokens = [];
  const act = (id) => settled(form.byline.whileHolding(id, ({ token }) => void tokens.push(token)));
  assert.equal((await act("budget")).outcome, "unverified");
  await form.press("confirm");
  const { outcome, warning } = await act("budget");
  assert.deepEqual([outcome, warning], ["done", "Byline cannot confirm the lock, so the action ran without one"]);
  assert.equal((await act("ferry")).outcome, "unverified");
  linus.take("budget");
  assert.deepEqual([(await act("budget")).outcome, tokens], ["refused", [0]]);
}, { serverChecksBase: true }));
