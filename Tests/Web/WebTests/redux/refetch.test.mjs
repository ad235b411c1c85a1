// A start with a revision that the app has fetched since it loaded the text.

import assert from "node:assert/strict";
import { test } from "node:test";
import { events, initialState, reducer, startEditingArticle } from "../../../../Sources/Web/redux/byline-redux.js";
import { articleStatus } from "../../../../Sources/Web/redux/src/store/status.js";
import { snapshots } from "../../../Support/Situations/snapshots.mjs";
import { mayStore, pass, withTabs } from "./model-browser.mjs";

const servers = { "checks the base": { rule: mayStore }, "only compares bases": { comparesBase: true } };

for (const [server, options] of Object.entries(servers)) {
  const scene = (name, body) => test(`${name}, if the server ${server}`, () => withTabs(options, async (office) => {
    const page = await office.ada.load();
    page.byline.setUnsaved("budget");
    const refetch = (details) => page.remount({ revision: office.cms.name(office.cms.text), ...details });
    await body({ ...office, page, refetch });
    assert.deepEqual(office.cms.overwriters, []);
  }));

  scene("a colleague's revision does not become the base of unsaved words", async ({ cms, page, grace, refetch }) => {
    const hers = await grace.load();
    await hers.start({ take: true });
    await hers.reload({ latest: true });
    assert.ok(await hers.save());
    grace.leave();
    await pass(1500);
    await refetch();
    assert.deepEqual([page.status, await page.save()], ["stale", false]);

    page.byline.setUnsaved("budget", false);
    page.text = cms.text;
    await refetch();
    assert.ok(await page.save());
  });

  scene("nor does an import's, also after a refused save, until she loads it under her lock", async ({ cms, page, refetch }) => {
    cms.import();
    assert.ok(!await page.save());
    await page.start({ revision: cms.name(cms.text) });
    await refetch();
    assert.deepEqual([page.status, await page.save()], ["stale", false]);
    await page.reload({ latest: true });
    assert.ok(await page.save());
  });

  scene("the form's own saves do not outdate it", async ({ cms, page, refetch }) => {
    for (const save of ["save", "saveByPermit", "save", "saveByPermit"]) {
      assert.ok(await page[save]());
      page.byline.setUnsaved("budget");
      await refetch();
      assert.equal(page.status, "held");
    }
    page.byline.setUnsaved("budget");
    page.byline.save("budget", async (permit) => {
      cms.store(page, permit);
      page.store.dispatch(startEditingArticle("budget", { revision: cms.name(cms.text), owner: "form" }));
      return cms.name(cms.text);
    });
    await pass(1500);
    assert.ok(await page.save());
  });
}

test("latest records no revision under a claim that she did not have at that start", () => withTabs({}, async ({ cms, ada }) => {
  const page = await ada.load();
  const linus = cms.newsroom.join("Linus");
  linus.take("budget");
  linus.save("budget", 5);
  linus.release("budget", { revision: 6 });
  await pass();
  await page.remount({ revision: 5, latest: true });
  assert.deepEqual([page.status, page.store.getState().byline.locks.entities.budget.lastRevision.revision], ["stale", "6"]);
}));

test("she may confirm her unverified lock only while it is open, and not during an outage", () => {
  const mayConfirm = (situation, status) => {
    const state = reducer({ ...initialState, connection: { status: "live" } }, events.synced(snapshots[situation]));
    const lock = { ...Object.values(state.locks.entities)[0], article: "own", holder: state.self, state: "unverified" };
    const editing = { ids: ["own"], entities: status ? { own: { status } } : {} };
    return articleStatus({ ...state, locks: { ids: ["own"], entities: { own: lock } }, editing }, "own").mayConfirm;
  };
  assert.deepEqual([mayConfirm("firstIn", "held"), mayConfirm("firstIn"), mayConfirm("cutOff", "held")], [true, undefined, undefined]);
});
