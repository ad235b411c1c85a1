// The state of one form's lock, and the selectors that combine it with the facts of the moment.

import { findEntity } from "../store/reducer.js";
import { lockView } from "./lock-view.js";

/** @import { LockFacts } from "./lock-facts.js" */
/** @import { LockNotices } from "./lock-notices.js" */

/**
 * - `idle`: nothing is under way, so the store alone says whether the form is editable.
 * - `confirmsTake`, `confirmsTakeAnyway`: the bar asks the user to confirm a take-over.
 * - `claiming`: the daemon has not answered the claim yet.
 * - `awaitsGrant`: the text will be loaded as soon as the claim is granted.
 * - `awaitsChoice`: the text may be outdated, and the user must load the current one or keep it.
 * - `loading`: the form is read-only until its text has arrived.
 * @typedef {"idle" | "confirmsTake" | "confirmsTakeAnyway" | "claiming" | "awaitsGrant" | "awaitsChoice"
 *   | "loading"} LockPhase
 */

/**
 * @typedef {object} LockState
 * @property {LockPhase} phase
 * @property {LockNotices} notices
 * @property {boolean} wasEditable whether the user could change the text that the form has now
 * @property {boolean} isInLine whether the article is claimed when the user's turn comes
 * @property {boolean} awaitsHandover whether the first grant is still to come, and should report a hand-over
 * @property {boolean} retriesAtGrant whether the running load leads to `awaitsGrant` if it fails
 */

/** @type {LockState} */
export const initialLockState = {
  phase: "idle", notices: {}, wasEditable: false, isInLine: false, awaitsHandover: false, retriesAtGrant: false,
};

/** @typedef {(state: LockState, facts: LockFacts) => boolean} LockCondition */

/** @param {LockFacts} facts */
export const storedLock = ({ newsroom, article }) => findEntity(newsroom.locks, article);

/** @param {LockFacts} facts */
export const isOwnLock = (facts) => Boolean(storedLock(facts)?.holder.self);

/** @param {LockFacts} facts */
export const editingStatus = ({ newsroom, article }) => findEntity(newsroom.editing, article)?.status;

/**
 * Whether the form may have text that is saved nowhere.
 * @type {LockCondition}
 */
export const hasOwnText = ({ wasEditable }, { form, open }) =>
  form.isUnsaved ?? (wasEditable && open?.changes.state !== "unchanged");

/**
 * Whether a load may replace changes that are saved nowhere.
 * @type {LockCondition}
 */
export const risksText = ({ wasEditable }, { form, open }) =>
  !form.mergesLoads && wasEditable && (open?.changes.mayBeUnsaved ?? true);

/** @type {LockCondition} */
function mayTypeOn({ phase, wasEditable }, { open }) {
  if (phase !== "idle" || !open?.isOpen || open.base.staleness || open.changes.isYielding) return false;
  // The user's first keys may come before the first claim, and a script cannot focus a locked form.
  const awaitsAnswer = !open.permits.isUnavailable || open.lock?.state === "pending";
  return wasEditable || awaitsAnswer;
}

/** @type {LockCondition} */
export function mayKeepText(state, facts) {
  const { open } = facts;
  if (!open?.lock || !risksText(state, facts)) return false;
  const { handover } = open.lock;
  const hasUnnamedSave = handover?.state === "saved" && !handover.from.self && !handover.revision;
  return open.base.mayKeepText && !hasUnnamedSave;
}

/** @type {LockCondition} */
export function mayLoadWithoutLock(state, facts) {
  const { open, form, serverChecksBase } = facts;
  const needsText = Boolean(open?.isOpen && open.base.awaitsText);
  return needsText && serverChecksBase && form.canLoad && !risksText(state, facts);
}

/** @type {LockCondition} */
export function mayWaiveLock(state, facts) {
  const { open } = facts;
  if (!open?.permits.isUnavailable || state.phase === "loading") return false;
  return open.permits.mayWaiveLock || mayLoadWithoutLock(state, facts);
}

/**
 * What the bar says and offers about the lock, before the notices that are sentences are added.
 * @param {LockState} state
 * @param {LockFacts} facts
 */
export function selectLockView(state, facts) {
  const { phase, notices } = state;
  const { open, form } = facts;
  return lockView(facts.newsroom, facts.article, {
    phase,
    // A new stream repeats an unread loss of an earlier claim.
    loss: open?.wasGivenUp ? undefined : notices.loss,
    hasNewerSave: open?.base.hasNewerSave,
    needsSubmission: form.savesBySubmission && open?.changes.state === "unsaved",
    savesWithoutLock: phase === "idle" && open?.permits.savesWithoutLock,
    hasOwnText: hasOwnText(state, facts),
    risksText: risksText(state, facts),
    mayTypeOn: mayTypeOn(state, facts),
    mayKeepText: mayKeepText(state, facts),
    mayWaiveLock: mayWaiveLock(state, facts),
    isConfirmingLoad: notices.loadQuestion,
    isConfirmationRefused: notices.refusedConfirmation,
    wasTakenAnyway: notices.takenAnyway,
  });
}
