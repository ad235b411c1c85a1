// Reloads, dropped edits and renames.

import assert from "node:assert/strict";
import fs from "node:fs";
import test from "node:test";
import { STORY, action, heldBy, sendState, texts, withStory } from "./states.mjs";
import { settled } from "./window.mjs";

const UNDO = 1;
const REDO = 2;

/** Returns "edit" or "reload" for each change since the last call, and the methods of other messages. */
const kinds = (window) => window.server.take().map(({ method, params }) => {
  if (method !== "textDocument/didChange") return method.replace("textDocument/", "");
  return params.reloaded ? "reload" : "edit";
});

const own = (document) => ({ summary: "Yours", actions: [action(document, "Release", "release")] });

/** Leaves a mark on a file whose tab is hidden. */
async function lookAt(window, name, text) {
  const document = window.open(name, text);
  await sendState(window, document, heldBy("Grace", document));
  window.switchTo(window.documents[0]);
  await settled();
  window.messages.length = 0;
  window.server.take();
  return document;
}

test("a change that leaves a document clean is a reload, even if the file is ahead of it", async (context) => {
  const { window, story } = await withStory(context);
  await sendState(window, story, heldBy("Grace", story));
  window.write(STORY, "Fifth.\n");
  window.setText(story, "Second.\n");
  window.setText(story, "Third.\n");
  await settled();
  window.setText(story, "Fourth.\n");
  window.type(story, "Mine ");
  assert.deepEqual(kinds(window), ["reload", "reload", "reload", "edit"]);
  assert.deepEqual(texts(window), ["story.md: Grace has it."]);
});

test("a first key is an edit, however late the document turns dirty", async (context) => {
  const { window, story } = await withStory(context);
  let answer;
  window.lag = new Promise((resolve) => (answer = resolve));
  window.insert(story, "A");
  await window.advance(10_000);
  window.setDirty(story, true);
  answer();
  await settled();
  assert.deepEqual(kinds(window), ["edit"]);
});

test("undo, redo, and a key during a save are edits, although the document is clean", async (context) => {
  const { window, story } = await withStory(context);
  window.setText(story, "Undone.\n", UNDO);
  window.setText(story, "Redone.\n", REDO);
  await settled();
  window.insert(story, "A");
  window.group.activeTab.isDirty = true;
  await settled();
  assert.deepEqual(kinds(window), ["edit", "edit", "edit"]);
});

test("a change that waits is sent before a close, and not after a new server's text", async (context) => {
  const { window, story } = await withStory(context);
  window.setText(story, "Second.\n");
  window.closeTab(story);
  window.setText(story, "Third.\n");
  window.addTab(story);
  await settled();
  assert.deepEqual(kinds(window), ["reload", "didClose", "didOpen"]);
  await window.server.kill();
  await window.advance(500);
  const started = window.server.start();
  window.setText(story, "Fourth.\n");
  await started;
  assert.equal(kinds(window).at(-1), "didOpen");
});

test("a document without a tab is not reported while it is only read and reloaded", async (context) => {
  const { window } = await withStory(context);
  const ferry = window.load("Articles/ferry.md");
  window.setText(ferry, "Second.\n");
  await settled();
  await window.server.kill();
  await window.advance(500);
  await window.server.start();
  window.unload(ferry);
  assert.doesNotMatch(JSON.stringify(window.servers.flatMap((server) => server.take())), /ferry/);
});

test("the first edit of a document without a tab is reported with the text that it has changed", async (context) => {
  const { window } = await withStory(context);
  const edits = {
    key: (document) => window.type(document, "Mine "),
    undo: (document) => window.setText(document, "Undone.\n", UNDO),
  };
  for (const [name, edit] of Object.entries(edits)) {
    const document = window.load(`Articles/${name}.md`);
    window.setText(document, "Second.\n");
    await settled();
    edit(document);
    const { text, version } = window.server.received[0].params.textDocument;
    assert.deepEqual([text, version, kinds(window)], ["Second.\n", 2, ["didOpen", "edit"]]);
    window.addTab(document);
    assert.deepEqual(kinds(window), []);
  }
});

