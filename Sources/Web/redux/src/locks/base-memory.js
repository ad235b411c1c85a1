// Gathers the facts that form-base.js decides on, and keeps them for other tabs and later pages.

import { randomID } from "../support/async.js";
import { Records } from "../support/records.js";
import { recordedRevision } from "./form-base.js";
import { FormFields } from "./form-fields.js";

/** @import { Lock } from "../../byline-redux.js" */
/** @import { Status } from "../support/errors.js" */
/** @import { FormBase, Load, Moment, SaveMark } from "./form-base.js" */
/** @import { Visit } from "./visit.js" */

/** Milliseconds after the first connection within which a start is about a text that came with the page. */
const startupTime = 1000;

/** How many of an article's revisions the browser remembers, to recognize an old draft. */
const rememberedRevisions = 8;

/**
 * Outside a browser, clients with the same `fetch` count as the tabs of one.
 * @type {WeakMap<object, Records>}
 */
const browserRecords = new WeakMap();

/** @type {(window: Window | null | undefined, fetch: object) => Records} */
export function recordsOfBrowser(window, fetch) {
  const records = browserRecords.get(fetch) ?? new Records(() => window?.localStorage);
  browserRecords.set(fetch, records);
  return records;
}

export class BaseMemory {
  /** Whether the editor has typed or clicked in this page. */
  hasInput = false;
  fields = new FormFields();
  #visit;
  #browser;
  #outages = 0;
  #isAway = false;
  #connectedAt = Infinity;
  /**
   * The first text of each article in this page, which Back would show again.
   * @type {Map<string, Load>}
   */
  #firstLoads = new Map();
  /**
   * This page's last claim of each article. It is shared only once, so that it does not replace a later one.
   * @type {Map<string, string>}
   */
  #claims = new Map();

  /**
   * @param {Visit} visit
   * @param {Records} browser shared by all tabs
   */
  constructor(visit, browser) {
    this.#visit = visit;
    this.#browser = browser;
  }

