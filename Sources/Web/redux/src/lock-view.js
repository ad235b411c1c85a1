// What the custom elements say and offer, as a function of the state.

import { translatedCause } from "./errors.js";
import { t } from "./language.js";
import { findEntity, memberKey } from "./reducer.js";
import { createSelectors, isActive, mayBeUnsaved } from "./selectors.js";

/** @import { Handover, Holder, Lock, NewsroomEvent, NewsroomState } from "../byline-redux.js" */

/**
 * What only the element knows.
 * @typedef {object} LockProgress
 * @property {"take" | "takeAnyway" | "busy" | "load" | "loading" | null} step the first two ask for confirmation, and
 *   `load` for a press
 * @property {boolean} hasOwnText whether the form may have text that is saved nowhere
 * @property {NewsroomEvent | null} loss the daemon's report of it
 * @property {boolean} [hasNewerSave] whether a later save is known, and not only possible
 * @property {boolean} [mayKeepText] whether she may continue with her text, and leave its check to the server
 * @property {boolean} [isConfirmingLoad] whether she is asked before her text is replaced
 * @property {boolean} [needsSubmission] whether it has changes that no yield can save
 * @property {boolean} [mayTypeOn] whether she may type while the lock is not confirmed
 * @property {boolean} [mayWaiveLock] whether she may choose to go on without a lock
 * @property {boolean} [savesWithoutLock] whether she has chosen that
 * @property {boolean} [isConfirmationRefused] whether the daemon has declined to verify the lock on her word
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

/** @param {Holder} holder */
export const named = ({ editor, agent }) =>
  ({ name: agent ? t("{name}'s agent {agent}", { name: editor, agent }) : editor });

/** @param {string} text */
export const asSentence = (text) =>
  `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.?…]$/.test(text) ? "" : "."}`.replace(/\p{Bidi_Control}/gu, "");

/** @param {unknown[]} sentences */
const joinSentences = (...sentences) => sentences.filter(Boolean).join(" ");

/** @param {Lock} lock */
const hasUnsavedChanges = ({ changes }) => changes?.state === "unsaved";

/** @param {NewsroomState} state */
const isRemoved = ({ daemon }) => Boolean(daemon?.warningDetails?.some(({ code }) => code === "excluded"));

/**
 * In a minority under the policy `quorum`, only `connectivity` says so.
 * @param {NewsroomState} state
 */
const isCutOff = ({ daemon }) => Boolean(daemon?.cutOff) || daemon?.connectivity === "cutOff";

/**
 * What is known about the colleague who has an active lock.
 * @type {(state: NewsroomState, lock: Lock) => "editing" | "gone" | "offline" | "unreachable" | "unconfirmed"}
 */
function holderCondition({ members }, lock) {
  const presence = findEntity(members, lock.holder.member)?.state;
  if (lock.state === "unverified") return presence === "here" ? "unconfirmed" : "unreachable";
  if (lock.state === "orphaned") return "offline";
  return presence === "gone" ? "gone" : "editing";
}

/**
 * Says why a colleague is not known to be editing; null if she is.
 * @type {(state: NewsroomState, lock: Lock) => string | null}
 */
function absenceText(state, lock) {
  const holder = named(lock.holder);
  switch (holderCondition(state, lock)) {
    case "editing": return null;
    case "gone": return t("{name} is gone.", holder);
    case "unreachable": return t("{name} cannot be reached, and may still be editing.", holder);
    case "unconfirmed": return t("{name}'s lock is not confirmed.", holder);
    case "offline": return hasUnsavedChanges(lock)
      ? t("{name} is offline, and has unsaved changes.", holder)
      : t("{name} is offline, and may have unsaved changes.", holder);
  }
}

/**
 * @param {NewsroomState} state
 * @param {string} article
 * @returns {{state: "free" | "mine" | "locked" | "offline", text: string}}
 */
