// What the custom elements say and offer, as a function of the state.

import { findEntity } from "../store/reducer.js";
import { createSelectors } from "../store/selectors.js";
import {
  absenceText, articleStatus, currentOutage, hasUnsavedChanges, mayBeUnsaved, named, newerSaveText,
} from "../store/status.js";
import { messageOf, translatedCause } from "../support/errors.js";
import { asSentence, joinSentences, t } from "../support/language.js";

/** @import { ArticleStatus, Handover, Lock, NewsroomEvent, NewsroomState, Offer } from "../../byline-redux.js" */
/** @import { ExplainedAnswer as Answer, Holder } from "../../byline-redux.js" */
/** @import { LockPhase } from "./lock-state.js" */

/**
 * What only the form's LockControl knows.
 * @typedef {object} LockProgress
 * @property {LockPhase} phase
 * @property {boolean} hasOwnText whether the form may have text that is saved nowhere
 * @property {boolean} [risksText] whether a load may replace changes, including any that the element did not notice
 * @property {NewsroomEvent} [loss] the daemon's report of it
 * @property {boolean} [hasNewerSave] whether a later save is known, and not only possible
 * @property {boolean} [mayKeepText] whether she may continue with her text, and leave its check to the server
 * @property {boolean} [isConfirmingLoad] whether she is asked before her text is replaced
 * @property {boolean} [needsSubmission] whether it has changes that no yield can save
 * @property {boolean} [mayTypeOn] whether she may type while the lock is not confirmed
 * @property {boolean} [mayWaiveLock] whether she may choose to go on without a lock
 * @property {boolean} [savesWithoutLock] whether she has chosen that
 * @property {boolean} [isConfirmationRefused] whether the daemon has declined to verify the lock on her word
 * @property {boolean} [wasTakenAnyway] whether the unverified lock comes from her Take over anyway
 *
 * @typedef {object} LockView
 * @property {"editing" | "waiting" | "locked" | "lost" | "outdated" | "offline"} state
 * @property {string} text
 * @property {[verb: string, label: string][]} [choices]
 * @property {boolean} [isUrgent] whether she must see it wherever she is in the page
 * @property {boolean} [allowsTyping] in a state other than `editing`
 * @property {boolean} [isBrief] whether it usually ends before she could read it
 */

const sliceSelectors = createSelectors((state) => state);

/** @type {(offer: Offer) => [verb: string, label: string]} */
const choiceOf = (offer) => [offer, {
  edit: t("Edit"), ask: t("Ask"), wait: t("Wait"), unwait: t("Stop waiting"), take: t("Take over"),
  takeAnyway: t("Take over anyway"), withdraw: t("Withdraw"), give: t("Give"), decline: t("Decline"),
}[offer]];

/**
 * @param {NewsroomState} state
 * @param {string} article
 * @returns {{state: "free" | "mine" | "locked" | "offline", text: string}}
 */
export function holderView(state, article) {
  const { code, holder, label } = articleStatus(state, article);
  const text = holder ? label : "";
  if (code === "unknown" || currentOutage(state)) return { state: "offline", text };
  if (!holder) return { state: "free", text };
  return { state: holder.self ? "mine" : "locked", text };
}

/** @param {Handover} handover */
export function handoverText({ from, state, note }) {
  const values = { ...named(from), editor: from.editor, device: from.device, note };
  /** @type {Record<string, string>} */
  const results = {
    saved: from.self ? t("You saved it.") : t("{name} saved it.", values),
    unchanged: from.self ? t("You had nothing to save.") : t("{name} had nothing to save.", values),
    unsaved: t("Unsaved changes by {editor} remain on {device}.", values),
    possiblyUnsaved: t("Unsaved changes by {editor} may remain on {device}.", values),
  };
  if (note) return joinSentences(t("{name} left a note: “{note}”", values), results[state]);
  return results[state] ?? t("It is unknown whether {name} had unsaved changes.", values);
}

/** @param {unknown} thrown */
export function loadFailureText(thrown) {
  const error = messageOf(thrown);
  return error ? asSentence(t("The text could not be loaded: {error}", { error })) : t("The text could not be loaded.");
}

/** @param {boolean} maySaveNow */
export const blockedSaveText = (maySaveNow) =>
  (maySaveNow ? t("Your text was not sent. Save it again.") : t("Your text was not sent."));

/** The bar explains these by the lock's state. The daemon's sentence could advise a button that the bar lacks. */
const refusalsOfLock = ["heldByOther", "unsaved", "cutOff"];

