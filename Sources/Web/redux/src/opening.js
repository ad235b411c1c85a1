// One article that `byline.open` has open: it loads and saves the text. LockControl decides when it is claimed and
// loaded, and DraftText what becomes of her words.

import { abortable, safely, sleep } from "./async.js";
import { isObject } from "./details.js";
import { DraftText } from "./draft-text.js";
import { translatedCause } from "./errors.js";
import { recordedRevision, revisionName } from "./form-base.js";
import { asSentence, joinSentences, t } from "./language.js";
import { LockControl, loadFailureText } from "./lock-control.js";
import { openingBar, readingView, viewersOf } from "./opening-view.js";
import { findEntity } from "./reducer.js";
import { notOpen } from "./save.js";
import { articleID } from "./selectors.js";

/** @import { ArticleSnapshot, ExplainedAnswer as Answer, OpenOptions, SavePermit } from "../byline-redux.js" */
/** @import { DraftStore } from "./draft-store.js" */
/** @import { ElementParts } from "./lock-control.js" */
/** @import { LockView } from "./lock-view.js" */
/** @import { Failure } from "./opening-view.js" */

/** Milliseconds after which a load has failed. */
const loadTimeout = 60_000;

/** Milliseconds that a loaded text waits for the stored drafts. */
const draftTimeout = 1000;

/** Milliseconds for which a message that usually ends at once is not shown. */
const briefTime = 700;

/** @type {<Value>(old: Value, value: Value) => Value} */
const keptIfEqual = (old, value) => (JSON.stringify(old) === JSON.stringify(value) ? old : value);

export class Opening {
  /**
   * The options of the app's open calls, the newest first.
   * @type {OpenOptions<any, any>[]}
   */
  callers;
  /** @type {Set<() => void>} */
  listeners = new Set();
  /** @type {ArticleSnapshot} */
  snapshot = /** @type {any} */ ({});
  /** @type {{edits: number, answer: Promise<Answer>} | null} */
  saving = null;
  text;
  /** Those of the last caller, which a save may need after it has closed. */
  #options;
  #name;
  #article;
  #parts;
  /** @type {LockControl | undefined} */
  #control;
  #ended = new AbortController();
  #lastLoad = new AbortController();
  /**
   * What could have changed the CMS's text when it was last loaded; null while this tab edits it.
   * @type {string | null}
   */
  #loadedAfter = null;
  /** @type {Failure | null} */
  #failure = null;
  /** It outlasts `mayType` until the text is replaced, because rich-text editors report late. */
  #acceptsText = false;
  /** @type {{isOver: boolean} | null} */
  #brief = null;

