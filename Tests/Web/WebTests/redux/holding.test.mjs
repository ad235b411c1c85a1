// `byline.whileHolding`.

import assert from "node:assert/strict";
import { test } from "node:test";
import { pass, settled, withOffice } from "./open-office.mjs";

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

scene("her open form keeps the lock, and follows the action's revision", async ({ cms, ada }) => {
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
  ada.daemon.break();
  await pass(500);
  assert.match((await byline.whileHolding("budget", assert.fail)).editorText, /^Byline is not running/);
});
