// Fetches what the event stream does not carry: the folders, all their files, and the history.

import { request } from "./api.js";
import { now } from "./clock.js";
import { isSeat } from "./connection.js";
import { historyStart } from "./rows.js";
import { hasWarning } from "./state.js";
import * as words from "./words.js";

/** @import { Board, Dispatch, ListedLock } from "./state.js" */

/** Milliseconds between two listings of all files, and after which a search lists them again. */
const [listingPause, listingAge] = [3000, 60_000];

/** Milliseconds between two requests for the host's folders, whose changes a guest's stream does not announce. */
export const foldersPeriod = 15_000;

/** Milliseconds after which that request has failed. The next one would discard a later answer. */
const patience = 12_000;

export class Loader {
  #dispatch;
  /** @type {string | null} */
  #foldersVersion = null;
  #listing = { key: "", at: -Infinity, isBusy: false };
  /** The earliest time for which the history has been requested. */
  #historyStart = Infinity;
  /** @type {ListedLock[]} */
  #locks = [];

  /** @param {Dispatch} dispatch */
  constructor(dispatch) {
    this.#dispatch = dispatch;
  }

  /** @param {Board} board */
  follow(board) {
    this.#noteEndedLocks(board.locks);
    if (board.connection.status !== "live") return;
    this.#loadFolders(board);
    this.#loadDocuments(board);
    this.#loadHistory(board);
  }

  /** @param {Board} board */
  #loadHistory(board) {
    if (!board.folders) return;
    const start = historyStart(board);
    if (start >= this.#historyStart) return;
    this.#historyStart = start;
    // Without a journal there is none, and the daemon's warnings say why.
    request(start > 0 ? `/v1/history?since=${new Date(start).toISOString()}&limit=300` : "/v1/history").then(
      ({ tenures }) => this.#dispatch("board/historyLoaded", tenures),
      () => {},
    );
  }

  /** @param {ListedLock[]} locks */
  #noteEndedLocks(locks) {
    if (locks === this.#locks) return;
    const holders = new Set(locks.map(({ article, holder }) => article + holder.member));
    const ended = this.#locks.filter(
      (lock) => lock.state !== "pending" && !holders.has(lock.article + lock.holder.member),
    );
    this.#locks = locks;
    if (ended.length) this.#dispatch("board/locksEnded", { locks: ended, at: new Date(now()).toISOString() });
  }

  /** @param {Board} board */
  async #loadFolders({ daemon, folderRefreshes }) {
    // Without a watcher there is no version, and only the protection shows that a folder was declined.
    const version = JSON.stringify([daemon.instance, daemon.foldersVersion, daemon.protection?.code, folderRefreshes]);
    if (version === this.#foldersVersion) return;
    this.#foldersVersion = version;
    const list = await request("/v1/folders", undefined, { signal: AbortSignal.timeout(patience) }).catch(() => null);
    if (version !== this.#foldersVersion) return;
    for (const { files } of list?.folders ?? []) {
      for (const { article, fullName } of files) words.learnFile(article, fullName);
    }
    if (list) this.#dispatch("board/foldersLoaded", list);
    else if (isSeat) this.#dispatch("board/hostFailed");
    else this.#foldersVersion = null;
  }

  /** @param {Board} board */
  async #loadDocuments(board) {
    const { folders, query } = board;
    if (!folders || this.#listing.isBusy) return;
    const isStopped = hasWarning(board, "watcherStopped");
    const isNeeded = isStopped || folders.some(({ fileCount, files }) => fileCount > files.length);
    const key = JSON.stringify(isNeeded && folders.map(({ name, path, fileCount }) => [name, path, fileCount]));
    if (key === this.#listing.key && !(isNeeded && query && performance.now() - this.#listing.at > listingAge)) return;
    const pause = Math.max(0, this.#listing.at + listingPause - performance.now());
    this.#listing = { key, at: isNeeded ? performance.now() + pause : -Infinity, isBusy: true };
    let articles = [];
    if (isNeeded) {
      if (board.documents?.length === 0) this.#dispatch("board/documentsLoaded", null);
      await new Promise((resolve) => setTimeout(resolve, pause));
      const list = await request("/v1/documents").catch(() => ({ articles: board.documents ?? [] }));
      for (const [article, fullName] of Object.entries(list.fullNames ?? {})) words.learnFile(article, fullName);
      articles = list.articles;
    }
    this.#listing.isBusy = false;
    this.#dispatch("board/documentsLoaded", articles);
  }
}
