// Sends the server the text of the open files in Byline folders. The server decides which changes are edits.
/// <reference path="types.d.ts" />

const fs = require("node:fs");
const path = require("node:path");
const vscode = require("vscode");
const { shownURIs } = require("./tabs.js");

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

class Documents {
  /** @type {Map<string, TextDocument>} the documents that are open on the server, by URI */
  open = new Map();
  /** @type {Set<string>} */
  #shown = new Set();

  /**
   * @param {(method: string, params: object) => void} notify
   * @param {() => void} onOpenOrClose
   */
  constructor(notify, onOpenOrClose) {
    this.notify = notify;
    this.onOpenOrClose = onOpenOrClose;
  }

  /** Tells a new server. */
  resend() {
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
      else this.didOpen(document);
    }
  }

  /**
   * A document needs no tab: Replace in Files opens, changes and saves one without.
   * @param {TextDocument} document
   */
  didOpen(document) {
    const { uri } = document;
    if (this.open.has(uri.toString()) || uri.scheme !== "file" || !isInFolder(resolved(uri.fsPath))) return;
    this.open.set(uri.toString(), document);
    this.#sendOpen(document);
    this.onOpenOrClose();
  }

  /** @param {{document: TextDocument, contentChanges: TextChange[]}} event */
  didChange({ document, contentChanges }) {
    const uri = document.uri.toString();
    if (contentChanges.length === 0) {
      // This event follows the first edit of a document that has outlived its tab, or is in a new folder.
      if (document.isDirty) this.didOpen(document);
    } else if (this.open.has(uri)) {
      this.notify("textDocument/didChange", {
        textDocument: { uri, version: document.version },
        // VS Code's own range becomes an array in JSON.
        contentChanges: contentChanges.map(({ range: { start, end }, text }) => ({
          range: {
            start: { line: start.line, character: start.character },
            end: { line: end.line, character: end.character },
          },
          text,
        })),
      });
    }
  }

  /** @param {TextDocument} document */
  didSave(document) {
    const uri = document.uri.toString();
    if (!this.open.has(uri)) return;
    this.notify("textDocument/didSave", { textDocument: { uri }, text: document.getText() });
    // Otherwise the editor would hold a file that she cannot see.
    if (!this.#shown.has(uri)) this.didClose(document);
  }

  /** @param {TextDocument} document */
  didClose(document) {
    const uri = document.uri.toString();
    if (!this.open.delete(uri)) return;
    this.notify("textDocument/didClose", { textDocument: { uri } });
    this.onOpenOrClose();
  }

  /** @param {TextDocument} document */
  #sendOpen(document) {
    const { uri, languageId, version } = document;
    const textDocument = { uri: uri.toString(), languageId, version, text: document.getText() };
    this.notify("textDocument/didOpen", { textDocument });
  }
}

module.exports = { Documents };
