// The browser's drafts, in IndexedDB. Where that is missing or fails, they stay in memory.
//
// A record never changes. An opening adds one, and deletes the one that it continues, in one transaction. It holds a
// Web Lock while it runs, so that another tab does not restore a text that the user is still typing.

import { warnDeveloper } from "../locks/details.js";
import { randomID, safely, sleep } from "../support/async.js";

/** @import { StoreBridge } from "../store/store.js" */
/** @import { Records } from "../support/records.js" */
/** @import { Texts } from "./text-state.js" */

/**
 * @typedef {object} Draft
 * @property {string} key begins with the id of the opening that wrote it, and a space
 * @property {string} owner the user and the article, as a JSON array
 * @property {string | number} id the article as the app spells it
 * @property {string} [title]
 * @property {number} at when the user last changed the text
 * @property {Texts} texts
 *
 * @typedef {{key: string, owner: string, json: string, revision: string, at: number}} BaselessRecord
 *   The format of 0.22.0. Its owner is the member, the user or "", and the article.
 * @typedef {Draft | BaselessRecord | {key: string, at: number}} DraftRecord The last kind is a tombstone.
 *
 * @typedef {object} SharedDrafts What the clients of one page share. Without a browser, those of one member do.
 * @property {Map<string, DraftRecord | null>} unwritten the changes that no database has taken; null deletes
 * @property {Map<string, Promise<void>>} running the end of each opening, by its id
 * @property {Set<() => void>} watchers
 */

/** Milliseconds after which a draft is deleted. */
const draftLifetime = 45 * 24 * 3600 * 1000;

/** Milliseconds that a search waits for the browser's storage. */
const storageTimeout = 1000;

/** The name of the database and of the channel that announces its changes, and the start of each Web Lock's name. */
const draftsName = "byline-drafts";

/** @type {WeakMap<object, SharedDrafts>} */
const sharedDrafts = new WeakMap();

/** @param {string} key */
const tombstoneKey = (key) => `deleted ${key}`;

/** @param {string} key */
const openingOf = (key) => key.split(" ")[0];

/** @type {<Value>(request: IDBRequest<Value>) => Promise<Value>} */
const resultOf = (request) => new Promise((resolve, reject) => {
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error);
});

/** @type {(record: DraftRecord, user: string, member: string | undefined) => Draft[]} none if it is not this user's */
function draftsIn(record, user, member) {
  if (!("owner" in record)) return [];
  const owner = JSON.parse(record.owner);
  if ("texts" in record) return owner[0] === user ? [record] : [];
  if (owner[0] !== member || ![user, ""].includes(owner[1])) return [];
  const { key, json, revision, at } = record;
  const texts = { base: { text: undefined, revision }, mine: JSON.parse(json) };
  return [{ key, owner: JSON.stringify([user, owner[2]]), id: owner[2], at, texts }];
}

export class DraftStore {
  /** @type {SharedDrafts} */
  #shared;
  /**
   * The database's records, as they were last read or written.
   * @type {Map<string, DraftRecord | null>}
   */
  #stored = new Map();
  #window;
  #tab;
  #locks;
  #store;
  /** @type {Promise<IDBDatabase | undefined> | null} */
  #database = null;
  #hasWarned = false;
  /** @type {BroadcastChannel | undefined} */
  #channel;
  /** Aborted from `pagehide` until `pageshow`. */
  #visit = new AbortController();

