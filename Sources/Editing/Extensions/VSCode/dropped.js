// Detects the edits that VS Code drops. Replace in Files changes a read-only document too, and reports
// success. The document does not turn dirty and is not saved, so its events are those of a reload.
/// <reference path="types.d.ts" />

const fs = require("node:fs");
const path = require("node:path");
const vscode = require("vscode");
const { ERROR, showMessage } = require("./display.js");
const { t } = require("./text.js");

/** A file that has changed this recently may be ahead of its document's last reload. */
const RELOAD_MS = 2000;

/**
 * Ignores line endings and a byte order mark. Of a file that is not UTF-8, it compares only the ASCII.
 * @type {(text: string, written: string) => boolean}
 */
function isSameText(text, written) {
  const ignored = written.includes("\ufffd") ? /[^ -~]/g : /[\r\n\ufeff]/g;
  return text.replace(ignored, "") === written.replace(ignored, "");
}

/**
 * Whether the last change of a clean, read-only document is missing from its file.
 * @param {TextDocument} document
 * @param {boolean} isJustLoaded VS Code has opened the document without a tab, as it does for an edit
 */
function isDropped(document, isJustLoaded) {
  const file = document.uri.fsPath;
  try {
    // This also avoids a read after each of a colleague's saves, which on SMB could break her next one.
    if (!isJustLoaded && Date.now() - fs.statSync(file).ctimeMs < RELOAD_MS) return false;
    return !isSameText(document.getText(), fs.readFileSync(file, "utf8"));
  } catch {
    return false;
  }
}

/** The files are opened in turn, because read-only is lifted only from an active tab. */
let opening = Promise.resolve();

/** @type {(uri: Uri, opens: boolean) => void} */
function reportDropped(uri, opens) {
  const values = { file: path.basename(uri.fsPath) };
  showMessage(ERROR, t(
    "VS Code did not save a change to {file}, because it was read-only. Check the text, then save it or "
    + "repeat the change.", values));
  const open = () => vscode.commands.executeCommand("vscode.open", uri, { preview: false });
  if (opens) opening = opening.then(open).catch(console.error);
}

module.exports = { isDropped, reportDropped };
