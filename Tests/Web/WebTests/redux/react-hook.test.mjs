// The hooks of byline-redux/react, with the real React in StrictMode.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setUpByline } from "../../../../Sources/Web/redux/byline-redux.js";
import { pass, settled, withOffice } from "./open-office.mjs";
import { needsReact, startReact } from "./react.mjs";

const scene = (name, body) => test(name, needsReact, (context) => withOffice(async (office) => {
  const react = await startReact();
  const byline = office.ada.tab();
  const renders = [];
  function Form({ id, ...options }) {
    renders.push({ id, ...react.useArticle(byline, id, { user: 1, ...options }) });
    return null;
  }
  function show(properties) {
    react.render(properties && react.createElement(Form, properties));
    return pass(300);
  }
  await body({ ...office, ...react, byline, renders, show, now: () => renders.at(-1) }, context);
}));

scene("a form loads once, saves with its last callbacks, and releases when it goes", async ({ ada, show, now }) => {
  const calls = [];
  const options = (name) => ({
    id: "budget",
    load: async () => calls.push(`load by ${name}`) && { text: "First.", revision: 1 },
    save: async () => calls.push(`save by ${name}`),
  });
  await show(options("first"));
  const { setText } = now();
  await show(options("second"));
  assert.equal(now().setText, setText);
  setText("Second.");
  await settled(now().save());
  assert.deepEqual([calls, now().text, now().isUnsaved], [["load by first", "save by second"], "Second.", false]);
  await show(null);
  assert.equal(ada.lock, undefined);
});

scene("no render pairs an id with another article's text, or a login with another's", async ({ byline, renders, show, now }) => {
  const load = async (id) => ({ text: `About ${id}`, revision: 1 });
  await show({ id: "", load });
  await show({ id: null, load });
  assert.deepEqual([now().text, (await now().save()).outcome], [undefined, "notOpen"]);
  await show({ id: "budget", load, user: 1 });
  now().setText("About budget, mine");
  await show({ id: 7, load, user: 1 });
  assert.deepEqual([now().text, byline.getState().byline.locks.ids], ["About 7", ["7"]]);
  await show({ id: "budget", load, user: 1 });
  assert.equal(now().text, "About budget, mine");
  assert.ok(renders.every(({ id, text }) => text === undefined || text.startsWith(`About ${id}`)));
  renders.length = 0;
  await show({ id: "budget", load, user: 2 });
  assert.deepEqual([...new Set(renders.map(({ text }) => text))], [undefined, "About budget"]);
});

scene("once drafts is false, unsaved changes are no longer stored", async ({ ada, cms, show, now }) => {
  const options = { id: "budget", load: () => cms.stored };
  await show(options);
  await show({ ...options, drafts: false });
  now().setText("Private.");
  await show(null);
  assert.equal((await ada.open({}, ada.tab())).now.text, "First.");
});

scene("a form waits for its login, and uses the options of its last render", async ({ cms, show, now }) => {
  const options = { load: () => cms.stored, save: cms.save.bind(cms) };
  await show({ ...options, id: null, user: undefined });
  await show({ ...options, id: "budget" });
  await show({ ...options, id: "budget", autosave: 1000 });
  now().setText((old) => `${old} More.`);
  await pass(1500);
  await settled(now().save({ intent: "publish", type: "click" }));
  assert.deepEqual(cms.permits.map(({ isAutosave, intent }) => [isAutosave, intent]), [[true, undefined], [false, "publish"]]);
  assert.equal(cms.stored.text, "First. More.");
});

scene("a new article is created, and then opened under the same id with mergeInside", async ({ ada, cms, show, now }) => {
  const options = { id: "budget", load: cms.load.bind(cms), save: cms.save.bind(cms), mergeInside: true };
  const create = async (_, text) => {
    cms.write(text);
    return cms.stored.revision;
  };
  await show({ ...options, isNew: true, load: async () => ({ text: "", revision: 0 }), save: create });
  now().setText("A\nB\nC");
  await settled(now().save());
  assert.deepEqual([now().mayType, ada.lock], [false, undefined]);
  await show(options);
  assert.deepEqual([now().text, now().mayType, now().draft], ["A\nB\nC", true, null]);
  now().setText("Mine\nB\nC");
  cms.write("A\nB\nTheirs");
  await settled(now().save());
  assert.equal(now().text, "Mine\nB\nTheirs");
});

scene("useDrafts follows the drafts of one login", async ({ ada, byline, createElement, render, useDrafts }) => {
  const lists = {};
  function List({ user }) {
    lists[user] = useDrafts(byline, user).map(({ id, title }) => `${id}: ${title}`);
    return null;
  }
  render([1, 2, null].map((user) => createElement(List, { user, key: String(user) })));
  const form = await ada.open({ title: "Budget passes" }, ada.tab());
  form.setText("Mine.");
  await pass(600);
  assert.deepEqual(lists, { 1: ["budget: Budget passes"], 2: [], null: [] });
  await form.save();
  assert.deepEqual(lists[1], []);
});

scene("a server renders the same markup as a browser that is connected, and starts nothing", async (react, context) => {
  const { mock: requests } = context.mock.method(globalThis, "fetch", assert.fail);
  function Page({ byline }) {
    const form = react.useArticle(byline, "budget", { user: 1, load: assert.fail });
    return JSON.stringify([form, react.useStatus(byline, "budget"), react.useOutage(byline), react.useDrafts(byline, 1)]);
  }
  const markup = (byline) => react.renderToString(react.createElement(Page, { byline }));
  react.linus.claim("budget");
  const server = await settled(setUpByline());
  assert.equal(markup(server), markup(react.byline));
  assert.equal(requests.callCount(), 0);
});

scene("a colleague's claim renders one row of 1,000", async ({ ada, byline, linus, createElement, render, useOutage, useStatus }) => {
  await pass();
  const drawn = new Map();
  const Row = ({ id }) => drawn.set(id, useStatus(byline, id).label) && null;
  const Outage = () => drawn.set("outage", useOutage(byline)?.code) && null;
  render(createElement(Outage), Array.from({ length: 1000 }, (_, id) => createElement(Row, { id, key: id })));
  drawn.clear();
  linus.claim("500");
  await pass();
  assert.deepEqual([...drawn], [[500, "Linus is editing"]]);
  ada.member.stopDaemon();
  await pass();
  assert.equal(drawn.get("outage"), "away");
});
