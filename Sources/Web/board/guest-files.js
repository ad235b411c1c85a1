// A guest edits files in programs that Byline cannot see. They count as possibly unsaved until she says otherwise.

import { onLock } from "./api.js";
import { isSeat } from "./connection.js";
import { radios } from "./controls.js";
import { t } from "./language.js";

/** @import { Board, ListedLock } from "./state.js" */

/**
 * Whether this is a guest's own lock of a file. The lock of a CMS page is not lasting: that page reports its changes.
 * @param {ListedLock | undefined} lock
 * @param {Board} board
 */
export function isGuestFile(lock, { folders, members }) {
  if (!isSeat || !lock?.holder.self || !lock.lasting || lock.state === "pending") return false;
  const names = [...(folders ?? []).map(({ name }) => name), ...members.flatMap((member) => member.folders ?? [])];
  return names.some((name) => lock.article.startsWith(`${name}/`));
}

/** The question that a dialog asks before a guest lets go of a file. */
export const changesField = () =>
  radios(t("First save any changes and close the document. Did you change it?"), "changes", [
    ["saved", t("Yes, and I have saved it")],
    ["unchanged", t("No, I changed nothing")],
  ]);

/**
 * Reports the guest's answer to that question, and then lets go of the article. A seat also marks a
 * claimed story like a file, but a story has nothing to save, so the guest is not asked about it.
 * @param {ListedLock | undefined} lock
 * @param {Record<string, string>} values the dialog's
 * @param {(values: Record<string, string>) => Promise<unknown>} letGo gets the other values
 */
export async function withChanges(lock, { changes: answer, ...values }, letGo) {
  const isMarked = isSeat && lock?.lasting && lock.changes?.state === "possiblyUnsaved";
  if (!lock || !(answer || isMarked)) return letGo(values);
  const [article, changes] = [lock.article, answer ?? "unchanged"];
  try {
    await onLock(article, changes === "saved" ? "saved" : "changes", { changes });
    return await letGo(values);
  } catch (error) {
    // It is still hers, and she may go on writing.
    await onLock(article, "changes", { changes: "possiblyUnsaved" }).catch(() => {});
    throw error;
  }
}
