// Shows the documents' states: the active one in the status bar, and each new bar as a notification.
/// <reference path="types.d.ts" />

const path = require("node:path");
const vscode = require("vscode");
const { focusedURI, hasDirtyTab, isInActiveTab } = require("./tabs.js");
const { isolated, plain, t } = require("./text.js");

const ERROR = 1;
const WARNING = 2;
const INFORMATION = 3;
/**
 * A notification cannot be withdrawn, so most bars must last this long first. For example, Grace's text is
 * stale after each of Ada's saves, until VS Code has reloaded it.
 */
const SETTLE_MS = 2000;

/**
 * A holder who can no longer be asked may be back in a moment, as just after this machine has woken.
 * @type {(bar: Bar, before: State | undefined) => boolean}
 */
function isImmediate({ code, actions }, before) {
  if (code !== "held") return code === "asked";
  const wasHeld = before?.bars.some((bar) => bar.code === "held");
  return !wasHeld || actions.some(({ command }) => command === "byline.ask");
}

/** @type {(severity: number, message: string, ...titles: string[]) => Promise<string | undefined>} */
function showMessage(severity, message, ...titles) {
  const { window } = vscode;
  // Without a button, VS Code cuts a notification off after its first line.
  const buttons = titles.length > 0 ? titles : [t("OK")];
  if (severity === ERROR) return window.showErrorMessage(plain(message), ...buttons);
  if (severity === WARNING) return window.showWarningMessage(plain(message), ...buttons);
  return window.showInformationMessage(plain(message), ...buttons);
}

/**
 * A bar is new when this changes. Some bars change their message with each of the holder's saves, and a
 * request's buttons change their titles with each of the editor's own.
 * @type {(uri: string, state: State, bar: Bar) => string}
 */
function identity(uri, { since }, { code, message, actions }) {
  if (code === "asked") return JSON.stringify([uri, code, actions[0]?.arguments]);
  const subject = ["held", "stale"].includes(code) ? since : message;
  return JSON.stringify([uri, code, subject, actions]);
}

/**
 * One notification reports both the lost lock and its new holder.
 * @type {(state: State, bar: Bar) => Bar | undefined}
 */
function announcement({ bars }, bar) {
  const [lost, held] = ["lost", "held"].map((code) => bars.find((one) => one.code === code));
  if (!lost || !held) return bar;
  if (bar === held) return undefined;
  return bar === lost ? { ...lost, message: `${held.message} ${lost.message}` } : bar;
}

/**
 * The other bars wait. A restored window may have many colleagues' files in its tabs, and a stale text does
 * no harm while it is read-only.
 * @type {(uri: string, state: State, bar: Bar) => boolean}
 */
function mattersNow(uri, { mode }, { code }) {
  if (code === "asked" || code === "lost") return true;
  if (code === "stale" && mode === "readOnly") return false;
  return isInActiveTab(uri);
}

/** @type {(one: Action, other: Action) => boolean} */
const isSame = (one, other) => one.command === other.command && `${one.arguments}` === `${other.arguments}`;

/** @param {State} state */
function allActions({ actions, bars }) {
  const all = [...actions, ...bars.flatMap((bar) => bar.actions)];
  return all.filter((action, index) => all.findIndex((other) => isSame(action, other)) === index);
}

/** @typedef {{isSettled: boolean, shown: Set<string>}} Progress */

class Display {
  /** @type {Map<string, State>} */
  #states = new Map();
  /** @type {Map<string, Progress>} the current bars, by identity */
  #progress = new Map();
  item = vscode.window.createStatusBarItem("byline", vscode.StatusBarAlignment.Left);

  /** @param {(action: Action) => void} perform */
  constructor(perform) {
    this.perform = perform;
    this.item.name = "Byline";
    this.item.command = "byline.showActions";
  }

  /** @param {Map<string, State>} states by URI */
  show(states) {
    const before = this.#states;
    this.#states = new Map(states);
    this.#showStatus();
    const earlier = this.#progress;
    this.#progress = new Map();
    for (const [uri, state] of states) {
      for (const bar of state.bars) {
        const key = identity(uri, state, bar);
        const progress = earlier.get(key) ?? this.#begin(isImmediate(bar, before.get(uri)));
        this.#progress.set(key, progress);
        // Each wording of a request is shown once: with and without the advice to save.
        const wording = bar.code === "asked" ? bar.message : "";
        if (!progress.isSettled || progress.shown.has(wording) || !mattersNow(uri, state, bar)) continue;
        progress.shown.add(wording);
        const announced = announcement(state, bar);
        if (announced) this.#notify(uri, announced);
      }
    }
    // A bar that is replaced only for a moment is not announced again.
    if ([...this.#progress.values()].every(({ isSettled }) => isSettled)) return;
    for (const [key, progress] of earlier) if (progress.shown.size > 0) this.#progress.set(key, progress);
  }

  /** Lets the editor choose among the active file's actions. */
  async showActions() {
    const uri = focusedURI() ?? "";
    const state = this.#states.get(uri);
    if (!state) return;
    const messages = state.bars.map((bar) => bar.message).join(" ");
    const items = allActions(state).map((action) => ({ label: plain(action.title), action }));
    if (items.length === 0) return void showMessage(INFORMATION, messages || `Byline: ${state.summary}`);
    const options = { title: plain(state.summary), placeHolder: messages };
    this.#choose(uri, (await vscode.window.showQuickPick(items, options))?.action);
  }

  /** @type {(isSettled: boolean) => Progress} */
  #begin(isSettled) {
    const progress = { isSettled, shown: new Set() };
    const settle = () => {
      progress.isSettled = true;
      this.show(this.#states);
    };
    if (!progress.isSettled) setTimeout(settle, SETTLE_MS);
    return progress;
  }

  #showStatus() {
    const state = this.#states.get(focusedURI() ?? "");
    if (!state) return this.item.hide();
    const severity = Math.min(...state.bars.map((bar) => bar.severity));
    const color = { [ERROR]: "errorBackground", [WARNING]: "warningBackground" }[severity];
    this.item.text = `Byline: ${plain(state.summary)}`;
    // Unlike a MarkdownString, a string is shown as it is.
    this.item.tooltip = state.bars.map((bar) => bar.message).join("\n") || undefined;
    this.item.backgroundColor = color && new vscode.ThemeColor(`statusBarItem.${color}`);
    this.item.show();
  }

  /** @type {(uri: string, bar: Bar) => Promise<void>} */
  async #notify(uri, { severity, message, actions }) {
    const name = isolated(path.basename(vscode.Uri.parse(uri).fsPath));
    const titles = actions.map((action) => plain(action.title));
    const title = await showMessage(severity, `${name}: ${message}`, ...titles);
    this.#choose(uri, actions[titles.indexOf(title ?? "")]);
  }

  /**
   * A button may outlive its reason. "Take over" must not act on a later holder, nor "Give" on an old request.
   * A "Give" from before her last key does not say that it leaves text unsaved.
   * @type {(uri: string, action: Action | undefined) => void}
   */
  #choose(uri, action) {
    if (!action) return;
    const state = this.#states.get(uri);
    const current = state && allActions(state).find((other) => isSame(action, other));
    const isOffered = current && (current.title === action.title || !hasDirtyTab(uri));
    if (isOffered || action.command === "byline.saveCopy") return this.perform(action);
    showMessage(INFORMATION, t("That choice is out of date. The status bar has the current ones."));
  }
}

module.exports = { Display, showMessage, ERROR, WARNING };
