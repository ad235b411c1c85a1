// One article that `byline.open` has open: its loads and its snapshot. LockControl decides when it is claimed, DraftText
// has its text, and Writer saves it.

import { LockControl } from "../forms/lock-control.js";
import { recordedRevision, revisionName } from "../locks/form-base.js";
import { articleLabel } from "../locks/save.js";
import { findEntity } from "../store/reducer.js";
import { articleID } from "../store/selectors.js";
import { abortable, safely, sleep } from "../support/async.js";
import { jsonCopy } from "../support/json.js";
import { t } from "../support/language.js";
import { DraftText } from "./draft-text.js";
import { NewArticle, templateRevision } from "./new-article.js";
import { openingBar, readingView, viewersOf } from "./opening-view.js";
import { Writer } from "./writer.js";

/** @import { ArticleSnapshot, OpenOptions, SaveCallback } from "../../byline-redux.js" */
/** @import { ElementParts } from "../forms/lock-control.js" */
/** @import { LockedForm } from "../forms/lock-facts.js" */
/** @import { LockView } from "../forms/lock-view.js" */
/** @import { DraftStore } from "./draft-store.js" */
/** @import { LoadMode } from "./draft-text.js" */

/** Milliseconds after which a load has failed. */
const loadTimeout = 60_000;

