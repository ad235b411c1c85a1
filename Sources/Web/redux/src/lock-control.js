// One article in a <byline-lock> or in `byline.open`: its claim, its loads, and what the buttons do.

import { randomID } from "./async.js";
import { causeOf, translatedCause } from "./errors.js";
import { lockPath } from "./http.js";
import { asSentence, t } from "./language.js";
import { handoverText, loadFailureText, lockView } from "./lock-view.js";
import { findEntity } from "./reducer.js";
import { named } from "./status.js";

/** @import { ExplainedAnswer as Answer, EditingDetails, Holder, LockElement } from "../byline-redux.js" */
/** @import { StartDetails } from "./article.js" */
/** @import { Editor } from "./editor.js" */
/** @import { Load } from "./form-base.js" */
/** @import { HTTPClient } from "./http.js" */
/** @import { LineVerb } from "./line.js" */
/** @import { LockProgress, LockView } from "./lock-view.js" */
/** @import { StoreBridge } from "./store.js" */

/**
 * @typedef {object} ElementParts
 * @property {Editor} editor
 * @property {StoreBridge} store
 * @property {HTTPClient} http
 * @property {Promise<void>} [ready] the elements claim nothing before
 *
 * @typedef {Partial<LockElement> & {isUnsaved?: () => boolean}} LockHost the element, or a text that has `isUnsaved`.
 *   Such a text keeps her words across a load, and reports a failed load itself.
 */

/** The bar explains these by the lock's state. The daemon's sentence could advise a button that the bar lacks. */
const refusalsOfLock = ["heldByOther", "unsaved", "cutOff"];

export class LockControl {
  /** Whether the editor could change the text that the form has now. */
  wasEditable = false;
  /** @type {Promise<void> | null} */
  loading = null;
  #parts;
  #element;
  #onChange;
  #owner = randomID();
  /** @type {LockProgress["step"]} */
  #step = null;
  #remark = "";
  /** The holder's answer to her request, until she gets the article. */
  #answer = "";
  /** What became of the last holder's changes. Unlike a remark, it outlasts a failed load and a request. */
  #handoverNews = "";
  /** Whether the first claim of `byline.open` is still to be granted, which may bring such news. */
  #awaitsHandover = false;
  /** @type {LockProgress["loss"]} */
  #loss = null;
  #isInLine = false;
  /** Whether the text is to be loaded as soon as the claim is granted. */
  #isLoadDue = false;
  /** Whether the bar asks her before it replaces her text. */
  #isConfirmingLoad = false;
  /** Whether a submission was blocked, and none has been sent since. */
  #hasBlockedSave = false;
  /** Whether the lock has stayed unverified after Edit anyway. */
  #isConfirmationRefused = false;
  /** Whether her lock comes from Take over anyway, and has not been verified since. */
  #wasTakenAnyway = false;
  #ended = new AbortController();
  /** Only the last load may finish, and none that began before she got the article. */
  #lastLoad = new AbortController();

  /**
   * @param {string} article
   * @param {LockHost} element
   * @param {ElementParts} parts
   * @param {() => void} onChange
   */
  constructor(article, element, parts, onChange) {
    this.article = article;
    this.#element = element;
    this.#parts = parts;
    this.#onChange = onChange;
  }