  /**
   * @param {string | number} name the id as the app spells it
   * @param {OpenOptions<any, any>} options
   * @param {ElementParts} parts
   * @param {DraftStore} drafts
   */
  constructor(name, options, parts, drafts) {
    this.#name = name;
    this.#article = articleID(name);
    this.callers = [options];
    this.#options = options;
    this.#parts = parts;
    this.isReader = Boolean(options.read);
    this.user = String(options.user ?? "");
    this.text = new DraftText(drafts, [this.user, this.#article]);
    this.#update();
  }

  begin() {
    const { editor, store } = this.#parts;
    const { signal } = this.#ended;
    signal.addEventListener("abort", store.watch(this.#update));
    if (this.isReader) return this.#update();
    const host = { load: () => this.#load(), isUnsaved: () => this.text.isUnsaved };
    this.#control = new LockControl(this.#article, host, this.#parts, this.#update);
    // She has not looked at a restored draft yet, so it must not be published in her name.
    editor.yields.set(this.#article, () => this.text.restoredAt === undefined && this.save(true));
    this.#control.begin(false, this.#options.title);
  }

  end() {
    this.#ended.abort();
    this.#lastLoad.abort();
    this.text.write();
    this.#parts.editor.viewing.set(this, this.#article, false);
    if (this.#control) this.#parts.editor.yields.delete(this.#article);
    this.#control?.end();
  }

  /** @param {"load" | "save"} name */
  #optionsWith(name) {
    const options = this.callers.find((one) => one[name]) ?? this.#options;
    if (typeof options[name] !== "function") throw new TypeError(`the option ${name} must be a function`);
    return /** @type {Required<OpenOptions<any, any>>} */ (options);
  }

  /** @param {OpenOptions<any, any>} options */
  removeCaller(options) {
    this.callers.splice(this.callers.indexOf(options), 1);
    if (options.save || !this.#options.save) this.#options = options;
  }

  // MARK: What the app asks for

  /** @param {unknown} value */
  setText(value) {
    if (value === undefined) throw new TypeError("setText needs the text; for an empty one, pass \"\" or null");
    // A rich-text editor also reports the text that it was given.
    const isEcho = value === this.text.value && !isObject(value);
    if (!this.#acceptsText || isEcho) return;
    this.text.set(value);
    if (!this.#ended.signal.aborted) this.#control?.noteInput();
    this.#update();
  }

  revert() {
    this.text.revert();
    this.#update();
  }

  /** @param {string} verb */
  async press(verb) {
    if (this.#ended.signal.aborted || !this.snapshot.buttons.some((button) => button.verb === verb)) return;
    if (verb === "revert") this.text.revert();
    else if (verb === "discard") this.text.discard();
    else if (verb === "load" && this.#isReading) await this.#load().catch(() => {});
    else await this.#control?.press(verb);
    this.#update();
  }

  /**
   * Joins a running save that has all her changes, and otherwise follows it.
   * @param {boolean} isYield
   */
  save(isYield) {
    const { edits } = this.text;
    if (this.saving?.edits === edits) return this.saving.answer;
    const answer = this.#saveAfter(this.saving?.answer, isYield).finally(() => {
      if (this.saving?.answer === answer) this.saving = null;
      this.#update();
    });
    this.saving = { edits, answer };
    this.#update();
    return answer;
  }

  // MARK: Saves and loads

  /** @type {(previous: Promise<Answer> | undefined, isYield: boolean) => Promise<Answer>} */
  async #saveAfter(previous, isYield) {
    if (previous) await previous;
    while (this.#control?.loading) await this.#control.loading;
    const { isUnsaved, value, edits } = this.text;
    if (!isUnsaved) return { isDone: true, outcome: "unchanged", text: `${this.#article} has no unsaved changes` };
    if (this.#ended.signal.aborted) return notOpen(this.#article);
    this.#failure = null;
    this.#control?.noteSave();
    const answer = await this.#parts.editor.save(this.#article, (permit) => this.#store(value, edits, { ...permit, isYield }));
    const error = /** @type {Error | undefined} */ (answer.error);
    if ("error" in answer) {
      const text = asSentence(t("Your text was not saved: {error}", { error: error?.message ?? error }));
      this.#failure = { of: "save", text, offersLoad: true };
    } else if (!answer.isDone) {
      // In every other state, the bar says why.
      const cause = this.#control?.view.state === "editing" && asSentence(translatedCause(answer.text));
      this.#failure = { of: "save", text: joinSentences(t("Your text was not saved."), cause) };
    }
    return answer;
  }

  /** @type {(value: unknown, edits: number, permit: SavePermit & {isYield: boolean}) => Promise<string>} */
  async #store(value, edits, permit) {
    const base = this.text.saved;
    const json = JSON.stringify(value);
    // The permit has the daemon's revision if the daemon has refused to record this one.
    const result = await this.#optionsWith("save").save(this.#name, value, { ...permit, revision: base?.revision ?? null });
    const revision = revisionName(result);
    if (revision === undefined) throw new TypeError("save must return the new revision, as a string or a number");
    // After its timeout, a save may end later than a load.
    if (base === this.text.saved) this.text.noteSave({ json, revision }, edits);
    this.#update();
    return revision;
  }

  /** Rejects if it fails, or if a later load replaces it. */
  async #load() {
    this.#lastLoad.abort();
    const controller = this.#lastLoad = new AbortController();
    const timer = setTimeout(() => controller.abort(new Error(t("the CMS has not answered for a minute"))), loadTimeout);
    this.#loadedAfter = this.#news;
    this.#failure = null;
    try {
      const loaded = await abortable(this.#fetch(controller.signal), controller.signal);
      controller.signal.throwIfAborted();
      const { generation } = this.text;
      this.text.load(loaded);
      this.#acceptsText &&= generation === this.text.generation;
      return loaded.revision;
    } catch (error) {
      if (controller === this.#lastLoad) this.#failure = { of: "load", text: loadFailureText(error), offersLoad: true };
      throw error;
    } finally {
      clearTimeout(timer);
      this.#update();
    }
  }

  /** @param {AbortSignal} signal */
  async #fetch(signal) {
    await this.#parts.editor.lastSave(this.#article);
    signal.throwIfAborted();
    const { text, revision } = { ...await this.#optionsWith("load").load(this.#name, signal) };
    const loaded = { json: JSON.stringify(text), revision: revisionName(revision) ?? "" };
    if (loaded.json === undefined || !loaded.revision) {
      throw new TypeError("load must return { text, revision }, with a string or a number as the revision");
    }
    if (!this.text.saved && !this.isReader) await Promise.race([this.text.search(this.#update), sleep(draftTimeout)]);
    return loaded;
  }

  // MARK: Following the newsroom

  get #isReading() {
    const status = findEntity(this.#parts.store.state.editing, this.#article)?.status;
    return this.isReader || this.#control !== undefined && (status === "refused" || status === "lost");
  }

  /** It changes whenever somebody may have saved. A release can hide a save. */
  get #news() {
    const { locks, connection } = this.#parts.store.state;
    const lock = findEntity(locks, this.#article);
    return JSON.stringify([lock?.claim, lock && recordedRevision(lock), connection.status]);
  }

  #follow() {
    if (this.#ended.signal.aborted || this.#control?.isBusy) return;
    const { state } = this.snapshot;
    this.#parts.editor.viewing.set(this, this.#article, this.#isReading);
    if (state === "editing") this.#loadedAfter = null;
    if (this.#loadedAfter === this.#news) return;
    const hasTyped = this.text.isUnsaved && this.text.restoredAt === undefined;
    // A reader's load has no step, so that it does not close a question of the bar.
    if (this.#isReading) this.#load().catch(() => {});
    else if (state === "outdated" && !hasTyped) this.#control?.press("load");
  }

  /** @param {boolean | undefined} isBrief */
  #hides(isBrief) {
    if (!isBrief) this.#brief = null;
    if (isBrief && !this.#brief) {
      const brief = { isOver: false };
      this.#brief = brief;
      sleep(briefTime, this.#ended.signal).then(() => {
        brief.isOver = true;
        this.#update();
      });
    }
    return this.#brief?.isOver === false;
  }

  /** @returns {Omit<LockView, "state"> & Pick<ArticleSnapshot, "state">} */
  get #view() {
    if (!this.isReader) return this.#control?.view ?? { state: "waiting", text: "" };
    return readingView(this.#parts.store.state, this.#article, !this.text.saved && !this.#failure);
  }

  #update = () => {
    if (this.#ended.signal.aborted) return;
    const { text, snapshot: last } = this;
    const { isUnsaved } = text;
    const view = this.#view;
    const mayType = text.saved !== undefined && (view.state === "editing" || Boolean(view.allowsTyping));
    this.#acceptsText ||= mayType;
    if (this.#failure?.of === "save" && !isUnsaved) this.#failure = null;
    const failure = this.#control?.isBusy ? null : this.#failure;
    // If the article has been deleted, no load succeeds, and she still needs her words.
    const draft = (text.saved || failure) && text.beside[0]?.shown || null;
    const bar = this.#hides(view.isBrief) ? { ...view, text: "" } : view;
    const { message, buttons } = openingBar(bar, { restoredAt: text.restoredAt, draft }, failure);
    const next = {
      state: view.state, text: text.value, generation: text.generation, mayType, isUnsaved,
      isSaving: this.saving !== null && isUnsaved, message, buttons: keptIfEqual(last.buttons, buttons),
      draft, viewers: keptIfEqual(last.viewers, viewersOf(this.#parts.store.state, this.#article)),
    };
    const hasChanged = Object.entries(next).some(([name, value]) => !Object.is(value, Reflect.get(last, name)));
    if (hasChanged) this.snapshot = next;
    queueMicrotask(() => this.#follow());
    if (this.#control) this.#report(this.#control);
    if (hasChanged) for (const listener of [...this.listeners]) safely(listener);
  };

  /** @param {LockControl} control */
  #report(control) {
    const { editor } = this.#parts;
    const { isUnsaved } = this.snapshot;
    control.wasEditable ||= this.snapshot.state === "editing";
    if (this.text.saved || this.#failure) this.text.search(this.#update);
    // The control's start after a load clears the mark.
    const mark = editor.find(this.#article)?.changes.state;
    if (mark !== (isUnsaved ? "unsaved" : "unchanged")) editor.setUnsaved(this.#article, isUnsaved);
  }
}
