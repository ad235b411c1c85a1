// Which files the window shows. VS Code may close a document minutes after its last tab.
/// <reference path="types.d.ts" />

const vscode = require("vscode");

/**
 * Of a comparison, this is the right side.
 * @param {Tab | undefined} tab
 */
const uriOf = (tab) => (tab?.input?.modified ?? tab?.input?.uri)?.toString();

/**
 * The left side of a comparison of two files takes keys too.
 * @type {(tab: Tab | undefined) => string[]}
 */
const urisOf = (tab) => [uriOf(tab), tab?.input?.original?.toString()].filter((uri) => uri !== undefined);

const activeTab = () => vscode.window.tabGroups.activeTabGroup?.activeTab;

/** @returns {Tab[]} */
const allTabs = () => vscode.window.tabGroups.all.flatMap((/** @type {{tabs: Tab[]}} */ group) => group.tabs);

/** The file that VS Code's commands act on. */
const activeURI = () => uriOf(activeTab());

/** @param {string} uri */
const isInActiveTab = (uri) => urisOf(activeTab()).includes(uri);

/** The file of the active tab that has the cursor. */
function focusedURI() {
  const uri = vscode.window.activeTextEditor?.document.uri.toString();
  return isInActiveTab(uri) ? uri : activeURI();
}

const shownURIs = () => new Set(allTabs().flatMap(urisOf));

/**
 * After a key during a save, the document can seem clean while its tab is right.
 * @param {string} uri
 */
const hasDirtyTab = (uri) => allTabs().some((tab) => tab.isDirty && uriOf(tab) === uri);

module.exports = { activeURI, focusedURI, hasDirtyTab, isInActiveTab, shownURIs };