test("a replacement that an old mark drops is reported, and works when it is repeated", async (context) => {
  const { window } = await withStory(context);
  const names = ["Articles/ferry.md", "Articles/harbour.md"];
  for (const name of names) {
    const document = await lookAt(window, name);
    window.closeTab(document);
    window.unload(document);
  }
  window.server.take();
  for (const name of names) window.replaceInFiles(name, "Corrected ");
  // The server keeps the text of a changed document that closes.
  assert.deepEqual(kinds(window), ["didOpen", "edit", "didClose", "didOpen", "edit", "didClose"]);
  assert.match(texts(window).join("\n"), /^.*did not save a change to ferry.md.*\n.*harbour.md.*$/);
  for (let turn = 0; turn < 4; turn += 1) await settled();
  assert.deepEqual(window.group.tabs.slice(1).map(({ input }) => input.uri.fsPath), names.map(window.path, window));
  for (const name of names) {
    window.replaceInFiles(name, "Corrected ");
    assert.equal(fs.readFileSync(window.path(name), "utf8"), "Corrected First draft.\n");
  }
  assert.equal(window.messages.length, 2);
});

test("a dropped edit shows a hidden or closed tab, unless a colleague still holds the file", async (context) => {
  const { window, story } = await withStory(context);
  const [held, hidden, closed] = [
    await lookAt(window, "Articles/held.md"),
    await lookAt(window, "Articles/hidden.md"),
    await lookAt(window, "Articles/closed.md"),
  ];
  window.closeTab(closed);
  window.switchTo(story);
  await sendState(window, hidden, {});
  await window.advance(10_000);
  for (const [document, shown] of [[held, story], [hidden, hidden], [closed, closed]]) {
    window.insert(document, "Corrected ");
    await settled();
    await settled();
    assert.match(window.messages.pop().text, /did not save/);
    assert.deepEqual([window.group.activeTab.document, window.isReadOnly(shown)], [shown, false]);
  }
});

test("a late reload of a read-only file is no dropped edit, in any encoding", async (context) => {
  const { window } = await withStory(context);
  const ferry = await lookAt(window, "Articles/ferry.md");
  const text = "Fähre\r\nfährt\r\n";
  const files = ["\ufeffFähre\r\nfährt\n", Buffer.from(text, "latin1"), Buffer.from(`\ufeff${text}`, "utf16le")];
  for (const bytes of files) {
    window.write("Articles/ferry.md", bytes);
    await window.advance(10_000);
    window.setText(ferry, text);
    await settled();
  }
  assert.deepEqual([kinds(window), texts(window)], [["reload", "reload", "reload"], []]);
});

test("a rename claims the new name of her own file, and closes the old one later", async (context) => {
  const { window } = await withStory(context);
  const [ferry] = ["desk/ferry.md", "desk/read.md"].map((name) => window.open(`Articles/${name}`));
  const other = window.open("Articles/desk2/ferry.md");
  for (const document of [ferry, other]) await sendState(window, document, own(document));
  const summary = () => window.server.take().map(({ method, params }) =>
    `${params.command ?? method} ${params.arguments ?? params.textDocument.uri}`.replace(/^\w+\/|file:.*Articles\//g, ""));
  window.server.take();
  window.rename("Articles/desk", "Articles/sport");
  assert.deepEqual(summary(), [
    "didOpen sport/ferry.md", "didClose desk/read.md", "didOpen sport/read.md", "byline.edit sport/ferry.md",
  ]);
  await window.advance(5000);
  assert.deepEqual(summary(), ["didClose desk/ferry.md"]);
});

test("a rename claims the new name even if its tab is reported later", async (context) => {
  const { window, story } = await withStory(context);
  await sendState(window, story, own(story));
  window.addTab = (document) => document;
  window.rename(STORY, "Articles/boats.md");
  assert.deepEqual(kinds(window), ["didOpen", "workspace/executeCommand"]);
});

test("a rename before the server has confirmed her first key closes the old name later too", async (context) => {
  const { window, story } = await withStory(context);
  const closings = () => window.server.take().filter(({ method }) => method === "textDocument/didClose").length;
  window.setDirty(story, true);
  window.rename(STORY, "Articles/boats.md");
  assert.equal(closings(), 0);
  await window.advance(5000);
  assert.equal(closings(), 1);
});

test("a rename that is undone at once leaves the file open", async (context) => {
  const { window, story } = await withStory(context);
  await sendState(window, story, own(story));
  window.rename(STORY, "Articles/boats.md");
  await sendState(window, window.documents[0], own(window.documents[0]));
  window.rename("Articles/boats.md", STORY);
  await window.advance(5000);
  const ofStory = window.server.take().filter(({ params }) => JSON.stringify(params).includes(STORY));
  assert.deepEqual(ofStory.map(({ method }) => method.split("/")[1]), ["didClose", "didOpen", "executeCommand"]);
});
