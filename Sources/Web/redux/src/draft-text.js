// The text of one opening: its state, the value that the app shows, and its drafts. It knows nothing of locks.

import { randomID } from "./async.js";
import { isEqualJSON, jsonCopy } from "./merge.js";
import { articleID } from "./selectors.js";
import {
  afterRevert, afterSending, afterStoring, afterTyping, outgoingText, rebase, recognizedAsOwn, showingNormalized,
  storedText, unchangedState,
} from "./text-state.js";

/** @import { ArticleDraft } from "../byline-redux.js" */
/** @import { DraftStore } from "./draft-store.js" */
/** @import { MergeRule } from "./merge.js" */
/** @import { StoredText, TextState, Texts } from "./text-state.js" */

/**
 * What a load may do to the form. It only offers a text that it may not apply.
 * - `replace`: anything. After a conflict, the user's text becomes a draft.
 * - `merge`: apply a clean merge.
 * - `keep`: nothing that the user would see.
 * @typedef {"replace" | "merge" | "keep"} LoadMode
 *
 * @typedef {{key: string | undefined, texts: Texts, shown: ArticleDraft}} SideDraft a draft that is not in the form
 */

/** Milliseconds after a change at which it is written. */
const draftDelay = 500;

export class DraftText {
  /**
   * Undefined until the text is loaded.
   * @type {TextState | undefined}
   */
  state;
  /**
   * The app's own copy of `state.mine`, which it may change in place.
   * @type {unknown}
   */
  value;
  /** Rises whenever the value is replaced by one that the user has not typed. */
  generation = 0;
  /** Counts the loads that have brought somebody else's changes. */
  foreignLoads = 0;
  /** Whether the user has changed, saved or reverted the text. */
  isTouched = false;
  /**
   * The newest first.
   * @type {SideDraft[]}
   */
  beside = [];
  #changedAt = 0;
  #id = randomID();
  /**
   * That of the record of the form's text.
   * @type {string | undefined}
   */
  #key;
  /** The keys of the drafts that searches have found. */
  #found = new Set();
  /** @type {{member: string | undefined, result: Promise<void>} | undefined} */
  #search;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** @type {(() => void) | undefined} */
  #release;
  #store;
  #host;

  /**
   * @param {DraftStore} store
   * @param {{user: string, id: string | number, title: () => string | undefined, merge: MergeRule}} host
   */
  constructor(store, host) {
    this.#store = store;
    this.#host = host;
  }

  get isUnsaved() { return this.state?.isUnsaved ?? false; }

  get #owner() { return JSON.stringify([this.#host.user, articleID(this.#host.id)]); }

  // MARK: What the user does

  /**
   * @param {unknown} value
   * @returns {boolean} whether it is a change
   * @throws {TypeError} if it is not JSON
   */
  set(value) {
    const mine = jsonCopy(value, this.state?.mine);
    if (mine === undefined) throw new TypeError("setText needs a JSON value; for an empty text, pass \"\" or null");
    if (!this.state || mine === this.state.mine) return false;
    this.state = afterTyping(this.state, mine);
    this.value = value;
    this.isTouched = true;
    this.#changedAt = Date.now();
    this.#timer ??= setTimeout(() => this.write(), draftDelay);
    return true;
  }

  noteReview() {
    if (!this.state) return;
    this.state = { ...this.state, review: undefined };
    this.isTouched = true;
  }

  revert() {
    if (!this.state?.isUnsaved) return;
    this.isTouched = true;
    this.#enter(afterRevert(this.state));
  }