export function holderView(state, article) {
  const lock = findEntity(state.locks, article);
  const isLive = state.connection.status === "live";
  const isCurrent = isLive && !isCutOff(state) && !isRemoved(state);
  if (!lock || !isActive(lock)) return { state: isCurrent ? "free" : "offline", text: "" };
  const holder = named(lock.holder);
  const isUnsaved = hasUnsavedChanges(lock);
  const absence = isLive && !lock.holder.self && absenceText(state, lock);
  // A label has no period.
  if (absence) return { state: isCurrent ? "locked" : "offline", text: absence.replace(/\.$/, "") };
  if (!isCurrent || lock.state === "unverified") {
    return { state: "offline", text: lock.holder.self ? t("Last seen with you") : t("Last seen with {name}", holder) };
  }
  if (lock.holder.self) {
    return { state: "mine", text: isUnsaved ? t("You are editing, with unsaved changes") : t("You are editing") };
  }
  const text = isUnsaved ? t("{name} is editing, with unsaved changes", holder) : t("{name} is editing", holder);
  return { state: "locked", text };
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

/** @type {(state: NewsroomState, article: string) => NewsroomEvent | undefined} */
export const openRequest = ({ questions }, article) =>
  Object.values(questions.entities).find((question) => question.article === article);

const copyAdvice = () => t("Your text is still below: copy what you want to keep.");

/**
 * @param {NewsroomState} state
 * @param {string} article
 * @param {LockProgress} progress
 * @returns {LockView}
 */
export function lockView(state, article, progress) {
  const { status, cause } = state.connection;
  if (status !== "live") {
    const text = cause ? asSentence(translatedCause(cause)) : t("Connecting to Byline…");
    return unconfirmedView({ state: "offline", text, isBrief: !cause }, progress);
  }
  const lock = findEntity(state.locks, article);
  const colleagues = lock && !lock.holder.self && isActive(lock) ? lock : null;
  if (isRemoved(state)) return removedView(colleagues && absenceText(state, colleagues), progress);
  const editing = findEntity(state.editing, article)?.status;
  const claiming = () => unconfirmedView({ state: "waiting", text: t("Claiming the article…"), isBrief: true }, progress);
  if (progress.step === "loading") return { state: "waiting", text: t("Loading the text…") };
  const hasPendingClaim = state.self && findEntity(state.pending, memberKey(article, state.self));
  if (colleagues && hasPendingClaim && isCutOff(state)) return pendingView(state, colleagues, progress);
  if (editing === "refused" || editing === "lost") return lockedView(state, article, progress, editing === "lost");
  if (editing === "yielding") {
    return { state: "waiting", text: t("This article is passing to a colleague…"), isUrgent: progress.hasOwnText };
  }
  if (progress.step === "busy" || editing !== "held" && editing !== "stale") return claiming();
  if (progress.step === "load" || editing === "stale") return outdatedView(progress);
  if (lock?.state === "unverified") {
    const advice = progress.isConfirmationRefused && t("It must reach your colleagues first.");
    const text = joinSentences(t("Byline cannot check whether a colleague has this article."), advice);
    return unconfirmedView({ state: "offline", text, choices: [editAnyway()] }, progress);
  }
  if (!sliceSelectors.isMine(state, article)) return claiming();
  return editingView(openRequest(state, article), progress);
}

/** @type {(absence: string | null, progress: LockProgress) => LockView} */
function removedView(absence, { hasOwnText }) {
  const removal = t("This machine is no longer in the newsroom. Ask for a new invitation.");
  return { state: "offline", text: joinSentences(absence, removal, hasOwnText && copyAdvice()), isUrgent: hasOwnText };
}

/**
 * In a minority, opening a colleague's article can also leave a claim pending. The lock does not say which kind it is.
 * @type {(state: NewsroomState, lock: Lock, progress: LockProgress) => LockView}
 */
function pendingView(state, lock, { mayTypeOn }) {
  const outlook = t(
    "Your claim waits for a majority of the newsroom. A take-over then gives {name} no time to save.", named(lock.holder));
  const text = joinSentences(absenceText(state, lock), outlook);
  return unconfirmedView({ state: "waiting", text, choices: [["withdraw", t("Withdraw")]] }, { mayTypeOn });
}

/** @type {(progress: LockProgress) => LockView} */
function outdatedView({ step, hasNewerSave, hasOwnText, mayKeepText, isConfirmingLoad }) {
  if (isConfirmingLoad) {
    return {
      state: "outdated", isUrgent: true, choices: [["loadNow", t("Replace my text")], ["cancel", t("Cancel")]],
      text: t("Replace your text with the current one? Your unsaved changes will be lost, unless you copy them first."),
    };
  }
  const cause = hasNewerSave ? t("A newer text has been saved.") : t("A newer text may have been saved.");
  const news = step === "load" ? t("The article is yours now.") : cause;
  const advice = mayKeepText
    ? t("You can keep your text, but you can save it only if nobody has saved a newer one.") : copyAdvice();
  /** @type {[string, string][]} */
  const choices = [["load", t("Load the current text")]];
  if (mayKeepText) choices.push(["keep", t("Keep my text")]);
  return { state: "outdated", text: joinSentences(news, hasOwnText && advice), choices, isUrgent: hasOwnText };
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

/** @type {(request: NewsroomEvent | undefined, progress: LockProgress) => LockView} */
function editingView(request, { needsSubmission }) {
  if (!request?.by) return { state: "editing", text: "" };
  const values = { ...named(request.by), message: request.message };
  const question = request.message
    ? t("{name} asks for this article: “{message}”", values) : t("{name} asks for this article.", values);
  const outlook = request.ifUnanswered !== "kept" && t("If you do not answer, it may pass to them.");
  const advice = needsSubmission && t("Save your changes before you hand it over.");
  return {
    state: "editing", text: joinSentences(question, outlook, advice),
    choices: [["give", t("Give")], ["decline", t("Decline")]], isUrgent: true,
  };
}

/** @param {NewsroomEvent | null} event */
function lossText(event) {
  if (event?.by && event.reason === "takenOver") return t("{name} took this article over.", named(event.by));
  if (event?.by && event.reason === "tie") return t("{name} opened this article at the same time.", named(event.by));
  if (event?.reason === "unanswered") return t("This article passed on, because a request for it was not answered.");
  return t("You no longer have this article.");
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
function lockedView(state, article, { step, hasOwnText, loss }, isLost) {
  const lock = findEntity(state.locks, article);
  /** @type {(news: string, ...choices: [string, string][]) => LockView} */
  const view = (news, ...choices) => ({
    state: isLost ? "lost" : "locked", choices, isUrgent: isLost,
    text: joinSentences(isLost && lossText(loss), news, hasOwnText && copyAdvice()),
  });
  if (!lock || !isActive(lock)) return view(t("Nobody is editing it now."), ["edit", t("Edit")]);
  if (lock.holder.self) {
    // She has got it on the board or in another window, so the loss is no longer news.
    const text = joinSentences(
      isLost ? t("You have this article again.") : t("The article is yours now."),
      hasUnsavedChanges(lock) && t("You have it open elsewhere."), hasOwnText && copyAdvice());
    return { ...view("", ["edit", t("Edit here")]), text };
  }
  const absence = absenceText(state, lock);
  if (step === "take") {
    const question = t(
      "Take this article from {name}? Changes that are not saved in time stay on their screen.", named(lock.holder));
    return view(joinSentences(absence, question), ["takeNow", t("Take over")], ["cancel", t("Cancel")]);
  }
  if (step === "takeAnyway") {
    const question = t("Take this article anyway? If you both edit it, there will be two texts.");
    const risk = mayBeUnsaved(lock) && t("Unsaved changes would stay on that machine.");
    const warning = joinSentences(absence, risk, question);
    return view(warning, ["takeAnywayNow", t("Take over anyway")], ["cancel", t("Cancel")]);
  }
  const waiters = sliceSelectors.waitersOf(state, article);
  const place = waiters.findIndex(({ who }) => who.self);
  const hasAsked = waiters[place]?.asks;
  const condition = holderCondition(state, lock);
  const isPresent = condition === "editing" || condition === "unconfirmed";
  /** @type {[string, string][]} */
  const choices = [
    place < 0 ? ["wait", t("Wait")] : ["unwait", t("Stop waiting")],
    condition === "unreachable" ? ["takeAnyway", t("Take over anyway")] : ["take", t("Take over")],
  ];
  if (isPresent && !state.daemon?.cutOff && !hasAsked) choices.unshift(["ask", t("Ask")]);
  const turn = place === 0 ? t("You are next.") : t("You are number {place} in line.", { place: place + 1 });
  const holding = absence ?? holdingText(lock, isLost);
  return view(joinSentences(holding, hasAsked && t("You have asked for it."), place >= 0 && turn), ...choices);
}
