// An old form never overwrites a newer text, and a fresh one is editable.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertOutdated, beyondGrace, leave, pass, revisionKinds, saveAndLeave, withTabs } from "./model-browser.mjs";

const cases = {
  async "a page that was opened before its daemon ran is outdated by a colleague's tenure"({ ada, grace }) {
    ada.daemon.break();
    await ada.load();
    await saveAndLeave(grace);
    ada.daemon.mend();
    await pass(4000);
    await assertOutdated(ada.page);
  },
  async "a slow page is outdated once, and editable after its reload"({ ada, grace }) {
    await assertOutdated(await ada.load(() => saveAndLeave(grace).then(() => pass(11_000))));
    assert.ok(await (await ada.load(() => pass(11_000))).save());
  },
  async "Back is editable until a colleague has had the article"({ ada, grace }) {
    await ada.load();
    await leave(ada);
    assert.equal((await ada.back()).status, "held");
    await leave(ada);
    await saveAndLeave(grace);
    await assertOutdated(await ada.back());
    await assertOutdated(await ada.back());
  },
  async "Back is outdated by the form's own save"({ ada }) {
    await saveAndLeave(ada);
    await assertOutdated(await ada.back());
  },
  async "a permit outdates the other tab, and never its own"({ ada, second }) {
    await ada.load();
    await second.load();
    assert.ok(await second.page.saveByPermit());
    await assertOutdated(ada.page);
    assert.ok(await second.page.saveByPermit());
  },
  async "a load after both kinds of save is editable"({ ada, grace }) {
    assert.ok(await (await ada.load()).save());
    await saveAndLeave(ada);
    assert.ok(await (await grace.load()).save());
  },
  async "the answer to a POST keeps its first base"({ ada, grace }) {
    await ada.load();
    assert.equal((await ada.postInvalid()).status, "held");
    await assertOutdated(await ada.postInvalid(() => pass(beyondGrace).then(() => saveAndLeave(grace))));
  },
  async "a start that is repeated after a refusal is outdated until the text is loaded"({ ada, grace }) {
    await grace.load();
    await ada.load();
    await saveAndLeave(grace);
    await ada.page.start({ latest: true });
    await ada.page.remount();
    await assertOutdated(ada.page);
    await ada.page.reload({ latest: true });
    assert.ok(await ada.page.save());
  },
  async "a text that was loaded before a take-over is outdated"({ ada, grace }) {
    await grace.load();
    await ada.load();
    await grace.page.saveByPermit();
    await ada.page.reload({ take: true });
    await assertOutdated(ada.page);
    await ada.page.reload();
    assert.ok(await ada.page.save());
  },
  async "a sleep in which nobody had the article changes nothing"({ ada }) {
    await (await ada.load()).saveByPermit();
    ada.page.byline.stop();
    await pass(3_600_000);
    ada.page.byline.start();
    assert.ok(await ada.page.save());
  },
};

for (const [title, body] of Object.entries(cases)) {
  for (const [kind, name] of Object.entries(revisionKinds)) test(`${title} (${kind})`, () => withTabs({ name }, body));
}

test("a reported revision is the next permit's base", () => withTabs({ comparesBase: true }, async ({ ada }) => {
  const page = await ada.load();
  assert.equal(page.byline.saved("budget", 7).outcome, "notOpen");
  assert.ok(await page.saveByPermit({ reports: true }));
  assert.equal(page.store.getState().byline.locks.entities.budget.lastRevision.revision, "1");
  assert.equal(page.byline.saved("budget", {}).outcome, "failed");
  assert.ok(await page.saveByPermit());
  assert.ok(!await page.saveByPermit());
}));

test("a draft of a revision that only this browser knows is outdated", () =>
  withTabs({ name: revisionKinds.hashes }, async ({ cms, ada }) => {
    await ada.load();
    await leave(ada);
    const linus = cms.newsroom.join("Linus");
    linus.claim("budget");
    linus.release("budget", { revision: "later" });
    await assertOutdated(await ada.load());
  }));
