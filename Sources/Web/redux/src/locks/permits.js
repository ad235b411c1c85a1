// Whether a tab may save an article, by what it knows without asking the daemon.

import { findEntity } from "../store/reducer.js";
import { isActive } from "../store/status.js";

/** @import { Permit } from "../../byline-redux.js" */
/** @import { Link } from "../connection/link.js" */
/** @import { StoreBridge } from "../store/store.js" */
/** @import { Article } from "./article.js" */

/** Stands for the lock in the permit of an editor who goes on without one. */
export const noLock = { token: 0, claim: "" };

export class Permits {
  /** Whether the editor has chosen to go on without a lock. The choice ends when a lock is confirmed or refused. */
  isLockWaived = false;
  #article;
  #parts;

  /**
   * @param {Article} article
   * @param {{link: Link, store: StoreBridge}} parts
   */
  constructor(article, parts) {
    this.#article = article;
    this.#parts = parts;
  }

  get #storedLock() { return findEntity(this.#parts.store.state.locks, this.#article.id); }

  get colleaguesLock() {
    const lock = this.#storedLock;
    return lock && !lock.holder.self && isActive(lock) ? lock : undefined;
  }

  /** This tab's lock, as the daemon has last reported it. */
  get #heldLock() {
    const lock = this.#storedLock;
    const { status, claim } = this.#article.state;
    const isHeld = ["held", "yielding"].includes(status) && lock?.state === "held" && lock.claim === claim;
    return isHeld && this.#parts.link.status.status === "live" ? lock : null;
  }

  /** Null also after a pause, in which the page may have missed a loss. */
  get #confirmedLock() { return this.#parts.link.isLive ? this.#heldLock : null; }

  /** Whether Byline has failed to confirm the lock, and is not merely about to. */
  get isUnavailable() {
    const state = this.#article.lock?.state;
    return this.#parts.link.status.cause !== null || state === "unverified" || state === "pending";
  }

  /** Whether nothing that is known forbids a save, and the server would refuse an outdated text. */
  get mayWaiveLock() {
    const { isOpen, base } = this.#article;
    return isOpen && base.isServerChecked && !base.staleness && !this.colleaguesLock;
  }

  get savesWithoutLock() { return this.isLockWaived && this.mayWaiveLock && !this.#confirmedLock; }

  /** Call this when the lock or the connection may have changed. */
  reconcile() {
    if (this.#confirmedLock) this.isLockWaived = false;
  }

  /**
   * @param {{ignoresPause?: boolean}} [options]
   * @returns {Permit | null}
   */
  request({ ignoresPause = false } = {}) {
    const article = this.#article;
    const isCurrent = article.checkBase() && article.isOpen;
    const lock = isCurrent && (ignoresPause ? this.#heldLock : this.#confirmedLock);
    if (!lock && !this.savesWithoutLock) return null;
    article.changes.permittedEdits = article.changes.edits;
    return this.issue(lock || noLock, false);
  }

  /**
   * Handing out a permit counts as a possible save.
   * @param {{token: number, claim: string}} lock
   * @param {boolean} expectsReport whether Byline will learn the revision if the save succeeds
   * @returns {Permit}
   */
  issue({ token, claim }, expectsReport) {
    const { id, base, memory } = this.#article;
    memory.markSave(id, base);
    return { token, claim, ...base.nextSave(expectsReport) };
  }
}