  /** Deletes the first draft beside the text. */
  discard() { this.#store.replace(this.#id, this.beside.shift()?.key); }

  // MARK: Saves and loads

  /**
   * @param {TextState} state the one that is to be saved; the user may have typed since
   * @returns {{text: unknown, finish: (stored: StoredText) => void}} the text to transmit, and what takes the answer
   */
  beginSave(state) {
    const text = outgoingText(state, this.#host.merge);
    if (!this.isUnsaved) this.#changedAt = Date.now();
    const { base, sent } = this.#enter(afterSending(this.state ?? state, state.mine));
    return {
      text,
      finish: (stored) => {
        // After a revert or a timeout, a load decides what the form shows.
        if (this.state?.base !== base || this.state.sent !== sent) return;
        this.#enter(afterStoring(this.state, sent, stored));
        this.#compareDrafts(false);
      },
    };
  }

  showNormalized() {
    if (this.state?.base.normalized !== undefined) this.#enter(showingNormalized(this.state, this.#host.merge));
  }

  /**
   * @param {StoredText} theirs
   * @param {LoadMode} mode
   */
  load(theirs, mode) {
    const before = this.state;
    const { merge } = this.#host;
    const own = before && mode === "keep" && recognizedAsOwn(before, theirs, merge);
    if (own) return void this.#enter(own);
    const { state, conflicts, isForeign } = before
      ? rebase(before, theirs, merge) : { state: unchangedState(theirs), conflicts: [], isForeign: true };
    const isConflict = conflicts.length > 0;
    const mayApply = { replace: true, merge: !isConflict, keep: !isConflict && isEqualJSON(state.mine, before?.mine) }[mode];
    if (before && !mayApply) return void (this.state = { ...before, offered: theirs, isInDoubt: false });
    if (before && isConflict) {
      this.write();
      this.#putBeside({ key: this.#key, texts: before, at: this.#changedAt });
      this.#key = undefined;
    }
    if (isForeign) this.foreignLoads += 1;
    this.#enter(state);
    this.#compareDrafts(true);
  }

  /** @param {TextState} state */
  #enter(state) {
    if (!isEqualJSON(state.mine, this.state?.mine)) {
      this.value = jsonCopy(state.mine);
      this.generation += 1;
    }
    this.state = state;
    this.write();
    return state;
  }

  // MARK: Drafts

  /** @param {boolean} isHeld whether other tabs must leave this text's records alone */
  setHeld(isHeld) {
    if (isHeld) return void (this.#release ??= this.#store.hold(this.#id));
    this.#release?.();
    this.#release = undefined;
  }

  /**
   * Looks for stored drafts once, and again when the member becomes known, because some records name it.
   * @param {() => boolean} isOpen
   * @param {() => void} onFound
   */
  search(isOpen, onFound) {
    const { member = this.#search?.member } = this.#store;
    if (this.#search && this.#search.member === member) return this.#search.result;
    const result = this.#store.search({ user: this.#host.user, owner: this.#owner, opening: this.#id }, (drafts) => {
      const news = drafts.filter(({ key }) => !this.#found.has(key));
      if (news.length === 0 || !isOpen()) return;
      for (const draft of news) {
        this.#found.add(draft.key);
        this.#putBeside(draft);
      }
      this.#compareDrafts(true);
      onFound();
    });
    this.#search = { member, result };
    return result;
  }

  /**
   * Use this while the page may be leaving. If its last write gave an unchanged text a new record, the next page could
   * repeat that after another tab has dealt with the old record.
   */
  writeChanges() {
    if (this.#timer !== undefined) this.write();
  }

  write() {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (!this.state?.isUnsaved && !this.#key) return;
    const { base, mine, sent, isUnsaved } = /** @type {TextState} */ (this.state);
    const { id, title } = this.#host;
    const draft = { owner: this.#owner, id, title: title(), at: this.#changedAt, texts: { base, mine, sent } };
    this.#key = this.#store.replace(this.#id, this.#key, isUnsaved ? draft : undefined);
  }

  /** @param {{key: string | undefined, texts: Texts, at: number}} draft */
  #putBeside({ key, texts: { base, mine, sent }, at }) {
    const shown = { text: jsonCopy(mine), base: jsonCopy(base.text), conflicts: [], at };
    this.beside.push({ key, texts: { base, mine, sent }, shown });
    this.beside.sort((one, other) => other.shown.at - one.shown.at);
  }

  /**
   * Deletes the drafts whose changes the CMS has, and finds the conflicts of the others.
   * @param {boolean} mayRestore whether the newest one without a conflict returns into an untouched form
   */
  #compareDrafts(mayRestore) {
    if (!this.state) return;
    const theirs = storedText(this.state);
    this.beside = this.beside.filter((draft) => {
      const { state, conflicts } = rebase(draft.texts, theirs, this.#host.merge);
      const paths = conflicts.filter((path) => path !== "");
      if (!isEqualJSON(paths, draft.shown.conflicts)) draft.shown = { ...draft.shown, conflicts: paths };
      if (conflicts.length > 0) return true;
      if (state.isUnsaved) return !(mayRestore && this.#restore(draft, state));
      this.#store.replace(this.#id, draft.key);
      return false;
    });
  }

  /** @type {(draft: SideDraft, state: TextState) => boolean} */
  #restore({ key, shown }, state) {
    if (this.isTouched || this.isUnsaved) return false;
    this.#key = key;
    this.#changedAt = shown.at;
    this.#enter({ ...state, review: { ...state.review, restoredAt: shown.at } });
    return true;
  }
}
