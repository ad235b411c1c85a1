// Shows the holders' initials in the Explorer and on tabs.
/// <reference path="types.d.ts" />

const fs = require("node:fs");
const vscode = require("vscode");

/**
 * VS Code shows no badge of more than two UTF-16 code units.
 * @param {string} name
 */
function initials(name) {
  const letters = name.match(/(?<=^|\s)\p{L}/gu) ?? [[...name][0]];
  const [first, ...others] = letters.map((letter) => [...letter.toUpperCase()][0]);
  const both = first + (others.at(-1) ?? "");
  return both.length <= 2 ? both : first;
}

/** A FileDecorationProvider. */
class Badges {
  /** @type {Map<string, HeldFile>} by resolved path */
  #locks = new Map();
  #changes = new vscode.EventEmitter();
  onDidChangeFileDecorations = this.#changes.event;

  /** @param {HeldFile[]} locks */
  show(locks) {
    // The server and VS Code escape different characters in a URI.
    this.#locks = new Map(locks.map((lock) => [vscode.Uri.parse(lock.uri).fsPath, lock]));
    this.#changes.fire(undefined);
  }

  /** @param {Uri} uri */
  async provideFileDecoration(uri) {
    if (uri.scheme !== "file" || this.#locks.size === 0) return undefined;
    const file = await fs.promises.realpath(uri.fsPath).catch(() => uri.fsPath);
    const lock = this.#locks.get(file);
    if (!lock) return undefined;
    // This tooltip is plain text.
    const tooltip = [lock.summary, lock.note].filter(Boolean).join(" • ");
    return { badge: initials(lock.holder.agent ?? lock.holder.editor), tooltip };
  }
}

module.exports = { Badges };