  /** @returns {Moment} */
  get now() { return { at: Date.now(), outages: this.#outages }; }

  /** @param {Status} status */
  noteStatus({ status, cause }) {
    if (cause) this.#isAway = true;
    if (status !== "live") return;
    if (this.#isAway) this.#outages += 1;
    this.#isAway = false;
    if (this.#connectedAt === Infinity) this.#connectedAt = performance.now();
  }

  /**
   * Describes a load that happens now.
   * @param {string} id
   * @param {Lock} [lock] this tab's
   * @returns {Load}
   */
  load(id, lock) {
    const known = { moment: this.now, mark: this.markOf(id)?.id ?? null, tenure: this.#visit.records.get(`tenure ${id}`) };
    if (!lock || lock.state === "pending") return { ...known, kind: "fresh" };
    return { ...known, kind: "underLock", recorded: recordedRevision(lock) };
  }

  /**
   * Describes a load under the lock that the tab's place in line has led to. No start has recorded that tenure yet.
   * @param {Lock} lock
   * @returns {Load}
   */
  loadInTurn(lock) {
    const { article, claim, term } = lock;
    return { ...this.load(article, lock), tenure: { claim, term, at: this.now.at } };
  }

  /**
   * Describes the load of an article that the app opens now. Its text may be as old as the page, or older.
   * @param {string} id
   */
  open(id) {
    if (this.#firstLoads.has(id)) return this.load(id);
    const load = this.#pageLoad(id) ?? this.load(id);
    this.#firstLoads.set(id, load);
    return load;
  }

  /** @type {(id: string) => Load | null} */
  #pageLoad(id) {
    const { kind, at, post, records } = this.#visit;
    const isStarting = performance.now() < this.#connectedAt + startupTime;
    if (kind === "history") {
      const mayHaveText = isStarting || !this.hasInput;
      return this.#restoredLoad(id) ?? (mayHaveText ? { ...this.load(id), kind: "kept", tenure: null } : null);
    }
    const posted = kind === "post" && records.get(`form ${id}`);
    // A server that is not told the base may answer with the saved text, and its new revision.
    if (posted) return post?.sendsBase ? { ...posted, isAnswer: true } : { ...posted, revision: undefined };
    if (kind === "none" || !isStarting) return null;
    const load = { ...this.load(id), moment: { at, outages: 0 } };
    const savedAt = this.markOf(id)?.at ?? 0;
    if (at < savedAt && savedAt <= Date.now()) load.mark = null;
    return kind === "request" && load.tenure ? { ...load, kind: "underLock" } : load;
  }

  /** @type {(id: string) => Load | null} */
  #restoredLoad(id) {
    const { entry, records } = this.#visit;
    const load = records.get(`page ${entry} ${id}`);
    const ownRevision = records.get(`fields ${entry} ${id}`) ?? undefined;
    // This page must vouch for its own fields.
    records.set(`fields ${entry} ${id}`, null);
    return load && { ...load, ownRevision };
  }

  /**
   * @param {string} id
   * @param {FormBase} base
   * @param {Lock} [lock] this tab's
   */
  keep(id, base, lock) {
    const { records } = this.#visit;
    const kept = base.asKept;
    records.set(`form ${id}`, kept);
    this.#keepForBack(id, kept);
    if (lock && lock.state !== "pending" && lock.claim !== records.get(`tenure ${id}`)?.claim) {
      records.set(`tenure ${id}`, { claim: lock.claim, term: lock.term, at: Date.now() });
    }
    if (lock && lock.state !== "pending" && lock.claim !== this.#claims.get(id)) {
      this.#claims.set(id, lock.claim);
      this.#browser.set(`claim ${id}`, lock.claim);
    }
    if (!lock || !base.isCurrent || !base.revision) return;
    // It may be later than the recorded one, and must not pass for an old draft then.
    if (base.isServerChecked && ![null, base.revision].includes(recordedRevision(lock))) return;
    const revisions = new Set([...this.revisionsOf(id), base.revision]);
    this.#browser.set(`revisions ${id}`, [...revisions].slice(-rememberedRevisions));
  }

  /** @type {(id: string, kept: Load) => void} */
  #keepForBack(id, kept) {
    const { entry, records } = this.#visit;
    const first = this.#firstLoads.get(id);
    if (!entry || first?.moment !== kept.moment) return;
    records.set(`page ${entry} ${id}`, { ...kept, mark: first.mark, ownRevision: undefined });
  }

  /**
   * Back restores the fields as they are when she leaves the entry, so only then can the page vouch for them.
   * @param {string} id
   * @param {string | undefined} revision the form's own last one, if the fields have all its words
   */
  keepFields(id, revision) {
    const { entry, isAtEntry, records } = this.#visit;
    if (entry && isAtEntry) records.set(`fields ${entry} ${id}`, revision ?? null);
  }

  /**
   * A rival may have had the same term, so the next one proves nothing.
   * @param {string} id
   */
  forgetTenure(id) { this.#visit.records.set(`tenure ${id}`, null); }

  /** @type {(id: string) => string | null} of any page of this browser */
  lastClaimOf(id) { return this.#browser.get(`claim ${id}`); }

  /** @type {(id: string) => string[]} */
  revisionsOf(id) { return this.#browser.get(`revisions ${id}`) ?? []; }

  /** @type {(id: string) => SaveMark | null} */
  markOf(id) { return this.#browser.get(`mark ${id}`); }

  /**
   * Tells the other tabs of a possible save. A request to the daemon might not leave before the page does.
   * @type {(id: string, base: FormBase, revision?: string) => void}
   */
  markSave(id, base, revision) {
    const mark = { id: randomID(), at: Date.now(), revision };
    this.fields.inspect();
    base.observeMark(this.markOf(id));
    base.noteOwnMark(mark);
    this.#browser.set(`mark ${id}`, mark);
    this.keep(id, base);
  }

  /**
   * Tells all tabs, including this one, of the save of a text that no form shows any longer.
   * @type {(id: string, revision?: string) => void}
   */
  markFormerSave(id, revision) { this.#browser.set(`mark ${id}`, { id: randomID(), at: Date.now(), revision }); }
}
