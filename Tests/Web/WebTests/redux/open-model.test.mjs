// Three tabs of two editors use `byline.open` at random: they type, delete and replace, save, publish and crash.
// Loads and saves are slow, fail or lose their answers, and the server trims what it stores, and sorts and drops rows.
// BYLINE_MODEL_SEEDS sets the number of seeds.
//
// BYLINE_MODEL_RECORDS names a folder that gets each seed's requests and snapshots. To check that a change keeps the
// module's behaviour, record before and after it, and compare the two folders with `diff -r`.

import assert from "node:assert/strict";
import { test } from "node:test";
import { DraftText } from "../../../../Sources/Web/redux/src/open/draft-text.js";
import { Writer } from "../../../../Sources/Web/redux/src/open/writer.js";
import { mayStore } from "./model-browser.mjs";
import { ModelRecord, seedIDs } from "./model-record.mjs";
import { pass, withOffice } from "./open-office.mjs";
import { randomFrom } from "./random.mjs";

const seeds = Number(process.env.BYLINE_MODEL_SEEDS ?? 40);
const recordFolder = process.env.BYLINE_MODEL_RECORDS;
const steps = 60;

const lineFields = ["title", "lead"];
const paragraphsOf = ({ body }) => body.split("\n\n").filter(Boolean);

/** Every word is typed only once in a day. The order of the rows does not count, because the server may change it. */
const wordsOf = (text) =>
  (text ? [text.title, text.lead, text.body, ...text.rows.map(({ name }) => name).sort()].join(" ").split(/\s+/).filter(Boolean) : []);

/** Typing in a row never changes its first word. */
const firstWord = ({ name }) => name.split(" ")[0];

/** One page. It has reviewed each text that its form showed when the user typed or asked for a save. */
class Tab {
  reviewed = new Set();
  isAlive = true;

  constructor(desk, name) { Object.assign(this, { desk, name, byline: desk.tab() }); }

  get now() { return this.form.getSnapshot(); }

  review() { this.reviewed.add(`${wordsOf(this.now.text)}`); }
}

class Day {
  stored = { text: { title: "", lead: "", body: [..."abcdefgh"].join("\n\n"), rows: [], length: 8 }, revision: 1 };
  /** The form and the desk in which each word was typed. */
  typed = new Map();
  /** The desks at which each word was deleted. */
  deleted = new Map();
  everStored = new Set(wordsOf(this.stored.text));
  /** The words whose author does not know yet that they are stored. If a colleague deletes one, it is offered for review. */
  unconfirmed = new Set();
  /** The words of each press of Publish that has not been sent, by its intent. */
  presses = new Map();
  lastID = 0;
  /** The first word of the row that has each id. */
  owners = new Map();
  faults = [];
  log = [];
  record = new ModelRecord();
  counts = {
    saves: 0, autosaves: 0, publications: 0, failedPublications: 0, merges: 0, paragraphMerges: 0, partialConflicts: 0,
    drafts: 0, deletions: 0, replacedRows: 0, continuedRows: 0,
  };
  isCalm = false;

  constructor(seed) {
    this.random = randomFrom(seed);
    this.returnsText = seed % 3 > 0;
    this.sortsRows = seed % 5 < 2;
    this.dropsBlankRows = seed % 7 < 4;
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
    this.record.noteRequest(tab.name, "CMS load");
    await this.travel(tab);
    const { text, revision } = structuredClone(this.stored);
    await this.travel(tab);
    return { text, revision };
  }

  /** Trims each field and row, gives each new row an id, and counts the words. */
  store(text, writer) {
    const trimmed = Object.fromEntries(lineFields.map((field) => [field, text[field].trim()]));
    const rows = text.rows.filter(({ name }) => name || !this.dropsBlankRows)
      .map(({ id, name }) => ({ id: id ?? ++this.lastID, name: name.trim() }));
    if (this.sortsRows) rows.sort((one, other) => one.id - other.id);
    for (const row of rows) if (row.name) this.owners.set(row.id, firstWord(row));
    const words = wordsOf(text);
    this.stored = { text: { ...trimmed, body: text.body.trim(), rows, length: words.length }, revision: this.stored.revision + 1, ...writer };
    words.forEach((word) => this.everStored.add(word));
  }

  fault(text, words) {
    if (words.length > 0) this.faults.push(`${text}: ${words}`);
  }

  checkRequest(tab, words, { intent }) {
    if (!tab.reviewed.has(`${words}`)) this.faults.push(`${tab.name} saved ${words} without a review`);
    if (intent && this.presses.get(intent) !== `${words}`) this.faults.push(`${tab.name} published ${words} without a press`);
    this.presses.delete(intent);
  }