/**
 * What the bar adds to the lock's state about a request that was not carried out.
 * @param {Answer} answer
 */
export function refusalRemark({ isDone, refusal, lock, next, editorText, text }) {
  if (isDone) return undefined;
  const claimant = lock?.state === "pending" && !lock.holder.self ? lock.holder : undefined;
  const successor = refusal === "keptForOther" ? /** @type {Holder} */ (next) : claimant;
  if (successor) return t("{name} is about to get this article.", named(successor));
  return refusalsOfLock.includes(String(refusal)) ? undefined : editorText ?? asSentence(translatedCause(text));
}

/** @param {LockPhase} phase */
const needsTextAfterClaim = (phase) => phase === "awaitsGrant" || phase === "awaitsChoice";

/**
 * A list says only once that the user is offline, but a bar stands alone.
 * @type {(state: NewsroomState, lock: Lock) => string}
 */
function doubtText(state, lock) {
  const isOffline = currentOutage(state)?.code === "cutOff" && articleStatus(state, lock.article).code === "unreachable";
  return joinSentences(isOffline && t("You are offline."), absenceText(state, lock));
}

const copyAdvice = () => t("Your text is still below: copy what you want to keep.");

/**
 * @param {NewsroomState} state
 * @param {string} article
 * @param {LockProgress} progress
 * @returns {LockView}
 */
export function lockView(state, article, progress) {
  const outage = currentOutage(state);
  if (outage && state.connection.status !== "live") {
    return unconfirmedView({ state: "offline", text: outage.label, isBrief: !state.connection.cause }, progress);
  }
  const lock = findEntity(state.locks, article);
  const status = articleStatus(state, article);
  const isColleagues = lock !== undefined && status.holder?.self === false;
  const absence = isColleagues && doubtText(state, lock);
  if (outage?.code === "removed") {
    const { hasOwnText } = progress;
    return { state: "offline", text: joinSentences(absence, outage.label, hasOwnText && copyAdvice()), isUrgent: hasOwnText };
  }
  const editing = findEntity(state.editing, article)?.status;
  const claiming = () => unconfirmedView({ state: "waiting", text: t("Claiming the article…"), isBrief: true }, progress);
  if (progress.phase === "loading") return { state: "waiting", text: t("Loading the text…") };
  if (isColleagues && status.offers.includes("withdraw")) {
    const [text, choices] = [joinSentences(absence, status.detail), status.offers.map(choiceOf)];
    return unconfirmedView({ state: "waiting", text, choices }, { mayTypeOn: progress.mayTypeOn });
  }
  if (editing === "refused" || editing === "lost") return lockedView(state, article, progress, editing === "lost");
  if (editing === "yielding") {
    return { state: "waiting", text: t("This article is passing to a colleague…"), isUrgent: progress.hasOwnText };
  }
  if (progress.phase === "claiming" || editing !== "held" && editing !== "stale") return claiming();
  if (needsTextAfterClaim(progress.phase) || editing === "stale") return outdatedView(progress);
  if (lock?.state === "unverified") {
    return unconfirmedView({ state: "offline", text: unverifiedText(progress), choices: [editAnyway()] }, progress);
  }
  if (!sliceSelectors.isMine(state, article)) return claiming();
  return editingView(status, progress);
}

/** @param {LockProgress} progress */
function unverifiedText({ wasTakenAnyway, mayWaiveLock, isConfirmationRefused }) {
  if (wasTakenAnyway) {
    const outlook = !mayWaiveLock && t("You can save when Byline has connected to your colleagues.");
    return joinSentences(t("You have taken this article, but Byline cannot confirm that."), outlook);
  }
  const advice = isConfirmationRefused && t("It must connect to your colleagues first.");
  return joinSentences(t("Byline cannot check whether a colleague holds this article."), advice);
}

/** @type {(progress: LockProgress) => LockView} */
function outdatedView({ phase, hasNewerSave, hasOwnText, risksText, mayKeepText, isConfirmingLoad }) {
  if (isConfirmingLoad) {
    return {
      state: "outdated", isUrgent: true, choices: [["loadNow", t("Replace my text")], ["cancel", t("Cancel")]],
      text: t("Replace your text with the current version? Your unsaved changes will be lost, unless you copy them first."),
    };
  }
  const news = needsTextAfterClaim(phase) ? t("The article is yours now.") : newerSaveText(hasNewerSave);
  const advice = mayKeepText
    ? t("You can keep your text, but you can save it only if nobody has saved a newer version.") : copyAdvice();
  /** @type {[string, string][]} */
  const choices = [["load", t("Load the current version")]];
  if (mayKeepText) choices.push(["keep", t("Keep my text")]);
  const needsAdvice = hasOwnText || Boolean(risksText);
  return { state: "outdated", text: joinSentences(news, needsAdvice && advice), choices, isUrgent: needsAdvice };
}

