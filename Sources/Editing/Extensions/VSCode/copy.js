// Performs "Save a copy". The document itself stays as it is.
/// <reference path="types.d.ts" />

const fs = require("node:fs");
const path = require("node:path");
const vscode = require("vscode");
const { ERROR, showMessage } = require("./display.js");
const { t } = require("./text.js");

/**
 * It replaces no file, because that might be a colleague's article, or the document's own.
 * @param {TextDocument} document
 */
async function saveCopy(document) {
  // The document may be reloaded or closed while the dialog is open.
  const text = document.getText();
  const { dir, name, ext } = path.parse(document.uri.fsPath);
  const defaultUri = vscode.Uri.file(path.join(dir, `${name}.copy${ext}`));
  for (;;) {
    const target = await vscode.window.showSaveDialog({ defaultUri, title: t("Save a copy") });
    if (!target) return;
    try {
      await fs.promises.writeFile(target.fsPath, text, { flag: "wx" });
      return await vscode.commands.executeCommand("vscode.open", target, { preview: false });
    } catch (/** @type {any} */ error) {
      const values = { file: path.basename(target.fsPath), error: error.message };
      const message =
        error.code === "EEXIST"
          ? t("{file} exists already. Choose another name for the copy.", values)
          : t("The copy was not saved ({error}). Choose another place.", values);
      showMessage(ERROR, message);
    }
  }
}

module.exports = { saveCopy };
