// Three tabs of two editors use `byline.open` at random: they type into several fields, save, publish and crash. Loads
// and saves are slow, fail or lose their answers, and the server normalizes what it stores.
// BYLINE_MODEL_SEEDS sets the number of seeds.

import assert from "node:assert/strict";
import { test } from "node:test";
import { DraftText } from "../../../../Sources/Web/redux/src/draft-text.js";
import { mayStore } from "./model-browser.mjs";
import { pass, withOffice } from "./open-office.mjs";

const seeds = Number(process.env.BYLINE_MODEL_SEEDS ?? 40);
const steps = 60;

function randomFrom(seed) {
  let state = seed * 2654435761 % 2 ** 32;
  return (count) => {
    state = (state * 1664525 + 1013904223) % 2 ** 32;
    return Math.floor(state / 2 ** 32 * count);
  };
}

const fields = ["title", "lead", "body"];
const wordsOf = (text) => fields.flatMap((field) => text?.[field].split(" ").filter(Boolean) ?? []);

/** One page. It has reviewed the words that its form showed when the user last typed or asked for a save. */
class Tab {
  reviewed = new Set();
  isAlive = true;

  constructor(desk, name) { Object.assign(this, { desk, name, byline: desk.tab() }); }

  get now() { return this.form.getSnapshot(); }

  review() { wordsOf(this.now.text).forEach((word) => this.reviewed.add(word)); }
}

/** A text only grows, so a save that lacks a stored word has overwritten a newer text. */
class Day {
  stored = { text: { title: "", lead: "", body: "", length: 0 }, revision: 1 };
  typed = [];
  faults = [];
  log = [];
  counts = { saves: 0, autosaves: 0, publications: 0, merges: 0, drafts: 0 };
  isCalm = false;

  constructor(seed) {
    this.random = randomFrom(seed);
    this.returnsText = seed % 3 > 0;
  }

  pick(items) { return items[this.random(items.length)]; }

  /** One way of a request. A page that has crashed sends and receives nothing. */
  async travel(tab) {
    if (!tab.isAlive) await new Promise(() => {});
    if (this.isCalm) return;
    await new Promise((resolve) => { setTimeout(resolve, this.pick([1, 1, 40, 700, 4000])); });
    if (this.random(12) === 0) throw new Error("the network fails");
  }

  async load(tab) {
    await this.travel(tab);
    const { text, revision } = structuredClone(this.stored);
    await this.travel(tab);
    return { text, revision };
  }

  /** Trims each field, and counts the words. */
  store(text, writer) {
    const trimmed = Object.fromEntries(fields.map((field) => [field, text[field].trim()]));
    this.stored = { text: { ...trimmed, length: wordsOf(text).length }, revision: this.stored.revision + 1, ...writer };
  }

  async save(tab, text, permit) {
    const words = wordsOf(text);
    const unreviewed = words.filter((word) => !tab.reviewed.has(word));
    await this.travel(tab);
    if (!mayStore(this.stored, permit)) throw new Error("the CMS has a newer text");
    const erased = wordsOf(this.stored.text).filter((word) => !words.includes(word));
    if (erased.length > 0) this.faults.push(`a save erased ${erased}`);
    if (unreviewed.length > 0) this.faults.push(`${tab.name} saved ${unreviewed} without a review`);
    this.store(text, { form: permit.form, sequence: permit.sequence, formRevision: this.stored.revision + 1 });
    this.counts[permit.intent ? "publications" : permit.isAutosave ? "autosaves" : "saves"] += 1;
    const stored = structuredClone(this.stored);
    await this.travel(tab);
    return this.returnsText ? stored : stored.revision;
  }

  open(tab) {
    const form = tab.form = tab.byline.open("budget", {
      user: tab.desk.member.editor, autosave: this.pick([undefined, 300, 2000]),
      load: () => this.load(tab), save: (_, text, permit) => this.save(tab, text, permit),
    });
    let wasMerged = false;
    form.subscribe(({ message }) => {
      const isMerged = message.includes("were merged");
      if (isMerged && !wasMerged) this.counts.merges += 1;
      wasMerged = isMerged;
    });
  }

  /** Each word ends with a space, which the server trims. */
  type(tab) {
    if (!tab.now.mayType) return;
    const [word, field] = [`w${this.typed.length}`, this.pick(fields)];
    this.typed.push({ word, desk: tab.desk });
    tab.form.setText((text) => ({ ...text, [field]: `${text[field]} ${word} ` }));
    tab.review();
  }

