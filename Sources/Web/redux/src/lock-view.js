// What the custom elements say and offer, as a function of the state.

import { findEntity } from "./reducer.js";
import { createSelectors, isActive } from "./selectors.js";

/** @import { Holder, Lock, NewsroomEvent, NewsroomState } from "../byline-redux.js" */

/**
 * What only the element knows.
 * @typedef {object} LockProgress
 * @property {"take" | "busy" | "load" | "loading" | null} step `take` asks for confirmation, and `load` for a press
 * @property {boolean} hasOwnText whether the form may have text that is saved nowhere
 * @property {NewsroomEvent | null} loss the daemon's report of it
 * @property {boolean} [hasNewerSave] whether a later save is known, and not only possible
 * @property {boolean} [needsSubmission] whether it has changes that no yield can save
 *
 * @typedef {object} LockView
 * @property {"editing" | "waiting" | "locked" | "lost" | "outdated" | "offline"} state
 * @property {string} text
 * @property {[verb: string, label: string][]} [choices]
 * @property {boolean} [isUrgent] whether she must see it wherever she is in the page
 */

const sliceSelectors = createSelectors((state) => state);

/**
 * A colleague's text must not reverse the sentence around it.
 * @param {string} text
 */
const withoutDirections = (text) => text.replace(/\p{Bidi_Control}/gu, "");

/** @param {Holder} holder */
const holderName = ({ editor, agent }) => withoutDirections(agent ? `${editor}'s agent ${agent}` : editor);

/** @param {string} text */
export const asSentence = (text) =>
  withoutDirections(`${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.?…]$/.test(text) ? "" : "."}`);

/** @param {Lock} lock */
const unsavedRemark = ({ changes }) => (changes?.state === "unsaved" ? ", with unsaved changes" : "");

/**
 * @param {NewsroomState} state
 * @param {string} article
 * @returns {{state: "free" | "mine" | "locked" | "offline", text: string}}
 */
export function holderView(state, article) {
  const lock = findEntity(state.locks, article);
  const isLive = state.connection.status === "live";
  if (!lock || !isActive(lock)) return { state: isLive ? "free" : "offline", text: "" };
  if (!isLive) return { state: "offline", text: `Last seen with ${lock.holder.self ? "you" : holderName(lock.holder)}` };
  if (lock.holder.self) return { state: "mine", text: `You are editing${unsavedRemark(lock)}` };
  return { state: "locked", text: `${holderName(lock.holder)} is editing${unsavedRemark(lock)}` };
}

/** @type {(state: NewsroomState, article: string) => NewsroomEvent | undefined} */
export const openRequest = ({ questions }, article) =>
  Object.values(questions.entities).find((question) => question.article === article);

const copyAdvice = "Your text is still below: copy what you want to keep.";

/**
 * @param {NewsroomState} state
 * @param {string} article
 * @param {LockProgress} progress
 * @returns {LockView}
 */
export function lockView(state, article, progress) {
  const { status, cause } = state.connection;
  if (status !== "live") return { state: "offline", text: asSentence(cause ?? "Connecting to Byline…") };
  const editing = findEntity(state.editing, article)?.status;
  if (progress.step === "loading") return { state: "waiting", text: "Loading the text…" };
  if (editing === "refused" || editing === "lost") return lockedView(state, article, progress, editing === "lost");
  if (editing === "yielding") return { state: "waiting", text: "This article is passing to a colleague…" };
  if (progress.step === "busy" || editing !== "held" && editing !== "stale") {
    return { state: "waiting", text: "Claiming the article…" };
  }
  if (progress.step === "load" || editing === "stale") {
    const cause = progress.hasNewerSave ? "A newer text has been saved." : "A newer text may have been saved.";
    const news = progress.step === "load" ? "The article is yours now." : cause;
    const text = progress.hasOwnText ? `${news} ${copyAdvice}` : news;
    return { state: "outdated", text, choices: [["load", "Load the current text"]], isUrgent: progress.hasOwnText };
  }
  if (findEntity(state.locks, article)?.state === "unverified") {
    const text = "Byline cannot check whether a colleague has this article.";
    return { state: "offline", text, choices: [["confirm", "Edit anyway"]] };
  }
  if (!sliceSelectors.isMine(state, article)) return { state: "waiting", text: "Claiming the article…" };
  return editingView(openRequest(state, article), progress);
}

/** @type {(request: NewsroomEvent | undefined, progress: LockProgress) => LockView} */
function editingView(request, { needsSubmission }) {
  if (!request?.by) return { state: "editing", text: "" };
  const message = request.message ? `: “${withoutDirections(request.message)}”` : ".";
  const outlook = request.ifUnanswered === "kept" ? "" : " If you do not answer, it may pass to them.";
  const advice = needsSubmission ? " Save your changes before you hand it over." : "";
  return {
    state: "editing", text: `${holderName(request.by)} asks for this article${message}${outlook}${advice}`,
    choices: [["give", "Hand over"], ["decline", "Keep it"]], isUrgent: true,
  };
}

/** @param {NewsroomEvent | null} event */
function lossText(event) {
  if (event?.by && event.reason === "takenOver") return `${holderName(event.by)} took this article over.`;
  if (event?.by && event.reason === "tie") return `${holderName(event.by)} opened this article at the same time.`;
  if (event?.reason === "unanswered") return "This article passed on, because a request for it was not answered.";
  return "You no longer have this article.";
}

/** @type {(state: NewsroomState, article: string, progress: LockProgress, isLost: boolean) => LockView} */
function lockedView(state, article, { step, hasOwnText, loss }, isLost) {
  const lock = findEntity(state.locks, article);
  /** @type {(news: string, ...choices: [string, string][]) => LockView} */
  const view = (news, ...choices) => ({
    state: isLost ? "lost" : "locked", choices, isUrgent: isLost,
    text: [isLost && lossText(loss), news, isLost && hasOwnText && copyAdvice].filter(Boolean).join(" "),
  });
  if (!lock || !isActive(lock)) return view("Nobody is editing it now.", ["edit", "Edit"]);
  if (lock.holder.self) return view("You have it open elsewhere.", ["edit", "Edit here"]);
  const name = holderName(lock.holder);
  if (step === "take") {
    const question = `Take this article from ${name}? Changes that are not saved in time stay on their screen.`;
    return view(question, ["takeNow", "Take over"], ["cancel", "Cancel"]);
  }
  const holding = `${name} is editing ${isLost ? "it" : "this article"}${unsavedRemark(lock)}.`;
  const waiters = sliceSelectors.waitersOf(state, article);
  const place = waiters.findIndex(({ who }) => who.self);
  if (place < 0) return view(holding, ["ask", "Ask"], ["wait", "Wait"], ["take", "Take over"]);
  const turn = place === 0 ? "You are next." : `You are number ${place + 1} in line.`;
  /** @type {[string, string][]} */
  const choices = [["unwait", "Stop waiting"], ["take", "Take over"]];
  if (waiters[place].asks) return view(`${holding} You have asked for it. ${turn}`, ...choices);
  return view(`${holding} ${turn}`, ["ask", "Ask"], ...choices);
}
