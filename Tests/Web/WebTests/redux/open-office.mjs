// Editors whose pages call `byline.open`, and a CMS whose answers a test can hold back, in simulated time.

import assert from "node:assert/strict";
import { createByline } from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { mayStore, pass } from "./model-browser.mjs";

export { pass };

class CMS {
  stored = { text: "First.", revision: 1 };
  loads = [];
  saves = [];
  /** Those of all attempts to save. */
  permits = [];
  /** While it is set, each request is read at once, and answered only when a test calls its entry here. */
  held = null;
  /** If it is set, the CMS stores its result, and answers a save with that text. */
  normalize = null;
  /** The errors of the next requests, by "load", "save", or "answer" for a save that is stored and then fails. */
  failures = { load: [], save: [], answer: [] };

  #fail(kind) {
    if (this.failures[kind].length > 0) throw new Error(this.failures[kind].shift());
  }

  #answer(value) {
    return this.held ? new Promise((resolve, reject) => {
      this.held.push((error) => (error ? reject(error) : resolve(value)));
    }) : value;
  }

  async load(id, signal) {
    this.loads.push({ id, signal });
    this.#fail("load");
    return this.#answer(structuredClone(this.stored));
  }

  async save(id, text, permit) {
    this.permits.push(permit);
    this.#fail("save");
    if (!mayStore(this.stored, permit)) throw new Error("the CMS has a newer text");
    this.saves.push({ id, text, isYield: permit.isYield });
    const revision = this.stored.revision + 1;
    const stored = this.normalize?.(text) ?? text;
    this.stored = { text: stored, revision, form: permit.form, sequence: permit.sequence, formRevision: revision };
    this.#fail("answer");
    return this.#answer(this.normalize ? { revision, text: stored } : revision);
  }

  /** Holds the next answers back. Returns their entries. */
  hold() { return (this.held = []); }

  resume() { this.held = null; }

  /** A write that Byline does not see. */
  write(text) { this.stored = { text, revision: this.stored.revision + 1 }; }
}

class Desk {
  clients = [];

  constructor(member, cms, options) { Object.assign(this, { member, cms, options }); }

  /** A new tab. */
  tab(options) {
    const byline = createByline({ fetch: this.member.fetch, locks: null, ...this.options, ...options });
    this.clients.push(byline);
    byline.store = byline.createStore();
    byline.start();
    return byline;
  }

  /** Opens the article, by default in the first tab. `now` is the snapshot. */
  async open(options, byline = this.clients[0] ?? this.tab()) {
    const { cms } = this;
    const article = byline.open("budget", { user: 1, load: cms.load.bind(cms), save: cms.save.bind(cms), ...options });
    await pass(300);
    return {
      ...article, byline,
      get now() { return article.getSnapshot(); },
      get verbs() { return this.now.buttons.map(({ verb }) => verb); },
      press: (verb) => settled(article.press(verb)),
      save: (details) => settled(article.save(details)),
      beginSave: article.save,
      close: () => settled(article.close()),
    };
  }

  get lock() { return this.clients[0].getState().byline.locks.entities.budget; }
}

/** Asserts some fields of a form's snapshot. */
export const has = ({ now }, expected) =>
  assert.deepEqual(Object.fromEntries(Object.keys(expected).map((name) => [name, now[name]])), expected);

/** A page for the option `page`. Pages with the same `items` follow each other in one tab. */
export function createPage({ items = new Map(), ...window } = {}) {
  const sessionStorage = { getItem: (key) => items.get(key) ?? null, setItem: (key, value) => items.set(key, value) };
  const defaultView = Object.assign(new EventTarget(), { sessionStorage, ...window });
  const page = Object.assign(new EventTarget(), {
    defaultView,
    /** Returns whether the page has let the event pass. */
    fire: (name) => defaultView.dispatchEvent(new Event(name, { cancelable: true })),
    hide() {
      page.hidden = true;
      page.dispatchEvent(new Event("visibilitychange"));
    },
  });
  return page;
}

/** Lets time pass, and returns the promise's value if it has one by then. */
export async function settled(promise, milliseconds = 1500) {
  let result;
  promise?.then((value) => { result = value; });
  await pass(milliseconds);
  return result;
}

export async function withOffice(body, options = {}) {
  const newsroom = createTestNewsroom({ grace: 1000 });
  const cms = new CMS();
  const [ada, grace] = ["Ada", "Grace"].map((name) => new Desk(newsroom.join(name), cms, options));
  try {
    await body({ cms, ada, grace, linus: newsroom.join("Linus") });
  } finally {
    for (const client of [...ada.clients, ...grace.clients]) client.stop();
  }
}

/** A colleague who holds the article saves it. */
export function saveAs(member, cms, text) {
  cms.write(text);
  member.save("budget", cms.stored.revision);
  return pass(300);
}
