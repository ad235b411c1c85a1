// `whileHolding`: one action, such as a deletion, under an article's lock.
//
// It has a session of its own, so the daemon releases only what it has taken. A start would also revive the claim of a
// form that was refused.

import { lockPath } from "../connection/http.js";
import { idProblem } from "../locks/details.js";
import { revisionName } from "../locks/form-base.js";
import { noLock } from "../locks/permits.js";
import { articleID } from "../store/selectors.js";
import { articleStatus } from "../store/status.js";
import { retryPause, sleep } from "../support/async.js";
import { causeOf, messageOf, notDone, translatedCause } from "../support/errors.js";
import { asSentence, t } from "../support/language.js";

/** @import { ExplainedAnswer as Answer, HeldAction } from "../../byline-redux.js" */
/** @import { ElementParts } from "../forms/lock-control.js" */
/** @import { Opening } from "./opening.js" */
/** @import { Openings } from "./openings.js" */

/** @typedef {{id: string, action: HeldAction, form: Opening | undefined, discard: boolean}} HeldTask */

/**
 * @param {ElementParts & {openings: Openings}} parts
 * @param {unknown} name
 * @param {HeldAction} action
 * @param {{discard?: boolean}} [options]
 * @returns {Promise<Answer>}
 */
export async function whileHolding(parts, name, action, options) {
  const problem = idProblem(name);
  if (problem) return holdingFailure(problem);
  const id = articleID(name);
  const form = parts.openings.formOf(id);
  const answer = holdAndAct(parts, { id, action, form, discard: Boolean(options?.discard) });
  form?.writer.waitFor(answer);
  return answer;
}

/** @type {(parts: ElementParts, task: HeldTask) => Promise<Answer>} */
async function holdAndAct(parts, task) {
  const { editor, store } = parts;
  const { id } = task;
  const { cause } = store.state.connection;
  const session = cause ? "" : editor.sessions.open();
  try {
    const check = cause
      ? holdingFailure(cause) : await holdArticle(parts, id, session).catch((error) => holdingFailure(causeOf(error)));
    if (check.isDone) return await recordAction(parts, id, await runAction(task, check.lock ?? noLock), check, session);
    if (editor.worksWithoutDaemon(id)) {
      return { ...await runAction(task, noLock), warning: "Byline does not answer, so the article was not locked" };
    }
    const isUnconfirmed = check.outcome === "pending" || check.outcome === "unverified";
    if (isLockWaived(parts, id) && (isUnconfirmed || check.outcome === "failed")) {
      return { ...await runAction(task, noLock), warning: "Byline cannot confirm the lock, so the action ran without one" };
    }
    if (cause) return check;
    const { holder, label } = articleStatus(store.state, id);
    if (holder?.self === false) return { ...check, editorText: asSentence(label) };
    return isUnconfirmed ? { ...check, editorText: t("Byline cannot check whether a colleague holds this article.") } : check;
  } finally {
    if (session) await editor.sessions.end(session);
  }
}

/**
 * Whether the user has chosen Edit anyway.
 * @type {(parts: ElementParts, id: string) => boolean}
 */
const isLockWaived = ({ editor }, id) => Boolean(editor.find(id)?.permits.savesWithoutLock);

/** @type {(text: string) => Answer} */
const holdingFailure = (text) => ({ ...notDone("failed", text), editorText: asSentence(translatedCause(text)) });

/** @type {(parts: ElementParts, id: string, session: string) => Promise<Answer>} */
async function holdArticle(parts, id, session) {
  const { editor, http } = parts;
  const answer = await editor.sessions.post(session, lockPath(id, "claim"), { session, confirmed: true });
  if (!answer.isDone) return answer;
  for (const end = Date.now() + http.timeout; ; await sleep(retryPause(0))) {
    const check = await http.request("POST", lockPath(id, "check"), {});
    if (check.outcome !== "pending" || isLockWaived(parts, id) || Date.now() > end) return check;
  }
}

/** @type {(task: HeldTask, lock: {token?: number, claim?: string}) => Promise<Answer>} */
async function runAction({ id, action, form, discard }, { token = 0, claim = "" }) {
  // A save that is still running could bring a deleted article back.
  const save = await (discard ? form?.writer.saving : form?.writer.save("action"));
  if (!discard && save?.isDone === false) {
    const editorText = t("This article has changes that are not saved. Save them, and try again.");
    return { ...notDone("unsaved", `the action was not run, because the open form is not saved: ${save.text}`), editorText };
  }
  try {
    const revision = revisionName(await action({ token, claim })) ?? null;
    if (discard) form?.revert();
    return { isDone: true, outcome: "done", text: `the action on ${id} is done`, revision };
  } catch (/** @type {any} */ error) {
    return { ...holdingFailure(messageOf(error) || t("The action has failed.")), error };
  } finally {
    // This precedes the report of the revision, which would make the form read-only until it has loaded that.
    await form?.reload("merge");
  }
}

/** @type {(parts: ElementParts, id: string, done: Answer, check: Answer, session: string) => Promise<Answer>} */
async function recordAction({ http }, id, done, { lock }, session) {
  const { revision } = done;
  if (!revision) return done;
  const report = await http.request("POST", lockPath(id, "saved"), { revision, claim: lock?.claim, session })
    .catch((error) => notDone("failed", causeOf(error)));
  return report.outcome === "saved" ? done : { ...done, warning: `colleagues do not know of this save: ${report.text}` };
}
