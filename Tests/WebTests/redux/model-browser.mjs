// Editors' browsers and a CMS in simulated time. Each page runs the real client.

import { createByline, startEditingArticle, stopEditingArticle } from "../../../Sources/Web/redux/byline-redux.js";
import { navigationStart } from "../../../Sources/Web/redux/src/visit.js";
import { createTestNewsroom } from "../../../Sources/Web/redux/testing.js";
import { breakable } from "./breakable.mjs";
import "./support.mjs";

const address = "https://cms.example/budget";

/** Replaces the clocks and timers. The result lets time pass. */
function simulateTime() {
  const timers = new Set();
  let now = performance.now();
  Date.now = () => Math.round(navigationStart + now);
  performance.now = () => now;
  globalThis.clearTimeout = (timer) => timers.delete(timer);
  globalThis.setTimeout = (run, delay = 0) => {
    const timer = { run, at: now + Math.max(1, delay) };
    timers.add(timer);
    return timer;
  };
  return async (milliseconds = 50) => {
    for (const end = now + milliseconds; now < end;) {
      await new Promise(setImmediate);
      now = Math.min(end, ...[...timers].map(({ at }) => at));
      for (const timer of [...timers]) if (timer.at <= now && timers.delete(timer)) timer.run();
    }
    await new Promise(setImmediate);
  };
}

export const pass = simulateTime();

/** Longer than the daemon keeps the session of a page that has gone. */
export const beyondGrace = 1500;

class Storage {
  getItem(key) { return this[key] ?? null; }
  setItem(key, value) { this[key] = value; }
  removeItem(key) { delete this[key]; }
}

/** A text is known by the number of its save. */
export class CMS {
  text = 0;
  /** The pages whose save has replaced a text that they never had. */
  overwriters = [];
  newsroom = createTestNewsroom({ grace: 1000 });
  #token = 0;

  constructor({ comparesBase = false, name = String } = {}) { Object.assign(this, { comparesBase, name }); }

  store(page, { token, revision }) {
    if (token < this.#token) return false;
    if (this.comparesBase && revision !== this.name(this.text)) return false;
    if (page.text !== this.text) this.overwriters.push(page);
    this.#token = token;
    page.text = ++this.text;
    return true;
  }

  editor(name) {
    const browser = { cms: this, daemon: breakable(this.newsroom.join(name)), localStorage: new Storage() };
    return { ...browser, tab: () => new Tab(browser) };
  }
}

class Tab {
  page = null;
  /** What each entry of its history would show. */
  entries = [];
  sessionStorage = new Storage();

  constructor(browser) { Object.assign(this, browser); }

  leave() {
    this.page?.window.dispatchEvent(new Event("pagehide"));
    this.page?.byline.stop();
    this.page = null;
  }

  /** `meanwhile` runs between the server's answer and the page's script. */
  async load(meanwhile) {
    const entry = { key: this.entries.length + 1, text: this.cms.text };
    this.entries.push(entry);
    return this.#show(entry, "navigate", meanwhile);
  }

  back(entry = this.entries.at(-1)) { return this.#show(entry, "back_forward"); }

  submit() {
    const { window, byline } = this.page;
    byline.permit("budget");
    const form = {
      getAttribute: (name) => ({ method: "post" })[name], ownerDocument: { URL: address },
      closest: () => null, querySelector: () => null,
    };
    window.dispatchEvent(Object.defineProperty(new Event("submit"), "target", { value: form }));
  }

  /** The server finds a field invalid, and answers with the submitted text. */
  postInvalid(meanwhile) {
    const { text } = this.page;
    this.submit();
    this.entries.push({ key: this.entries.length + 1, text });
    return this.#show(this.entries.at(-1), "navigate", meanwhile);
  }

  async #show({ key, text }, type, meanwhile) {
    const startTime = performance.now();
    this.leave();
    await pass();
    const timing = { name: address, type, redirectCount: 0, startTime, responseStart: performance.now() };
    const window = Object.assign(new EventTarget(), {
      localStorage: this.localStorage, sessionStorage: this.sessionStorage, document: new EventTarget(),
      navigation: { currentEntry: { key } }, performance: { getEntriesByType: () => [timing] },
    });
    window.document.defaultView = window;
    await pass();
    await meanwhile?.();
    this.page = new Page(this, window, text);
    await this.page.start();
    return this.page;
  }
}

class Page {
  constructor({ cms, daemon }, window, text) {
    Object.assign(this, { cms, window, text, loaded: text });
    this.byline = createByline({ fetch: (...request) => daemon.fetch(...request), locks: null, page: window.document });
    this.store = this.byline.createStore();
    this.byline.start();
  }

  get status() { return this.byline.selectors.editingOf(this.store.getState(), "budget")?.status; }

  start(details) {
    this.store.dispatch(startEditingArticle("budget", { revision: this.cms.name(this.loaded), owner: "form", ...details }));
    return pass(300);
  }

  remount(details) {
    this.store.dispatch(stopEditingArticle("budget", { owner: "form" }));
    return this.start(details);
  }

  /** Fetches the text without leaving the page. */
  reload(details) {
    this.text = this.loaded = this.cms.text;
    return this.remount(details);
  }

  async saveByPermit({ reports = false } = {}) {
    const permit = this.byline.permit("budget");
    const isStored = permit !== null && this.cms.store(this, permit);
    if (isStored && reports) this.byline.saved("budget", this.cms.name(this.text));
    await pass();
    return isStored;
  }

  async save() {
    let answer;
    this.byline.save("budget", (permit) => {
      if (!this.cms.store(this, permit)) throw new Error("the CMS refuses");
      return this.cms.name(this.text);
    }).then((result) => { answer = result; });
    while (!answer) await pass(250);
    return answer.isDone;
  }
}
