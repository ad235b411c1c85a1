// Two invariants of forms, in seeded random runs:
//   F1. No save replaces a text that its form has not seen.
//   F2. With `serverChecksBase`, a form is never refused while nobody else has held the article, and only that form
//       has saved since its base. Exempt are repeated and overtaken requests, and restored pages of unknown base.
// BYLINE_SEED replays one run, and BYLINE_SEEDS sets their number.

import assert from "node:assert/strict";
import { test } from "node:test";
import { beyondGrace, leave, mayStore, pass, revisionKinds, withTabs } from "./model-browser.mjs";
import { richTexts } from "./model-form.mjs";

const { BYLINE_SEED: onlySeed, BYLINE_SEEDS: seedCount = 30 } = process.env;
const namedKinds = [revisionKinds.numbers, revisionKinds.hashes];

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
    postAndLeave: (tab) => tab.page && (tab.submit(), leave(tab)),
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

/** Only a server with the manual's rule survives these. */
function serverCheckedSteps(pick) {
  const inTransit = [];
  return {
    backToNewPage: (tab) => tab.entries.length > 0 && tab.backToNewPage(pick(tab.entries.slice(-3))),
    async backAfterPreview(tab) {
      (tab.page ?? await tab.load()).fillTextarea();
      await tab.page.save();
      await tab.backToNewPage();
    },
    import: ({ cms }) => cms.import(),
    loseAnswer: ({ page }) => page?.save({ losesAnswer: true }),
    send: ({ page }) => page && inTransit.push(page.send(), page.send()),
    deliver: () => [1, 2].forEach(() => pick(inTransit.slice(-4))?.()),
    goOn: ({ page }) => page?.start({ confirmed: true }),
  };
}

/** Checks F1 with four tabs of two editors. Returns how many saves the CMS has accepted. */
async function crowdedRun(pick, trace, options) {
  const name = pick(options.rule ? namedKinds : Object.values(revisionKinds));
  const comparesBase = name(0) !== undefined && (options.rule !== undefined || pick([true, false]));
  let saves;
  await withTabs({ name, comparesBase, ...options }, async ({ cms, tabs }) => {
    const excused = new Set();
    const steps = { ...randomSteps({ cms, tabs }, pick, excused), ...(options.rule && serverCheckedSteps(pick)) };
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
      assert.ok(cms.overwriters.splice(0).every((page) => page.isExcused), "F1: an old text has replaced a newer one");
    }
    saves = cms.text;
  });
  return saves;
}

/** The day of an editor who works alone in one form. Her second tab only looks. */
function loneSteps({ cms, ada, second, grace }, pick) {
  const accepted = async (save) => assert.ok(await save, "F2: a lone editor was refused");
  const away = async (meanwhile) => {
    await leave(ada);
    await meanwhile?.();
  };
  const look = async () => {
    await second.load();
    second.page.byline.permit("budget");
    await leave(second);
  };
  return {
    autosave: () => accepted(ada.page.saveByPermit()),
    report: () => accepted(ada.page.saveByPermit({ reports: true })),
    save: () => accepted(ada.page.save()),
    loseAnswer: () => accepted(ada.page.save({ losesAnswer: true })),
    async overtake() {
      const [first, later] = [ada.page.send(), ada.page.send()];
      await accepted(later?.());
      first();
      later();
    },
    look,
    invalid: () => ada.postInvalid(pick([undefined, () => pass(13_000)])),
    slowLoad: () => away().then(() => ada.load(() => pass(13_000))),
    async backFromError() {
      await ada.load();
      ada.submit();
      await away(pick([undefined, look]));
      await pick([() => ada.back(), () => ada.backToNewPage()])();
    },
    async backAfterSave() {
      await accepted(ada.page.save());
      await away(pick([undefined, look]));
      await ada.backToNewPage();
    },
    async sleep() {
      ada.page.byline.stop();
      await pass(beyondGrace);
      await pick([undefined, look])?.();
      ada.page.byline.start();
      await pass(500);
    },
    async withoutDaemon() {
      ada.daemon.break();
      await pick([pass, () => ada.load()])();
      await pass(beyondGrace);
      await ada.page.start({ confirmed: true });
      await accepted(pick([() => ada.page.save(), () => ada.page.saveByPermit({ reports: pick([true, false]) })])());
      if (pick([true, false])) ada.leave();
      ada.daemon.mend();
      await pass(5000);
      if (!ada.page) await ada.load();
    },
    async nextMorning() {
      await away();
      await accepted((await grace.load()).saveByPermit({ reports: pick([true, false]) }));
      await leave(grace);
      // Ada's machine was off, and has missed last night's tokens.
      cms.last = { ...cms.last, token: 1_000_000 };
      await ada.load(pick([undefined, () => pass(13_000)]));
    },
  };
}

