// The state of an open article's text, and its transitions. They are pure, and every text in them is a JSON value.
//
// A load creates the state. Typing changes `mine`. A save first sets `sent`, and its answer then moves `base`. If the
// answer never comes, `sent` stays until a load shows whether the CMS has it.

import { isEqualJSON, mergeVersions } from "./merge.js";

/** @import { MergeRule } from "./merge.js" */

/**
 * @typedef {{text: unknown, revision: string}} StoredText what the CMS has
 *
 * @typedef {object} Texts The part of the state that a draft keeps.
 * @property {StoredText & {normalized?: unknown}} base If the server has changed a saved text, `text` is what the form
 *   had, and `normalized` is what the CMS made of it.
 * @property {unknown} mine what the form shows
 * @property {unknown} [sent] the form's text in a save whose result is unknown
 *
 * @typedef {object} TextFacts
 * @property {boolean} isUnsaved
 * @property {boolean} [isInDoubt] whether a save has begun since the CMS last answered a save or a load
 * @property {StoredText} [offered] a newer text that a background load has found, and has not applied
 * @property {{restoredAt?: number, isMerged?: boolean}} [review] why the user must look at `mine` before it is saved
 *
 * @typedef {Texts & TextFacts} TextState
 */

/** @type {(state: Omit<TextState, "isUnsaved">) => TextState} */
function completed(state) {
  const isUnsaved = state.sent !== undefined || !isEqualJSON(state.mine, state.base.text);
  return { ...state, isUnsaved, review: isUnsaved ? state.review : undefined };
}

/** @type {(...texts: unknown[]) => unknown[]} */
const definedTexts = (...texts) => texts.filter((text) => text !== undefined);

/** @type {(texts: Texts, theirs: unknown, rule?: MergeRule) => {text: unknown, conflicts: string[]}} */
function mergeInto({ base, mine, sent }, theirs, rule) {
  const bases = definedTexts(base.text, sent);
  return mergeVersions({ mine, theirs, bases, normalized: definedTexts(base.normalized) }, rule);
}

/** @type {(texts: Texts) => StoredText} */
export const storedText = ({ base: { text, normalized = text, revision } }) => ({ text: normalized, revision });

/** @type {(stored: StoredText) => TextState} */
export const unchangedState = (stored) => completed({ base: stored, mine: stored.text });

/** @type {(state: TextState, mine: unknown) => TextState} */
export const afterTyping = (state, mine) => completed({ ...state, mine, review: undefined });

/** @type {(state: TextState) => TextState} */
export const afterRevert = (state) => ({ ...unchangedState(storedText(state)), isInDoubt: state.isInDoubt });

/**
 * The text that a save transmits. It includes the server's own changes, which the form may not show yet.
 * @type {(state: Texts & Pick<TextState, "offered">, rule?: MergeRule) => unknown}
 */
export const outgoingText = (state, rule) => mergeInto(state, (state.offered ?? storedText(state)).text, rule).text;

/** @type {(state: TextState, sent: unknown) => TextState} */
export const afterSending = (state, sent) => completed({ ...state, sent, isInDoubt: true, offered: undefined });

/**
 * The CMS has stored the form's text `saved`, perhaps with changes of its own. The form stays as it is.
 * @type {(state: Texts & Pick<TextState, "review">, saved: unknown, stored: StoredText) => TextState}
 */
export function afterStoring({ mine, review }, saved, { text, revision }) {
  const normalized = isEqualJSON(text, saved) ? undefined : text;
  return completed({ base: { text: saved, revision, normalized }, mine, review });
}

/**
 * Puts the server's own changes into the form. `mine` wins every conflict, because nobody else has written anything.
 * @type {(state: TextState, rule?: MergeRule) => TextState}
 */
export function showingNormalized(state, rule) {
  if (state.base.normalized === undefined) return state;
  const base = storedText(state);
  return completed({ ...state, base, mine: mergeInto(state, base.text, rule).text });
}

/**
 * Recognizes a loaded text as the form's own, and leaves the form as it is.
 * @type {(state: Texts & Pick<TextState, "review">, theirs: StoredText, rule?: MergeRule) => TextState | undefined}
 */
export function recognizedAsOwn(state, theirs, rule) {
  const { base, sent } = state;
  const { text: baseText = theirs.text } = base;
  if (theirs.revision === base.revision) return afterStoring(state, baseText, theirs);
  const hasArrived = sent !== undefined && isEqualJSON(theirs.text, outgoingText({ base, mine: sent }, rule));
  return hasArrived ? afterStoring(state, sent, theirs) : undefined;
}

/**
 * Merges a text of the CMS with `mine`. Every load and every restored draft passes through here.
 * @param {Texts & Pick<TextState, "review">} state Without a `base.text`, it fits only its own revision.
 * @param {StoredText} theirs
 * @param {MergeRule} [rule]
 * @returns {{state: TextState, conflicts: string[], isForeign: boolean}} After a conflict, the state has only `theirs`.
 *   `isForeign` says whether that has somebody else's changes.
 */
export function rebase(state, theirs, rule) {
  const own = recognizedAsOwn(state, theirs, rule);
  if (own) return { state: showingNormalized(own, rule), conflicts: [], isForeign: false };
  const { base, mine, sent } = state;
  const isForeign = ![base.text, base.normalized, sent, mine].some((text) => isEqualJSON(text, theirs.text));
  const { text, conflicts } = base.text === undefined && isForeign
    ? { text: mine, conflicts: [""] } : mergeInto(state, theirs.text, rule);
  if (conflicts.length > 0) return { state: unchangedState(theirs), conflicts, isForeign };
  const review = isForeign ? { ...state.review, isMerged: true } : state.review;
  return { state: completed({ base: theirs, mine: text, review }), conflicts, isForeign };
}
