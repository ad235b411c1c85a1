// `byline.open`: claiming, loading, saving and reading, and their races.

import assert from "node:assert/strict";
import { test } from "node:test";
import { createPage, has, pass, saveAs, settled, withOffice } from "./open-office.mjs";

for (const serverChecksBase of [false, true]) {
  const scene = (name, body) =>
    test(`${name}${serverChecksBase ? ", with serverChecksBase" : ""}`, () => withOffice(body, { serverChecksBase }));

  scene("an article is claimed, loaded once, saved and released", async ({ cms, ada }) => {
    const form = await ada.open({ title: "Budget passes" });
    assert.deepEqual(form.now, { state: "editing", text: "First.", generation: 1, generations: {}, error: null, mayType: true,
      isUnsaved: false, needsReview: false, isSaving: false, message: "", buttons: [], draft: null, viewers: [] });
    assert.deepEqual([ada.lock.title, ada.lock.changes.state, (await form.save()).outcome], ["Budget passes", "unchanged", "unchanged"]);
    for (const text of ["Second.", "Third."]) {
      form.setText(text);
      await pass();
      assert.equal(ada.lock.changes.state, "unsaved");
      assert.equal((await form.save()).outcome, "saved");
      has(form, { text, generation: 1, isUnsaved: false, state: "editing" });
    }
    assert.deepEqual([ada.lock.changes.state, ada.lock.lastRevision.revision, cms.loads.length], ["saved", "3", 1]);
    await form.close();
    assert.equal(ada.lock, undefined);
  });

  scene("she cannot type before a slow load ends", async ({ cms, ada }) => {
    const held = cms.hold();
    const form = await ada.open();
    form.setText("Early.");
    has(form, { state: "waiting", text: undefined, mayType: false, message: "Loading the text…" });
    await settled(held[0]());
    has(form, { text: "First.", mayType: true, isUnsaved: false });
  });

  scene("after a take-over during a load, she gets the new text and not the old one", async ({ cms, ada, linus }) => {
    const held = cms.hold();
    const form = await ada.open();
    cms.resume();
    linus.take("budget");
    await saveAs(linus, cms, "Linus's.");
    await settled(held[0]());
    has(form, { state: "lost", text: "Linus's.", mayType: false });
    await form.press("take");
    await form.press("takeNow");
    has(form, { state: "editing", text: "Linus's." });
    assert.equal(ada.lock.lastRevision.by.editor, "Linus");
  });

  scene("a load that began before her turn cannot finish after it", async ({ cms, ada, linus }) => {
    linus.claim("budget");
    const form = await ada.open();
    await form.press("wait");
    const held = cms.hold();
    await saveAs(linus, cms, "Older.");
    cms.resume();
    cms.write("Newest.");
    linus.release("budget");
    await pass(1500);
    await settled(held[0]());
    has(form, { state: "editing", text: "Newest." });
    assert.ok(cms.loads[1].signal.aborted);
  });

  scene("a failed load after a take-over says why, and can be repeated", async ({ cms, ada, linus }) => {
    linus.claim("budget");
    const form = await ada.open();
    await form.press("take");
    const held = cms.hold();
    await form.press("takeNow");
    cms.resume();
    await settled(held.at(-1)(new Error("status 502")));
    has(form, { state: "outdated", mayType: false, message: "The text could not be loaded: status 502. The article is yours now." });
    await form.press("load");
    has(form, { state: "editing", message: "" });
  });

  scene("a take-over saves her text, and she then reads the new holder's", async ({ cms, ada, linus }) => {
    const form = await ada.open({}, ada.tab({ onYield: assert.fail }));
    form.setText("Mine.");
    linus.requestYield("budget");
    await pass(300);
    assert.deepEqual(cms.saves, [{ id: "budget", text: "Mine.", isYield: true }]);
    linus.take("budget");
    await saveAs(linus, cms, "Mine, and more.");
    has(form, { state: "lost", text: "Mine, and more.", draft: null, isUnsaved: false });
    assert.deepEqual(ada.member.viewing, ["budget"]);
  });

  scene("a yield during a save also saves what she has typed since", async ({ cms, ada, linus }) => {
    const form = await ada.open();
    const held = cms.hold();
    form.setText("One");
    form.beginSave();
    await pass();
    form.setText("One two");
    linus.requestYield("budget");
    cms.resume();
    await pass();
    await settled(held[0]());
    assert.deepEqual(cms.saves.map(({ text }) => text), ["One", "One two"]);
  });

  scene("her unsaved text returns if the colleague has not saved", async ({ cms, ada, linus }) => {
    const form = await ada.open();
    form.setText("Mine");
    linus.take("budget");
    await pass(300);
    form.setText("Mine, reported late.");
    has(form, { state: "lost", mayType: false, text: "Mine, reported late.", draft: null });
    linus.release("budget");
    await pass(300);
    await form.press("edit");
    has(form, { state: "editing", text: "Mine, reported late.", isUnsaved: true, generation: 1 });
    assert.equal(ada.lock.changes.state, "unsaved");
    await form.save();
    assert.equal(cms.stored.text, "Mine, reported late.");
  });

  scene("a refused save keeps her text, and a load puts it beside the newer one", async ({ cms, ada }) => {
    const form = await ada.open();
    form.setText("Mine.");
    cms.write("Imported.");
    assert.equal((await form.save()).isDone, false);
    has(form, { text: "Mine.", isUnsaved: true, mayType: true });
    assert.equal(form.now.message, "Your text was not saved. A newer version has been saved.");
    await form.press("load");
    has(form, { state: "editing", text: "Imported.", generation: 2, isUnsaved: false });
    assert.deepEqual([form.now.draft.text, form.verbs], ["Mine.", ["discard"]]);
    form.setText("Imported, and mine.");
    assert.equal((await form.save()).outcome, "saved");
  });

  scene("a save whose answer was lost leaves no draft", async ({ cms, ada }) => {
    const form = await ada.open();
    form.setText("Mine.");
    const held = cms.hold();
    await form.save();
    cms.resume();
    await settled(held[0](new Error("timeout")));
    has(form, { state: "editing", text: "Mine.", isUnsaved: false, draft: null, message: "" });
  });

  scene("her other tab follows her saves, unless she has typed there", async ({ ada }) => {
    const [first, second] = [await ada.open(), await ada.open({}, ada.tab())];
    first.setText("Second.");
    await first.save();
    has(second, { state: "editing", text: "Second." });
    second.setText("Elsewhere.");
    first.setText("Third.");
    await first.save();
    has(second, { state: "outdated", text: "Elsewhere.", mayType: false });
    assert.deepEqual([second.verbs, (await second.save()).isDone], [["load"], false]);
    await second.press("load");
    assert.deepEqual([second.now.text, second.now.draft.text], ["Third.", "Elsewhere."]);
  });
}

