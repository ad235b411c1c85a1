// The option `serverChecksBase`, and the server's rule.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { setUpByline, startEditingArticle } from "../../../../Sources/Web/redux/byline-redux.js";
import { assertOutdated, beyondGrace, leave, mayStore, pass, saveAndLeave, withTabs } from "./model-browser.mjs";

const permitOf = (tab) => tab.page.byline.permit("budget");

const cases = {
  async "a form's id lasts until a text is loaded, and is never stored"({ ada }) {
    await ada.load();
    const [first, second] = [permitOf(ada), permitOf(ada)];
    assert.deepEqual([second.form, second.sequence], [first.form, first.sequence + 1]);
    assert.ok(!JSON.stringify([ada.localStorage, ada.sessionStorage]).includes(first.form));
    await ada.page.saveByPermit();
    await ada.page.reload();
    const reloaded = permitOf(ada);
    await ada.load();
    assert.equal(new Set([first.form, reloaded.form, permitOf(ada).form]).size, 3);
  },
  async "a colleague's lock blocks, also after it has ended or the daemon has gone"({ ada, grace }) {
    await grace.load();
    await ada.load();
    ada.daemon.break();
    await pass(1000);
    await ada.page.start({ confirmed: true });
    assert.equal(permitOf(ada), null);
    ada.daemon.mend();
    await leave(grace);
    await pass(4000);
    await assertOutdated(await ada.page.start().then(() => ada.page));
    await assertOutdated(await ada.back());
  },
  async "a colleague's tenure during a sleep is a loss"({ ada, grace }) {
    await ada.load();
    ada.page.byline.stop();
    await pass(beyondGrace);
    await saveAndLeave(grace);
    ada.page.byline.start();
    await pass(500);
    assert.deepEqual([ada.page.status, permitOf(ada)], ["lost", null]);
  },
  async "another tab's reported save blocks, also without a daemon"({ ada, second }) {
    ada.daemon.break();
    for (const tab of [ada, second]) await (await tab.load()).start({ confirmed: true });
    assert.ok(permitOf(ada));
    assert.ok(await second.page.save());
    assert.equal(permitOf(ada), null);
  },
  async "a colleague's recorded save blocks a slow page"({ ada, grace }) {
    await assertOutdated(await ada.load(async () => {
      assert.ok(await (await grace.load()).save());
      await leave(grace);
    }));
  },
  async "old words in a page with a new revision are blocked, however often she goes back"({ ada, grace }) {
    await ada.load();
    await leave(ada);
    await saveAndLeave(grace);
    await assertOutdated(await ada.backToNewPage());
    await assertOutdated(await ada.backToNewPage());
  },
  async "an import ends a form's run"({ cms, ada }) {
    assert.ok(await (await ada.load()).saveByPermit());
    cms.import();
    assert.ok(!await ada.page.saveByPermit());
  },
  async "she can save after Back to the revision that her form has reported"({ ada }) {
    assert.ok(await (await ada.load()).save());
    await leave(ada);
    assert.ok(await (await ada.backToNewPage()).saveByPermit({ reports: true }));
    await ada.backToNewPage();
    assert.ok(await (await ada.backToNewPage()).save() && await ada.page.save());
  },
  async "Back is blocked if the page is older or newer than her reported save"({ cms, ada }) {
    assert.ok(await (await ada.load()).save());
    await assertOutdated(await ada.back());
    await assertOutdated(await ada.backToNewPage());
    assert.ok(await (await ada.load()).save());
    cms.import();
    await assertOutdated(await ada.backToNewPage());
  },
  async "Back is blocked if she saved after following a link within the page"({ ada }) {
    (await ada.load()).window.navigation.currentEntry = { key: "#notes" };
    assert.ok(await ada.page.save());
    await assertOutdated(await ada.backToNewPage());
  },
  async "the save of a locked-out editor names the present holder"({ cms, ada, grace }) {
    const save = () => ada.page.byline.save("budget", assert.fail);
    await grace.load();
    await ada.load();
    const afterRefusal = await save();
    const [, duringClaim] = await Promise.all([ada.page.start(), save()]);
    cms.newsroom.join("Linus").take("budget");
    await pass();
    assert.deepEqual([afterRefusal, duringClaim, await save()].map(({ outcome, text }) => [outcome, text.split(" ")[0]]),
      [["notOpen", "Grace"], ["notOpen", "Grace"], ["notOpen", "Linus"]]);
  },
  async "a restored page of unknown base is blocked"({ ada }) {
    await assertOutdated(await ada.back({ key: 99, text: 0 }));
  },
  async "she saves without a lock only after she has chosen to, and until a lock is confirmed"({ ada }) {
    await (await ada.load()).start({ confirmed: true });
    ada.daemon.break();
    await pass(1000);
    assert.deepEqual([permitOf(ada), await ada.page.save()], [null, false]);
    await ada.page.start({ confirmed: true });
    assert.deepEqual([permitOf(ada).token, permitOf(ada).claim], [0, ""]);
    assert.equal(ada.page.byline.selectors.isMine(ada.page.store.getState(), "budget"), false);
    assert.ok(await ada.page.save());
    ada.daemon.mend();
    await pass(5000);
    assert.ok(permitOf(ada).token > 0);
    ada.daemon.break();
    await pass(1000);
    assert.equal(permitOf(ada), null);
  },
};

