// `byline.open`. The calls for one article share one text, because the tab has one base for it.

import { safely } from "./async.js";
import { idProblem, isObject } from "./details.js";
import { DraftStore } from "./draft-store.js";
import { Opening } from "./opening.js";
import { articleID } from "./selectors.js";

/** @import { OpenArticle, OpenOptions } from "../byline-redux.js" */
/** @import { ElementParts } from "./lock-control.js" */

/** @typedef {{opening: Opening, drafts: DraftStore, begun: Promise<void>, closed?: Promise<void>}} SharedOpening */

export class Openings {
  /**
   * The newest opening of each article, and of each article that is only read.
   * @type {Map<string, SharedOpening>}
   */
  #shared = new Map();
  /** @type {Set<Opening>} */
  #all = new Set();
  #parts;
  #drafts;
  #passingDrafts;

  /**
   * @param {ElementParts} parts
   * @param {DraftStore} drafts
   */
  constructor(parts, drafts) {
    this.#parts = parts;
    this.#drafts = drafts;
    this.#passingDrafts = new DraftStore(parts.store);
  }

  /** @type {(page: Document, signal: AbortSignal) => void} */
  watch(page, signal) {
    const write = () => this.#all.forEach(({ text }) => text.write());
    page.addEventListener("visibilitychange", () => page.hidden && write(), { signal });
    page.defaultView?.addEventListener("pageshow", () => this.#drafts.takeOver(), { signal });
    page.defaultView?.addEventListener("pagehide", () => {
      write();
      this.#drafts.handOver();
    }, { signal });
  }

  /** @type {(name: string | number, options: OpenOptions<any, any>) => OpenArticle<any>} */
  open(name, options = /** @type {any} */ ({})) {
    const problem = idProblem(name);
    if (problem) throw new TypeError(problem);
    if (isObject(options.user)) throw new TypeError("the option user must be the login's id, not an object");
    const key = `${Boolean(options.read)} ${articleID(name)}`;
    const shared = this.#join(key, name, options);
    const { opening } = shared;
    /** @type {Set<() => void>} */
    const listeners = new Set();
    const notify = () => [...listeners].forEach(safely);
    opening.listeners.add(notify);
    return {
      getSnapshot: () => opening.snapshot,
      subscribe(listener) {
        const call = () => listener(opening.snapshot);
        listeners.add(call);
        call();
        return () => { listeners.delete(call); };
      },
      setText: (text) => opening.setText(text),
      save: () => opening.save(false),
      revert: () => opening.revert(),
      press: (verb) => opening.press(verb),
      close: () => {
        if (!opening.listeners.delete(notify)) return;
        opening.removeCaller(options);
        shared.closed = this.#close(key, shared);
      },
    };
  }

  /** @type {(key: string, name: string | number, options: OpenOptions<any, any>) => SharedOpening} */
  #join(key, name, options) {
    const last = this.#shared.get(key);
    const drafts = options.drafts === false ? this.#passingDrafts : this.#drafts;
    if (last?.opening.user === String(options.user ?? "") && last.drafts === drafts) {
      last.opening.callers.unshift(options);
      return last;
    }
    if (last?.opening.callers.length) throw new Error(`${name} is open for another user, or with another option drafts; close it first`);
    const opening = new Opening(name, options, this.#parts, drafts);
    // The last login's save may still be running.
    const shared = { opening, drafts, begun: Promise.resolve(last?.closed).then(() => opening.begin()) };
    this.#shared.set(key, shared);
    this.#all.add(opening);
    return shared;
  }

  /**
   * It waits for at least a microtask, because React's StrictMode opens the article again at once.
   * @type {(key: string, shared: SharedOpening) => Promise<void>}
   */
  async #close(key, { opening, begun }) {
    await begun;
    while (opening.saving) await opening.saving.answer;
    if (opening.callers.length > 0 || !this.#all.delete(opening)) return;
    if (this.#shared.get(key)?.opening === opening) this.#shared.delete(key);
    opening.end();
  }
}