/** Checks F2, and F1 too. Returns how many saves the CMS has accepted. */
async function loneRun(pick, trace, options) {
  let saves;
  await withTabs({ name: pick(namedKinds), ...options }, async (newsroom) => {
    const steps = loneSteps(newsroom, pick);
    await newsroom.ada.load();
    while (trace.length < 20) {
      trace.push(pick(Object.keys(steps)));
      await steps[trace.at(-1)]();
      assert.equal(newsroom.ada.page.status, "held", "F2: a lone editor's form is blocked");
      assert.equal(newsroom.cms.overwriters.length, 0, "F1: an old text has replaced a newer one");
    }
    saves = newsroom.cms.text;
  });
  return saves;
}

async function runSeeds(run, options, seeds = Array.from({ length: seedCount }, (_, index) => index + 1)) {
  let saves = 0;
  for (const seed of seeds) {
    let state = Math.imul(seed, 0x9e3779b1);
    const pick = (items) => {
      state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
      return items[Math.floor(state / 2 ** 32 * items.length)];
    };
    const trace = [];
    saves += await run(pick, trace, options).catch((cause) => {
      throw new Error(`seed ${seed}: ${cause.message} after ${trace.join(", ")}`, { cause });
    });
  }
  assert.ok(onlySeed || saves > 2 * seeds.length, `only ${saves} saves were accepted`);
}

for (const [title, run, options] of [
  ["F1 holds with a server that checks little", crowdedRun, {}],
  ["F1 holds with the manual's rule", crowdedRun, { rule: mayStore }],
  ["F1 holds with the manual's rule and a rich-text editor", crowdedRun, { rule: mayStore, richText: richTexts.usual }],
  ["F2 holds with the manual's rule", loneRun, { rule: mayStore }],
]) {
  test(title, () => runSeeds(run, options, onlySeed && [Number(onlySeed)]));
}

for (const [invariant, fault, run, options] of [
  ["F1", "ignores the base", crowdedRun, { rule: (stored, save) => mayStore(stored, { ...save, revision: stored.revision }) }],
  ["F1", "ignores the sequence", loneRun, { rule: (stored, save) => save.form === stored.form || mayStore(stored, save) }],
  ["F1", "ignores which form has saved", crowdedRun, { rule: (stored, save) => mayStore(stored, { ...save, form: stored.form }) }],
  ["F1", "ignores which revision the form wrote", crowdedRun,
    { rule: (stored, save) => mayStore({ ...stored, formRevision: stored.revision }, save) }],
  ["F2", "compares only the base", loneRun, { rule: (stored, { revision }) => mayStore(stored, { revision }) }],
  ["F2", "also compares tokens", loneRun, { rule: (stored, save) => save.token >= stored.token && mayStore(stored, save) }],
  ["F2", "has the rule, but the page lacks the option", loneRun, { rule: mayStore, serverChecksBase: false }],
]) {
  test(`${invariant} fails if the server ${fault}`, { skip: onlySeed !== undefined }, () =>
    assert.rejects(runSeeds(run, options), new RegExp(`: ${invariant}: `)));
}
