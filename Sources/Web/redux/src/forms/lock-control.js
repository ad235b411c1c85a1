// The lock of one form, for <byline-lock> and for `byline.open`. It keeps the state, passes each action to the reducer,
// and performs the effects that come back. lock-reducer.js has the rules.

import { lockPath } from "../connection/http.js";
import { randomID } from "../support/async.js";
import { causeOf, translatedCause } from "../support/errors.js";
import { asSentence } from "../support/language.js";
import { readLockFacts } from "./lock-facts.js";
import { lockReducer } from "./lock-reducer.js";
import { hasOwnText, initialLockState, selectLockView } from "./lock-state.js";
import { blockedSaveText, refusalRemark } from "./lock-view.js";

/** @import { ExplainedAnswer as Answer, EditingDetails } from "../../byline-redux.js" */
/** @import { HTTPClient } from "../connection/http.js" */
/** @import { StartDetails } from "../locks/article.js" */
/** @import { Editor } from "../locks/editor.js" */
/** @import { Load } from "../locks/form-base.js" */
/** @import { LineVerb } from "../locks/line.js" */
/** @import { StoreBridge } from "../store/store.js" */
/** @import { LockedForm } from "./lock-facts.js" */
/** @import { LockAction, LockEffect } from "./lock-reducer.js" */
/** @import { LockView } from "./lock-view.js" */

/**
 * @typedef {object} ElementParts
 * @property {Editor} editor
 * @property {StoreBridge} store
 * @property {HTTPClient} http
 * @property {Promise<void>} [ready] the elements claim nothing before
 */

export class LockControl {
  #state = initialLockState;
  #form;
  #parts;
  #render;
  #owner = randomID();
  #ended = new AbortController();
  /** Only the last load may finish, and none that began before the user got the article. */
  #lastLoad = new AbortController();
  /** @type {Promise<void> | null} */
  #loading = null;

  /**
   * @param {string} article
   * @param {LockedForm} form
   * @param {ElementParts} parts
   * @param {() => void} render called whenever `view` may have changed
   */
  constructor(article, form, parts, render) {
    this.article = article;
    this.#form = form;
    this.#parts = parts;
    this.#render = render;
  }

