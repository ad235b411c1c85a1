// The folders that this machine watches: their newest files, and the latest alerts about them.

import { byID, make, reconcile, setText } from "./dom.js";
import * as words from "./words.js";

/** @typedef {{article: string, modified: string}} File */
/** @typedef {{article: string, program: string, user?: string}} OpenOutside */
/** @typedef {{name: string, path: string, mode: string, fileCount: number, files: File[],
 *   openOutside: OpenOutside[]}} Folder */
/** @typedef {{folders: Folder[], openAlerts: {at: string, text: string}[]}} FolderList */
/** @typedef {{article: string, state: string, holder: object}} Lock */
/** @typedef {{article: string, state: string, isFree: boolean}} Row */
/** @typedef {(article: string, button: HTMLElement) => void} OnClaim */

/** Files that are shown of one folder; the field Find reaches the others. */
const shown = 20;
/** Alerts that are shown. */
const alertsShown = 5;

export class Folders {
  /** @type {FolderList} */
  #list = { folders: [], openAlerts: [] };
  /** @type {Lock[]} */
  #locks = [];
  /** Which state of the daemon's list was last asked for. */
  #version = "";
  #views = new Map();
  #ask;
  #onClaim;

  /**
   * @param {(path: string) => Promise<FolderList>} ask gives the daemon's answer to a GET
   * @param {OnClaim} onClaim
   */
  constructor(ask, onClaim) {
    this.#ask = ask;
    this.#onClaim = onClaim;
    byID("find")?.addEventListener("input", () => this.#show());
  }

  /**
   * Shows the folders, and asks for them again if the daemon says that they have changed.
   *
   * @param {{daemon: {instance: string, foldersVersion?: number}, locks: Lock[]}} board
   */
  async render({ daemon, locks }) {
    this.#locks = locks;
    const version = daemon.foldersVersion ? `${daemon.instance} ${daemon.foldersVersion}` : "";
    if (version !== this.#version) {
      this.#version = version;
      const list = version ? await this.#ask("/v1/folders").catch(() => null) : null;
      if (version !== this.#version) return;
      if (!list) this.#version = "";
      this.#list = list ?? { folders: [], openAlerts: [] };
    }
    this.#show();
  }

  #show() {
    const { folders, openAlerts: alerts } = this.#list;
    byID("folders")?.toggleAttribute("hidden", folders.length === 0);
    byID("file-alerts")?.replaceChildren(...alerts.slice(-alertsShown).reverse().map((alert) =>
      make("li", { text: `${words.at(alert.at)} ${words.capital(words.clean(alert.text))}.` })));
    const field = /** @type {HTMLInputElement} */ (byID("find"));
    const wanted = field.value.trim().toLowerCase();
    reconcile(byID("folder-list"), this.#views, folders.map((folder) => ({
      folder, rows: rowsOf(folder, this.#locks).filter((row) => row.article.toLowerCase().includes(wanted)),
    })), (/** @type {{folder: Folder}} */ item) => item.folder.path, () => folderView(this.#onClaim));
  }
}

/**
 * A folder's files: first those that are open outside Byline, then the newest.
 *
 * @param {Folder} folder
 * @param {Lock[]} locks
 * @returns {Row[]}
 */
function rowsOf({ files, openOutside }, locks) {
  const held = new Map(locks.filter((lock) => lock.state !== "pending").map((lock) => [lock.article, lock]));
  const outside = new Map(openOutside.map((one) => [one.article, one]));
  return [
    ...[...outside.values()].map(({ article, program, user }) => ({
      article, isFree: false, state: `Open outside Byline, in ${program}${user ? ` (${user})` : ""}`,
    })),
    ...files.filter(({ article }) => !outside.has(article)).map(({ article, modified }) => {
      const lock = held.get(article);
      const state = lock ? `Held by ${words.holder(lock.holder)}` : "Free";
      return { article, isFree: !lock, state: `${state}; modified ${words.ago(modified)}` };
    }),
  ];
}

/** @param {OnClaim} onClaim */
function folderView(onClaim) {
  const [title, about, list] = [make("h3"), make("p", { class: "faint" }), make("ul", { class: "files" })];
  const views = new Map();
  return {
    element: make("div", {}, title, about, list),
    /** @param {{folder: Folder, rows: Row[]}} item */
    update({ folder, rows }) {
      setText(title, words.clean(folder.name || folder.path));
      const count = `${folder.fileCount} ${folder.fileCount === 1 ? "file" : "files"}`;
      const rest = folder.fileCount > shown
        ? ` Only the newest are shown. Use Find to search the newest ${folder.files.length}.` : "";
      setText(about, `${count} in ${words.clean(folder.path)} (${folder.mode} mode).${rest}`);
      reconcile(list, views, rows.slice(0, shown), (/** @type {Row} */ row) => row.article,
        (/** @type {Row} */ row) => rowView(row.article, onClaim));
    },
  };
}

/**
 * @param {string} article
 * @param {OnClaim} onClaim
 */
function rowView(article, onClaim) {
  const name = words.clean(article);
  const state = make("span", { class: "faint" });
  const claim = make("button", { type: "button", text: "Claim", "data-verb": "claim", "aria-label": `Claim ${name}` });
  claim.addEventListener("click", () => onClaim(article, claim));
  return {
    element: make("li", { "data-file": article },
      make("span", { dir: "auto", text: name.slice(name.indexOf("/") + 1) }), state, claim),
    /** @param {Row} row */
    update(row) {
      setText(state, words.clean(row.state));
      claim.hidden = !row.isFree;
    },
  };
}
