// Byline in VS Code. It reports the open files to `byline lsp`, and shows what that returns.
//
// It has no lock rules. It never saves, reverts or edits a document: VS Code's dirty flag can be wrong after
// a key during a save, and its revert discards the changes of whichever editor is active.
/// <reference path="types.d.ts" />

const vscode = require("vscode");
const { Badges } = require("./badges.js");
const { saveCopy } = require("./copy.js");
const { Display, ERROR, WARNING, showMessage } = require("./display.js");
const { Documents } = require("./documents.js");
const { reportDropped } = require("./dropped.js");
const { ReadOnly } = require("./read-only.js");
const { Server } = require("./server.js");
const { setLanguage, t } = require("./text.js");

/** After these, the editor waits for the file or has it, which ends when its tab closes. */
const TAB_KEEPING_COMMANDS = ["byline.ask", "byline.wait", "byline.take"];

/**
 * The state of every document while no server answers.
 * @type {(isInstalled: boolean) => State}
 */
function outageState(isInstalled) {
  if (!isInstalled) return { mode: "editable", summary: t("Not installed"), bars: [], actions: [] };
  const message = t(
    "Byline is not answering, so colleagues may not see that you are editing. You can still work and save.");
  const bars = [{ code: "unverified", severity: WARNING, message, actions: [] }];
  return { mode: "editable", summary: t("Not answering"), bars, actions: [] };
}

/** @param {WorkspaceFolder[]} folders */
const encoded = (folders) => folders.map(({ uri, name }) => ({ uri: uri.toString(), name }));

function initializeParameters() {
  return {
    clientInfo: { name: vscode.env.appName, version: vscode.version },
    initializationOptions: { showsStates: true },
    workspaceFolders: encoded(vscode.workspace.workspaceFolders ?? []),
  };
}

class Extension {
  /** @type {Map<string, State>} by URI */
  #states = new Map();
  /** @type {State | undefined} */
  #outage;
  #badges = new Badges();
  #display = new Display((action) => this.#perform(action));
  server = new Server(this, initializeParameters);
  #documents = new Documents({
    notify: (method, params) => this.server.notify(method, params),
    claim: (uri) => this.#perform({ command: "byline.edit", arguments: [uri] }),
    isOwn: (uri) => this.#states.get(uri)?.actions.some(({ command }) => command === "byline.release") ?? false,
    isMarked: (uri) => this.#readOnly.isMarked(uri),
    openedOrClosed: () => this.#render(),
    // Opening a colleague's file would lift nothing.
    dropped: (uri) => reportDropped(uri, !this.#shouldBeReadOnly(uri.toString())),
  });
  #readOnly;
  #globalState;

  /** @param {ExtensionContext} context */
  constructor({ subscriptions, globalState, workspaceState }) {
    this.#globalState = globalState;
    this.#readOnly = new ReadOnly(workspaceState, (uri) => this.#shouldBeReadOnly(uri));
    const { commands, window, workspace } = vscode;
    const documents = this.#documents;
    const followTabs = () => {
      documents.followTabs();
      this.#render();
    };
    subscriptions.push(
      this.#display.item,
      commands.registerCommand("byline.showActions", () => this.#display.showActions()),
      window.registerFileDecorationProvider(this.#badges),
      window.tabGroups.onDidChangeTabs(followTabs),
      window.tabGroups.onDidChangeTabGroups(followTabs),
      window.onDidChangeActiveTextEditor(() => this.#render()),
      workspace.onWillRenameFiles(documents.willRename, documents),
      workspace.onDidRenameFiles(documents.didRename, documents),
      workspace.onDidChangeWorkspaceFolders(this.#didChangeFolders, this),
      workspace.onDidOpenTextDocument(documents.didLoad, documents),
      workspace.onDidChangeTextDocument(documents.didChange, documents),
      workspace.onDidSaveTextDocument(documents.didSave, documents),
      workspace.onDidCloseTextDocument(documents.didClose, documents),
    );
    this.server.start();
    followTabs();
  }

  started() {
    // A folder may have been added since `initialize`.
    this.#didChangeFolders({ added: vscode.workspace.workspaceFolders ?? [], removed: [] });
    this.#documents.resend();
    this.#outage = undefined;
    this.#globalState.update("hasExplainedInstallation", undefined);
    this.#render();
  }

  /** @param {boolean} isInstalled */
  ended(isInstalled) {
    this.#outage = outageState(isInstalled);
    this.#states.clear();
    this.#badges.show([]);
    this.#render();
    if (isInstalled || this.#globalState.get("hasExplainedInstallation", false)) return;
    this.#globalState.update("hasExplainedInstallation", true);
    showMessage(ERROR, t(
      "Byline is not installed on this machine, so your articles are not protected. Install its deb, RPM "
      + "or tarball, and make sure that the command byline is in your PATH."));
  }

  /** @type {(method: string, params: any) => void} */
  notified(method, params) {
    if (method === "byline/state") {
      setLanguage(params.language);
      this.#states.set(params.uri, params);
      this.#render();
    }
    if (method === "byline/locks") this.#badges.show(params.locks);
    if (method === "window/showMessage") showMessage(params.type, params.message);
    if (method === "window/logMessage") console.warn(`Byline: ${params.message}`);
  }

  /** @param {Record<"added" | "removed", WorkspaceFolder[]>} event */
  #didChangeFolders({ added, removed }) {
    const event = { added: encoded(added), removed: encoded(removed) };
    this.server.notify("workspace/didChangeWorkspaceFolders", { event });
  }

  /** @param {string} uri */
  #shouldBeReadOnly(uri) {
    return this.#states.get(uri)?.mode === "readOnly";
  }

  #render() {
    const { open } = this.#documents;
    for (const uri of this.#states.keys()) if (!open.has(uri)) this.#states.delete(uri);
    const outage = this.#outage;
    this.#display.show(outage ? new Map([...open.keys()].map((uri) => [uri, outage])) : this.#states);
    this.#readOnly.update().catch(console.error);
  }

  /** @param {Omit<Action, "title">} action */
  async #perform({ command, arguments: values }) {
    const document = this.#documents.open.get(values[0]);
    if (command === "byline.saveCopy" && document) return saveCopy(document);
    if (TAB_KEEPING_COMMANDS.includes(command) && document) {
      // The next click in the Explorer would replace a preview.
      vscode.commands.executeCommand("workbench.action.keepEditor", document.uri).catch(console.error);
    }
    const hasSucceeded = await this.server.request("workspace/executeCommand", { command, arguments: values });
    if (!hasSucceeded) showMessage(ERROR, t("That did not work. Try again."));
  }
}

/** @type {Extension | undefined} */
let extension;

/** @param {ExtensionContext} context */
function activate(context) {
  // The server's first state names the editor's own choice.
  setLanguage(vscode.env.language);
  extension = new Extension(context);
}

const deactivate = () => extension?.server.stop();

module.exports = { activate, deactivate };
