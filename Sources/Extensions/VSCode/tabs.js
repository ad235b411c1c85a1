// Which files the window shows. VS Code may close a document minutes after its last tab.
/// <reference path="types.d.ts" />

const vscode = require("vscode");

/**
 * Of a comparison, this is the side that can be edited.
 * @param {Tab | undefined} tab
 */
const uriOf = (tab) => (tab?.input?.modified ?? tab?.input?.uri)?.toString();

const activeURI = () => uriOf(vscode.window.tabGroups.activeTabGroup?.activeTab);

/** @returns {Set<string>} */
const shownURIs = () =>
  new Set(vscode.window.tabGroups.all.flatMap((/** @type {{tabs: Tab[]}} */ group) => group.tabs.map(uriOf)));

module.exports = { activeURI, shownURIs };
