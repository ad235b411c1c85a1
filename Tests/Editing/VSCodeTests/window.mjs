// Runs the extension in an imitation of VS Code's API, whose events follow those of VS Code 1.114.
// The lab suite VSCode uses the real program.

import { EventEmitter } from "node:events";
import fs from "node:fs";
import { createRequire } from "node:module";
import os from "node:os";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import vm from "node:vm";

const SOURCES = fileURLToPath(new URL("../../../Sources/Editing/Extensions/VSCode", import.meta.url));

export const settled = () => new Promise(setImmediate);

const fileURI = (fsPath) => ({ scheme: "file", fsPath, toString: () => pathToFileURL(fsPath).href });
const position = (line, character) => ({ line, character, toJSON: () => "private" });

function memento() {
  const values = new Map();
  return { get: (key, fallback) => values.get(key) ?? fallback, update: async (key, value) => values.set(key, value) };
}

/** A process whose messages the test reads and writes. */
class ScriptedServer extends EventEmitter {
  received = [];
  isHung = false;
  stdout = new EventEmitter();
  stdin = {
    on() {},
    end: () => (this.isInputClosed = true),
    write: (text) => {
      const message = JSON.parse(text.slice(text.indexOf("{")));
      if (message.method !== "$/ping") this.received.push(message);
      else if (!this.isHung) queueMicrotask(() => this.send({ id: message.id, error: { code: -32_601 } }));
    },
  };

  constructor(program) {
    super();
    this.program = program;
  }

