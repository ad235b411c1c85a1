// Selectors for the newsroom's state.

import { findEntity, noEntities } from "./reducer.js";
import { articleStatus, currentOutage, isActive, isAwaited } from "./status.js";

/** @import { Byline, Lock, Member, NewsroomState } from "../../byline-redux.js" */

/**
 * An article's id as the daemon spells it. Many apps use numbers as ids.
 * @param {unknown} article
 */
export const articleID = (article) => String(article).normalize("NFC");

/**
 * Returns a function that gives a key's last value again while the new one is equal. React takes a new object for a
 * change.
 * @returns {<Value>(key: string, value: Value) => Value}
 */
function keepingIdentity() {
  /** @type {Map<string, {json: string, value: any}>} */
  const known = new Map();
  return (key, value) => {
    const json = JSON.stringify(value);
    if (known.get(key)?.json !== json) known.set(key, { json, value });
    return known.get(key)?.value;
  };
}

/**
 * @param {(root: any) => NewsroomState} sliceOf finds Byline's slice in the root state
 * @returns {Byline["selectors"]}
 */
export function createSelectors(sliceOf) {
  /** @type {{members: unknown, here: Member[]}} */
  let memo = { members: noEntities, here: [] };
  /** @type {(root: any, article: unknown) => Lock | undefined} */
  const lockOf = (root, article) => findEntity(sliceOf(root).locks, articleID(article));
  /** @type {Byline["selectors"]["editingOf"]} */
  const editingOf = (root, article) => findEntity(sliceOf(root).editing ?? noEntities, articleID(article));
  const [keepStatus, keepOutage] = [keepingIdentity(), keepingIdentity()];

  return {
    editingOf,
    statusOf: (root, article) => keepStatus(articleID(article), articleStatus(sliceOf(root), articleID(article))),
    outageOf: (root) => keepOutage("", currentOutage(sliceOf(root))),
    changesOf: (root, article) => lockOf(root, article)?.changes,
    holderOf: (root, article) => lockOf(root, article)?.holder,
    isLocked(root, article) {
      const lock = lockOf(root, article);
      return lock !== undefined && !lock.holder.self && isActive(lock);
    },
    isMine(root, article) {
      const [lock, editing] = [lockOf(root, article), editingOf(root, article)];
      if (sliceOf(root).connection.status !== "live" || !lock?.holder.self || lock.state === "unverified") return false;
      if (!editing) return !isAwaited(sliceOf(root), articleID(article));
      return editing.status === "held" && editing.claim === lock.claim;
    },
    waitersOf: (root, article) =>
      findEntity(sliceOf(root).line, articleID(article))?.waiters ?? /** @type {any[]} */ (noEntities.ids),
    // Memoized, because React takes a new array for a change.
    whoIsHere(root) {
      const { members } = sliceOf(root);
      if (members !== memo.members) {
        memo = { members, here: Object.values(members.entities).filter(({ state }) => state === "here") };
      }
      return memo.here;
    },
  };
}