  /**
   * @param {StoreBridge} store
   * @param {{window?: Document["defaultView"], tab?: Records, locks?: LockManager | null, browser?: object}} [place]
   *   none for a store in memory
   */
  constructor(store, { window, tab, locks, browser = {} } = {}) {
    this.#shared = sharedDrafts.get(browser)
      ?? { unwritten: new Map(tab?.get("drafts")), running: new Map(), watchers: new Set() };
    sharedDrafts.set(browser, this.#shared);
    this.#window = window;
    this.#tab = tab;
    this.#locks = locks;
    this.#store = store;
    this.takeOver();
  }

  get member() { return this.#store.state.self?.member; }

  // MARK: Pages and openings

  /** A browser may drop the last transaction of a page that leaves, so the next page repeats it. */
  handOver() {
    this.#visit.abort();
    this.#followOtherTabs();
    const { unwritten } = this.#shared;
    this.#tab?.set("drafts", unwritten.size > 0 ? [...unwritten] : null);
  }

  takeOver() {
    if (this.#visit.signal.aborted) this.#visit = new AbortController();
    this.#tab?.set("drafts", null);
    if (this.#shared.unwritten.size > 0) this.#flush();
    this.#followOtherTabs();
    this.#notify();
  }

  /**
   * Hides an opening's records from other searches, until the result is called.
   * @param {string} opening its id
   */
  hold(opening) {
    let release = () => {};
    /** @type {Promise<void>} */
    const ended = new Promise((resolve) => { release = resolve; });
    this.#shared.running.set(opening, ended);
    this.#locks?.request(`${draftsName} ${opening}`, {}, () => ended).catch(() => {});
    return () => {
      this.#shared.running.delete(opening);
      release();
    };
  }

  // MARK: Reading

  /** @type {(user: string) => Promise<Draft[]>} all of a user's drafts, the newest first */
  async list(user) {
    await this.#read();
    return this.#draftsOf(user);
  }

  /**
   * Finds the drafts that other openings have left. It resolves within a second, and reports later what the storage
   * delivers later, or what another tab is still writing.
   * @param {{user: string, owner: string, opening: string}} searcher
   * @param {(drafts: Draft[]) => void} onFound may get a draft more than once
   */
  async search(searcher, onFound) {
    const { user, owner, opening } = searcher;
    const { running } = this.#shared;
    /** @type {(string | undefined)[]} */
    let locked = [];
    const drafts = () => this.#draftsOf(user).filter((draft) => draft.owner === owner && openingOf(draft.key) !== opening);
    const isRunning = (/** @type {string} */ id) => running.has(id) || locked.includes(`${draftsName} ${id}`);
    const reading = this.#locks?.query().catch(() => null) ?? Promise.resolve(null);
    const finished = reading.then(async (locks) => {
      locked = (locks?.held ?? []).filter(({ mode }) => mode === "exclusive").map(({ name }) => name);
      await this.#read();
      const others = new Set(drafts().map(({ key }) => openingOf(key)).filter(isRunning));
      for (const id of others) this.#endOf(id).then(() => this.search(searcher, onFound), () => {});
      return true;
    });
    const report = () => onFound(drafts().filter(({ key }) => !isRunning(openingOf(key))));
    if (!await Promise.race([finished, sleep(storageTimeout)])) finished.then(report);
    report();
  }

  /**
   * Rejects if this page leaves first, because a waiting request would keep it out of the back/forward cache.
   * @param {string} opening its id
   */
  async #endOf(opening) {
    await this.#shared.running.get(opening);
    await this.#locks?.request(`${draftsName} ${opening}`, { mode: "shared", signal: this.#visit.signal }, () => {});
  }

  /**
   * Calls `watcher` whenever a page of this browser may have changed a draft, until the result is called.
   * @param {() => void} watcher
   */
  watch(watcher) {
    this.#shared.watchers.add(watcher);
    this.#followOtherTabs();
    return () => {
      this.#shared.watchers.delete(watcher);
      this.#followOtherTabs();
    };
  }

  #notify = () => [...this.#shared.watchers].forEach(safely);

  /** A page that has left does not listen, because a message would remove it from the back/forward cache. */
  #followOtherTabs() {
    this.#channel?.close();
    const isNeeded = this.#shared.watchers.size > 0 && !this.#visit.signal.aborted;
    this.#channel = isNeeded ? this.#openChannel() : undefined;
    this.#channel?.addEventListener("message", this.#notify);
  }

  #openChannel() { return this.#window?.BroadcastChannel && new this.#window.BroadcastChannel(draftsName); }

  /** @param {string} user */
  #draftsOf(user) {
    const records = new Map([...this.#stored, ...this.#shared.unwritten]);
    return [...records.values()].flatMap((record) => (record ? draftsIn(record, user, this.member) : []))
      .filter(({ key, at }) => at > Date.now() - draftLifetime && !records.has(tombstoneKey(key)))
      .sort((one, other) => other.at - one.at);
  }

  /** Reads only the new records, since none ever changes. */
  #read() {
    return this.#use("readonly", async (drafts) => {
      const keys = /** @type {string[]} */ (await resultOf(drafts.getAllKeys()));
      const records = await Promise.all(keys.map((key) => this.#stored.get(key) ?? resultOf(drafts.get(key))));
      this.#stored = new Map(records.map((record) => [record.key, record]));
    });
  }

  // MARK: Writing

  /**
   * Deletes a record, adds one, or both.
   * @param {string} opening the id of the one that writes
   * @param {string | undefined} key
   * @param {Omit<Draft, "key">} [successor]
   * @returns {string | undefined} the successor's key
   */
  replace(opening, key, successor) {
    const { unwritten } = this.#shared;
    const added = successor && { ...successor, key: `${opening} ${randomID()}` };
    if (added) unwritten.set(added.key, added);
    if (key) unwritten.set(key, null);
    // The next page in the other opening's tab may write that record again.
    if (key && openingOf(key) !== opening) unwritten.set(tombstoneKey(key), { key: tombstoneKey(key), at: Date.now() });
    if (this.#visit.signal.aborted) this.handOver();
    this.#flush();
    this.#notify();
    return added?.key;
  }

  async #flush() {
    const { unwritten } = this.#shared;
    const changes = [...unwritten];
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
      if (!isDone || unwritten.get(key) !== record) continue;
      unwritten.delete(key);
      if (record) this.#stored.set(key, record);
      else this.#stored.delete(key);
    }
    const channel = isWritten ? this.#openChannel() : undefined;
    channel?.postMessage("changed");
    channel?.close();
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
    const request = this.#window?.indexedDB?.open(draftsName);
    if (!request) return undefined;
    request.onupgradeneeded = () => {
      const drafts = request.result.createObjectStore("drafts", { keyPath: "key" });
      for (const field of ["owner", "at"]) drafts.createIndex(field, field);
    };
    const database = await resultOf(request);
    // An app may delete the database when the user logs out.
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