  /** @returns {LockView} */
  get view() {
    const hasNewerSave = this.#open?.base.hasNewerSave;
    const needsSubmission = this.#element.hasAttribute?.("fields") && this.#open?.changes.state === "unsaved";
    // A new stream repeats an unread loss of an earlier claim.
    const loss = this.#open?.wasGivenUp ? null : this.#loss;
    const view = lockView(this.#parts.store.state, this.article, {
      step: this.#step, hasOwnText: this.#hasOwnText, loss, hasNewerSave, needsSubmission,
      mayTypeOn: this.#mayTypeOn, mayWaiveLock: this.#mayWaiveLock, isConfirmationRefused: this.#isConfirmationRefused,
      savesWithoutLock: this.#step === null && this.#open?.permits.savesWithoutLock, mayKeepText: this.#mayKeepText,
      risksText: this.#risksText, isConfirmingLoad: this.#isConfirmingLoad, wasTakenAnyway: this.#wasTakenAnyway,
    });
    const text = [view.text, this.#handoverNews, this.#answer, this.#remark].filter(Boolean).join(" ");
    // The app may have saved it in another way.
    const isSaved = view.state === "editing" && !this.#hasOwnText;
    if (!this.#hasBlockedSave || isSaved) return { ...view, text };
    const notice = view.state === "editing" ? t("Your text was not sent. Save it again.") : t("Your text was not sent.");
    return { ...view, text: `${notice} ${text}`.trim(), isUrgent: true, isBrief: false };
  }

  get isBusy() { return this.#step === "busy" || this.#step === "loading"; }

  get #losesNothing() { return this.#element.isUnsaved !== undefined; }

  /** Whether a load may replace changes that are saved nowhere. */
  get #risksText() { return !this.#losesNothing && this.wasEditable && (this.#open?.changes.mayBeUnsaved ?? true); }

  get #mayTypeOn() {
    const open = this.#open;
    if (this.#step !== null || !open?.isOpen || open.base.staleness || open.changes.isYielding) return false;
    // Her first keys may come before the first claim, and a script cannot focus a locked form.
    const awaitsAnswer = !open.permits.isUnavailable || open.lock?.state === "pending";
    return this.wasEditable || awaitsAnswer;
  }

  get #mayKeepText() {
    const open = this.#open;
    if (!open?.lock || !this.#risksText) return false;
    const { handover } = open.lock;
    const hasUnnamedSave = handover?.state === "saved" && !handover.from.self && !handover.revision;
    return open.base.mayKeepText && !hasUnnamedSave;
  }

  get #mayWaiveLock() {
    const open = this.#open;
    if (!open?.permits.isUnavailable || this.#step === "loading") return false;
    return open.permits.mayWaiveLock || this.#mayLoadWithoutLock;
  }

  get #mayLoadWithoutLock() {
    const isAwaited = Boolean(this.#open?.isOpen && this.#open.base.awaitsText);
    return isAwaited && this.#parts.editor.serverChecksBase && this.#element.load !== undefined && !this.#risksText;
  }

  get #open() { return this.#parts.editor.find(this.article); }

  get #isHers() { return Boolean(findEntity(this.#parts.store.state.locks, this.article)?.holder.self); }

  get #hasOwnText() {
    return this.#element.isUnsaved?.() ?? (this.wasEditable && this.#open?.changes.state !== "unchanged");
  }

  /**
   * Claims the article. Without `load`, or with a draft, the form has its text already.
   * @param {boolean} hasDraft
   * @param {string} [title]
   */
  async begin(hasDraft, title = this.#element.getAttribute?.("headline") ?? undefined) {
    this.wasEditable = hasDraft;
    const { store } = this.#parts;
    for (const end of [store.watch(() => this.#follow()), store.listen((action) => this.#hear(action.payload))]) {
      this.#ended.signal.addEventListener("abort", end);
    }
    const revision = this.#element.getAttribute?.("revision") ?? undefined;
    if (!this.#element.load || hasDraft) return this.#startWithText({ title, revision });
    this.#awaitsHandover = this.#losesNothing;
    this.#go("busy");
    const { outcome } = await this.#startWithoutText({ title });
    // She has gone on without a lock meanwhile.
    if (this.#step !== "busy") return;
    // A claim that is granted later may follow a colleague's save.
    const isUndecided = outcome !== "held" && outcome !== "refused";
    await this.#load(isUndecided ? "load" : null);
    this.#isLoadDue = isUndecided;
    this.#follow();
  }

  /** @param {EditingDetails} details */
  #startWithText(details) {
    // She may have typed before the element was defined.
    const field = /** @type {HTMLInputElement | null} */ (this.#element.querySelector?.("input:focus, textarea:focus"));
    this.wasEditable ||= field?.value !== field?.defaultValue;
    this.#start({ ...details, isNewForm: true });
    if (!this.#open?.base.isKept) return;
    // After Back or a validation error, the form may have words of hers.
    this.wasEditable = true;
    if (this.#parts.editor.visit.kind === "post") this.noteInput();
  }

  noteInput() {
    // She has seen the news by now, so a request may replace it.
    this.#remark ||= this.#handoverNews;
    this.#handoverNews = "";
    this.#hasBlockedSave &&= this.#hasOwnText;
    this.wasEditable = true;
    this.#parts.editor.setUnsaved(this.article, true);
  }

  /** "Ada saved it" must not stand beside the result of her own save. */
  noteSave() { this.#remark = this.#handoverNews = ""; }

  /** @param {boolean} isBlocked */
  noteSubmission(isBlocked) {
    this.#hasBlockedSave = isBlocked && this.wasEditable;
    this.#go(this.#step);
  }

  end() {
    this.#ended.abort();
    this.#lastLoad.abort();
    this.#parts.editor.line.leave(this.article);
    this.#parts.editor.stop(this.article, { owner: this.#owner });
  }

  /** @param {string} verb of a button */
  async press(verb) {
    const wasConfirmingLoad = this.#isConfirmingLoad;
    /** @type {Record<string, () => unknown>} */
    const commands = {
      edit: () => this.#acquire({}),
      take: () => this.#go("take"),
      takeAnyway: () => this.#go("takeAnyway"),
      cancel: () => wasConfirmingLoad || this.#go(null),
      takeNow: () => this.#acquire({ take: true }),
      takeAnywayNow: () => this.#step === "takeAnyway" && this.#acquire({ takeAnyway: true }),
      withdraw: () => this.#withdraw(),
      confirm: () => this.#editAnyway(),
      load: () => this.#isConfirmingLoad || this.#replaceText(),
      loadNow: () => wasConfirmingLoad && this.#replaceText(),
      keep: () => this.#keepText(),
      ask: () => this.#useLine("ask"),
      wait: () => this.#useLine("wait"),
      unwait: () => this.#useLine("unwait"),
      give: () => this.#useLine("give"),
      decline: () => this.#useLine("decline"),
    };
    this.#remark = "";
    this.#answer = "";
    this.#isConfirmingLoad = verb === "load" && this.#risksText;
    if (verb !== "load" && !wasConfirmingLoad) this.#handoverNews = "";
    try {
      await commands[verb]();
    } catch (error) {
      this.#remark = asSentence(translatedCause(causeOf(error)));
    }
    this.#go(this.#step);
  }

  /** @param {LockProgress["step"]} step */
  #go(step) {
    this.#step = step;
    this.#isConfirmingLoad &&= this.view.state === "outdated";
    if (!this.#ended.signal.aborted) this.#onChange();
  }

  /** @type {(details: StartDetails, load?: Load) => Promise<Answer>} */
  #start(details, load) { return this.#parts.editor.start(this.article, { ...details, owner: this.#owner }, [], load); }

  /** @param {EditingDetails} details */
  #startWithoutText(details) {
    const answer = this.#start(details);
    this.#parts.editor.setAwaitsText(this.article, true);
    return answer;
  }

  /** @param {Answer} answer */
  #explain({ isDone, refusal, lock, next, editorText, text }) {
    if (isDone) return;
    const claimant = lock?.state === "pending" && !lock.holder.self ? lock.holder : undefined;
    const successor = refusal === "keptForOther" ? /** @type {Holder} */ (next) : claimant;
    if (successor) this.#remark = t("{name} is about to get this article.", named(successor));
    else if (!refusalsOfLock.includes(String(refusal))) this.#remark = editorText ?? asSentence(translatedCause(text));
  }

  /** The daemon of an editor who is alone in the office takes her word. Anywhere else, she needs the server's check. */
  async #editAnyway() {
    const open = this.#open;
    if (!open) return;
    const mayWaiveLock = this.#mayWaiveLock;
    const answer = open.lock?.state === "unverified" && this.#start({ confirmed: true });
    open.permits.isLockWaived = mayWaiveLock;
    if (mayWaiveLock) return this.#mayLoadWithoutLock && this.#load(null);
    if (!answer) return;
    const result = await answer;
    this.#explain(result);
    this.#isConfirmationRefused = result.lock?.state === "unverified";
  }

  /**
   * Gets the article after somebody else had it. The form's text may be older, so it stays locked until it is
   * loaded or kept.
   * @param {EditingDetails} details
   */
  async #acquire(details) {
    const mayReplaceText = this.#element.load !== undefined && !this.#risksText;
    this.#lastLoad.abort();
    this.#isInLine = false;
    this.#loss = null;
    this.#go("busy");
    const answer = await this.#startWithoutText(details);
    if (this.#ended.signal.aborted) return;
    this.#parts.editor.line.leave(this.article);
    if (this.#step !== "busy") return;
    const handover = answer.isDone && answer.lock?.handover;
    this.#handoverNews = handover ? handoverText(handover) : "";
    this.#remark = "";
    this.#explain(answer);
    this.#isLoadDue = mayReplaceText;
    this.#wasTakenAnyway = Boolean(details.takeAnyway && answer.isDone);
    this.#step = answer.outcome === "refused" ? null : "load";
    if (details.take && answer.refusal === "cutOff") this.#step = "takeAnyway";
    this.#follow();
  }

  #keepText() {
    if (!this.#mayKeepText) return;
    this.#step = null;
    this.#open?.base.keepText();
    this.#parts.editor.setAwaitsText(this.article, false);
  }

  #replaceText() {
    if (this.#element.load) return this.#load(null);
    return this.#parts.editor.visit.requestPage(this.#open?.base.isKept ?? false);
  }

  /** @param {LockProgress["step"]} next */
  async #load(next) {
    if (this.#ended.signal.aborted) return;
    this.#lastLoad.abort();
    const { signal } = this.#lastLoad = new AbortController();
    const loading = this.loading = this.#runLoad(next, signal);
    await loading;
    if (this.loading === loading) this.loading = null;
  }

  /** @type {(next: LockProgress["step"], signal: AbortSignal) => Promise<void>} */
  async #runLoad(next, signal) {
    this.#isLoadDue = false;
    this.#go("loading");
    if (this.#losesNothing) await this.#parts.editor.lastSave(this.article);
    const load = this.#open?.beginLoad();
    try {
      signal.throwIfAborted();
      const revision = await this.#element.load?.(this.article, signal) ?? undefined;
      if (signal.aborted) return;
      this.wasEditable = false;
      this.#hasBlockedSave = false;
      this.#startAfterLoad(revision, load);
      this.#parts.editor.setAwaitsText(this.article, next !== null);
      this.#go(next);
    } catch (error) {
      if (signal.aborted) return;
      if (!this.#losesNothing) this.#remark = loadFailureText(error);
      this.#go("load");
    }
  }

  /**
   * Loads while the user keeps typing. It gives way to a load that locks the form.
   * @param {() => Promise<string | undefined>} loadText gives the revision if the form's text is now based on it
   */
  async refresh(loadText) {
    await this.#parts.editor.lastSave(this.article);
    if (this.isBusy) return this.loading;
    const load = this.#open?.beginLoad();
    const revision = await loadText();
    const base = this.#open?.base;
    // A start gives the form a new id, and the server would no longer recognize a save that is still on its way.
    const needsStart = revision !== base?.revision || base?.staleness;
    if (revision !== undefined && needsStart && !this.#ended.signal.aborted) this.#startAfterLoad(revision, load);
  }

  /** @type {(revision: StartDetails["revision"], load: Load | undefined) => void} */
  #startAfterLoad(revision, load) {
    const status = findEntity(this.#parts.store.state.editing, this.article)?.status;
    if (status !== "refused" && status !== "lost") this.#start({ revision }, load);
  }

  /** @param {LineVerb} verb */
  async #useLine(verb) {
    this.#isInLine = verb === "ask" || verb === "wait";
    this.#explain(await this.#parts.editor.line.perform(verb, this.article));
    this.#follow();
  }

  async #withdraw() {
    this.#step = null;
    this.#isInLine = false;
    this.#isLoadDue = false;
    this.#open?.withdraw();
    this.#parts.editor.line.leave(this.article);
    // She may have made the claim on the board or by a command. If it has ended with its session, this is refused.
    await this.#parts.http.request("POST", lockPath(this.article, "release"), {});
  }

  #follow() {
    if (this.#ended.signal.aborted) return;
    const { locks, editing } = this.#parts.store.state;
    const status = findEntity(editing, this.article)?.status ?? "";
    const isGranted = ["held", "stale"].includes(status);
    const isUnverified = findEntity(locks, this.article)?.state === "unverified";
    this.#isConfirmationRefused &&= isUnverified;
    this.#wasTakenAnyway &&= isUnverified;
    const isWarningOutdated = !isUnverified || this.#isHers;
    if (this.#step === "takeAnyway" && isWarningOutdated) this.#step = null;
    if (this.#isHers) this.#answer = "";
    if (this.#awaitsHandover && isGranted) this.#reportUnsavedHandover();
    if (this.#isInLine && this.#parts.editor.line.turnOf(this.article)) this.#acquire({});
    else if (this.#isLoadDue && isGranted && this.#step === "load") this.#load(null);
    else this.#go(this.#step === "take" && isGranted ? null : this.#step);
  }

  /** A hand-over without unsaved changes is no news to a user who has only just opened the article. */
  #reportUnsavedHandover() {
    this.#awaitsHandover = false;
    const handover = this.#open?.lock?.handover;
    const isNews = handover && !handover.from.self && ["unsaved", "possiblyUnsaved"].includes(handover.state);
    if (isNews) this.#handoverNews = handoverText(handover);
  }

  /** @param {any} event */
  #hear(event) {
    if (event?.article !== this.article) return;
    if (event.event === "lost") this.#loss = event;
    // A new stream repeats an unread answer.
    if (event.event === "answered" && !this.#isHers) this.#answer = event.editorText ?? asSentence(event.text);
    if (event.event === "released") this.#answer = "";
    if (["lost", "asked", "released"].includes(event.event)) this.#remark = "";
    if (["lost", "released"].includes(event.event)) this.#handoverNews = "";
    this.#go(this.#step);
  }
}
