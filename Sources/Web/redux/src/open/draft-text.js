// The text of one opening: its state, the value that the app shows, and its drafts. It knows nothing of locks.

import { articleID } from "../store/selectors.js";
import { randomID } from "../support/async.js";
import { isEqualJSON, jsonCopy } from "../support/json.js";
import { FormValue } from "./form-value.js";
import { withServerChanges } from "./server-changes.js";
import {
  afterRevert, afterSending, afterStoring, afterTyping, joinedDrafts, outgoingText, rebase, recognizedAsOwn,
  showingNormalized, storedText, unchangedState,
} from "./text-state.js";

/** @import { ArticleDraft } from "../../byline-redux.js" */
/** @import { DraftStore } from "./draft-store.js" */
/** @import { MergeRules } from "./merge.js" */
/** @import { Rebased, StoredText, TextState, Texts } from "./text-state.js" */

/**
 * What a load may do to the form. It only offers a text that it may not apply.
 * - `replace`: anything. After a conflict, the user's text is also kept as a draft.
 * - `merge`: apply a clean merge.
 * - `keep`: nothing that the user would see.
 * @typedef {"replace" | "merge" | "keep"} LoadMode
 *
 * @typedef {{key: string | undefined, texts: Texts, shown: ArticleDraft}} SideDraft a draft that is not in the form
 */

/** Milliseconds after a change at which it is written. */
const draftDelay = 500;

/** @param {string[]} conflicts */
const conflictingFields = (conflicts) => conflicts.filter((name) => name !== "");

export class DraftText {
  /**
   * Undefined until the text is loaded.
   * @type {TextState | undefined}
   */
  state;
  value = new FormValue();
  /**
   * Earlier versions of the form's text that wait to be saved. They get the server's changes when the form does.
   * @type {Set<{mine: unknown}>}
   */
  waiting = new Set();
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
   * @param {{user: string, id: string | number, title: () => string | undefined, rules: () => MergeRules}} host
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
    this.value.text = value;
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

  /** Deletes a draft beside the text, by default the one that is shown. */
  discard(draft = this.beside[0]) {
    this.beside = this.beside.filter((one) => one !== draft);
    this.#store.replace(this.#id, draft?.key);
  }

  // MARK: Saves and loads

  /**
   * @param {unknown} mine the form's text that is to be saved; the user may have typed since
   * @returns {{text: unknown, finish: (stored: StoredText) => void}} the text to transmit, and what takes the answer
   */
  beginSave(mine) {
    if (!this.isUnsaved) this.#changedAt = Date.now();
    const { base, sent } = this.#enter(afterSending(/** @type {TextState} */ (this.state), mine));
    return {
      text: outgoingText({ base, mine }),
      finish: (stored) => {
        // After a revert or a timeout, a load decides what the form shows.
        if (this.state?.base !== base || this.state.sent !== sent) return;
        this.#enter(afterStoring(this.state, sent, stored));
        this.#compareDrafts(false);
      },
    };
  }

  showNormalized() {
    if (this.state?.base.normalized !== undefined) this.#enterFromCMS(showingNormalized(this.state));
  }

  /**
   * @param {StoredText} theirs
   * @param {LoadMode} mode
   */
  load(theirs, mode) {
    const before = this.state;
    const own = before && mode === "keep" && recognizedAsOwn(before, theirs);
    if (own) return void this.#enter(own);
    const rebased = before
      ? rebase(before, theirs, this.#host.rules()) : { state: unchangedState(theirs), conflicts: [], isForeign: true };
    const isClean = rebased.conflicts.length === 0;
    const mayApply = { replace: true, merge: isClean, keep: isClean && isEqualJSON(rebased.state.mine, before?.mine) }[mode];
    if (before && !mayApply) return void (this.state = { ...before, offered: theirs, isInDoubt: false });
    if (rebased.isForeign) this.foreignLoads += 1;
    this.#enterRebased(rebased);
    this.#compareDrafts(true);
  }

  /**
   * After a conflict, the text's record becomes two. The form's is written first, so that a crash loses nothing.
   * @param {Rebased} rebased
   */
  #enterRebased({ state, conflicts, rest }) {
    const key = this.#key;
    if (rest) this.#key = undefined;
    this.#enterFromCMS(state);
    if (rest) this.#putBeside({ key: this.#replaceRecord(key, rest), texts: rest, at: this.#changedAt }, conflicts);
  }