  /** @returns {LockView} */
  get view() {
    const facts = this.#facts;
    const view = selectLockView(this.#state, facts);
    const { handover, answer, remark, blockedSave } = this.#state.notices;
    const text = [view.text, handover, answer, remark].filter(Boolean).join(" ");
    // The app may have saved it in another way.
    const isSaved = view.state === "editing" && !hasOwnText(this.#state, facts);
    if (!blockedSave || isSaved) return { ...view, text };
    const notice = blockedSaveText(view.state === "editing");
    return { ...view, text: `${notice} ${text}`.trim(), isUrgent: true, isBrief: false };
  }

  get isBusy() { return this.#state.phase === "claiming" || this.#state.phase === "loading"; }

  /** The load that makes the form read-only, while it runs. */
  get loading() { return this.#loading; }

  // MARK: What the form reports and asks for

  /**
   * Claims the article.
   * @param {boolean} [hasDraft] whether the form has a text that must not be replaced by a load
   */
  async begin(hasDraft = false) {
    const { store } = this.#parts;
    const unwatch = store.watch(() => this.#dispatch({ type: "storeChanged" }));
    const unlisten = store.listen(({ payload: event }) => {
      if (event?.article === this.article) this.#dispatch({ type: "heard", event });
    });
    for (const end of [unwatch, unlisten]) this.#ended.signal.addEventListener("abort", end);
    await this.#dispatch({ type: "began", hasDraft, ...this.#form.initial() });
  }

  end() {
    this.#ended.abort();
    this.#lastLoad.abort();
    this.#parts.editor.line.leave(this.article);
    this.#parts.editor.stop(this.article, { owner: this.#owner });
  }

  noteInput() { this.#dispatch({ type: "typed" }); }

  noteSave() { this.#dispatch({ type: "saveBegan" }); }

  /** @param {boolean} isBlocked */
  noteSubmission(isBlocked) { this.#dispatch({ type: "submitted", isBlocked }); }

  /** @param {string} verb of a button */
  async press(verb) {
    let remark;
    try {
      await this.#dispatch({ type: "pressed", verb });
    } catch (error) {
      remark = asSentence(translatedCause(causeOf(error)));
    }
    this.#dispatch({ type: "pressEnded", remark });
  }

  /** Goes on without a lock, by the same rules as the button Edit anyway. */
  goOnWithoutLock() { this.press("confirm"); }

  /** Replaces an outdated text, by the same rules as the button Load the current text. */
  loadCurrentText() { this.press("load"); }

  /**
   * Loads while the user keeps typing. It gives way to a load that locks the form.
   * @param {() => Promise<string | undefined>} loadText gives the revision if the form's text is now based on it
   */
  async refresh(loadText) {
    await this.#parts.editor.lastSave(this.article);
    if (this.isBusy) return this.#loading;
    const load = this.#open?.beginLoad();
    this.#dispatch({ type: "refreshed", revision: await loadText(), load });
  }

  // MARK: The runner

  get #open() { return this.#parts.editor.find(this.article); }

  get #facts() { return readLockFacts(this.article, this.#form, this.#parts); }

  /**
   * An effect may change the store, and so dispatch again before the next one runs.
   * @param {LockAction} action
   * @returns {unknown} the result of the last effect, which may be a promise
   */
  #dispatch(action) {
    if (this.#ended.signal.aborted) return undefined;
    const { state, effects } = lockReducer(this.#state, action, this.#facts);
    this.#state = state;
    return effects.map((effect) => this.#perform(effect)).at(-1);
  }

  /** @type {(effect: LockEffect) => unknown} */
  #perform(effect) {
    const { editor } = this.#parts;
    switch (effect.type) {
      case "render": return this.#render();
      case "startWithText": return this.#startWithText(effect.details);
      case "claimFirst": return this.#claimFirst(effect.details);
      case "claim": return this.#claim(effect);
      case "editAnyway": return this.#editAnyway(effect);
      case "withdraw": return this.#withdraw();
      case "useLine": return this.#useLine(effect.verb);
      case "loadFirst": return this.#loadFirst(effect.isProvisional);
      case "load": return this.#load(false);
      case "abortLoad": return this.#lastLoad.abort();
      case "requestPage": return editor.visit.requestPage(effect.isKept);
      case "setBase": return this.#start({ revision: effect.revision }, effect.load);
      case "setAwaitsText": return editor.setAwaitsText(this.article, effect.awaitsText);
      case "keepText": return this.#open?.base.keepText();
      case "markUnsaved": return editor.setUnsaved(this.article, true);
    }
  }

  /** @type {(details: StartDetails, load?: Load) => Promise<Answer>} */
  #start(details, load) { return this.#parts.editor.start(this.article, { ...details, owner: this.#owner }, [], load); }

  /** @param {StartDetails} details */
  #startWithText(details) {
    this.#start(details);
    this.#dispatch({ type: "startedWithText", wasPosted: this.#parts.editor.visit.kind === "post" });
  }

  /** @param {EditingDetails} details */
  #startWithoutText(details) {
    const answer = this.#start(details);
    this.#parts.editor.setAwaitsText(this.article, true);
    return answer;
  }

  /** @param {EditingDetails} details */
  async #claimFirst(details) {
    await this.#dispatch({ type: "firstClaimAnswered", answer: await this.#startWithoutText(details) });
  }

  /** @param {{details: EditingDetails, loadsAtGrant: boolean}} effect */
  async #claim({ details, loadsAtGrant }) {
    const answer = await this.#startWithoutText(details);
    if (this.#ended.signal.aborted) return;
    this.#parts.editor.line.leave(this.article);
    this.#dispatch({ type: "claimAnswered", answer, remark: refusalRemark(answer), details, loadsAtGrant });
  }

  /** @param {{asksDaemon: boolean, waivesLock: boolean}} effect */
  async #editAnyway({ asksDaemon, waivesLock }) {
    const open = this.#open;
    const confirmation = asksDaemon && this.#start({ confirmed: true });
    if (open) open.permits.isLockWaived = waivesLock;
    if (waivesLock) return this.#dispatch({ type: "lockWaived" });
    if (!confirmation) return;
    const answer = await confirmation;
    this.#dispatch({ type: "confirmationAnswered", answer, remark: refusalRemark(answer) });
  }

  async #withdraw() {
    this.#open?.withdraw();
    this.#parts.editor.line.leave(this.article);
    // The user may have made the claim on the board or by a command. If it has ended with its session, this is refused.
    await this.#parts.http.request("POST", lockPath(this.article, "release"), {});
  }

  /** @param {LineVerb} verb */
  async #useLine(verb) {
    const answer = await this.#parts.editor.line.perform(verb, this.article);
    this.#dispatch({ type: "lineAnswered", remark: refusalRemark(answer) });
  }

  /** @param {boolean} isProvisional */
  async #loadFirst(isProvisional) {
    await this.#load(isProvisional);
    this.#dispatch({ type: "firstLoadEnded", isProvisional });
  }

  /** @param {boolean} isProvisional */
  async #load(isProvisional) {
    const { signal } = this.#lastLoad = new AbortController();
    const loading = this.#loading = this.#runLoad(isProvisional, signal);
    await loading;
    if (this.#loading === loading) this.#loading = null;
  }

  /**
   * Nothing may be awaited after the form's load, or a save could come between the new text and its base.
   * @type {(isProvisional: boolean, signal: AbortSignal) => Promise<void>}
   */
  async #runLoad(isProvisional, signal) {
    if (this.#form.facts().mergesLoads) await this.#parts.editor.lastSave(this.article);
    const load = this.#open?.beginLoad();
    try {
      signal.throwIfAborted();
      const revision = await this.#form.load(this.article, signal) ?? undefined;
      if (signal.aborted) return;
      this.#dispatch({ type: "loaded", revision, load, isProvisional });
      this.#dispatch({ type: "loadEnded", isProvisional });
    } catch (error) {
      if (!signal.aborted) this.#dispatch({ type: "loadFailed", error });
    }
  }
}
