// Editors' browsers and a CMS in simulated time. Each page runs the real client.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createByline, startEditingArticle, stopEditingArticle } from "../../../../Sources/Web/redux/byline-redux.js";
import { Editor } from "../../../../Sources/Web/redux/src/locks/editor.js";
import { navigationStart } from "../../../../Sources/Web/redux/src/locks/visit.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { breakable } from "./breakable.mjs";
import { ModelForm } from "./model-form.mjs";
import "./support.mjs";

const address = "https://cms.example/budget";

/** What a server names as the base of a submission that had none. */
const noText = 9999;

const manual = readFileSync(new URL("../../../../Sources/Documentation/integrator/ServerCheck.md", import.meta.url), "utf8");

/** The server's rule, as the manual has it. */
export const mayStore = new Function(`return ${manual.match(/^function mayStore.*?^}/ms)[0]}`)();

/** Replaces the clocks and timers. The result lets time pass. */
function simulateTime() {
  const timers = new Set();
  let now = performance.now();
  Date.now = () => Math.round(navigationStart + now);
  // Node 18 does not allow an assignment.
  Object.defineProperty(performance, "now", { value: () => now });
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

/** Returns the object whose method `call` reaches. A client gives its parts only to real elements. */
export function receiverOf({ prototype }, method, call) {
  const original = prototype[method];
  prototype[method] = function () { return this; };
  const receiver = call();
  prototype[method] = original;
  return receiver;
}

class Storage {
  getItem(key) { return this[key] ?? null; }
  setItem(key, value) { this[key] = value; }
  removeItem(key) { delete this[key]; }
}

/** A text is known by the number of its save. */
class CMS {
  text = 0;
  /** The pages whose save has replaced a text that they never had. */
  overwriters = [];
  newsroom = createTestNewsroom({ grace: 1000 });
  /** The permit of the last save. */
  last = { token: 0 };

  /** Without a `rule`, it compares tokens, and perhaps the base. `richText` is one of `richTexts`. */
  constructor({ comparesBase = false, name = String, rule, serverChecksBase = rule !== undefined, richText } = {}) {
    Object.assign(this, { comparesBase, name, rule, serverChecksBase, richText });
  }

  accepts(permit) {
    const revision = this.name(this.text);
    if (this.rule) return this.rule({ ...this.last, revision }, permit);
    return permit.token >= this.last.token && (!this.comparesBase || permit.revision === revision);
  }

  /** `edits` counts the page's saves up to this one, each of which has more words than the one before. */
  store(page, permit, edits = ++page.edits) {
    if (!this.accepts(permit)) return false;
    if (page.text !== this.text || edits < page.storedEdits) this.overwriters.push(page);
    page.text = ++this.text;
    this.last = { ...permit, formRevision: this.name(this.text) };
    page.storedEdits = edits;
    return true;
  }

  /** A route that changes the text and its revision, and knows nothing of forms. */
  import() { this.text += 1; }

  editor(name) {
    const browser = { cms: this, daemon: breakable(this.newsroom.join(name)), localStorage: new Storage() };
    return { ...browser, tab: () => new Tab(browser) };
  }
}

export const revisionKinds = { numbers: String, hashes: (text) => `h${text * 7919 % 10_007}`, "no revisions": () => undefined };

/** Ada and Grace have two tabs each. */
export async function withTabs(options, body) {
  const cms = new CMS(options);
  const tabs = [cms.editor("Ada"), cms.editor("Grace")].flatMap((editor) => [editor.tab(), editor.tab()]);
  try {
    await body({ cms, tabs, ada: tabs[0], second: tabs[1], grace: tabs[2] });
  } finally {
    for (const tab of tabs) tab.leave();
  }
}

export function leave(tab) {
  tab.leave();
  return pass(beyondGrace);
}

export async function saveAndLeave(tab) {
  assert.ok(await (tab.page ?? await tab.load()).saveByPermit());
  await leave(tab);
}

export async function assertOutdated(page) {
  assert.deepEqual([page.byline.permit("budget"), await page.save(), page.status], [null, false, "stale"]);
}

class Tab {
  page = null;
  /** What each entry of its history would show. */
  entries = [];
  sessionStorage = new Storage();
  /** What the form's textarea had seen when she left each entry. */
  #fieldTexts = new Map();

  constructor(browser) { Object.assign(this, browser); }

  leave() {
    if (this.page) this.#fieldTexts.set(this.page.window.navigation.currentEntry.key, this.page.fieldText);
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

  /** The server sends the page again, with its last revision, and the browser restores its textarea. */
  backToNewPage({ key, text } = this.entries.at(-1)) {
    this.leave();
    return this.#show({ key, text: this.#fieldTexts.get(key) ?? text, shown: this.cms.text }, "back_forward");
  }

  submit() {
    const { window, byline } = this.page;
    this.page.fillTextarea();
    const permit = byline.permit("budget");
    const form = {
      getAttribute: (name) => ({ method: "post" })[name], ownerDocument: { URL: address },
      closest: () => (this.cms.rule ? {} : null), querySelector: () => null,
    };
    window.dispatchEvent(Object.defineProperty(new Event("submit"), "target", { value: form }));
    return permit;
  }

  /** The server finds a field invalid, and answers with the submitted text. */
  postInvalid(meanwhile) {
    const { text, loaded } = this.page;
    const permit = this.submit();
    const submitted = permit ? loaded : noText;
    const entry = { key: this.entries.length + 1, text };
    if (this.cms.rule) entry.shown = permit && this.cms.accepts(permit) ? this.cms.text : submitted;
    this.entries.push(entry);
    return this.#show(this.entries.at(-1), "navigate", meanwhile);
  }

  async #show({ key, text, shown = text }, type, meanwhile) {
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
    this.page = new Page(this, window, text, shown);
    await this.page.start();
    return this.page;
  }
}

class Page {
  edits = 0;
  storedEdits = 0;

  /** `text` is what the form has seen, and `loaded` the text whose revision the page names. */
  constructor({ cms, daemon }, window, text, loaded) {
    Object.assign(this, { cms, window, text, loaded, submittedText: text });
    this.byline = createByline({
      fetch: daemon.fetch, locks: null, page: window.document, serverChecksBase: cms.serverChecksBase,
    });
    this.store = this.byline.createStore();
    this.byline.start();
    this.form = new ModelForm(window);
    this.editor = receiverOf(Editor, "permit", this.byline.permit);
    this.editor.watchFields(this.form, () => "budget", this.form.removal.signal);
    if (cms.richText) this.form.startEditor(cms.richText);
  }

  /** What the textarea has seen. A rich-text editor fills it only at a submission, such as that of a preview. */
  get fieldText() { return this.form.wasRich ? this.submittedText : this.text; }

  fillTextarea() {
    this.submittedText = this.text;
    this.form.fillTextarea();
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
    this.form.type();
    const permit = this.byline.permit("budget");
    const isStored = permit !== null && this.cms.store(this, permit);
    if (isStored && reports) this.byline.saved("budget", this.cms.name(this.text));
    await pass();
    return isStored;
  }

  /** Returns a function that delivers the request, and says whether it was stored. */
  send() {
    const permit = this.byline.permit("budget");
    const edits = ++this.edits;
    return permit && (() => this.cms.store(this, permit, edits));
  }

  /** Returns whether the CMS has stored the text. */
  async save({ losesAnswer = false } = {}) {
    this.form.type();
    let answer;
    let isStored = false;
    this.byline.save("budget", (permit) => {
      isStored = this.cms.store(this, permit);
      if (!isStored || losesAnswer) throw new Error("the CMS refuses, or does not answer");
      return this.cms.name(this.text);
    }).then((result) => { answer = result; });
    while (!answer) await pass(250);
    assert.equal(answer.isDone, isStored && !losesAnswer, answer.text);
    return isStored;
  }
}
