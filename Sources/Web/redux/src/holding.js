// `whileHolding`: one action, such as a deletion, under an article's lock.
//
// It has a session of its own, so the daemon releases only what it has taken. A start would also revive the claim of a
// form that was refused.

import { retryPause, sleep } from "./async.js";
import { idProblem } from "./details.js";
import { causeOf, notDone, translatedCause } from "./errors.js";
import { revisionName } from "./form-base.js";
import { lockPath } from "./http.js";
import { asSentence, t } from "./language.js";
import { articleID } from "./selectors.js";
import { articleStatus } from "./status.js";

/** @import { ExplainedAnswer as Answer, HeldAction } from "../byline-redux.js" */
/** @import { ElementParts } from "./lock-control.js" */

/** @type {(parts: ElementParts, name: unknown, action: HeldAction) => Promise<Answer>} */
export async function whileHolding(parts, name, action) {
  const { editor: { sessions }, store } = parts;
  const id = articleID(name);
  const problem = idProblem(name) ?? store.state.connection.cause;
  if (problem) return holdingFailure(problem);
  const session = sessions.open();
  try {
    const check = await holdArticle(parts, id, session).catch((error) => holdingFailure(causeOf(error)));
    if (check.isDone) return await actUnderLock(parts, id, { ...check.lock, session }, action);
    const { holder, label } = articleStatus(store.state, id);
    if (holder?.self === false) return { ...check, editorText: asSentence(label) };
    const isUnconfirmed = check.outcome === "pending" || check.outcome === "unverified";
    return isUnconfirmed ? { ...check, editorText: t("Byline cannot check whether a colleague has this article.") } : check;
  } finally {
    await sessions.end(session);
  }
}

/** @type {(text: string) => Answer} */
const holdingFailure = (text) => ({ ...notDone("failed", text), editorText: asSentence(translatedCause(text)) });

/** @type {(parts: ElementParts, id: string, session: string) => Promise<Answer>} */
async function holdArticle({ editor, http }, id, session) {
  const answer = await editor.sessions.post(session, lockPath(id, "claim"), { session, confirmed: true });
  if (!answer.isDone) return answer;
  for (const end = Date.now() + http.timeout; ; await sleep(retryPause(0))) {
    const check = await http.request("POST", lockPath(id, "check"), {});
    if (check.outcome !== "pending" || Date.now() > end) return check;
  }
}

/**
 * @param {ElementParts} parts
 * @param {string} id
 * @param {{token?: number, claim?: string, session: string}} lock
 * @param {HeldAction} action
 * @returns {Promise<Answer>}
 */
async function actUnderLock({ http }, id, { token = 0, claim = "", session }, action) {
  let revision;
  try {
    revision = revisionName(await action({ token, claim }));
  } catch (/** @type {any} */ error) {
    return { ...holdingFailure(`${error?.message ?? error}`), error };
  }
  const done = { isDone: true, outcome: "done", text: `the action on ${id} is done`, revision: revision ?? null };
  if (revision === undefined) return done;
  const report = await http.request("POST", lockPath(id, "saved"), { revision, claim, session })
    .catch((error) => notDone("failed", causeOf(error)));
  return report.outcome === "saved" ? done : { ...done, warning: `colleagues do not know of this save: ${report.text}` };
}
