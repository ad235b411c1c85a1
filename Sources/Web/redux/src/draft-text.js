// The text of an open article, with its drafts. It knows nothing of locks.
//
// Her unsaved text returns only onto the revision that it was made from. Otherwise it goes beside the text, and stays
// there until she discards it, or a loaded text equals it.

import { randomID } from "./async.js";
import { isObject, warnDeveloper } from "./details.js";

/** @import { DraftStore } from "./draft-store.js" */

/** @typedef {{json: string, revision: string}} SavedText what the CMS has, as JSON because an app may change an object */

/** Milliseconds after a change at which it is written. */
const draftDelay = 500;

export class DraftText {
  /** @type {unknown} */
  value;
  /** Rises whenever the text is replaced by one that she has not typed. */
  generation = 0;
  /** Counts her changes. */
  edits = 0;
  /** @type {(SavedText & {value: unknown}) | undefined} */
  saved;
  /**
   * When the text was written, if it is a restored draft that she has not touched.
   * @type {number | undefined}
   */
  restoredAt;
  /**
   * The newest first. A stored draft has its revision only until it has been compared with a loaded text.
   * @type {{key?: string, json: string, revision?: string, shown: {text: unknown, at: number}}[]}
   */
  beside = [];
  isUnsaved = false;
  #changedAt = 0;
  /** Begins the key of each record that it writes. */
  #id = randomID();
  /**
   * That of the record of her own text.
   * @type {string | undefined}
   */
  #key;
  /** @type {Promise<void> | undefined} */
  #search;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #store;
  #scope;

  /**
   * @param {DraftStore} store
   * @param {unknown[]} scope names the login and the article
   */
  constructor(store, scope) {
    this.#store = store;
    this.#scope = scope;
  }

  /** An object always counts as changed. */
  get #differs() { return isObject(this.value) || this.value !== this.saved?.value; }

  get #owner() {
    const { member } = this.#store;
    return member && JSON.stringify([member, ...this.#scope]);
  }

  /**
   * Reads the stored drafts once, as soon as the member is known.
   * @param {() => void} onFound
   */
  search(onFound) {
    const owner = !this.#search && this.#owner;
    if (!owner) return this.#search;
    this.#search = this.#store.read(owner).then((records) => {
      for (const record of records) if (!record.key.startsWith(this.#id)) this.#putBeside(record);
      if (this.saved) this.#restore();
      onFound();
    });
    // These fit no revision.
    for (const draft of this.beside) draft.key ??= this.#add(undefined, draft.json, randomID(), draft.shown.at);
    this.write();
    return this.#search;
  }

  /** @param {unknown} value */
  set(value) {
    this.value = value;
    this.edits += 1;
    this.restoredAt = undefined;
    this.isUnsaved = this.#differs;
    this.#changedAt = Date.now();
    this.#timer ??= setTimeout(() => this.write(), draftDelay);
  }

  /** @param {SavedText} loaded */
  load({ json, revision }) {
    const own = this.isUnsaved ? JSON.stringify(this.value) : undefined;
    const isSameBase = revision === this.saved?.revision;
    const isShown = json === (own ?? this.saved?.json);
    const returns = this.isUnsaved && isSameBase && !isShown;
    if (own !== undefined && !isSameBase && !isShown) {
      this.write();
      this.#putBeside({ key: this.#key, json: own, at: this.restoredAt ?? this.#changedAt });
      this.#key = undefined;
    }
    this.#setSaved({ json, revision });
    if (!returns) this.#endChanges();
    if (!returns && !isShown) this.#replace(json);
    this.#restore();
  }

  /**
   * @param {SavedText} saved
   * @param {number} edits their count when the save began
   */
  noteSave(saved, edits) {
    this.#setSaved(saved);
    this.restoredAt = undefined;
    this.isUnsaved = edits !== this.edits && this.#differs;
    this.write();
  }

  revert() {
    if (!this.saved || !this.isUnsaved) return;
    this.edits += 1;
    this.#endChanges();
    this.#replace(this.saved.json);
  }

  /** Ends the first draft beside the text. */
  discard() { this.#store.replace(this.beside.shift()?.key); }

  /** Another tab may have continued her record and deleted it, so call this also when the page is hidden. */
  write() {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.restoredAt !== undefined) return;
    const json = this.#ownJSON();
    if (json !== undefined) this.#key = this.#add(this.#key, json, this.saved?.revision ?? "", this.#changedAt);
    if (this.isUnsaved || !this.#key) return;
    this.#store.replace(this.#key);
    this.#key = undefined;
  }

  /** @type {(previous: string | undefined, json: string, revision: string, at: number) => string | undefined} */
  #add(previous, json, revision, at) {
    // The same words get the same key, or a write that the next page repeats would make a second draft.
    const [owner, key] = [this.#owner, `${this.#id} ${this.edits} ${revision}`];
    if (!owner) return undefined;
    this.#store.replace(previous, { key, owner, json, revision, at });
    return key;
  }

  /** @returns {string | undefined} her unsaved text */
  #ownJSON() {
    try {
      return this.isUnsaved ? JSON.stringify(this.value) : undefined;
    } catch (error) {
      return void warnDeveloper(`a text has no draft, because it cannot be written as JSON: ${error}`);
    }
  }

  /** @param {SavedText} saved */
  #setSaved(saved) { this.saved = { ...saved, value: JSON.parse(saved.json) }; }

  #endChanges() {
    this.isUnsaved = false;
    this.restoredAt = undefined;
    this.write();
  }

  /** @param {string} json */
  #replace(json) {
    this.value = JSON.parse(json);
    this.generation += 1;
  }

  /** @param {{key?: string, json: string, revision?: string, at: number}} draft */
  #putBeside({ key, json, revision, at }) {
    this.beside.push({ key, json, revision, shown: { text: JSON.parse(json), at } });
    this.beside.sort((one, other) => other.shown.at - one.shown.at);
  }

  /** Returns the newest stored draft that fits into the text, and ends those that the CMS has. */
  #restore() {
    const { json, revision } = /** @type {SavedText} */ (this.saved);
    const isUntouched = this.edits === 0 && !this.isUnsaved;
    const own = isUntouched && this.beside.find((draft) => draft.revision === revision && draft.json !== json);
    if (own) {
      this.#replace(own.json);
      this.isUnsaved = true;
      this.#key = own.key;
      this.restoredAt = own.shown.at;
    }
    for (const draft of this.beside) {
      draft.revision = undefined;
      if (draft.json === json) this.#store.replace(draft.key);
    }
    this.beside = this.beside.filter((draft) => draft !== own && draft.json !== json);
  }
}
