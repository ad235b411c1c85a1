// Sends the server the text of the open files in Byline folders, and says which changes are reloads.
/// <reference path="types.d.ts" />

const fs = require("node:fs");
const path = require("node:path");
const vscode = require("vscode");
const { isDropped } = require("./dropped.js");
const { hasDirtyTab, shownURIs } = require("./tabs.js");

/**
 * After Ada renames her article, its old name stays open this long. Her folder watcher must find the lock
 * there, to announce the rename and to move her kept versions.
 */
const RENAME_MS = 5000;

/**
 * @typedef {object} Client
 * @property {(method: string, params: object) => void} notify sends a notification to the server
 * @property {(uri: string) => void} claim
 * @property {(uri: string) => boolean} isOwn whether the editor holds the file
 * @property {(uri: string) => boolean} isMarked whether the extension may have made the file read-only
 * @property {() => void} openedOrClosed
 * @property {(uri: Uri) => void} dropped VS Code has changed a read-only document, and will not save it
 */

/** @typedef {{textDocument: {uri: string, version: number}, contentChanges: TextChange[], reloaded?: true}} Change */
/** @typedef {{uri: string, languageId: string, version: number, text: string}} Snapshot */

/**
 * Resolves symbolic links, also above a file that does not exist yet.
 * @type {(file: string) => string}
 */
function resolved(file) {
  try {
    return fs.realpathSync(file);
  } catch {
    return path.join(resolved(path.dirname(file)), path.basename(file));
  }
}

/** @type {(file: string) => boolean} */
function isInFolder(file) {
  const parent = path.dirname(file);
  const marker = path.join(parent, ".byline");
  // A directory of that name may be a daemon's home.
  if (fs.existsSync(marker) && fs.statSync(marker).isFile()) return true;
  return parent !== file && isInFolder(parent);
}

/** @param {Uri} uri */
const isArticle = (uri) => uri.scheme === "file" && isInFolder(resolved(uri.fsPath));

/** @type {(document: TextDocument) => Snapshot} */
function snapshotOf(document) {
  const { uri, languageId, version } = document;
  return { uri: uri.toString(), languageId, version, text: document.getText() };
}

/** @param {TextDocument} document */
const isDirty = (document) => document.isDirty || hasDirtyTab(document.uri.toString());

/**
 * VS Code's own range becomes an array in JSON.
 * @type {(change: TextChange) => TextChange}
 */
const encoded = ({ range: { start, end }, text }) => ({
  range: {
    start: { line: start.line, character: start.character },
    end: { line: end.line, character: end.character },
  },
  text,
});

class Documents {
  /** @type {Map<string, TextDocument>} the documents that are open on the server, by URI */
  open = new Map();
  /** @type {Set<string>} */
  #shown = new Set();
  /** @type {WeakMap<TextDocument, Snapshot>} the documents that were loaded without a tab, until their first edit */
  #unseen = new WeakMap();
  /** @type {Map<TextDocument, Change>} the changes that may be edits or reloads */
  #undecided = new Map();
  /** @type {string[]} during a rename, the new URIs of the editor's own files */
  #newNames = [];
  /** @type {Set<string>} the old URIs of the renamed files that she may hold, until they close */
  #oldNames = new Set();
  /** @type {Map<string, ReturnType<typeof setTimeout>>} the old names that are still open on the server */
  #closing = new Map();

  /** @param {Client} client */
  constructor(client) {
    this.client = client;
  }

