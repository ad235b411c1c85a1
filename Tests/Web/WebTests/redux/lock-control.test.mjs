// The control of <byline-lock>, in the pages of the model.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { stopEditingArticle } from "../../../../Sources/Web/redux/byline-redux.js";
import { actionOfEvent } from "../../../../Sources/Web/redux/src/store/actions.js";
import { elementForm } from "../../../../Sources/Web/redux/src/forms/element-form.js";
import { LockControl } from "../../../../Sources/Web/redux/src/forms/lock-control.js";
import { StoreBridge } from "../../../../Sources/Web/redux/src/store/store.js";
import { assertOutdated, leave, mayStore, pass, receiverOf, revisionKinds, withTabs } from "./model-browser.mjs";

/** Replaces the page's form with an element that has the given text. */
function mount(page, text = page.loaded, load = undefined) {
  const { byline, store, cms, editor } = page;
  const parts = { editor, store: receiverOf(StoreBridge, "listen", byline.listen) };
  const attributes = { revision: cms.name(text) };
  const element = { getAttribute: (name) => attributes[name], hasAttribute: () => false, querySelector: () => null, load };
  if (page.control) page.control.end();
  else store.dispatch(stopEditingArticle("budget", { owner: "form" }));
  page.text = text;
  page.control = new LockControl("budget", elementForm(element), parts, () => {});
  page.control.begin(false);
  return pass(300);
}

async function open(tab) {
  await mount(await tab.load());
  tab.page.control.noteInput();
  return tab.page;
}

const press = ({ control }, verb) => Promise.all([control.press(verb), pass(1500)]);
const verbsOf = ({ control }) => control.view.choices.map(([verb]) => verb);

async function loseAndRegain(page, meanwhile) {
  const linus = page.cms.newsroom.join("Linus");
  linus.take("budget");
  await pass();
  await meanwhile?.(linus);
  linus.release("budget");
  await pass();
  await press(page, "edit");
}

const replacements = {
  async "a new element with the first text does not replace an autosave"({ cms, ada }) {
    const page = await open(ada);
    assert.ok(await page.saveByPermit());
    await mount(page);
    assert.equal(page.byline.saved("budget", cms.name(1)).isDone, false);
    assert.ok(!await page.saveByPermit());
  },
  async "a new element with the first text is outdated by a reported save"({ ada }) {
    const page = await open(ada);
    assert.ok(await page.save());
    await mount(page);
    await assertOutdated(page);
  },
  async "a cached text is outdated even if it was once loaded under the lock"({ ada, grace }) {
    await grace.load();
    const page = await ada.load();
    await page.start({ take: true });
    await page.reload({ latest: true });
    assert.ok(await page.save());
    await mount(page);
    await assertOutdated(page);
  },
  async "a new element with the current text can save"({ cms, ada }) {
    const page = await open(ada);
    for (const save of ["save", "saveByPermit", "save", "save"]) {
      await mount(page, cms.text);
      assert.ok(await page[save]());
    }
  },
  async "a new element takes over neither a running save nor a waiting one"({ cms, ada }) {
    const page = await open(ada);
    let answer;
    const saves = [
      page.byline.save("budget", (permit) => cms.store(page, permit) && new Promise((resolve) => { answer = resolve; })),
      page.byline.save("budget", () => {}),
    ];
    await pass(300);
    await mount(page);
    answer(cms.name(1));
    await pass(300);
    assert.deepEqual((await Promise.all(saves)).map(({ isDone }) => isDone), [true, false]);
    await assertOutdated(page);
    await mount(page, 1);
    assert.ok(await page.save());
  },
  async "a save that was asked for before the element was replaced fails"({ ada }) {
    const page = await open(ada);
    const saved = page.byline.save("budget", () => {});
    await mount(page);
    assert.match((await saved).text, /was reloaded during the save/);
  },
  async "Back is outdated if the page last showed a cached text"({ ada }) {
    for (const gap of [0, 2000]) {
      const page = await open(ada);
      assert.ok(await page.save());
      page.control.end();
      if (gap) await pass(gap);
      await mount(page);
      await leave(ada);
      await assertOutdated(await ada.backToNewPage());
    }
  },
};

