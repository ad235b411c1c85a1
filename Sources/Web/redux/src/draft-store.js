// The browser's drafts, in IndexedDB. Where that is missing or fails, they stay in memory.
//
// A record never changes. A tab adds one, and deletes the one that it continues, in one transaction. So tabs need no
// coordination.

import { events } from "./actions.js";
import { warnDeveloper } from "./details.js";

/** @import { Records } from "./records.js" */
/** @import { StoreBridge } from "./store.js" */

/** @typedef {{key: string, owner: string, json: string, revision: string, at: number}} DraftRecord */

/** Milliseconds after which a draft is deleted. */
const draftLifetime = 45 * 24 * 3600 * 1000;

/**
 * The changes that no database has taken, by key; null deletes. Outside a browser, the tabs of one share them.
 * @type {WeakMap<object, Map<string, DraftRecord | null>>}
 */
const unwrittenDrafts = new WeakMap();

/** @type {<Value>(request: IDBRequest<Value>) => Promise<Value>} */
const resultOf = (request) => new Promise((resolve, reject) => {
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error);
});

export class DraftStore {
  #unwritten;
  #window;
  #tab;
  #store;
  /** @type {Promise<IDBDatabase | undefined> | null} */
  #database = null;
  #hasWarned = false;

  /**
   * @param {StoreBridge} store
   * @param {{window?: Window | null, tab?: Records, browser?: object}} [place] none for a store in memory
   */
  constructor(store, { window, tab, browser = {} } = {}) {
    this.#unwritten = unwrittenDrafts.get(browser) ?? new Map(tab?.get("drafts"));
    unwrittenDrafts.set(browser, this.#unwritten);
    this.#window = window;
    this.#tab = tab;
    this.#store = store;
    store.listen((action) => events.synced.match(action) && tab?.set("member", store.state.self?.member ?? null));
    this.takeOver();
  }

  /** @returns {string | undefined} without a daemon, the one that this tab knew last */
  get member() { return this.#store.state.self?.member ?? this.#tab?.get("member") ?? undefined; }

  /** A browser may drop the last transaction of a page that leaves, so the next page repeats it. */
  handOver() { this.#tab?.set("drafts", this.#unwritten.size > 0 ? [...this.#unwritten] : null); }

  takeOver() {
    this.#tab?.set("drafts", null);
    if (this.#unwritten.size > 0) this.#flush();
  }

  /** @type {(owner: string) => Promise<DraftRecord[]>} the newest first */
  async read(owner) {
    const unwritten = [...this.#unwritten];
    /** @type {DraftRecord[]} */
    const stored = await this.#use("readonly", (drafts) => resultOf(drafts.index("owner").getAll(owner))) ?? [];
    const all = new Map([...stored.map((record) => /** @type {const} */ ([record.key, record])), ...unwritten]);
    return [...all.values()].flatMap((record) => (record?.owner === owner ? record : []))
      .filter(({ at }) => at > Date.now() - draftLifetime).sort((one, other) => other.at - one.at);
  }

  /** @type {(key: string | undefined, successor?: DraftRecord) => void} */
  replace(key, successor) {
    if (key) this.#unwritten.set(key, null);
    if (successor) this.#unwritten.set(successor.key, successor);
    this.#flush();
  }

  async #flush() {
    const changes = [...this.#unwritten];
    const isWritten = await this.#use("readwrite", (drafts) => new Promise((resolve, reject) => {
      const { transaction } = drafts;
      transaction.oncomplete = resolve;
      transaction.onabort = () => reject(transaction.error);
      for (const [key, record] of changes) {
        if (record) drafts.put(record);
        else drafts.delete(key);
      }
      transaction.commit?.();
    }));
    for (const [key, record] of changes) {
      const isDone = isWritten || isWritten === undefined && !record;
      if (isDone && this.#unwritten.get(key) === record) this.#unwritten.delete(key);
    }
  }

  /**
   * @template Value
   * @param {IDBTransactionMode} mode
   * @param {(drafts: IDBObjectStore) => Promise<Value>} body
   * @returns {Promise<Value | null | undefined>} undefined without IndexedDB, and null after a failure
   */
  async #use(mode, body) {
    let database;
    try {
      database = await (this.#database ??= this.#openDatabase());
      return database && await body(database.transaction("drafts", mode).objectStore("drafts"));
    } catch (error) {
      if (!this.#hasWarned) warnDeveloper(`drafts last only as long as this tab, because IndexedDB failed: ${error}`);
      this.#hasWarned = true;
      database?.close();
      this.#database = null;
      return null;
    }
  }

  async #openDatabase() {
    const request = this.#window?.indexedDB?.open("byline-drafts");
    if (!request) return undefined;
    request.onupgradeneeded = () => {
      const drafts = request.result.createObjectStore("drafts", { keyPath: "key" });
      for (const field of ["owner", "at"]) drafts.createIndex(field, field);
    };
    const database = await resultOf(request);
    // An app may delete the database when she logs out.
    database.onversionchange = database.onclose = () => {
      database.close();
      this.#database = null;
    };
    const drafts = database.transaction("drafts", "readwrite").objectStore("drafts");
    const expired = drafts.index("at").getAllKeys(IDBKeyRange.upperBound(Date.now() - draftLifetime));
    expired.onsuccess = () => expired.result.forEach((key) => drafts.delete(key));
    return database;
  }
}