const scene = (name, body) => test(name, () => withOffice(body));

scene("the user keeps typing during an outage, and saves after it", async ({ cms, ada }) => {
  const form = await ada.open();
  ada.member.stopDaemon();
  await pass(500);
  form.setText("Offline.");
  has(form, { state: "offline", mayType: true });
  assert.equal((await settled(form.beginSave(), 4000)).isDone, false);
  assert.match(form.now.message, /^Your text was not saved\. Byline is not running/);
  ada.member.startDaemon();
  await pass(6000);
  await form.save();
  assert.deepEqual([cms.stored.text, form.now.message], ["Offline.", ""]);
});

scene("an article that was opened during an outage is loaded again under its lock", async ({ cms, ada }) => {
  ada.member.stopDaemon();
  const form = await ada.open();
  await pass(11_000);
  has(form, { state: "offline", text: "First.", mayType: false });
  assert.deepEqual(form.verbs, []);
  cms.write("Newer.");
  ada.member.startDaemon();
  await pass(6000);
  has(form, { state: "editing", text: "Newer." });
});

scene("a repeated save joins the running one, and typing during it stays unsaved", async ({ cms, ada }) => {
  const form = await ada.open();
  const held = cms.hold();
  form.setText("One");
  assert.equal(form.beginSave(), form.beginSave());
  await pass();
  form.setText("First.");
  await settled(held[0]());
  has(form, { text: "First.", isUnsaved: true, isSaving: false });
  assert.deepEqual([cms.saves.length, ada.lock.changes.state], [1, "unsaved"]);
});

scene("a load waits for a running save, and a close too", async ({ cms, ada, linus }) => {
  const form = await ada.open();
  const held = cms.hold();
  form.setText("Mine.");
  form.beginSave();
  await form.close();
  assert.equal(ada.lock.holder.editor, "Ada");
  linus.take("budget");
  await pass(300);
  assert.equal(cms.loads.length, 1);
  cms.resume();
  await settled(held[0]());
  has(await ada.open(), { text: "Mine.", isUnsaved: false, draft: null });
});