  checkWrite({ desk }, text) {
    const [words, before] = [wordsOf(text), wordsOf(this.stored.text)];
    const isDeletedHere = (word) => this.deleted.get(word)?.has(desk);
    this.fault("a save erased", before.filter((word) => !words.includes(word) && !isDeletedHere(word)));
    const isBack = (word) => this.deleted.has(word) && this.everStored.has(word) && !before.includes(word);
    this.fault("deleted words returned", words.filter((word) => isBack(word) && !this.unconfirmed.has(word)));
    this.fault("a save doubled", words.filter((word, place) => words.indexOf(word) !== place));
    const knowsID = (name) => this.returnsText && this.typed.has(name) && !this.unconfirmed.has(name);
    this.fault("rows lost their ids", text.rows.filter(({ id }) => id === null).map(firstWord).filter(knowsID));
    const ids = text.rows.flatMap(({ id }) => id ?? []);
    this.fault("a save doubled ids", ids.filter((id, place) => ids.indexOf(id) !== place));
    const hasForeignID = (row) => this.owners.has(row.id) && this.owners.get(row.id) !== firstWord(row);
    this.fault("rows got the ids of others", text.rows.filter(hasForeignID).map(({ id }) => id));
  }

  async save(tab, form, text, permit) {
    const words = wordsOf(text);
    this.record.noteRequest(tab.name, "CMS save", text, permit);
    this.checkRequest(tab, words, permit);
    await this.travel(tab);
    if (!mayStore(this.stored, permit)) throw new Error("the CMS has a newer text");
    this.checkWrite(tab, text);
    this.store(text, { form: permit.form, sequence: permit.sequence, formRevision: this.stored.revision + 1 });
    this.counts[permit.intent ? "publications" : permit.isAutosave ? "autosaves" : "saves"] += 1;
    const stored = structuredClone(this.stored);
    await this.travel(tab);
    for (const word of words) if (this.typed.get(word)?.form === form) this.unconfirmed.delete(word);
    return this.returnsText ? stored : stored.revision;
  }

  open(tab) {
    const form = tab.form = tab.byline.open("budget", {
      user: tab.desk.member.editor, autosave: this.pick([undefined, 300, 2000]), mergeInside: ["body", "rows"],
      load: () => this.load(tab), save: (_, text, permit) => this.save(tab, form, text, permit),
    });
    let last = form.getSnapshot();
    form.subscribe((now) => {
      this.record.noteSnapshot(tab.name, now);
      const begins = (news) => now.message.includes(news) && !last.message.includes(news);
      const hasOwnParagraph = () => now.text.body.split(/\s+/).some((word) => word && !this.everStored.has(word));
      if (begins("were merged")) this.counts.merges += 1;
      if (begins("conflict with")) this.counts.partialConflicts += 1;
      if (now.needsReview && last.isUnsaved && now.generations.body !== last.generations.body && hasOwnParagraph()) {
        this.counts.paragraphMerges += 1;
      }
      last = now;
    });
  }

  /** Adds the word, with a space that the server may trim, or deletes a paragraph, or deletes or replaces a row. */
  edit(text, word, desk) {
    const paragraphs = paragraphsOf(text);
    const rows = [...text.rows];
    const field = this.pick(lineFields);
    const place = this.random(paragraphs.length);
    const rowPlace = this.random(rows.length);
    const edits = {
      field: () => { text = { ...text, [field]: `${text[field]} ${word} ` }; },
      paragraph: () => paragraphs.splice(place, 1, `${paragraphs[place] ?? ""} ${word} `),
      newParagraph: () => paragraphs.splice(place, 0, word),
      newRow: () => rows.splice(this.random(rows.length + 1), 0, { id: null, name: `${word} ` }),
      blankRow: () => rows.splice(this.random(rows.length + 1), 0, { id: null, name: "" }),
      row: () => {
        const [row = { id: null, name: "" }] = rows.slice(rowPlace);
        rows[rowPlace] = { ...row, name: `${row.name} ${word} `.trimStart() };
        if (row.id === null) this.counts.continuedRows += 1;
      },
      replaceRow: () => { this.counts.replacedRows += rows.splice(rowPlace, 1, { id: null, name: word }).length; },
      deleteParagraph: () => paragraphs.splice(place, 1),
      deleteRow: () => rows.splice(rowPlace, 1),
    };
    const before = wordsOf(text);
    edits[this.pick(["field", "paragraph", "paragraph", "row", ...Object.keys(edits)])]();
    const edited = { ...text, body: paragraphs.join("\n\n"), rows };
    for (const gone of before.filter((one) => !wordsOf(edited).includes(one))) {
      this.deleted.set(gone, new Set([...this.deleted.get(gone) ?? [], desk]));
      this.counts.deletions += 1;
    }
    return edited;
  }

  type(tab) {
    if (!tab.now.mayType) return;
    const { desk, form } = tab;
    // The full stop keeps a word from being the beginning of another one.
    const word = `w${this.typed.size}.`;
    const text = this.edit(tab.now.text, word, desk);
    if (wordsOf(text).includes(word)) {
      this.typed.set(word, { desk, form });
      this.unconfirmed.add(word);
    }
    const { text: before } = tab.now;
    form.setText(text);
    if (tab.now.text !== before) tab.review();
  }

