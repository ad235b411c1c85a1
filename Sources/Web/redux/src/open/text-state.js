// The state of an open article's text, and its transitions. They are pure, and every text in them is a JSON value.
//
// A load creates the state. Typing changes `mine`. A save first sets `sent`, and its answer then moves `base`. If the
// answer never comes, `sent` stays until a load shows whether the CMS has it.

import { hasFields, isEqualJSON, mapFields, ownField } from "../support/json.js";
import { mergeVersions } from "./merge.js";
import { withServerChanges } from "./server-changes.js";

/** @import { MergeRules } from "./merge.js" */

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
 * @type {(texts: Texts) => unknown}
 */
export const outgoingText = ({ base, mine }) =>
  (base.normalized === undefined ? mine : withServerChanges(base.text, base.normalized, mine));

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
 * Puts the server's own changes into all three texts.
 * @type {(state: Omit<TextState, "isUnsaved">) => TextState}
 */
export function showingNormalized(state) {
  const { base, sent } = state;
  const normalizedSent = sent === undefined ? undefined : outgoingText({ base, mine: sent });
  return completed({ ...state, base: storedText(state), mine: outgoingText(state), sent: normalizedSent });
}

/**
 * Recognizes a loaded text as the form's own, and leaves the form as it is.
 * @type {(state: Texts & Pick<TextState, "review">, theirs: StoredText) => TextState | undefined}
 */
export function recognizedAsOwn(state, theirs) {
  const { base, sent } = state;
  const { text: baseText = theirs.text } = base;
  if (theirs.revision === base.revision) return afterStoring(state, baseText, theirs);
  const hasArrived = sent !== undefined && isEqualJSON(theirs.text, outgoingText({ base, mine: sent }));
  return hasArrived ? afterStoring(state, sent, theirs) : undefined;
}

/**
 * The draft that a conflict leaves. Only the fields that conflict count as its changes, so the others never return twice.
 * @type {(texts: Texts, conflicts: string[]) => Texts}
 */
function conflictingPart({ base, mine, sent }, conflicts) {
  if (conflicts.includes("")) return { base, mine, sent };
  /** @param {unknown} text */
  const withOtherFieldsOfMine = (text) =>
    mapFields([text, mine].filter(hasFields), (name) => ownField(conflicts.includes(name) ? text : mine, name));
  return {
    base: { text: withOtherFieldsOfMine(base.text), revision: base.revision }, mine,
    sent: sent === undefined ? undefined : withOtherFieldsOfMine(sent),
  };
}

/** @type {(texts: Texts, name: string) => boolean} */
const changesField = ({ base, mine, sent = mine }, name) =>
  [mine, sent].some((text) => !isEqualJSON(ownField(text, name), ownField(base.text, name)));

/**
 * Makes one draft of two, unless both change the same field. A field that neither changes has the first one's value.
 * @type {(first: Texts, second: Texts) => Texts | undefined}
 */
export function joinedDrafts(first, second) {
  const [one, other] = [first, second].map(showingNormalized);
  const names = Object.keys(Object.assign({}, other.base.text, other.sent, other.mine)).filter((name) => changesField(other, name));
  if (names.some((name) => changesField(one, name))) return undefined;
  /** @param {(texts: Texts) => unknown} textOf */
  const joined = (textOf) =>
    mapFields([one, other].map(textOf).filter(hasFields), (name) => ownField(textOf(names.includes(name) ? other : one), name));
  return {
    base: { text: joined(({ base }) => base.text), revision: one.base.revision }, mine: joined(({ mine }) => mine),
    sent: (one.sent ?? other.sent) === undefined ? undefined : joined(({ base, sent = base.text }) => sent),
  };
}

/**
 * @typedef {object} Rebased
 * @property {TextState} state It has the CMS's value wherever there is a conflict.
 * @property {string[]} conflicts the top-level fields, or "" for the whole text
 * @property {Texts} [rest] after a conflict, what must become a draft
 * @property {boolean} isForeign whether the CMS's text has somebody else's changes
 */

/**
 * Merges a text of the CMS with `mine`. Every load and every restored draft passes through here.
 * @param {Texts & Pick<TextState, "review">} state Without a `base.text`, it fits only its own revision.
 * @param {StoredText} theirs
 * @param {MergeRules} [rules]
 * @returns {Rebased}
 */
export function rebase(state, theirs, rules = {}) {
  const own = recognizedAsOwn(state, theirs);
  if (own) return { state: showingNormalized(own), conflicts: [], isForeign: false };
  const texts = showingNormalized(state);
  const { base, mine, sent } = texts;
  const bases = sent === undefined ? [base.text] : [base.text, sent];
  // While a save is in doubt, the base's text in a new revision may mean that a colleague has undone that save.
  const isForeign = ![bases.at(-1), mine].some((text) => isEqualJSON(text, theirs.text));
  const { text, conflicts } = base.text === undefined && isForeign
    ? { text: theirs.text, conflicts: [""] } : mergeVersions({ mine, theirs: theirs.text, bases }, rules);
  const review = isForeign ? { ...state.review, isMerged: true } : state.review;
  const rest = conflicts.length > 0 ? conflictingPart(texts, conflicts) : undefined;
  return { state: completed({ base: theirs, mine: text, review }), conflicts, rest, isForeign };
}