const losses = {
  async "she can keep her text after a colleague has saved nothing"({ ada }) {
    const page = await open(ada);
    for (const save of ["save", "saveByPermit", "saveByPermit"]) {
      await loseAndRegain(page);
      assert.deepEqual([verbsOf(page), page.byline.permit("budget")], [["load", "keep"], null]);
      await press(page, "keep");
      assert.equal(page.control.view.state, "editing");
      assert.ok(await page[save]());
      page.control.noteInput();
    }
  },
  async "after Take back on the board, her page says so, and waits with her text"({ ada }) {
    const page = await ada.load();
    let loads = 0;
    await mount(page, page.loaded, () => {
      loads += 1;
      return page.cms.name(0);
    });
    page.control.noteInput();
    page.cms.newsroom.join("Linus").take("budget");
    await pass();
    const body = JSON.stringify({ undo: true });
    await ada.daemon.fetch("/v1/locks/budget/take", { method: "POST", body, signal: new AbortController().signal });
    await pass(5000);
    const { state, text } = page.control.view;
    assert.deepEqual([state, verbsOf(page), page.byline.permit("budget")], ["lost", ["edit"], null]);
    assert.equal(text, "You hold this article again. Your text is still below: copy what you want to keep.");
    await press(page, "edit");
    assert.deepEqual([verbsOf(page), loads], [["load", "keep"], 1]);
  },
  async "the server refuses a kept text after an unreported save"({ cms, ada }) {
    const page = await open(ada);
    assert.ok(await page.saveByPermit());
    await loseAndRegain(page, () => cms.import());
    await press(page, "keep");
    assert.equal(page.byline.permit("budget").revision, cms.name(0));
    assert.ok(!await page.save());
  },
  async "a new element ends the wait for the current text, unless it has the old one"({ cms, ada }) {
    const page = await open(ada);
    await loseAndRegain(page, () => cms.import());
    await mount(page);
    await assertOutdated(page);
    await mount(page, cms.text);
    assert.ok(await page.save());
  },
  async "she cannot keep her text after a colleague's reported save"({ cms, ada }) {
    const page = await open(ada);
    await loseAndRegain(page, (linus) => linus.save("budget", cms.name(1)));
    assert.deepEqual(verbsOf(page), ["load"]);
    await press(page, "keep");
    await assertOutdated(page);
  },
  async "she cannot keep her text after her other tab's reported save"({ ada, second }) {
    const page = await open(ada);
    assert.ok(await page.saveByPermit() && await (await second.load()).save());
    await loseAndRegain(page);
    assert.deepEqual(verbsOf(page), ["load"]);
  },
};

for (const kind of ["numbers", "hashes"]) {
  const name = revisionKinds[kind];
  for (const [title, body] of Object.entries({ ...replacements, ...losses })) {
    test(`${title} (${kind})`, () => withTabs({ name, rule: mayStore }, body));
  }
}

for (const [title, body] of Object.entries(replacements)) test(`${title} (without the option)`, () => withTabs({}, body));

test("without the option, she cannot keep her text", () => withTabs({}, async ({ ada }) => {
  await loseAndRegain(await open(ada));
  assert.deepEqual(verbsOf(ada.page), ["load"]);
}));

/** Ada types, and gets the article back after Linus has saved it. Returns her page, and the texts that it loads. */
async function outdateOwnText({ cms, ada }, hasLoad) {
  const page = await ada.load();
  const loaded = [];
  const replace = () => loaded.push(cms.text) && cms.name(cms.text);
  page.editor.visit.requestPage = replace;
  await mount(page, page.loaded, hasLoad ? replace : undefined);
  loaded.length = 0;
  page.control.noteInput();
  await loseAndRegain(page, (linus) => {
    cms.import();
    linus.save("budget", cms.name(cms.text));
  });
  return [page, loaded];
}

for (const [way, hasLoad] of [["the function load", true], ["a new page", false]]) {
  test(`the bar asks before ${way} replaces her text, and Cancel changes nothing`, () => withTabs({}, async (tabs) => {
    const [page, loaded] = await outdateOwnText(tabs, hasLoad);
    const offer = page.control.view;
    await press(page, "load");
    assert.deepEqual(verbsOf(page), ["loadNow", "cancel"]);
    assert.match(page.control.view.text, /^Replace your text with the current version\?/);
    await press(page, "cancel");
    await press(page, "loadNow");
    assert.deepEqual([page.control.view, page.byline.permit("budget"), loaded], [offer, null, []]);
    await press(page, "load");
    await press(page, "loadNow");
    assert.deepEqual(loaded, [tabs.cms.text]);
    assert.equal(page.control.view.state, hasLoad ? "editing" : "outdated");
  }));
}

test("the question goes if she loses the article before she answers", () => withTabs({}, async (tabs) => {
  const [page, loaded] = await outdateOwnText(tabs, true);
  await press(page, "load");
  await loseAndRegain(page);
  assert.deepEqual([verbsOf(page), loaded], [["load"], []]);
}));