  async askToSave(tab, intent) {
    const words = wordsOf(tab.now.text);
    tab.review();
    if (intent) this.presses.set(intent, `${words}`);
    const { isDone } = await tab.form.save({ intent });
    if (isDone) this.fault("a save was done without", words.filter((word) => !this.everStored.has(word) && !this.deleted.has(word)));
    else if (intent) this.counts.failedPublications += 1;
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
    const write = () => {
      this.store(this.edit(this.stored.text, `i${this.stored.revision}.`));
      return this.stored.revision;
    };
    const moves = {
      type: () => this.type(tab), press: () => this.press(tab),
      save: () => void this.askToSave(tab),
      publish: () => void this.askToSave(tab, `publish ${this.log.length}`),
      hurry: async () => {
        this.press(tab);
        this.askToSave(tab);
        await pass(this.pick([1, 30]));
        this.type(tab);
        this.askToSave(tab, `publish ${this.log.length}`);
        this.type(tab);
      },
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
    const tab = new Tab(desk, "last tab");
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
  seedIDs(seed);
  await withOffice(async ({ ada, grace, linus }) => {
    for (const { member } of [ada, grace]) member.fetch = day.record.recording(member.editor, member.fetch);
    const tabs = [ada, ada, grace].map((desk, place) => new Tab(desk, `tab ${place}`));
    tabs.forEach((tab) => day.open(tab));
    for (let step = 0; step < steps; step += 1) await day.step(tabs, linus);
    day.isCalm = true;
    for (const { form } of tabs) form.close();
    await pass(30_000);
    for (const desk of [ada, grace]) {
      const found = await day.findWords(desk);
      const isLost = (word) => day.typed.get(word).desk === desk && !found.includes(word) && !day.deleted.has(word);
      day.fault("typed words were lost", [...day.typed.keys()].filter(isLost));
    }
  }, { serverChecksBase: seed % 2 === 0 });
  // A load may outlast the day by up to a minute, and must not use up an id of the next one.
  await pass(61_000);
  return day;
}

test("no typed word is lost, no deleted one returns, and only reviewed text is saved or published", async () => {
  const totals = {};
  for (let seed = 1; seed <= seeds; seed += 1) {
    const day = await play(seed);
    if (recordFolder) day.record.write(recordFolder, `seed-${seed}`);
    assert.deepEqual(day.faults, [], `seed ${seed}: ${day.faults}\n${day.log.join("\n")}`);
    for (const [name, count] of Object.entries(day.counts)) totals[name] = (totals[name] ?? 0) + count;
  }
  assert.ok(Object.values(totals).every((count) => count > seeds / 4), `too little has happened: ${JSON.stringify(totals)}`);
});

test("two runs of a seed have the same record", async () => {
  const [first, second] = [(await play(2)).record, (await play(2)).record];
  assert.ok(first.requests.length > steps && first.snapshots.length > steps);
  assert.deepEqual(second.requests, first.requests);
  assert.deepEqual(second.snapshots, first.snapshots);
});

/** The expected fault, a method, and its replacement, which gets the object, a call of the real method, and the arguments. */
const plantedFaults = {
  "a load takes every revision for the form's own": [/a save erased/, DraftText, "load", (text, load, theirs) => {
    if (text.state) text.state = { ...text.state, base: { ...text.state.base, text: theirs.text, revision: theirs.revision } };
    load();
  }],
  "a load brings back what a colleague has deleted": [/deleted words returned/, DraftText, "load", (text, load) => {
    const { body } = text.state?.mine ?? {};
    load();
    if (body !== undefined && text.isUnsaved) text.set({ ...text.state.mine, body });
  }],
  "a conflict leaves no draft": [/were lost/, DraftText, "load", (text, load) => {
    const { length } = text.beside;
    load();
    if (text.beside.length > length) text.discard();
  }],
  "a merge needs no review": [/without a review/, DraftText, "load", (text, load) => {
    load();
    text.noteReview();
  }],
  "a save forgets the server's changes": [/rows lost their ids/, DraftText, "beginSave", (text, begin, mine) => ({ ...begin(), text: mine })],
  "Publish sends what was typed after its press": [/without a press/, DraftText, "set", (text, set) => {
    const isChange = set();
    for (const save of text.waiting) save.mine = text.state.mine;
    return isChange;
  }],
  "a save that a load has overtaken is done": [/was done without/, Writer, "save", async (_, save) => {
    const answer = await save();
    return { ...answer, isDone: answer.isDone || answer.outcome === "needsReview" };
  }],
};
for (const [name, [expected, { prototype }, method, plant]] of Object.entries(plantedFaults)) {
  test(`the model fails if ${name}`, async (context) => {
    const real = prototype[method];
    context.mock.method(prototype, method, function (...values) {
      return plant(this, () => real.apply(this, values), ...values);
    });
    let faults = "";
    for (let seed = 1; seed <= 200 && !expected.test(faults); seed += 1) faults = (await play(seed)).faults.join();
    assert.match(faults, expected);
  });
}
