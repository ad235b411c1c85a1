// Runs the extension in an imitation of VS Code's API, whose events follow those of VS Code 1.114.
// The lab suite VSCode uses the real program.

import { EventEmitter } from "node:events";
import fs from "node:fs";
import { createRequire } from "node:module";
import os from "node:os";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import vm from "node:vm";

const SOURCES = fileURLToPath(new URL("../../Sources/Extensions/VSCode", import.meta.url));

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
  readOnly = new Set();
  documents = [];
  group = { tabs: [], activeTab: undefined };
  status = { show: () => (this.status.isShown = true), hide: () => (this.status.isShown = false) };
  state = { globalState: memento(), workspaceState: memento() };
  /** The answers to the next dialogs for saving. */
  saveTargets = [];
  /** Whether the test answers the first `initialize` itself. */
  isServerSlow = false;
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

  /** Opens a document without a tab. */
  load(name, text = "First draft.\n") {
    this.write(name, text);
    const document = { uri: fileURI(this.path(name)), languageId: "markdown", version: 1, isDirty: false, text };
    document.getText = () => document.text;
    this.documents.push(document);
    this.#events.emit("open", document);
    return document;
  }

  addTab(document, input = { uri: document.uri }) {
    this.group.tabs.push({ input, document });
    this.group.activeTab = this.group.tabs.at(-1);
    this.#events.emit("tabs");
    return document;
  }

  open(name, text) {
    return this.addTab(this.load(name, text));
  }

  switchTo(document) {
    this.group.activeTab = this.group.tabs.find((tab) => tab.document === document);
    this.#events.emit("tabs");
  }

  /** The document stays open, as it may for minutes in VS Code. */
  closeTab(document) {
    this.group.tabs.splice(this.group.tabs.findIndex((tab) => tab.document === document), 1);
    this.switchTo(this.group.tabs.at(-1)?.document);
  }

  type(document, text, line = 0, character = 0) {
    const lines = document.text.split("\n");
    lines[line] = lines[line].slice(0, character) + text + lines[line].slice(character);
    document.text = lines.join("\n");
    document.version += 1;
    const range = { start: position(line, character), end: position(line, character), toJSON: () => [] };
    this.#events.emit("change", { document, contentChanges: [{ range, text }] });
    if (document.isDirty) return;
    document.isDirty = true;
    this.#events.emit("change", { document, contentChanges: [] });
  }

  save(document) {
    fs.writeFileSync(document.uri.fsPath, document.text);
    document.isDirty = false;
    this.#events.emit("change", { document, contentChanges: [] });
    this.#events.emit("save", document);
  }

  isReadOnly(document) {
    return this.readOnly.has(document);
  }

  async #execute(command, uri) {
    // A command crosses to the window's process, so it finds the tab that is active a moment later.
    await null;
    const document = this.group.activeTab?.document;
    if (command === "workbench.action.files.setActiveEditorReadonlyInSession") this.readOnly.add(document);
    else if (command === "workbench.action.files.resetActiveEditorReadonlyInSession") this.readOnly.delete(document);
    else if (command === "vscode.open") this.lastOpened = uri.fsPath;
    else process.nextTick(() => { throw new Error(`the extension must not run ${command}`); });
  }

  #api() {
    const on = (name) => (listener, self) => this.#events.on(name, listener.bind(self));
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
        onDidOpenTextDocument: on("open"),
        onDidChangeTextDocument: on("change"),
        onDidSaveTextDocument: on("save"),
        onDidCloseTextDocument: on("close"),
      },
      window: {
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
