// Makes the active editor read-only, and lifts that again. VS Code's commands for this reach no other editor.
/// <reference path="types.d.ts" />

const vscode = require("vscode");
const { activeURI } = require("./tabs.js");

const SET = "workbench.action.files.setActiveEditorReadonlyInSession";
// Unlike "set writeable", this leaves a file read-only that the editor's settings protect.
const RESET = "workbench.action.files.resetActiveEditorReadonlyInSession";

class ReadOnly {
  /** @type {Set<string>} the files that may be read-only because of this extension, by URI */
  #marked;
  /** @type {Set<string> | undefined} the files that have been active while the current command runs */
  #activeMeanwhile;
  /** @type {string | undefined} the active file, once it is known to be read-only */
  #confirmed;

  /**
   * @param {Memento} storage keeps the marks, because read-only outlives a crashed extension host
   * @param {(uri: string) => boolean} shouldBeReadOnly
   */
  constructor(storage, shouldBeReadOnly) {
    this.storage = storage;
    this.shouldBeReadOnly = shouldBeReadOnly;
    this.#marked = new Set(storage.get("readOnly", []));
  }

  /**
   * A mark outlives its tab, because no command can lift it then.
   * @param {string} uri
   */
  isMarked(uri) {
    return this.#marked.has(uri);
  }

  /**
   * A command reaches the tab that is active when it arrives. If Grace switches from Ada's story to her own
   * notes meanwhile, either may have become read-only, so both are marked and corrected when they are active.
   */
  async update() {
    const uri = activeURI();
    if (uri !== this.#confirmed) this.#confirmed = undefined;
    if (!uri) return;
    if (this.#activeMeanwhile) return void this.#activeMeanwhile.add(uri);
    const sets = this.shouldBeReadOnly(uri);
    const isCorrect = sets ? uri === this.#confirmed : !this.#marked.has(uri);
    if (isCorrect) return;

    const reached = new Set([uri]);
    this.#activeMeanwhile = reached;
    try {
      await vscode.commands.executeCommand(sets ? SET : RESET);
    } finally {
      this.#activeMeanwhile = undefined;
    }
    const isCertain = reached.size === 1;
    if (sets) reached.forEach((one) => this.#marked.add(one));
    else if (isCertain) this.#marked.delete(uri);
    this.#confirmed = sets && isCertain ? uri : undefined;
    this.storage.update("readOnly", [...this.#marked]);
    await this.update();
  }
}

module.exports = { ReadOnly };