scene("a load fails after a minute", async ({ cms, ada }) => {
  cms.hold();
  const form = await ada.open();
  await pass(61_000);
  assert.match(form.now.message, /^The text could not be loaded: the CMS has not answered for a minute\./);
  assert.deepEqual([form.verbs, cms.loads.map(({ signal }) => signal.aborted)], [["load"], [true]]);
});

scene("openings of one article share their text, and StrictMode claims and loads once", async ({ cms, ada }) => {
  const byline = ada.tab();
  byline.open("budget", { user: 1, load: assert.fail }).close();
  const [first, second] = [await ada.open(), await ada.open({ save: undefined })];
  const { claim } = ada.lock;
  const texts = [];
  second.subscribe(({ text }) => texts.push(text));
  first.setText("Shared.");
  assert.deepEqual(texts, ["First.", "Shared."]);
  assert.equal((await second.save()).outcome, "saved");
  await first.close();
  await first.close();
  assert.deepEqual([ada.lock.claim, cms.loads.length], [claim, 1]);
});

scene("a reader claims nothing, follows saves and releases, and is named as a viewer", async ({ cms, ada, grace }) => {
  const [form, reader] = [await ada.open(), await grace.open({ read: true })];
  reader.setText("Ignored.");
  has(reader, { state: "reading", text: "First.", mayType: false, message: "Ada is editing.", buttons: [] });
  has(form, { viewers: ["Grace"] });
  form.setText("Second.");
  await form.save();
  has(reader, { text: "Second.", generation: 2 });
  cms.write("Unreported.");
  await form.close();
  has(reader, { text: "Unreported.", message: "" });
  await reader.close();
  assert.deepEqual([grace.member.viewing, grace.lock], [[], undefined]);
});

scene("a reader cannot publish, even while its tab holds the article", async ({ cms, ada }) => {
  await ada.open();
  const reader = await ada.open({ read: true });
  assert.deepEqual([(await reader.save({ intent: "publish" })).outcome, cms.saves], ["notOpen", []]);
});

scene("a reader's failed load offers another, and a colleague's save closes no question", async ({ cms, ada, linus }) => {
  linus.claim("budget");
  const form = await ada.open();
  const held = cms.hold();
  await saveAs(linus, cms, "Second.");
  cms.resume();
  await settled(held[0](new Error("status 502")));
  assert.deepEqual([form.now.text, form.verbs], ["First.", ["ask", "wait", "take", "load"]]);
  await form.press("load");
  await form.press("take");
  await saveAs(linus, cms, "Third.");
  assert.deepEqual([form.now.text, form.verbs], ["Third.", ["takeNow", "cancel"]]);
});

scene("only her last eight articles count as read, also after the stream is reopened", async ({ cms, ada }) => {
  const byline = ada.tab();
  for (const id of "abcdefghij") byline.open(id, { load: () => cms.stored, read: true });
  await pass(300);
  await ada.open();
  assert.deepEqual(ada.member.viewing, [..."cdefghij"]);
});

scene("a verb that is not offered does nothing", async ({ ada, linus }) => {
  linus.claim("budget");
  const form = await ada.open();
  for (const verb of ["takeNow", "discard", "constructor"]) await form.press(verb);
  assert.deepEqual([form.now.state, ada.lock.holder.editor], ["locked", "Linus"]);
});

scene("an object may be changed in place, and revert undoes that", async ({ cms, ada }) => {
  cms.stored.text = { title: "A" };
  const form = await ada.open();
  form.now.text.title = "B";
  form.setText(form.now.text);
  has(form, { isUnsaved: true });
  form.revert();
  has(form, { text: { title: "A" }, isUnsaved: false, generation: 2 });
});

scene("a bad load or save names its cause, and loses nothing", async ({ ada }) => {
  for (const [load, cause] of [[undefined, /option load must be a function/], [() => "text", /load must return { text, revision }/],
    [() => ({ text: "A" }), /load must return/], [() => null, /load must return/], [() => Promise.reject("busy"), /loaded: busy/]]) {
    const form = await ada.open({ load });
    assert.match(form.now.message, cause);
    has(form, { mayType: false });
    await form.close();
  }
  for (const [save, cause] of [[undefined, /option save must be a function/], [() => {}, /save must return the new revision/],
    [() => ({ text: "Mine." }), /save must return/]]) {
    const form = await ada.open({ save });
    form.setText("Mine.");
    assert.equal((await form.save()).isDone, false);
    assert.match(form.now.message, cause);
    await form.close();
  }
  has(await ada.open(), { text: "Mine.", isUnsaved: true });
  for (const id of [undefined, "", "..", {}]) assert.throws(() => ada.clients[0].open(id, { user: 1 }), /id/);
});

