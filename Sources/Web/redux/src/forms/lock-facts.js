// What the lock's reducer may know besides its own state: plain values, read from the form and the client.

/** @import { NewsroomState, Revision } from "../../byline-redux.js" */
/** @import { Article } from "../locks/article.js" */
/** @import { ElementParts } from "./lock-control.js" */

/**
 * What a LockControl needs from a <byline-lock> or from `byline.open`.
 * @typedef {object} LockedForm
 * @property {() => FormStart} initial is read once, before the first claim
 * @property {() => FormFacts} facts
 * @property {(article: string, signal: AbortSignal) => Revision | void | Promise<Revision | void>} load puts the
 *   current text into the form, and returns its revision
 *
 * @typedef {object} FormStart
 * @property {string} [title]
 * @property {string} [revision] of the text that the form has already
 * @property {boolean} [hasInput] whether the user has already typed into that text
 *
 * @typedef {object} FormFacts
 * @property {boolean} canLoad otherwise, only a new page brings a newer text
 * @property {boolean} mergesLoads whether a load keeps the user's changes, and reports its own failure
 * @property {boolean} savesBySubmission whether its changes cannot be saved before a hand-over without the user
 * @property {boolean} [isUnsaved] given only by a form that knows it exactly
 */

/**
 * @typedef {object} LockFacts
 * @property {string} article
 * @property {NewsroomState} newsroom
 * @property {FormFacts} form
 * @property {ReturnType<typeof articleFacts> | undefined} open undefined unless this tab has started the article
 * @property {boolean} hasTurn whether the tab's place in the queue has led to the lock
 * @property {boolean} serverChecksBase
 */

/** @param {Article} article */
function articleFacts({ isOpen, lock, wasGivenUp, base, changes, permits }) {
  const { revision, staleness, hasNewerSave, mayKeepText, awaitsText, isKept } = base;
  const { state, mayBeUnsaved, isYielding } = changes;
  const { isUnavailable, mayWaiveLock, savesWithoutLock } = permits;
  return {
    isOpen, lock, wasGivenUp,
    base: { revision, staleness, hasNewerSave, mayKeepText, awaitsText, isKept },
    changes: { state, mayBeUnsaved, isYielding },
    permits: { isUnavailable, mayWaiveLock, savesWithoutLock },
  };
}

/** @type {(article: string, form: LockedForm, parts: ElementParts) => LockFacts} */
export function readLockFacts(article, form, { editor, store }) {
  const open = editor.find(article);
  return {
    article, newsroom: store.state, form: form.facts(), open: open && articleFacts(open),
    hasTurn: editor.line.turnOf(article) !== undefined, serverChecksBase: editor.serverChecksBase,
  };
}