for (const [title, body] of Object.entries(cases)) test(title, () => withTabs({ rule: mayStore }, body));

test("a text without a revision is judged by the page alone", () =>
  withTabs({ rule: mayStore, name: () => undefined }, async ({ ada, second }) => {
    await ada.load();
    await second.load();
    assert.ok(permitOf(second));
    await assertOutdated(ada.page);
    second.daemon.break();
    await pass(1000);
    await second.page.start({ confirmed: true });
    assert.equal(permitOf(second), null);
  }));

test("without the option, a permit has its three fields, and needs a lock", () => withTabs({}, async ({ ada }) => {
  await ada.load();
  assert.deepEqual(Object.keys(permitOf(ada)), ["token", "claim", "revision"]);
  ada.daemon.break();
  await pass(1000);
  await ada.page.start({ confirmed: true });
  assert.equal(permitOf(ada), null);
}));

test("a server that compares tokens and the base accepts the new permits", () =>
  withTabs({ comparesBase: true, serverChecksBase: true }, async ({ ada }) => {
    await ada.load();
    assert.ok(await ada.page.save() && await ada.page.save());
  }));

test("the rule compares sequences as numbers, and judges a malformed request by its base", () => {
  const stored = { revision: 5, form: "a", sequence: "9", formRevision: "5" };
  assert.ok(mayStore(stored, { revision: "1", form: "a", sequence: "10" }));
  assert.ok(!mayStore(stored, { revision: "5", form: "a", sequence: 9 }));
  const malformed = [undefined, null, "", "x", "1e9", 10.5, -1, "9".repeat(400)].map((sequence) => ({ form: "a", sequence }));
  for (const [last, save] of [
    ...malformed.flatMap((one) => [[stored, one], [one, { form: "a", sequence: 10 }]]),
    ...[undefined, null, 4].map((formRevision) => [{ ...stored, formRevision }, { form: "a", sequence: 10 }]),
    ...[undefined, null, "", 0].map((form) => [{ form, sequence: 1 }, { form, sequence: 2 }]),
  ]) {
    const results = ["5", "4", null, undefined]
      .map((revision) => mayStore({ formRevision: 5, ...last, revision: 5 }, { ...save, revision }));
    assert.deepEqual(results, [true, false, false, false], JSON.stringify([last, save]));
  }
});

test("the example server has the manual's rule", () => {
  const server = readFileSync(new URL("../../../../Sources/Web/example/server.mjs", import.meta.url), "utf8");
  assert.ok(server.includes(String(mayStore)));
});

test("setUpByline returns a running client with its store", () => withTabs({}, async ({ ada }) => {
  const byline = await setUpByline({ token: "", fetch: ada.daemon.fetch, locks: null, reducers: { desk: () => "city" } });
  byline.store.dispatch(startEditingArticle("budget"));
  await pass(500);
  assert.deepEqual([byline.store.getState().desk, byline.selectors.isMine(byline.store.getState(), "budget")], ["city", true]);
  byline.stop();
}));