/** Milliseconds after a discard in which no other one is taken, so that a double click cannot delete two texts. */
const discardPause = 1000;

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
  text;
  writer;
  /** Those of the last caller, which a save may need after it has closed. */
  #options;
  #name;
  #article;
  #parts;
  /** @type {LockControl | undefined} */
  #control;
  /** It takes the control's place if the article has no id yet. */
  #newArticle;
  #ended = new AbortController();
  #lastLoad = new AbortController();
  /**
   * The last load that this class has begun by itself, while it runs.
   * @type {Promise<unknown> | null}
   */
  #reloading = null;
  /**
   * The load that the user has asked for, while it runs. A background load waits for it.
   * @type {Promise<unknown> | null}
   */
  #requestedLoad = null;
  /**
   * What could have changed the CMS's text when it was last loaded; null while this tab edits it.
   * @type {string | null}
   */
  #loadedAfter = null;
  /** @type {{error: unknown} | null} */
  #loadFailure = null;
  #mayDiscard = true;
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
    this.#newArticle = options.isNew && !options.read ? new NewArticle() : undefined;
    this.user = String(options.user ?? "");
    this.text = new DraftText(drafts, {
      user: this.user, id: name, title: () => this.#option("title"),
      rules: () => ({
        merge: (...values) => this.#optionsWith("merge").merge?.(...values), mergeInside: this.#option("mergeInside"),
      }),
    });
    this.writer = new Writer(this.text, {
      serverChecksBase: parts.editor.serverChecksBase,
      runSave: (callback) => this.#runSave(callback),
      label: () => this.#label,
      saver: () => this.#callback("save"),
      autosave: () => (this.#newArticle ? undefined : this.#option("autosave")),
      isOpen: () => this.#isOpen && !this.isReader && !this.isCreated,
      isNew: () => this.#newArticle !== undefined && !this.isCreated,
      isEditing: () => this.#newArticle !== undefined || this.#control?.view.state === "editing",
      loading: () => this.#reloading ?? this.#control?.loading,
      reload: (mode) => this.reload(mode),
      onChange: this.#update,
    });
    this.#update();
  }

  begin() {
    const { editor, store } = this.#parts;
    const { signal } = this.#ended;
    signal.addEventListener("abort", store.watch(this.#update));
    if (this.isReader) return this.#update();
    if (this.#newArticle) return void this.reload("replace");
    /** @type {LockedForm} */
    const form = {
      initial: () => ({ title: this.#option("title") }),
      facts: () => ({ canLoad: true, mergesLoads: true, savesBySubmission: false, isUnsaved: this.text.isUnsaved }),
      load: () => this.#load("replace"),
    };
    this.#control = new LockControl(this.#article, form, this.#parts, this.#update);
    editor.yields.set(this.#article, () => this.writer.save("yield"));
    this.#control.begin();
  }

  end() {
    this.#ended.abort();
    this.#lastLoad.abort();
    this.writer.timer.stop();
    this.text.write();
    this.text.setHeld(false);
    this.#parts.editor.viewing.set(this, this.#article, false);
    if (this.#control) this.#parts.editor.yields.delete(this.#article);
    this.#control?.end();
  }

  get warnsOnLeave() { return this.text.isUnsaved && this.text.isTouched && this.#option("warnOnLeave") !== false; }

  /** Whether this was a new article, and has been saved. */
  get isCreated() { return this.#newArticle?.isCreated ?? false; }

  get #isOpen() { return !this.#ended.signal.aborted; }

  get #label() { return articleLabel(this.#article, this.#option("title")); }

  /** @param {keyof OpenOptions} name */
  #optionsWith(name) { return this.callers.find((one) => one[name] !== undefined) ?? this.#options; }

  /** @type {<Name extends keyof OpenOptions>(name: Name) => OpenOptions[Name]} */
  #option(name) { return this.#optionsWith(name)[name]; }

  /** @type {(name: "load" | "save") => (...values: unknown[]) => Promise<any>} it passes the id by itself */
  #callback(name) {
    const options = this.#optionsWith(name);
    const callback = options[name];
    if (typeof callback !== "function") throw new TypeError(`the option ${name} must be a function`);
    return (...values) => Reflect.apply(callback, options, [this.#name, ...values]);
  }

  /** @param {SaveCallback} callback */
  #runSave(callback) {
    this.#control?.noteSave();
    return this.#newArticle?.create(this.#label, callback) ?? this.#parts.editor.save(this.#article, callback);
  }

  /** @param {OpenOptions<any, any>} options */
  removeCaller(options) {
    this.callers.splice(this.callers.indexOf(options), 1);
    if (options.save || !this.#options.save) this.#options = options;
  }

  // MARK: What the app asks for

  /** @param {unknown} change the text, or a function that makes it from the last one */
  setText(change) {
    if (!this.#acceptsText) return;
    if (!this.text.set(typeof change === "function" ? change(this.text.value.text) : change)) return;
    this.writer.timer.noteChange();
    if (this.#isOpen) this.#control?.noteInput();
    this.#update();
  }

  revert() {
    const { sent, offered } = this.text.state ?? {};
    this.text.revert();
    this.writer.clearFailures();
    // The CMS may have another text than the one that the form shows now.
    if (sent !== undefined || offered) this.reload("merge");
    this.#update();
  }

  /** @param {string} verb */
  async press(verb) {
    if (!this.#isOpen || !this.snapshot.buttons.some((button) => button.verb === verb)) return;
    // The control's load makes the form read-only, and leaves it so if it fails.
    const loadsInBackground = !this.#control || this.#isReading || this.snapshot.mayType;
    if (verb === "revert" || verb === "discard") this.#discard(verb);
    else if (verb === "save") await this.writer.save("explicit");
    else if (verb === "load" && loadsInBackground) await this.#loadOnRequest();
    else await this.#control?.press(verb);
    this.#update();
  }

  /** @param {"revert" | "discard"} verb */
  #discard(verb) {
    if (!this.#mayDiscard) return;
    this.#mayDiscard = false;
    sleep(discardPause, this.#ended.signal).then(() => { this.#mayDiscard = true; });
    if (verb === "revert") this.revert();
    else this.text.discard();
  }

  // MARK: Loads

  async #loadOnRequest() {
    const load = this.#requestedLoad = this.#beginReload("replace");
    await load;
    if (this.#requestedLoad === load) this.#requestedLoad = null;
  }

  /**
   * Loads in the background, after any load that the user has asked for.
   * @param {LoadMode} mode
   * @returns {Promise<unknown>} the error if it fails
   */
  async reload(mode) {
    this.#loadedAfter = this.#news;
    while (this.#requestedLoad) await this.#requestedLoad;
    return this.#beginReload(mode);
  }

  /**
   * Loads without locking the form or closing a question of the bar.
   * @param {LoadMode} mode
   * @returns {Promise<unknown>} the error if it fails
   */
  #beginReload(mode) {
    let load;
    // Nobody is typing into a text that is only read.
    if (this.#isReading) load = this.#load("replace");
    else if (this.#newArticle && !this.isCreated) load = this.#load(mode);
    else load = this.#control?.refresh(() => this.#load(mode));
    /** @type {Promise<unknown>} */
    const reloading = Promise.resolve(load).then(() => undefined, (error) => error).finally(() => {
      if (this.#reloading === reloading) this.#reloading = null;
    });
    return this.#reloading = reloading;
  }

  /**
   * Rejects if it fails, or if a later load replaces it.
   * @param {LoadMode} mode
   * @returns {Promise<string | undefined>} the revision, unless the text is only offered
   */
  async #load(mode) {
    this.#ended.signal.throwIfAborted();
    this.#lastLoad.abort();
    const controller = this.#lastLoad = new AbortController();
    const timer = setTimeout(() => controller.abort(new Error(t("the CMS has not answered for a minute"))), loadTimeout);
    this.#loadedAfter = this.#news;
    this.#loadFailure = null;
    try {
      const loaded = await abortable(this.#fetch(controller.signal), controller.signal);
      controller.signal.throwIfAborted();
      const { generation } = this.text.value;
      this.text.load(loaded, mode);
      this.#acceptsText &&= generation === this.text.value.generation;
      if (mode === "replace") this.writer.clearFailures();
      return this.text.state?.offered ? undefined : loaded.revision;
    } catch (error) {
      // A save reports the failure of its own load.
      const isPartOfSave = mode !== "replace" && this.writer.saving !== undefined;
      if (controller === this.#lastLoad && !isPartOfSave) this.#loadFailure = { error };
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
    const search = this.#searchDrafts();
    const { text, revision } = { ...await this.#callback("load")(signal) };
    const name = this.#newArticle ? templateRevision : revisionName(revision);
    const loaded = { text: jsonCopy(text, this.text.state?.mine), revision: name ?? "" };
    if (loaded.text === undefined || !loaded.revision) {
      throw new TypeError("load must return { text, revision }, with a string or a number as the revision");
    }
    await search;
    return loaded;
  }

  #searchDrafts() { return this.isReader ? undefined : this.text.search(() => this.#isOpen, this.#update); }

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
    if (!this.#isOpen || this.#newArticle) return;
    const { editor } = this.#parts;
    const { state, choices = [] } = this.#view;
    const mayWaiveLock = choices.some(([verb]) => verb === "confirm") && !editor.find(this.#article)?.permits.isLockWaived;
    if (mayWaiveLock && editor.worksWithoutDaemon(this.#article)) return this.#control?.goOnWithoutLock();
    if (this.#control?.isBusy) return;
    editor.viewing.set(this, this.#article, this.#isReading);
    if (state === "editing") this.#loadedAfter = null;
    if (this.#loadedAfter === this.#news || !this.#isReading && state !== "outdated") return;
    const hasTyped = this.text.isUnsaved && this.text.isTouched;
    if (this.#isReading || hasTyped) this.reload("merge");
    else this.#control?.loadCurrentText();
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
    const awaitsText = !this.text.state && !this.#loadFailure;
    if (this.isReader) return readingView(this.#parts.store.state, this.#article, awaitsText);
    const isReady = this.text.state !== undefined && !this.writer.saving;
    const { isUnsaved } = this.text;
    return this.#newArticle?.view({ awaitsText, isReady, isUnsaved }) ?? this.#control?.view ?? { state: "waiting", text: "" };
  }

  #update = () => {
    if (!this.#isOpen) return;
    const { text, writer, snapshot: last } = this;
    writer.reconcile();
    const view = this.#view;
    const mayType = text.state !== undefined && (view.state === "editing" || Boolean(view.allowsTyping));
    this.#acceptsText ||= mayType;
    const failures = this.#control?.isBusy ? {}
      : { load: this.#loadFailure, intent: writer.intentFailure, save: writer.failure };
    // If the article has been deleted, no load succeeds, and the user still needs the draft.
    const draft = (text.state || failures.load) && text.beside[0]?.shown || null;
    const bar = this.#hides(view.isBrief) ? { ...view, text: "" } : view;
    const { message, buttons } = openingBar(bar, { ...text.state, draft, mayType }, failures);
    const error = failures.load?.error ?? failures.save?.error ?? failures.intent?.error ?? null;
    const next = {
      state: view.state, text: text.value.text, generation: text.value.generation, generations: text.value.generations,
      error, mayType, isUnsaved: text.isUnsaved,
      needsReview: text.state?.review !== undefined, isSaving: writer.isSaving, message,
      buttons: keptIfEqual(last.buttons, buttons), draft,
      viewers: keptIfEqual(last.viewers, viewersOf(this.#parts.store.state, this.#article)),
    };
    const hasChanged = Object.entries(next).some(([name, value]) => !Object.is(value, Reflect.get(last, name)));
    if (hasChanged) this.snapshot = next;
    queueMicrotask(() => this.#follow());
    if (this.#control) this.#report();
    if (hasChanged) for (const listener of [...this.listeners]) safely(listener);
  };

  #report() {
    const { editor } = this.#parts;
    const { isUnsaved } = this.snapshot;
    if (this.text.state || this.#loadFailure) this.#searchDrafts();
    // The control's start after a load clears the mark.
    const mark = editor.find(this.#article)?.changes.state;
    if (mark !== (isUnsaved ? "unsaved" : "unchanged")) editor.setUnsaved(this.#article, isUnsaved);
  }
}