  /** @param {TextState} state */
  #enterFromCMS(state) {
    const { base = state.base, mine } = this.state ?? {};
    // A waiting text may have a row that the form no longer has, so it takes the server's changes from the base first.
    for (const save of this.waiting) {
      save.mine = withServerChanges(outgoingText({ base, mine }), state.mine, outgoingText({ base, mine: save.mine }));
    }
    this.#enter(state);
  }

  /** @param {TextState} state */
  #enter(state) {
    this.value.replace(this.state?.mine, state.mine);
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
    this.#key = this.#replaceRecord(this.#key, isUnsaved ? { base, mine, sent } : undefined);
  }

  /** @type {(key: string | undefined, texts: Texts | undefined, at?: number) => string | undefined} the new record's key */
  #replaceRecord(key, texts, at = this.#changedAt) {
    const { id, title } = this.#host;
    return this.#store.replace(this.#id, key, texts && { owner: this.#owner, id, title: title(), at, texts });
  }

  /** @type {(draft: {key: string | undefined, texts: Texts, at: number}, conflicts?: string[]) => void} */
  #putBeside({ key, texts, at }, conflicts = []) {
    const shown = { text: jsonCopy(texts.mine), base: jsonCopy(texts.base.text), conflicts: conflictingFields(conflicts), at };
    this.beside.push({ key, texts, shown });
    this.beside.sort((one, other) => other.shown.at - one.shown.at);
  }

  /**
   * Deletes the drafts whose changes the CMS has, and finds the conflicts of the others.
   * @param {boolean} mayRestore whether the newest one that has a change without a conflict returns into an untouched form
   */
  #compareDrafts(mayRestore) {
    if (!this.state) return;
    const theirs = storedText(this.state);
    for (const draft of [...this.beside]) {
      const rebased = rebase(draft.texts, theirs, this.#host.rules());
      const { state, rest } = rebased;
      const conflicts = conflictingFields(rebased.conflicts);
      if (!isEqualJSON(conflicts, draft.shown.conflicts)) draft.shown = { ...draft.shown, conflicts };
      if (state.isUnsaved && mayRestore && !this.isTouched && !this.isUnsaved) this.#restore(draft, rebased);
      if (!state.isUnsaved && !rest) this.discard(draft);
    }
    this.#joinDrafts();
  }

  /** A text whose fields conflict one after the other leaves a draft each time. The later ones have a colleague's fields. */
  #joinDrafts() {
    const drafts = this.beside.filter(({ shown }) => shown.conflicts.length > 0).sort((one, other) => one.shown.at - other.shown.at);
    for (const [place, first] of drafts.entries()) {
      for (const second of drafts.slice(place + 1)) {
        const texts = joinedDrafts(first.texts, second.texts);
        if (!texts) continue;
        const { at, conflicts } = second.shown;
        this.beside = this.beside.filter((one) => one !== first);
        this.#putBeside({ key: this.#replaceRecord(first.key, texts, at), texts, at }, [...first.shown.conflicts, ...conflicts]);
        this.discard(second);
        return void this.#joinDrafts();
      }
    }
  }

  /** @type {(draft: SideDraft, rebased: Rebased) => void} */
  #restore(draft, { state, ...outcome }) {
    this.beside = this.beside.filter((one) => one !== draft);
    this.#key = draft.key;
    this.#changedAt = draft.shown.at;
    this.#enterRebased({ ...outcome, state: { ...state, review: { ...state.review, restoredAt: draft.shown.at } } });
  }
}
