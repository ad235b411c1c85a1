// What the bar of a form says in addition to the state of its lock, and which events end each such notice.

/** @import { NewsroomEvent } from "../../byline-redux.js" */
/** @import { LockState } from "./lock-state.js" */

/**
 * @typedef {object} LockNotices
 * @property {string} [remark] why the last request or load has failed, or a hand-over that the user has seen
 * @property {string} [answer] the holder's answer to the user's request
 * @property {string} [handover] what became of the last holder's changes
 * @property {NewsroomEvent} [loss] the daemon's report of how the lock was lost
 * @property {boolean} [loadQuestion] the bar asks before it replaces the user's text
 * @property {boolean} [blockedSave] a submission of the form was not sent
 * @property {boolean} [refusedConfirmation] the lock has stayed unverified after Edit anyway
 * @property {boolean} [takenAnyway] the unverified lock comes from Take over anyway
 */

const noticeEndings = /** @type {const} */ ({
  remark: ["pressed", "claimAnswered", "saveBegan", "asked", "lost", "released"],
  answer: ["pressed", "lockObtained", "released"],
  handover: ["pressedUnrelatedToLoad", "claimAnswered", "typed", "saveBegan", "lost", "released"],
  loss: ["claimBegan"],
  loadQuestion: ["pressed", "noLongerOutdated"],
  blockedSave: ["submitted", "savedOtherwise", "loaded"],
  refusedConfirmation: ["confirmationAnswered", "noLongerUnverified"],
  takenAnyway: ["claimAnswered", "noLongerUnverified"],
});

/** @typedef {(typeof noticeEndings)[keyof LockNotices][number]} NoticeEvent */

/**
 * @param {LockState} state
 * @param {(NoticeEvent | false)[]} events false stands for one that has not happened
 * @returns {LockState}
 */
export function endNotices(state, ...events) {
  const isEnded = (/** @type {string} */ name) =>
    noticeEndings[/** @type {keyof LockNotices} */ (name)].some((event) => events.includes(event));
  return { ...state, notices: Object.fromEntries(Object.entries(state.notices).filter(([name]) => !isEnded(name))) };
}

/**
 * @param {LockState} state
 * @param {LockNotices} notices an empty or false one leaves the present notice as it is
 * @returns {LockState}
 */
export function addNotices(state, notices) {
  const added = Object.entries(notices).filter(([, notice]) => notice);
  return { ...state, notices: { ...state.notices, ...Object.fromEntries(added) } };
}
