// An old form never overwrites a newer text, and a fresh one is editable.
// BYLINE_SEED replays one random run, and BYLINE_SEEDS sets their number.

import assert from "node:assert/strict";
import { test } from "node:test";
import { CMS, beyondGrace, pass } from "./model-browser.mjs";

const revisionKinds = { numbers: String, hashes: (text) => `h${text * 7919 % 10_007}`, "no revisions": () => undefined };

/** Ada and Grace have two tabs each. */
async function withTabs(options, body) {
  const cms = new CMS(options);
  const tabs = [cms.editor("Ada"), cms.editor("Grace")].flatMap((editor) => [editor.tab(), editor.tab()]);
  try {
    await body({ cms, tabs, ada: tabs[0], second: tabs[1], grace: tabs[2] });
  } finally {
    for (const tab of tabs) tab.leave();
  }
}

function leave(tab) {
  tab.leave();
  return pass(beyondGrace);
}

async function saveAndLeave(tab) {
  assert.ok(await (tab.page ?? await tab.load()).saveByPermit());
  await leave(tab);
}

async function assertOutdated(page) {
  assert.deepEqual([page.byline.permit("budget"), await page.save(), page.status], [null, false, "stale"]);
}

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

/** Each step needs a page, unless it loads one. */
function randomSteps({ cms, tabs }, pick, excused) {
  const othersSave = async (tab) => {
    const other = pick(tabs.filter((one) => one !== tab));
    await other.page?.saveByPermit();
    await leave(other);
    return other;
  };
  const othersVisit = async (tab) => {
    const other = pick(tabs.filter((one) => one !== tab));
    await (await other.load()).saveByPermit();
    await leave(other);
  };
  return {
    async loadBeforeDaemon(tab) {
      tab.daemon.break();
      await tab.load();
      await othersVisit(tab);
      tab.daemon.mend();
      await pass(4000);
    },
    async leaveAndReturn(tab) {
      await tab.load();
      await leave(tab);
      await othersVisit(tab);
      await tab.back();
    },
    load: (tab) => tab.load(),
    slowLoad: (tab) => tab.load(() => othersSave(tab).then(() => pass(10_000))),
    racingLoad: (tab) => tab.load(async () => {
      const { text } = cms;
      const isColleague = (await othersSave(tab)).daemon !== tab.daemon;
      if (isColleague && cms.text !== text) excused.add(`${tabs.indexOf(tab)} ${text}`);
    }),
    back: (tab) => tab.entries.length > 0 && tab.back(pick(tab.entries.slice(-3))),
    post: (tab) => tab.page && tab.postInvalid(),
    postAndLeave: (tab) => tab.page && (tab.submit() ?? leave(tab)),
    leave,
    sleep: ({ page }) => page?.byline.stop() ?? pass(pick([50, beyondGrace])),
    wake: ({ page }) => page?.byline.start() ?? pass(),
    daemonStops: ({ daemon }) => daemon.break() ?? pass(pick([50, beyondGrace])),
    daemonsStart: () => tabs.forEach(({ daemon }) => daemon.mend()) ?? pass(4000),
    start: ({ page }) => page?.start(),
    remount: ({ page }) => page?.remount(),
    reload: ({ page }) => page?.status === "stale" && page.reload({ latest: true }),
    async take({ page }) {
      if (page?.store.getState().byline.connection.status !== "live") return;
      const taken = page.reload({ take: true });
      // The holder saves in her yield.
      await Promise.all([taken, ...tabs.map((tab) => tab.page !== page && tab.page?.saveByPermit())]);
      await page.saveByPermit();
      await page.reload();
    },
    permit: ({ page }) => page?.saveByPermit(),
    report: ({ page }) => page?.saveByPermit({ reports: true }),
    save: ({ page }) => page?.save(),
    async loadFreeArticle(tab) {
      for (const one of tabs) {
        one.page?.byline.stop();
        one.daemon.mend();
      }
      await pass(beyondGrace);
      assert.equal((await tab.load()).status, "held", "a fresh load of a free article is editable");
    },
  };
}

/** Returns how many saves the CMS has accepted. */
async function randomRun(seed) {
  let state = Math.imul(seed, 0x9e3779b1);
  const pick = (items) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return items[Math.floor(state / 2 ** 32 * items.length)];
  };
  const name = pick(Object.values(revisionKinds));
  const comparesBase = name(0) !== undefined && pick([true, false]);
  let saves;
  await withTabs({ name, comparesBase }, async ({ cms, tabs }) => {
    const [excused, trace] = [new Set(), []];
    const steps = randomSteps({ cms, tabs }, pick, excused);
    try {
      while (trace.length < 40) {
        const [step, tab] = [pick(Object.keys(steps)), pick(tabs)];
        trace.push(`${step} ${tabs.indexOf(tab)}`);
        await steps[step](tab);
        // An autosave tries every old text at once.
        for (const [number, { page }] of tabs.entries()) {
          if (!page) continue;
          page.isExcused = excused.has(`${number} ${page.loaded}`) && !comparesBase;
          if (page.text !== cms.text || pick([true, false, false, false])) await page.saveByPermit();
        }
        assert.ok(cms.overwriters.splice(0).every((page) => page.isExcused), "an old text has replaced a newer one");
      }
    } catch (cause) {
      throw new Error(`seed ${seed}: ${cause.message} after ${trace.join(", ")}`, { cause });
    }
    saves = cms.text;
  });
  return saves;
}

test("in random runs, no save replaces a text that its form never had", async () => {
  const { BYLINE_SEED: one, BYLINE_SEEDS: count = 30 } = process.env;
  if (one) return void await randomRun(Number(one));
  let saves = 0;
  for (let seed = 1; seed <= count; seed += 1) saves += await randomRun(seed);
  assert.ok(saves > 2 * count, `only ${saves} saves were accepted`);
});