  /** The user never discards anything. */
  press(tab) {
    const verb = this.pick(tab.now.buttons.map(({ verb }) => verb).filter((one) => !["revert", "discard"].includes(one)));
    if (verb === "save") tab.review();
    tab.form.press(verb);
  }

  async step(tabs, linus) {
    const place = this.random(tabs.length);
    const tab = tabs[place];
    const { desk } = tab;
    const save = (intent) => {
      tab.review();
      tab.form.save({ intent });
    };
    const write = () => {
      const { text, revision } = this.stored;
      const field = this.pick(fields);
      this.store({ ...text, [field]: `${text[field]} i${revision}` });
      return this.stored.revision;
    };
    const moves = {
      type: () => this.type(tab), save: () => save(), publish: () => save("publish"), press: () => this.press(tab),
      yield: () => linus.requestYield("budget"),
      import: write,
      action: () => void tab.byline.whileHolding("budget", write),
      reopen: async () => {
        tab.form.close();
        await pass(this.pick([0, 50]));
        this.open(tab);
      },
      crash: async () => {
        await pass(600);
        tab.isAlive = false;
        tab.byline.stop();
        this.open(tabs[place] = new Tab(desk, tab.name));
      },
      outage: async () => {
        desk.member.stopDaemon();
        await pass(this.pick([300, 3000]));
        this.type(tab);
        desk.member.startDaemon();
      },
    };
    const move = this.pick([...Object.keys(moves), ...Array(5).fill(["type", "press"]).flat(), "save"]);
    this.log.push(`${tab.name} ${move} in ${tab.now.state}`);
    await moves[move]();
    await pass(this.pick([1, 30, 400, 3000]));
  }

  /** Returns the words that an editor finds in the article and in the drafts. */
  async findWords(desk) {
    const tab = new Tab(desk);
    tab.form = tab.byline.open("budget", { user: desk.member.editor, load: () => this.load(tab) });
    await pass(3000);
    const texts = [this.stored.text, tab.now.text];
    for (; tab.now.draft; await pass(1100)) {
      texts.push(tab.now.draft.text);
      this.counts.drafts += 1;
      tab.form.press("discard");
    }
    return texts.flatMap(wordsOf);
  }
}

async function play(seed) {
  const day = new Day(seed);
  await withOffice(async ({ ada, grace, linus }) => {
    const tabs = [ada, ada, grace].map((desk, place) => new Tab(desk, `tab ${place}`));
    tabs.forEach((tab) => day.open(tab));
    for (let step = 0; step < steps; step += 1) await day.step(tabs, linus);
    day.isCalm = true;
    for (const { form } of tabs) form.close();
    await pass(30_000);
    for (const desk of [ada, grace]) {
      const found = await day.findWords(desk);
      const lost = day.typed.filter((one) => one.desk === desk && !found.includes(one.word));
      if (lost.length > 0) day.faults.push(`${lost.map(({ word }) => word)} were lost`);
    }
  }, { serverChecksBase: seed % 2 === 0 });
  return day;
}

test("no typed word is lost, no save overwrites a newer text, and nothing unreviewed is saved", async () => {
  const totals = {};
  for (let seed = 1; seed <= seeds; seed += 1) {
    const day = await play(seed);
    assert.deepEqual(day.faults, [], `seed ${seed}: ${day.faults}\n${day.log.join("\n")}`);
    for (const [name, count] of Object.entries(day.counts)) totals[name] = (totals[name] ?? 0) + count;
  }
  assert.ok(Object.values(totals).every((count) => count > seeds / 4), `too little has happened: ${JSON.stringify(totals)}`);
});

/** Each replaces `DraftText.prototype.load`, and gets the real one. */
const plantedFaults = {
  "a load takes every revision for the form's own": [/a save erased/, (text, load, theirs) => {
    if (text.state) text.state = { ...text.state, base: { ...text.state.base, text: theirs.text, revision: theirs.revision } };
    load();
  }],
  "a conflict leaves no draft": [/were lost/, (text, load) => {
    const { length } = text.beside;
    load();
    if (text.beside.length > length) text.discard();
  }],
  "a merge needs no review": [/without a review/, (text, load) => {
    load();
    text.noteReview();
  }],
};
for (const [name, [expected, plant]] of Object.entries(plantedFaults)) {
  test(`the model fails if ${name}`, async (context) => {
    const { load } = DraftText.prototype;
    context.mock.method(DraftText.prototype, "load", function (theirs, mode) {
      plant(this, () => load.call(this, theirs, mode), theirs);
    });
    let faults = "";
    for (let seed = 1; seed <= 200 && !expected.test(faults); seed += 1) faults = (await play(seed)).faults.join();
    assert.match(faults, expected);
  });
}
