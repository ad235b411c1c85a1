// The steps that report an article's saves and unsaved changes, and ask whether its text is outdated.

import { causeOf, isPermanent, notDone } from "../support/errors.js";

/** @import { Lock } from "../../byline-redux.js" */
/** @import { Article } from "./article.js" */

/**
 * Reports the oldest save that the daemon has not recorded.
 * @param {Article} article
 * @param {() => void} renewClaim
 */
export async function recordSave(article, renewClaim) {
  const report = article.base.unrecorded[0];
  const isCurrent = report.session === article.session;
  try {
    const { revision, base } = report;
    const save = { revision, base, claim: isCurrent ? article.claim : report.claim, session: report.session };
    const isLast = article.base.unrecorded.length === 1;
    const answer = await article.changes.report(isCurrent && isLast ? article.scope : "", ({ changes, sequence }) =>
      article.ask("saved", { ...save, sequence, changes: changes === "unsaved" || !isLast ? "unsaved" : "saved" }));
    if (answer.outcome !== "saved") article.changes.forgetReport();
    if (answer.outcome === "pending" && isCurrent && article.isWanted) throw new Error(answer.text);
    // The claim may have got a new id during the save.
    if (!answer.isDone && isCurrent && article.isWanted && !report.wasRefused) {
      report.wasRefused = true;
      renewClaim();
      return;
    }
    if (answer.outcome !== "saved") article.base.discard(report, answer.text);
  } catch (error) {
    if (!isPermanent(error)) throw error;
    article.base.discard(report, causeOf(error));
  }
  article.base.unrecorded.shift();
}

/**
 * A refusal needs no handling: a claim that is renewed has another scope.
 * @param {Article} article
 */
export async function reportChanges(article) {
  await article.changes.report(article.scope, (report) =>
    article.ask("changes", { ...report, session: article.session })
      .catch((error) => { if (!isPermanent(error)) throw error; }));
}

/**
 * @param {Article} article
 * @param {Lock} lock
 */
export async function compareRevision(article, lock) {
  const { base, claim, session } = article;
  const { revision } = base;
  const ask = (/** @type {string} */ verb, /** @type {object | undefined} */ body) => article.ask(verb, body)
    .catch((error) => (isPermanent(error) ? notDone("failed", causeOf(error)) : Promise.reject(error)));
  const answer = await ask("check", { claim, revision });
  const known = answer.outcome === "staleCopy" && (await ask("revisions", undefined)).known;
  if (revision !== base.revision) return;
  const isAhead = known && base.isAheadOf(answer.lock, [...known, ...article.memory.revisionsOf(article.id)]);
  if (isAhead && base.isInDoubt) base.passOver(answer.lock);
  else if (revision && isAhead) base.noteSave({ revision, claim, session });
  else base.applyCheck(answer);
  base.noteComparison(lock);
}