/** @type {() => [string, string]} */
const editAnyway = () => ["confirm", t("Edit anyway")];

/**
 * Adds what she can do while Byline neither confirms nor refuses the lock.
 * @type {(view: LockView, progress: Partial<LockProgress>) => LockView}
 */
function unconfirmedView(view, { mayTypeOn, mayWaiveLock, savesWithoutLock }) {
  if (savesWithoutLock) {
    return { state: "editing", text: t("You are editing without a lock. A colleague may be editing this article too.") };
  }
  const offer = mayWaiveLock ? { ...view, choices: [editAnyway()] } : view;
  if (!mayTypeOn) return offer;
  const advice = mayWaiveLock
    ? t("You can keep typing. To save without a lock, choose Edit anyway.") : t("You can keep typing, but not save yet.");
  return { ...offer, text: joinSentences(view.text, advice), allowsTyping: true, isUrgent: true };
}

/** @type {(status: ArticleStatus, progress: LockProgress) => LockView} */
function editingView({ detail, offers }, { needsSubmission }) {
  if (!offers.includes("give")) return { state: "editing", text: "" };
  const advice = needsSubmission && t("Save your changes before you hand it over.");
  return { state: "editing", text: joinSentences(detail, advice), choices: offers.map(choiceOf), isUrgent: true };
}

/** @param {NewsroomEvent | undefined} event */
function lossText(event) {
  if (event?.by && event.reason === "takenOver") return t("{name} took this article over.", named(event.by));
  if (event?.by && event.reason === "tie") return t("{name} opened this article at the same time.", named(event.by));
  if (event?.reason === "unanswered") return t("You did not answer a request, so this article passed to a colleague.");
  return t("You no longer hold this article.");
}

/** @type {(lock: Lock, isLost: boolean) => string} */
function holdingText(lock, isLost) {
  const holder = named(lock.holder);
  if (!hasUnsavedChanges(lock)) {
    return isLost ? t("{name} is editing it.", holder) : t("{name} is editing this article.", holder);
  }
  return isLost
    ? t("{name} is editing it, with unsaved changes.", holder)
    : t("{name} is editing this article, with unsaved changes.", holder);
}

/** @type {(state: NewsroomState, article: string, progress: LockProgress, isLost: boolean) => LockView} */
function lockedView(state, article, { phase, hasOwnText, loss }, isLost) {
  const lock = findEntity(state.locks, article);
  const { holder, detail, offers } = articleStatus(state, article);
  /** @type {(news: string, ...choices: [string, string][]) => LockView} */
  const view = (news, ...choices) => ({
    state: isLost ? "lost" : "locked", choices, isUrgent: isLost,
    text: joinSentences(isLost && lossText(loss), news, hasOwnText && copyAdvice()),
  });
  if (!lock || !holder) return view(t("Nobody is editing it now."), choiceOf("edit"));
  if (lock.holder.self) {
    // She has got it on the board or in another window, so the loss is no longer news.
    const text = joinSentences(
      isLost ? t("You hold this article again.") : t("The article is yours now."),
      hasUnsavedChanges(lock) && t("You have it open elsewhere."), hasOwnText && copyAdvice());
    return { ...view("", ["edit", t("Edit here")]), text };
  }
  const absence = doubtText(state, lock);
  if (phase === "confirmsTake") {
    const question = t(
      "Take this article from {name}? Changes that are not saved in time stay on their screen.", named(lock.holder));
    return view(joinSentences(absence, question), ["takeNow", t("Take over")], ["cancel", t("Cancel")]);
  }
  if (phase === "confirmsTakeAnyway") {
    const question = t("Take this article anyway? If you both edit it, there will be a conflict.");
    const risk = mayBeUnsaved(lock) && t("Unsaved changes would stay on that machine.");
    const warning = joinSentences(absence, risk, question);
    return view(warning, ["takeAnywayNow", t("Take over anyway")], ["cancel", t("Cancel")]);
  }
  return view(joinSentences(absence || holdingText(lock, isLost), detail), ...offers.map(choiceOf));
}
