// Editors whose pages call `byline.open`, and a CMS whose answers a test can hold back, in simulated time.

import { createByline } from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { breakable } from "./breakable.mjs";
import { mayStore, pass } from "./model-browser.mjs";

export { pass };

class CMS {
  stored = { text: "First.", revision: 1 };
  loads = [];
  saves = [];
  /** While it is set, each request is read at once, and answered only when a test calls its entry here. */
  held = null;

  #answer(value) {
    return this.held ? new Promise((resolve, reject) => {
      this.held.push((error) => (error ? reject(error) : resolve(value)));
    }) : value;
  }

  async load(id, signal) {
    this.loads.push({ id, signal });
    return this.#answer(structuredClone(this.stored));
  }

  async save(id, text, permit) {
    if (!mayStore(this.stored, permit)) throw new Error("the CMS has a newer text");
    this.saves.push({ id, text, isYield: permit.isYield });
    const revision = this.stored.revision + 1;
    this.stored = { text, revision, form: permit.form, sequence: permit.sequence, formRevision: revision };
    return this.#answer(revision);
  }

  /** Holds the next answers back. Returns their entries. */
  hold() { return (this.held = []); }

  resume() { this.held = null; }

  /** A write that Byline does not see. */
  write(text) { this.stored = { text, revision: this.stored.revision + 1 }; }
}

class Desk {
  clients = [];

  constructor(member, cms, options) { Object.assign(this, { member, cms, options, daemon: breakable(member) }); }

  /** A new tab. */
  tab(options) {
    const byline = createByline({ fetch: this.daemon.fetch, locks: null, ...this.options, ...options });
    this.clients.push(byline);
    byline.store = byline.createStore();
    byline.start();
    return byline;
  }

  /** Opens the article, by default in her first tab. `now` is the snapshot. */
  async open(options, byline = this.clients[0] ?? this.tab()) {
    const { cms } = this;
    const article = byline.open("budget", { load: cms.load.bind(cms), save: cms.save.bind(cms), ...options });
    await pass(300);
    return {
      ...article, byline,
      get now() { return article.getSnapshot(); },
      get verbs() { return this.now.buttons.map(({ verb }) => verb); },
      press: (verb) => settled(article.press(verb)),
      save: () => settled(article.save()),
      beginSave: article.save,
      close: () => settled(article.close()),
    };
  }

  get lock() { return this.clients[0].getState().byline.locks.entities.budget; }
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
