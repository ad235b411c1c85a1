// The steps that report an article's saves and unsaved changes, and ask whether its text is outdated.

import { causeOf, isPermanent, notDone } from "./errors.js";

/** @import { Lock } from "../byline-redux.js" */
/** @import { Article } from "./article.js" */

/**
 * Reports the oldest save that the daemon has not recorded.
 * @param {Article} article
 * @param {() => void} renewClaim
 */
export async function recordSave(article, renewClaim) {
  const report = article.copy.unrecorded[0];
  const isCurrent = report.session === article.session;
  try {
    const { revision, base } = report;
    const save = { revision, base, claim: isCurrent ? article.claim : report.claim, session: report.session };
    const isLast = article.copy.unrecorded.length === 1;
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
    if (answer.outcome !== "saved") article.copy.discard(report, answer.text);
  } catch (error) {
    if (!isPermanent(error)) throw error;
    article.copy.discard(report, causeOf(error));
  }
  article.copy.unrecorded.shift();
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
  const { base } = article.copy;
  const answer = await article.ask("check", { claim: article.claim, revision: base })
    .catch((error) => (isPermanent(error) ? notDone("failed", causeOf(error)) : Promise.reject(error)));
  if (base === article.copy.base) article.copy.applyCheck(answer);
  article.copy.noteComparison(lock, base);
}