scene("error is what load or save threw while that failure lasts, and no message prints an object", async ({ cms, ada }) => {
  for (const error of [{ fields: { title: "required" } }, { message: {} }, new Error({})]) {
    let isFailing = true;
    const unlessFailing = (request) => (...values) => (isFailing ? Promise.reject(error) : request.apply(cms, values));
    let form = await ada.open({ load: unlessFailing(cms.load) });
    assert.equal(form.now.error, error);
    assert.match(form.now.message, /^The text could not be loaded\. /);
    isFailing = false;
    await form.press("load");
    has(form, { error: null, mayType: true });
    await form.close();

    isFailing = true;
    form = await ada.open({ save: unlessFailing(cms.save) });
    form.setText((old) => `${old} More.`);
    assert.equal((await form.save()).text, "budget was not saved");
    form.setText((old) => `${old} Still more.`);
    assert.deepEqual([form.now.error === error, form.now.message], [true, "Your text was not saved."]);
    assert.equal((await settled(form.byline.whileHolding("other", () => Promise.reject(error)))).editorText, "The action has failed.");
    isFailing = false;
    await form.save();
    has(form, { error: null, message: "" });
    await form.close();
  }
});

scene("a field keeps its generation and its identity until Byline replaces it", async ({ cms, ada }) => {
  cms.stored.text = { title: "A", body: { blocks: ["B"] }, summary: "C" };
  cms.normalize = (text) => ({ ...text, title: text.title.trim() });
  const form = await ada.open();
  const first = form.now.generations;
  assert.equal(new Set(Object.values(first)).size, 3, "siblings need different keys");
  const body = { blocks: ["Mine"] };
  form.setText((old) => ({ ...old, title: "Title ", body }));
  assert.equal(form.now.generations, first);
  await form.save();
  const changed = () => Object.keys(first).filter((name) => form.now.generations[name] !== first[name]);
  assert.deepEqual([form.now.text.title, form.now.text.body === body, changed()], ["Title", true, ["title"]]);
  form.setText((old) => ({ ...old, body: { blocks: [] } }));
  form.revert();
  assert.deepEqual([form.now.text.body, changed()], [{ blocks: ["Mine"] }, ["title", "body"]]);
});

scene("an opening says that the last holder has left unsaved changes, until the user saves", async ({ ada, grace, linus }) => {
  const hers = await grace.open();
  hers.setText("Unsaved.");
  await pass();
  await hers.close();
  const form = await ada.open();
  has(form, { mayType: true, message: "Unsaved changes by Grace remain on Grace's." });
  form.setText("Mine.");
  await form.save();
  form.setText("Mine, unsaved.");
  await pass();
  has(form, { message: "" });
  await form.close();
  const again = await ada.open();
  assert.doesNotMatch(again.now.message, /remain on/, "the user's own changes come back as a draft");
  await again.press("revert");
  await again.close();
  linus.claim("budget");
  linus.release("budget", { unsaved: true });
  has(await ada.open(), { message: "Unsaved changes by Linus remain on Linus's." });
});

scene("a reserved story reports the last holder's unsaved changes only until the user has saved it", async ({ ada, linus }) => {
  const earlier = await ada.open();
  earlier.setText("Before the hand-over.");
  await earlier.save();
  await earlier.close();
  linus.claim("budget");
  linus.release("budget", { unsaved: true });
  ada.member.claim("budget", { reserve: true });
  const warnings = [];
  for (const text of ["Before the hand-over.", "Second.", "Third.", "Third."]) {
    const form = await ada.open();
    warnings.push(form.now.message.includes("remain on"));
    form.setText(text);
    await form.save();
    await form.close();
  }
  assert.deepEqual(warnings, [true, true, false, false]);
});

scene("user is required, except for reading", async ({ ada }) => {
  for (const user of [undefined, null, "", { id: 1 }]) {
    await assert.rejects(ada.open({ user }), { name: "TypeError", message: /pass a constant if the app has no logins/ });
  }
  has(await ada.open({ user: undefined, read: true }), { text: "First." });
  has(await ada.open({ user: 0 }), { mayType: true });
});

