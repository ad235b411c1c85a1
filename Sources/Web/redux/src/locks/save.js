// A save: check this tab's claim and revision, run the app's callback, record the new revision.

import { Waiters } from "../support/async.js";
import { causeOf, messageOf, notDone } from "../support/errors.js";
import { revisionName } from "./form-base.js";
import { noLock } from "./permits.js";

/** @import { ExplainedAnswer as Answer, Lock, Permit, SaveCallback } from "../../byline-redux.js" */
/** @import { Article } from "./article.js" */
/** @import { SaveReport } from "./form-base.js" */

/** Milliseconds after which a callback no longer delays later saves or the release. */
const callbackTimeout = 60_000;

/**
 * @param {Article} article
 * @param {SaveCallback} callback
 * @param {{edits: number, generation: number}} text its count of changes, and its generation, when the app asked for the save
 * @returns {Promise<Answer>}
 */
export async function saveArticle(article, callback, { edits, generation }) {
  article.checkBase();
  const check = article.permits.savesWithoutLock
    ? null : await checkSave(article).catch((error) => notDone("failed", causeOf(error)));
  if (check && !(check.isDone && check.lock)) return check;
  if (generation !== article.base.generation) return reloadedDuringSave(article.label);
  const claim = check?.lock?.claim ?? article.claim;
  const { session } = article;
  const base = article.base.revision;
  const permit = article.permits.issue(check?.lock ?? noLock, true);
  const result = await runSaveCallback(article.label, callback, permit, (revision) => {
    const report = article.noteSave({ revision, base, claim, session }, edits, generation);
    article.reconcile();
    return { report };
  });
  if ("isDone" in result) return result;
  const { report } = result;
  const warning = check ? await recordingWarning(article, report) ?? check.warning : "it was saved without a lock";
  return {
    isDone: true, outcome: "saved", text: `${article.label} is saved`, revision: report.revision ?? null,
    ...(warning ? { warning } : {}),
  };
}

/**
 * Resolves with the result of `onSaved`, or with the answer for a failure.
 * @template Result
 * @param {string} label
 * @param {SaveCallback} callback
 * @param {Permit} permit
 * @param {(revision: string | undefined) => Result} onSaved also called for a callback that ends after the timeout
 * @returns {Promise<Answer | Result>}
 */
export function runSaveCallback(label, callback, permit, onSaved) {
  const controller = new AbortController();
  /** @type {Waiters<Answer | Result>} */
  const caller = new Waiters();
  const finished = caller.add(callbackTimeout, () => {
    controller.abort();
    return notDone("failed", `saving ${label} takes more than a minute; check whether the CMS has your text`);
  });
  (async () => callback({ ...permit, signal: controller.signal }))().then(
    (value) => caller.resolve(onSaved(revisionName(value))),
    (error) => {
      const text = [`${label} was not saved`, messageOf(error)].filter(Boolean).join(": ");
      caller.resolve({ ...notDone("failed", text), error });
    });
  return finished;
}

/**
 * Waits until the daemon has recorded a save.
 * @param {Article} article
 * @param {SaveReport} report
 */
async function recordingWarning(article, report) {
  const isRecorded = await article.settle() || !article.base.unrecorded.includes(report);
  const failure = isRecorded ? report.failure : article.cause;
  return failure ? `colleagues do not know of this save: ${failure}` : article.loss;
}

/**
 * @param {Article} article
 * @returns {Promise<Answer>} `isDone` permits the save
 */
async function checkSave(article) {
  for (let verify = false; ; verify = true) {
    const isSettled = await article.settle({ verify });
    if (!article.session) {
      return article.loss ? notDone("stale", article.loss) : notOpen(article.label, article.permits.colleaguesLock);
    }
    if (!isSettled) return notDone("failed", article.cause);
    const { claim, base } = article;
    const { revision } = base;
    const answer = await article.ask("check", { claim, revision });
    if (revision !== base.revision) return reloadedDuringSave(article.label);
    base.applyCheck(answer);
    article.checkBase();
    if (article.loss) return notDone("stale", article.loss);
    if (base.staleness) return { ...answer, ...notDone("staleCopy", base.staleness) };
    // The form may include the recorded revision, which only the server can tell.
    if (answer.outcome === "staleCopy" && base.isServerChecked) return article.ask("check", { claim });
    // The claim may have got a new id, or have ended. The daemon knows which.
    if (verify || answer.outcome !== "stale" && answer.outcome !== "free") return answer;
  }
}

/** @type {(id: string, title: string | undefined) => string} */
export const articleLabel = (id, title) => (title ? `“${title}”` : id);

/** @param {string} label */
const reloadedDuringSave = (label) => notDone("failed", `${label} was reloaded during the save; save again`);

/**
 * @param {string} label
 * @param {Lock} [lock] a colleague's, whose holder may be offline
 */
export function notOpen(label, lock) {
  if (!lock) return notDone("notOpen", `this tab does not have ${label} open; start editing it before you save`);
  const fact = `${lock.holder.editor} ${lock.state === "held" ? "holds" : "last had"} ${label}`;
  return { ...notDone("notOpen", `${fact}; keep a copy of your text, and wait for the article or take it over`), lock };
}