test("without the option, a new element with a cached autosave does not end the wait", () =>
  withTabs({}, async ({ cms, ada }) => {
    assert.ok(await (await open(ada)).saveByPermit());
    await loseAndRegain(ada.page, () => cms.import());
    await mount(ada.page, 1);
    await assertOutdated(ada.page);
  }));

test("she can type before the claim is answered, and copy her words if it is refused", () =>
  withTabs({}, async ({ ada, grace }) => {
    const page = await open(ada);
    page.control.end();
    await pass(2000);
    await grace.load();
    const answered = mount(page);
    assert.ok(page.control.view.allowsTyping);
    page.control.noteInput();
    await answered;
    assert.match(page.control.view.text, /^Grace is editing this article\. Your text is still below/);
  }));

test("the news of a colleague's unsaved changes outlasts failed loads and a request, until she has seen it", () =>
  withTabs({}, async ({ cms, ada, grace }) => {
    await ada.load();
    const page = await grace.load();
    const handover = { from: { editor: "Ada", device: "desk-1" }, state: "unsaved" };
    const start = page.editor.start.bind(page.editor);
    // The newsroom in memory has no hand-overs.
    page.editor.start = (...values) => start(...values).then((answer) => ({ ...answer, lock: { ...answer.lock, handover } }));
    let isAway = false;
    await mount(page, page.loaded, () => (isAway ? Promise.reject(new Error("no server")) : cms.name(cms.text)));
    const bridge = receiverOf(StoreBridge, "listen", page.byline.listen);
    const ask = () => bridge.deliver(actionOfEvent({ event: "asked", article: "budget", lock: page.editor.find("budget").lock }));
    const news = "Unsaved changes by Ada remain on desk-1.";

    isAway = true;
    for (const verb of ["takeNow", "load"]) {
      await press(page, verb);
      assert.equal(page.control.view.text, `The article is yours now. ${news} The text could not be loaded: no server.`);
      ask();
    }
    isAway = false;
    await press(page, "load");
    ask();
    assert.deepEqual([page.control.view.state, page.control.view.text], ["editing", news]);
    page.control.noteInput();
    ask();
    assert.equal(page.control.view.text, "");
  }));

test("the holder's answer goes when she gets the article on the board, and a new stream does not bring it back", () =>
  withTabs({}, async ({ ada, grace }) => {
    await grace.load();
    const page = await ada.load();
    await mount(page);
    const bridge = receiverOf(StoreBridge, "listen", page.byline.listen);
    const answer = () => bridge.deliver(actionOfEvent({ event: "answered", article: "budget", editorText: "Later." }));
    answer();
    assert.equal(page.control.view.text, "Grace is editing this article. Later.");
    await ada.daemon.fetch("/v1/locks/budget/take", { method: "POST", body: "{}", signal: new AbortController().signal });
    await pass(5000);
    assert.equal(page.control.view.text, "The article is yours now.");
    answer();
    assert.equal(page.control.view.text, "The article is yours now.");
  }));

test("after she gives the article away, an unread loss of an earlier claim is not named as the cause", () =>
  withTabs({}, async ({ cms, ada }) => {
    const page = await open(ada);
    const bridge = receiverOf(StoreBridge, "listen", page.byline.listen);
    cms.newsroom.join("Linus").ask("budget");
    await pass();
    await press(page, "give");
    bridge.deliver(actionOfEvent({ event: "lost", article: "budget", reason: "takenOver", by: { editor: "Linus" } }));
    assert.match(page.control.view.text, /^You no longer hold this article\./);
  }));

test("the manual's autosave reports its revision only to the element that sent it", () =>
  withTabs({ rule: mayStore }, async ({ cms, ada }) => {
    const manual = readFileSync(new URL("../../../../Sources/Documentation/integrator/GuardACMS.md", import.meta.url), "utf8");
    const example = manual.match(/^```js\n([^`]*byline\.permit\([^`]*)```/m)[1];
    const autosave = new Function("byline", "document", "fetch", `const editor = {}; return (async () => { ${example} })()`);
    const page = await open(ada);
    const element = { isConnected: true };
    const send = (meanwhile) => autosave(page.byline, { querySelector: () => element }, (_, { body }) => ({
      ok: cms.store(page, JSON.parse(body)),
      json: async () => (await meanwhile(), { revision: cms.text }),
    }));
    await send(pass);
    assert.equal(page.byline.permit("budget").revision, "1");
    await send(async () => {
      element.isConnected = false;
      await mount(page, 1);
      assert.ok(!await page.saveByPermit());
    });
    assert.ok(!await page.saveByPermit());
  }));
