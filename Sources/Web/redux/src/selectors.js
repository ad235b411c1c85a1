// Selectors for the newsroom's state.

import { findEntity, noEntities } from "./reducer.js";

/** @import { Byline, Lock, Member, NewsroomState } from "../byline-redux.js" */

/**
 * An article's id as the daemon spells it. Many apps use numbers as ids.
 * @param {unknown} article
 */
export const articleID = (article) => String(article).normalize("NFC");

/** @param {Lock} lock */
export const mayBeUnsaved = ({ changes }) => changes?.state === "unsaved" || changes?.state === "possiblyUnsaved";

/**
 * Whether a lock keeps others out. An orphaned one is free for anyone, unless it has unsaved changes.
 * @param {Lock} lock
 */
export const isActive = (lock) => lock.state !== "orphaned" || mayBeUnsaved(lock);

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

  return {
    editingOf,
    changesOf: (root, article) => lockOf(root, article)?.changes,
    holderOf: (root, article) => lockOf(root, article)?.holder,
    isLocked(root, article) {
      const lock = lockOf(root, article);
      return lock !== undefined && !lock.holder.self && isActive(lock);
    },
    isMine(root, article) {
      const [lock, editing] = [lockOf(root, article), editingOf(root, article)];
      return sliceOf(root).connection.status === "live"
        && lock?.holder.self === true && lock.state !== "unverified"
        && (!editing || editing.status === "held" && editing.claim === lock.claim);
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