scene("setText takes an updater, ignores an equal text, and throws for one that is not JSON", async ({ cms, ada }) => {
  cms.stored.text = { title: "A", body: "B" };
  const form = await ada.open();
  const before = form.now;
  form.setText({ body: "B", title: "A", cursor: undefined });
  const cycle = {};
  cycle.self = cycle;
  for (const text of [undefined, cycle, { count: 1n }]) assert.throws(() => form.setText(text), TypeError);
  assert.equal(form.now, before);
  form.setText((old) => ({ ...old, at: new Date(0) }));
  await form.save();
  assert.deepEqual(cms.stored.text, { title: "A", body: "B", at: "1970-01-01T00:00:00.000Z" });
  has(form, { isUnsaved: false, generation: 1 });
});

scene("the page warns before it unloads only while the user's own changes are unsaved", async ({ ada }) => {
  const page = createPage();
  const byline = ada.tab({ page });
  let form = await ada.open({}, byline);
  assert.ok(page.fire("beforeunload"));
  form.setText("Mine.");
  assert.ok(!page.fire("beforeunload"));
  await form.close();
  form = await ada.open({}, byline);
  assert.ok(form.now.isUnsaved && page.fire("beforeunload"));
  form.setText("Mine, too.");
  await form.save();
  assert.ok(page.fire("beforeunload"));
  await form.close();
  (await ada.open({ warnOnLeave: false }, byline)).setText("Quiet.");
  assert.ok(page.fire("beforeunload"));
});

const withServerCheck = (name, body) => test(name, () => withOffice(body, { serverChecksBase: true }));
const noLockWarning = "You are editing without a lock. A colleague may be editing this article too.";

withServerCheck("a machine without a daemon loads, saves, publishes and keeps drafts", async ({ cms, ada }) => {
  ada.member.stopDaemon();
  let form = await ada.open();
  has(form, { state: "editing", text: "First.", mayType: true, message: noLockWarning, buttons: [] });
  form.setText("Second.");
  assert.equal((await form.save({ intent: "publish" })).outcome, "saved");
  assert.deepEqual([cms.stored.text, cms.permits[0].token, cms.loads.length], ["Second.", 0, 1]);
  form.setText("Third.");
  await form.close();
  await pass(5000);
  form = await ada.open();
  has(form, { text: "Third.", needsReview: true, mayType: true });
  await form.save();
  ada.member.startDaemon();
  await pass(6000);
  has(form, { state: "editing", text: "Third.", message: "" });
  assert.equal(ada.lock.holder.editor, "Ada");
});

withServerCheck("a proxy's error page means that no daemon answers", async ({ cms, ada }) => {
  const form = await ada.open();
  ada.member.stopDaemon({ behindProxy: true });
  await pass(3000);
  has(form, { state: "editing", mayType: true, message: noLockWarning });
  form.setText("Second.");
  assert.deepEqual([(await form.save()).outcome, cms.permits[0].token], ["saved", 0]);
  has(await ada.open({}, ada.tab()), { text: "Second.", mayType: true, message: noLockWarning });
});

withServerCheck("the daemon's own 503, and another status without JSON, are still refusals", async ({ ada }) => {
  for (const [status, body] of [[503, '{"error": "limit", "detail": "too many streams"}'], [500, "Oops"]]) {
    const byline = ada.tab({ fetch: async () => new Response(body, { status }) });
    const form = await ada.open({}, byline);
    assert.deepEqual([byline.getState().byline.connection.status, form.now.mayType], ["refused", false]);
  }
});

withServerCheck("without a daemon, a failed load is repeated only by its button", async ({ cms, ada }) => {
  ada.member.stopDaemon();
  cms.failures.load.push("status 502");
  const form = await ada.open();
  await pass(15_000);
  assert.deepEqual([cms.loads.length, form.now.mayType], [1, false]);
  await form.press("load");
  has(form, { text: "First.", mayType: true, message: noLockWarning });
});

withServerCheck("an article that a colleague was last seen holding stays read-only without a daemon", async ({ ada, linus }) => {
  linus.claim("budget");
  const byline = ada.tab();
  await pass();
  ada.member.stopDaemon();
  const form = await ada.open();
  await pass(11_000);
  has(form, { state: "offline", text: "First.", mayType: false });
  assert.equal((await settled(byline.whileHolding("budget", assert.fail))).outcome, "failed");
});