  /** Tells a new server. */
  resend() {
    this.#closing.forEach((timer) => clearTimeout(timer));
    this.#closing.clear();
    this.open.forEach((document) => this.#sendOpen(document));
  }

  /** Opens each document with its first tab, and closes it with its last. */
  followTabs() {
    const before = this.#shown;
    this.#shown = shownURIs();
    for (const document of vscode.workspace.textDocuments) {
      const uri = document.uri.toString();
      if (this.#shown.has(uri) === before.has(uri)) continue;
      if (before.has(uri)) this.didClose(document);
      else this.#didOpen(document);
    }
  }

  /**
   * A search, a peek or another extension loads a document without a tab. The server hears of it only when it
   * is edited or saved, because opening and closing it would end a lock that the user got from a colleague.
   * @param {TextDocument} document
   */
  didLoad(document) {
    const uri = document.uri.toString();
    if (this.#shown.has(uri) || document.isDirty || this.#newNames.includes(uri)) this.#didOpen(document);
    else if (isArticle(document.uri)) this.#unseen.set(document, snapshotOf(document));
  }

  /**
   * The server gets the text from before the edit. Otherwise it would have to guess which version was edited.
   * @param {TextDocument} document
   */
  #openIfUnseen(document) {
    if (this.#unseen.has(document)) this.#didOpen(document, this.#unseen.get(document));
  }

  /** @type {(document: TextDocument, snapshot?: Snapshot) => void} */
  #didOpen(document, snapshot) {
    const { uri } = document;
    this.#unseen.delete(document);
    if (this.open.has(uri.toString()) || !isArticle(uri)) return;
    if (this.#closing.has(uri.toString())) this.#sendClose(uri.toString());
    this.open.set(uri.toString(), document);
    this.#sendOpen(document, snapshot);
    this.client.openedOrClosed();
  }

  /**
   * A first key and a reload have the same event. Only a later one says that the key has made the document
   * dirty, so the change waits for that.
   * @param {{document: TextDocument, contentChanges: TextChange[], reason?: number}} event
   */
  async didChange({ document, contentChanges, reason }) {
    // If the text has changed again, the earlier change has had its events.
    this.#sendChange(document, contentChanges.length > 0);
    if (contentChanges.length === 0) {
      // This event follows the first edit of a document that has outlived its tab, or is in a new folder.
      if (document.isDirty) this.#didOpen(document);
      return;
    }
    const change = {
      textDocument: { uri: document.uri.toString(), version: document.version },
      contentChanges: contentChanges.map(encoded),
    };
    if (reason !== undefined || isDirty(document)) return this.#sendEdit(document, change);
    this.#undecided.set(document, change);
    // The window sends its earlier events before it answers a command.
    await vscode.commands.executeCommand("noop").catch(console.error);
    if (this.#undecided.get(document) === change) this.#sendChange(document);
  }

  /** @param {TextDocument} document */
  didSave(document) {
    this.#sendChange(document);
    this.#openIfUnseen(document);
    const uri = document.uri.toString();
    if (!this.open.has(uri)) return;
    this.client.notify("textDocument/didSave", { textDocument: { uri }, text: document.getText() });
    // Otherwise the editor would hold a file that she cannot see.
    if (!this.#shown.has(uri)) this.didClose(document);
  }

  /** @param {TextDocument} document */
  didClose(document) {
    this.#sendChange(document);
    const uri = document.uri.toString();
    if (!this.open.delete(uri)) return;
    if (this.#oldNames.delete(uri)) this.#closing.set(uri, setTimeout(() => this.#sendClose(uri), RENAME_MS));
    else this.#sendClose(uri);
    this.client.openedOrClosed();
  }

  /**
   * VS Code then closes each old name, and opens the new one.
   * @param {{files: {oldUri: Uri, newUri: Uri}[]}} event of files or directories
   */
  willRename({ files }) {
    this.#newNames = [];
    for (const [uri, document] of this.open) {
      const file = files.find(({ oldUri }) => `${uri}/`.startsWith(`${oldUri}/`));
      if (!file) continue;
      const isOwn = this.client.isOwn(uri);
      if (isOwn) this.#newNames.push(file.newUri + uri.slice(`${file.oldUri}`.length));
      // Her first key has claimed the file, even if the server has not said so yet.
      if (isOwn || isDirty(document)) this.#oldNames.add(uri);
    }
  }

  didRename() {
    for (const uri of this.#newNames.splice(0)) if (this.open.has(uri)) this.client.claim(uri);
  }

  /**
   * Sends the change that has waited, if there is one, as an edit or as a reload.
   * @param {TextDocument} document
   */
  #sendChange(document, hasChangedAgain = false) {
    const change = this.#undecided.get(document);
    if (!change) return;
    this.#undecided.delete(document);
    if (isDirty(document)) return this.#sendEdit(document, change);
    const { uri } = change.textDocument;
    const mayBeDropped = !hasChangedAgain && this.client.isMarked(uri);
    const isJustLoaded = this.#unseen.has(document) || (this.open.has(uri) && !this.#shown.has(uri));
    if (mayBeDropped && isDropped(document, isJustLoaded)) {
      this.#sendEdit(document, change);
      return this.client.dropped(document.uri);
    }
    if (this.#unseen.delete(document) && !hasChangedAgain) this.#unseen.set(document, snapshotOf(document));
    this.#notifyIfOpen({ ...change, reloaded: true });
  }

  /** @type {(document: TextDocument, change: Change) => void} */
  #sendEdit(document, change) {
    this.#openIfUnseen(document);
    this.#notifyIfOpen(change);
  }

  /** @param {Change} change */
  #notifyIfOpen(change) {
    if (this.open.has(change.textDocument.uri)) this.client.notify("textDocument/didChange", change);
  }

  /** @param {string} uri */
  #sendClose(uri) {
    clearTimeout(this.#closing.get(uri));
    this.#closing.delete(uri);
    this.client.notify("textDocument/didClose", { textDocument: { uri } });
  }

  /** @param {TextDocument} document */
  #sendOpen(document, textDocument = snapshotOf(document)) {
    this.#undecided.delete(document);
    this.client.notify("textDocument/didOpen", { textDocument });
  }
}

module.exports = { Documents };