  static frame(message) {
    const body = JSON.stringify({ jsonrpc: "2.0", ...message });
    return Buffer.from(`Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
  }

  async send(message) {
    this.stdout.emit("data", ScriptedServer.frame(message));
    await settled();
  }

  async kill(signal) {
    this.signal = signal;
    if (!this.isHung) this.emit("exit");
    await settled();
  }

  /** Answers `initialize`. */
  start() {
    return this.send({ id: this.received.find(({ method }) => method === "initialize").id, result: {} });
  }

  /** Returns the messages since the last call. */
  take() {
    return this.received.splice(0);
  }

  methods() {
    return this.take().map(({ method }) => method.replace("textDocument/", ""));
  }
}

export class Window {
  messages = [];
  servers = [];
  /** By path, because read-only outlives a tab and its document. */
  readOnly = new Set();
  documents = [];
  group = { tabs: [], activeTab: undefined };
  status = { show: () => (this.status.isShown = true), hide: () => (this.status.isShown = false) };
  state = { globalState: memento(), workspaceState: memento() };
  /** The answers to the next dialogs for saving. */
  saveTargets = [];
  /** Whether the test answers the first `initialize` itself. */
  isServerSlow = false;
  /** A promise that delays the window's answer to `noop`. */
  lag;
  #editor;
  #events = new EventEmitter();
  #timers = new Set();
  #now = 0;

  constructor(test) {
    this.home = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), "byline-vscode-")));
    test.after(() => fs.rmSync(this.home, { recursive: true }));
    this.write("Articles/.byline", "Articles\n");
    this.write("bin/byline", "", 0o755);
    this.environment = { PATH: this.path("bin") };
    this.folders = [{ uri: fileURI(this.path("Articles")), name: "Articles" }];
  }

  get server() {
    return this.servers.at(-1);
  }

  path(name) {
    return path.join(this.home, name);
  }

  write(name, text, mode) {
    fs.mkdirSync(path.dirname(this.path(name)), { recursive: true });
    fs.writeFileSync(this.path(name), text, { mode });
  }

  /** Starts an extension host, in the place of any earlier one. */
  async activate(spawn = (program) => this.servers[this.servers.push(new ScriptedServer(program)) - 1]) {
    this.#events.removeAllListeners();
    this.#timers.clear();
    const modules = {
      vscode: this.#api(),
      "node:child_process": { spawn },
      "node:os": { homedir: () => this.home },
      "node:process": { pid: process.pid, env: this.environment },
    };
    const globals = {
      __dirname: SOURCES,
      console: { error() {}, warn() {} },
      Date: { now: () => Date.now() + this.#now },
      clearTimeout: (timer) => this.#timers.delete(timer),
      setTimeout: (run, pause) => [...this.#timers.add({ run, at: this.#now + pause })].at(-1),
      require(name) {
        if (name.startsWith("node:")) return modules[name] ?? createRequire(import.meta.url)(name);
        if (modules[name]) return modules[name];
        const [filename, module] = [path.join(SOURCES, name), {}];
        const source = fs.readFileSync(filename, "utf8");
        const body = vm.compileFunction(source, ["module", ...Object.keys(globals)], { filename });
        body(module, ...Object.values(globals));
        return (modules[name] = module.exports);
      },
    };
    this.extension = globals.require("./extension.js");
    this.extension.activate({ subscriptions: [], ...this.state });
    if (!this.isServerSlow) await this.server?.start();
  }

  async advance(milliseconds) {
    this.#now += milliseconds;
    for (const timer of [...this.#timers]) if (timer.at <= this.#now && this.#timers.delete(timer)) timer.run();
    await settled();
  }

  addFolder(name) {
    this.write(`${name}/.byline`, `${name}\n`);
    this.folders.push({ uri: fileURI(this.path(name)), name });
    this.#events.emit("folders", { added: this.folders.slice(-1), removed: [] });
  }

  /** Writes a file, unless `text` is null, and opens its document without a tab. */
  load(name, text = "First draft.\n") {
    if (text === null) text = fs.readFileSync(this.path(name), "utf8");
    else this.write(name, text);
    const document = { uri: fileURI(this.path(name)), languageId: "markdown", version: 1, isDirty: false, text };
    document.getText = () => document.text;
    this.documents.push(document);
    this.#events.emit("open", document);
    return document;
  }

  unload(document) {
    this.documents.splice(this.documents.indexOf(document), 1);
    this.#events.emit("close", document);
  }

  addTab(document, input = { uri: document.uri }) {
    this.group.tabs.push({ input, document, isDirty: document.isDirty });
    this.group.activeTab = this.group.tabs.at(-1);
    this.#events.emit("tabs");
    this.focus(document);
    return document;
  }

  open(name, text) {
    return this.addTab(this.load(name, text));
  }

  /** A single click in the Explorer replaces the last such tab, unless that was kept. */
  preview(name) {
    const last = this.group.tabs.find((tab) => tab.isPreview);
    if (last) this.closeTab(last.document);
    const document = this.open(name);
    this.group.activeTab.isPreview = true;
    return document;
  }

  /** Commands reach only the right side, although both take keys. */
  compare(left, right) {
    this.addTab(right, { original: left.uri, modified: right.uri });
  }

  focus(document) {
    this.#editor = document && { document };
    this.#events.emit("editor");
  }

  switchTo(document) {
    this.group.activeTab = this.group.tabs.find((tab) => tab.document === document);
    this.#events.emit("tabs");
    this.focus(document);
  }

  /** The document stays open, as it may for minutes in VS Code. */
  closeTab(document) {
    this.group.tabs.splice(this.group.tabs.findIndex((tab) => tab.document === document), 1);
    this.switchTo(this.group.tabs.at(-1)?.document);
  }

  type(document, text, line = 0, character = 0) {
    this.insert(document, text, line, character);
    if (!document.isDirty) this.setDirty(document, true);
  }

  /** The first half of a key: the document turns dirty in a later event. */
  insert(document, text, line = 0, character = 0) {
    const lines = document.text.split("\n");
    lines[line] = lines[line].slice(0, character) + text + lines[line].slice(character);
    const at = position(line, character);
    this.#change(document, lines.join("\n"), { range: { start: at, end: at, toJSON: () => [] }, text });
  }

  setDirty(document, isDirty) {
    document.isDirty = isDirty;
    this.#events.emit("change", { document, contentChanges: [] });
    for (const tab of this.group.tabs) if (tab.document === document) tab.isDirty = isDirty;
  }

  /** A reload, or with a `reason` an undo or redo. The file may already hold another text. */
  setText(document, text, reason) {
    const end = position(document.text.split("\n").length, 0);
    this.#change(document, text, { range: { start: position(0, 0), end }, text }, reason);
  }

  save(document) {
    fs.writeFileSync(document.uri.fsPath, document.text);
    this.setDirty(document, false);
    this.#events.emit("save", document);
  }

  /** A read-only document is changed too, but does not turn dirty, and is not saved. */
  replaceInFiles(name, text) {
    const known = this.#document(this.path(name));
    const document = known ?? this.load(name, null);
    this.insert(document, text);
    if (!this.isReadOnly(document)) {
      this.setDirty(document, true);
      this.save(document);
    }
    if (!known) this.unload(document);
  }

  /** Renames a file or a directory in the Explorer. */
  rename(oldName, newName) {
    const [from, to] = [this.path(oldName), this.path(newName)];
    const event = { files: [{ oldUri: fileURI(from), newUri: fileURI(to) }] };
    this.#events.emit("willRename", event);
    fs.renameSync(from, to);
    for (const old of this.documents.filter(({ uri }) => `${uri.fsPath}/`.startsWith(`${from}/`))) {
      this.closeTab(old);
      this.unload(old);
      const document = this.addTab(this.load(newName + old.uri.fsPath.slice(from.length), null));
      if (!old.isDirty) continue;
      this.setText(document, old.text);
      this.setDirty(document, true);
    }
    this.#events.emit("didRename", event);
  }

  isReadOnly(document) {
    return this.readOnly.has(document.uri.fsPath);
  }

  #document(file) {
    return this.documents.find(({ uri }) => uri.fsPath === file);
  }

  #change(document, text, change, reason) {
    document.text = text;
    document.version += 1;
    this.#events.emit("change", { document, contentChanges: [change], reason });
  }

  async #execute(command, uri) {
    // A command crosses to the window's process, so it finds the tab that is active a moment later.
    await null;
    const file = this.group.activeTab?.document.uri.fsPath;
    const tab = this.group.tabs.find(({ document }) => document.uri.fsPath === uri?.fsPath);
    const commands = {
      "noop": () => this.lag,
      "workbench.action.files.setActiveEditorReadonlyInSession": () => this.readOnly.add(file),
      "workbench.action.files.resetActiveEditorReadonlyInSession": () => this.readOnly.delete(file),
      "workbench.action.keepEditor": () => ((tab ?? this.group.activeTab).isPreview = false),
      "vscode.open": async () => {
        this.lastOpened = uri.fsPath;
        if (tab) this.switchTo(tab.document);
        else this.addTab(this.#document(uri.fsPath) ?? this.load(path.relative(this.home, uri.fsPath), null));
        await settled();
      },
    };
    if (commands[command]) await commands[command]();
    else process.nextTick(() => { throw new Error(`the extension must not run ${command}`); });
  }

  #api() {
    const on = (name) => (listener, self) => this.#events.on(name, listener.bind(self));
    const editor = () => this.#editor;
    const show = (severity) => (text, ...buttons) => new Promise((resolve) => {
      this.messages.push({ severity, text, buttons, press: (title) => (resolve(title), settled()) });
    });
    return {
      env: { appName: "Visual Studio Code", language: this.language ?? "en" },
      Uri: { file: fileURI, parse: (text) => fileURI(fileURLToPath(text)) },
      StatusBarAlignment: {},
      ThemeColor: class { constructor(id) { this.id = id; } },
      EventEmitter: class { fire() {} },
      commands: {
        registerCommand: (_, run) => (this.clickStatus = run),
        executeCommand: (...words) => this.#execute(...words),
      },
      workspace: {
        workspaceFolders: this.folders,
        textDocuments: this.documents,
        onDidChangeWorkspaceFolders: on("folders"),
        onWillRenameFiles: on("willRename"),
        onDidRenameFiles: on("didRename"),
        onDidOpenTextDocument: on("open"),
        onDidChangeTextDocument: on("change"),
        onDidSaveTextDocument: on("save"),
        onDidCloseTextDocument: on("close"),
      },
      window: {
        get activeTextEditor() {
          return editor();
        },
        onDidChangeActiveTextEditor: on("editor"),
        tabGroups: {
          all: [this.group],
          activeTabGroup: this.group,
          onDidChangeTabs: on("tabs"),
          onDidChangeTabGroups: on("groups"),
        },
        createStatusBarItem: () => this.status,
        registerFileDecorationProvider: (provider) => {
          this.badge = (name) => provider.provideFileDecoration(fileURI(this.path(name)));
        },
        showErrorMessage: show("error"),
        showWarningMessage: show("warning"),
        showInformationMessage: show("information"),
        showQuickPick: async (items) => this.pick(items),
        showSaveDialog: async () => fileURI(this.path(this.saveTargets.shift())),
      },
    };
  }
}
