// Three tabs of two editors use `byline.open` at random, with slow and failing loads and saves.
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

const wordsOf = (text) => text.split(" ").filter(Boolean);

/** A text only grows, so a save that lacks a stored word has overwritten a newer text. */
class Day {
  stored = { text: "", revision: 1 };
  typed = [];
  faults = [];
  log = [];
  saves = 0;
  isCalm = false;

  constructor(seed) { this.random = randomFrom(seed); }

  pick(items) { return items[this.random(items.length)]; }

  /** One way of a request. */
  async travel() {
    if (this.isCalm) return;
    await new Promise((resolve) => { setTimeout(resolve, this.pick([1, 1, 40, 700, 4000])); });
    if (this.random(12) === 0) throw new Error("the network fails");
  }

  async load() {
    await this.travel();
    const { text, revision } = this.stored;
    await this.travel();
    return { text, revision };
  }

  async save(_, text, permit) {
    await this.travel();
    if (!mayStore(this.stored, permit)) throw new Error("the CMS has a newer text");
    const erased = wordsOf(this.stored.text).filter((word) => !wordsOf(text).includes(word));
    if (erased.length > 0) this.faults.push(`a save erased ${erased}`);
    const revision = this.stored.revision + 1;
    this.stored = { text, revision, form: permit.form, sequence: permit.sequence, formRevision: revision };
    this.saves += 1;
    await this.travel();
    return revision;
  }

  open(tab) {
    const isAlive = (byline) => byline === tab.byline;
    const { byline } = tab;
    // A page that has crashed runs no more code.
    const unlessCrashed = (name) => (...values) => this[name](...values).finally(() => isAlive(byline) || new Promise(() => {}));
    tab.form = byline.open("budget", { load: unlessCrashed("load"), save: unlessCrashed("save") });
  }

  type({ desk, form }) {
    const { mayType, text } = form.getSnapshot();
    if (!mayType) return;
    const word = `w${this.typed.length}`;
    this.typed.push({ word, desk });
    form.setText(`${text} ${word}`);
  }

  /** She never discards her words. */
  press({ form }) {
    form.press(this.pick(form.getSnapshot().buttons.map(({ verb }) => verb).filter((verb) => !["revert", "discard"].includes(verb))));
  }

  async step(tab, linus) {
    const { desk } = tab;
    const moves = {
      type: () => this.type(tab), save: () => void tab.form.save(), press: () => this.press(tab),
      yield: () => linus.requestYield("budget"),
      import: () => { this.stored = { text: `${this.stored.text} i${this.stored.revision}`, revision: this.stored.revision + 1 }; },
      reopen: async () => {
        tab.form.close();
        await pass(this.pick([0, 50]));
        this.open(tab);
      },
      crash: async () => {
        await pass(600);
        tab.byline.stop();
        tab.byline = desk.tab();
        this.open(tab);
      },
      outage: async () => {
        desk.daemon.break();
        await pass(this.pick([300, 3000]));
        this.type(tab);
        desk.daemon.mend();
      },
    };
    const move = this.pick([...Object.keys(moves), ...Array(4).fill(["type", "press"]).flat(), "save", "save"]);
    this.log.push(`${tab.name} ${move} in ${tab.form.getSnapshot().state}`);
    await moves[move]();
    await pass(this.pick([1, 30, 400, 3000]));
  }

  /** Returns the words that an editor finds in the article and in her drafts. */
  async findWords(desk) {
    const form = desk.tab().open("budget", { load: () => this.load() });
    await pass(3000);
    const texts = [this.stored.text, form.getSnapshot().text];
    for (; form.getSnapshot().draft; await form.press("discard")) texts.push(form.getSnapshot().draft.text);
    return texts.flatMap(wordsOf);
  }
}

async function play(seed) {
  const day = new Day(seed);
  await withOffice(async ({ ada, grace, linus }) => {
    const tabs = [ada, ada, grace].map((desk, place) => ({ desk, byline: desk.tab(), name: `tab ${place}` }));
    tabs.forEach((tab) => day.open(tab));
    for (let step = 0; step < steps; step += 1) await day.step(day.pick(tabs), linus);
    day.isCalm = true;
    for (const { form } of tabs) form.close();
    await pass(20_000);
    for (const desk of [ada, grace]) {
      const found = await day.findWords(desk);
      const lost = day.typed.filter((one) => one.desk === desk && !found.includes(one.word));
      if (lost.length > 0) day.faults.push(`${lost.map(({ word }) => word)} were lost`);
    }
  }, { serverChecksBase: seed % 2 === 0 });
  return day;
}

test("no typed word is lost, and no save overwrites a newer text", async () => {
  let saves = 0;
  for (let seed = 1; seed <= seeds; seed += 1) {
    const day = await play(seed);
    assert.deepEqual(day.faults, [], `seed ${seed}: ${day.faults}\n${day.log.join("\n")}`);
    saves += day.saves;
  }
  assert.ok(saves > seeds / 2, `only ${saves} saves`);
});

test("the model fails if her text returns onto any revision", async (context) => {
  const { load } = DraftText.prototype;
  context.mock.method(DraftText.prototype, "load", function (loaded) {
    if (this.saved) this.saved.revision = loaded.revision;
    load.call(this, loaded);
  });
  let faults = [];
  for (let seed = 1; seed <= 200 && faults.length === 0; seed += 1) ({ faults } = await play(seed));
  assert.match(faults.join(), /a save erased/);
});
