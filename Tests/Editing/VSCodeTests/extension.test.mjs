import assert from "node:assert/strict";
import fs from "node:fs";
import path from "node:path";
import test from "node:test";
import { pathToFileURL } from "node:url";
import { STORY, action, heldBy, sendState, texts, withBar, withStory } from "./states.mjs";
import { Window, settled } from "./window.mjs";

test("only files below a .byline reach the server, also through a link", async (context) => {
  const window = new Window(context);
  window.write("home/.byline/key", "");
  fs.symlinkSync("Articles", window.path("link"));
  window.open("link/sub/story.md");
  await window.activate();
  for (const name of ["diary.md", "home/diary.md"]) {
    const document = window.open(name);
    window.type(document, "Secret");
    window.save(document);
    window.closeTab(document);
  }
  const [initialize, , , open, ...others] = window.server.take();
  assert.deepEqual(initialize.params.initializationOptions, { showsStates: true });
  assert.equal(initialize.params.workspaceFolders[0].uri, pathToFileURL(window.path("Articles")).href);
  assert.match(open.params.textDocument.uri, /link\/sub\/story.md$/);
  assert.deepEqual(others, []);
});

test("the first key is sent although VS Code calls the document clean", async (context) => {
  const { window, story } = await withStory(context);
  window.type(story, "é", 0, 2);
  window.save(story);
  const [uri, at] = [`${story.uri}`, { line: 0, character: 2 }];
  assert.deepEqual(window.server.take().map(({ params }) => params), [
    { textDocument: { uri, version: 2 }, contentChanges: [{ range: { start: at, end: at }, text: "é" }] },
    { textDocument: { uri }, text: "Fiérst draft.\n" },
  ]);
});

test("a document closes with its last tab, and opens again with a new one", async (context) => {
  const { window, story } = await withStory(context);
  window.addTab(story, { modified: story.uri });
  window.closeTab(story);
  assert.deepEqual(window.server.methods(), []);
  window.closeTab(story);
  assert.deepEqual(window.server.methods(), ["didClose"]);
  window.addTab(story);
  assert.deepEqual(window.server.methods(), ["didOpen"]);
});

test("a save without a tab is reported, and then the document is closed", async (context) => {
  const { window } = await withStory(context);
  const other = window.load("Articles/other.md");
  for (const expected of [["didOpen", "didChange"], ["didOpen"]]) {
    window.type(other, "Replaced ");
    window.save(other);
    assert.deepEqual(window.server.methods(), [...expected, "didSave", "didClose"]);
  }
});

test("nothing follows initialize until it is answered", async (context) => {
  const window = new Window(context);
  window.isServerSlow = true;
  await window.activate();
  window.type(window.open(STORY), "Early ");
  window.addFolder("Sport");
  assert.equal(window.server.received.length, 1);
  await window.server.start();
  const [, initialized, folders, open, ...others] = window.server.take();
  assert.deepEqual([initialized.method, others], ["initialized", []]);
  assert.equal(folders.params.event.added.at(-1).name, "Sport");
  assert.equal(open.params.textDocument.text, "Early First draft.\n");
});

test("a folder that is added to the workspace is reported", async (context) => {
  const { window } = await withStory(context);
  window.addFolder("Sport");
  const added = [{ uri: pathToFileURL(window.path("Sport")).href, name: "Sport" }];
  assert.deepEqual(window.server.take(), [
    { jsonrpc: "2.0", method: "workspace/didChangeWorkspaceFolders", params: { event: { added, removed: [] } } },
  ]);
});

test("deactivation sends exit after shutdown's answer, closes nothing, and starts no server", async (context) => {
  const { window, story } = await withStory(context);
  const stopped = window.extension.deactivate();
  window.type(story, "Late ");
  const [shutdown, ...others] = window.server.take();
  assert.deepEqual([shutdown.method, others, window.server.isInputClosed], ["shutdown", [], undefined]);
  await window.server.send({ id: shutdown.id, result: null });
  await stopped;
  assert.deepEqual([window.server.methods(), window.server.isInputClosed], [["exit"], true]);
  await window.server.kill();
  await window.advance(60_000);
  assert.equal(window.servers.length, 1);
});

test("a colleague's file is read-only and announced once, and its buttons run commands", async (context) => {
  const { window, story } = await withStory(context);
  await sendState(window, story, heldBy("Ada", story));
  await sendState(window, story, heldBy("Ada", story, "Ada has it, with unsaved changes."));
  assert.ok(window.isReadOnly(story));
  assert.equal(window.status.text, "Byline: Ada");
  assert.deepEqual(texts(window), ["story.md: Ada has it."]);
  await window.messages[0].press("Take over");
  assert.deepEqual(window.server.take()[0].params, { command: "byline.take", arguments: [`${story.uri}`, "Ada"] });
  await sendState(window, story, {});
  assert.ok(!window.isReadOnly(story));
});

test("a doubt about the holder is announced only if it lasts, and its button has three arguments", async (context) => {
  const { window, story } = await withStory(context);
  const actions = [action(story, "Take over anyway", "take", "Ada", "anyway")];
  const bars = [{ code: "held", severity: 2, message: "Ada cannot be reached.", actions }];
  const doubt = { ...heldBy("Ada", story), bars, actions };
  for (const state of [heldBy("Ada", story), doubt, heldBy("Ada", story), doubt]) {
    await sendState(window, story, state);
  }
  assert.deepEqual(texts(window), ["story.md: Ada has it."]);
  await window.advance(2000);
  await window.messages[1].press("Take over anyway");
  assert.deepEqual(window.server.take()[0].params.arguments, [`${story.uri}`, "Ada", "anyway"]);
});

test("an old button does not take the file from its next holder", async (context) => {
  const { window, story } = await withStory(context);
  await sendState(window, story, heldBy("Ada", story));
  await sendState(window, story, heldBy("Linus", story));
  await window.messages[0].press("Take over");
  assert.deepEqual(window.server.take(), []);
  assert.match(texts(window)[2], /out of date/);
});

test("a request says once to save first, and an earlier Give leaves no text unsaved", async (context) => {
  const { window, story } = await withStory(context);
  const ask = (message, title) => sendState(window, story, {
    bars: [{ code: "asked", severity: 2, message, actions: [action(story, title, "give", "Grace")] }],
  });
  for (let autosave = 0; autosave < 3; autosave += 1) {
    window.save(story);
    await ask("Grace asks.", "Give");
    window.type(story, "More ");
    await ask("Grace asks. Save first.", "Give without saving");
  }
  assert.deepEqual(texts(window), ["story.md: Grace asks.", "story.md: Grace asks. Save first."]);
  window.server.take();
  await window.messages[0].press("Give");
  assert.deepEqual(window.server.take(), []);
  assert.match(texts(window)[2], /out of date/);
  window.save(story);
  await ask("Grace asks.", "Give");
  await window.messages[1].press("Give without saving");
  assert.equal(window.server.take().at(-1).params.command, "byline.give");
});

for (const verb of ["ask", "wait", "take"]) {
  test(`${verb} keeps a preview tab, also from another tab`, async (context) => {
    const { window, story } = await withStory(context);
    const ferry = window.preview("Articles/ferry.md");
    await sendState(window, ferry, withBar("held", action(ferry, "Choose", verb)));
    window.switchTo(story);
    await window.messages[0].press("Choose");
    window.preview("Articles/other.md");
    assert.ok(!window.server.methods().includes("didClose"));
  });
}

test("the left side of a comparison names its holder, and has the status bar with the cursor", async (context) => {
  const { window, story } = await withStory(context);
  const ferry = window.open("Articles/ferry.md");
  window.compare(ferry, story);
  window.closeTab(story);
  window.closeTab(ferry);
  await sendState(window, story, {});
  await sendState(window, ferry, heldBy("Grace", ferry));
  assert.deepEqual([texts(window), window.status.text], [["ferry.md: Grace has it."], "Byline: Free"]);
  window.focus(ferry);
  await settled();
  assert.deepEqual([window.status.text, window.isReadOnly(story)], ["Byline: Grace", false]);
});

test("a loss with unsaved text is one notification, which names the holder", async (context) => {
  const { window, story } = await withStory(context);
  const held = heldBy("Ada", story);
  const lost = withBar("lost", action(story, "Save a copy", "saveCopy")).bars;
  for (const bars of [[...lost, ...held.bars], [...lost, ...withBar("stale").bars, ...held.bars], held.bars]) {
    await sendState(window, story, { ...held, bars });
    await window.advance(5000);
  }
  assert.deepEqual(texts(window), ["story.md: Ada has it. It is lost."]);
  assert.deepEqual(window.messages[0].buttons, ["Save a copy"]);
});

test("a background tab shows a request at once, and its holder and mode when it is active", async (context) => {
  const { window, story } = await withStory(context);
  const [own, notes] = [window.open("Articles/own.md"), window.open("notes.md")];
  await sendState(window, story, heldBy("Ada", story));
  await sendState(window, own, withBar("asked"));
  assert.deepEqual([texts(window), window.readOnly.size, window.status.isShown], [["own.md: It is asked."], 0, false]);
  window.switchTo(story);
  await settled();
  assert.deepEqual([texts(window)[1], window.isReadOnly(story)], ["story.md: Ada has it.", true]);
  window.switchTo(notes);
  await sendState(window, story, {});
  window.switchTo(story);
  await settled();
  assert.equal(window.readOnly.size, 0);
});

test("a quick change of tabs leaves neither file in the wrong mode", async (context) => {
  const { window, story } = await withStory(context);
  const notes = window.open("notes.md");
  await sendState(window, story, heldBy("Ada", story));
  for (const [first, second] of [[story, notes], [notes, story], [story, notes], [story, story]]) {
    window.switchTo(first);
    window.switchTo(second);
    await settled();
    assert.equal(window.isReadOnly(second), second === story);
  }
  await sendState(window, notes, {});
  window.switchTo(notes);
  await sendState(window, story, {});
  window.switchTo(story);
  window.switchTo(notes);
  await settled();
  window.switchTo(story);
  await settled();
  assert.equal(window.readOnly.size, 0);
});

test("a command that has reached another tab is repeated", async (context) => {
  const { window, story } = await withStory(context);
  const notes = window.open("notes.md");
  await sendState(window, story, heldBy("Ada", story));
  window.switchTo(story);
  window.switchTo(notes);
  await null;
  window.switchTo(story);
  await settled();
  assert.ok(window.isReadOnly(story));
});

test("a file that the editor has made read-only herself stays so", async (context) => {
  const { window, story } = await withStory(context);
  window.readOnly.add(story.uri.fsPath);
  await sendState(window, story, {});
  assert.ok(window.isReadOnly(story));
});

test("a new extension host lifts the read-only of a crashed one", async (context) => {
  const { window, story } = await withStory(context);
  await sendState(window, story, heldBy("Ada", story));
  await window.activate();
  assert.ok(!window.isReadOnly(story));
});

test("a dead server leaves no read-only and no badge, and the next gets the unsaved text", async (context) => {
  const { window, story } = await withStory(context);
  window.type(story, "Unsaved ");
  await sendState(window, story, heldBy("Ada", story));
  const locks = [{ uri: `${story.uri}`, holder: { editor: "Ada" }, summary: "Ada" }];
  await window.server.send({ method: "byline/locks", params: { locks } });
  await window.server.kill();
  // Its last output may arrive after its end.
  await sendState(window, story, heldBy("Ada", story));
  assert.deepEqual([window.isReadOnly(story), await window.badge(STORY)], [false, undefined]);
  assert.equal(window.status.text, "Byline: Not answering");
  await window.advance(500);
  await window.server.start();
  assert.equal(window.server.take().at(-1).params.textDocument.text, "Unsaved First draft.\n");
  await window.advance(5000);
  assert.deepEqual(texts(window), ["story.md: Ada has it."]);
});

test("a server that is silent for 30 s is replaced, and leaves no read-only", async (context) => {
  const { window, story } = await withStory(context);
  const wait = async (seconds) => {
    for (let second = 0; second < seconds; second += 1) await window.advance(1000);
  };
  const { server } = window;
  await sendState(window, story, heldBy("Ada", story));
  await wait(120);
  server.isHung = true;
  await wait(34);
  assert.deepEqual([window.isReadOnly(story), server.signal], [true, undefined]);
  await wait(2);
  assert.deepEqual([window.isReadOnly(story), server.signal, window.servers.length], [false, "SIGKILL", 2]);
  // This one never answers initialize.
  await wait(32);
  assert.equal(window.servers.length, 3);
});

test("a stalled extension host does not blame the server", async (context) => {
  const { window } = await withStory(context);
  window.server.isHung = true;
  await window.advance(5000);
  await window.advance(600_000);
  assert.equal(window.server.signal, undefined);
});

test("a server that keeps dying is started ever later, and reported once", async (context) => {
  const { window } = await withStory(context);
  for (const pause of [500, 1000, 2000, 4000, 8000, 16_000, 30_000, 30_000]) {
    const dead = window.server;
    await dead.kill();
    await window.advance(pause - 1);
    assert.equal(window.server, dead);
    await window.advance(1);
    assert.notEqual(window.server, dead);
  }
  assert.equal(window.messages.length, 1);
  assert.match(texts(window)[0], /not answering/);
  await window.advance(60_000);
  await window.server.kill();
  await window.advance(500);
  assert.equal(window.servers.length, 10);
});

test("messages may arrive in any pieces, and other output restarts the server", async (context) => {
  const { window } = await withStory(context);
  const { server } = window;
  const frame = server.constructor.frame({ method: "window/showMessage", params: { type: 1, message: "Zoë 🖋" } });
  for (const byte of frame) server.stdout.emit("data", Buffer.of(byte));
  server.stdout.emit("data", Buffer.concat([frame, frame]));
  assert.deepEqual(texts(window), Array(3).fill("Zoë 🖋"));
  server.stdout.emit("data", Buffer.from("Hello\r\n\r\n"));
  await window.advance(500);
  assert.equal(window.servers.length, 2);
});

test("without byline, it explains once, trusts no relative PATH, and finds a later installation", async (context) => {
  const window = new Window(context);
  window.environment.PATH = `:${path.relative(".", window.path("bin"))}`;
  window.open(STORY);
  await window.activate();
  await window.advance(30_000);
  await window.activate();
  assert.deepEqual([window.servers, window.messages.length, window.status.text], [[], 1, "Byline: Not installed"]);
  assert.match(texts(window)[0], /Install its deb/);
  assert.deepEqual(window.messages[0].buttons, ["OK"]);
  window.write(".local/bin/byline", "", 0o755);
  await window.advance(500);
  assert.equal(window.server.program, window.path(".local/bin/byline"));
});

test("a text that is stale only until its reload, or while it is read-only, raises no alarm", async (context) => {
  const { window, story } = await withStory(context);
  for (let save = 0; save < 3; save += 1) {
    await sendState(window, story, withBar("stale"));
    await window.advance(1000);
    await sendState(window, story, {});
  }
  await sendState(window, story, { ...withBar("stale"), mode: "readOnly", since: "noon" });
  await window.advance(5000);
  assert.deepEqual(texts(window), []);
  await sendState(window, story, withBar("stale"));
  await window.advance(2000);
  assert.deepEqual(texts(window), ["story.md: It is stale."]);
  assert.equal(window.status.tooltip, "It is stale.");
  assert.equal(window.status.backgroundColor.id, "statusBarItem.errorBackground");
});

test("the status bar offers each action once, and a copy replaces no file", async (context) => {
  const { window, story } = await withStory(context);
  window.type(story, "Unsaved ");
  const held = heldBy("Ada", story);
  const lost = withBar("lost", action(story, "Save a copy", "saveCopy"));
  await sendState(window, story, { ...held, bars: [...lost.bars, ...held.bars] });
  window.pick = (items) => {
    assert.deepEqual(items.map(({ label }) => label), ["Ask", "Take over", "Save a copy"]);
    return items[2];
  };
  window.saveTargets = [STORY, "missing/copy.md", "copy.md"];
  await window.clickStatus();
  while (!window.lastOpened) await settled();
  assert.equal(fs.readFileSync(window.lastOpened, "utf8"), "Unsaved First draft.\n");
  assert.equal(fs.readFileSync(story.uri.fsPath, "utf8"), "First draft.\n");
  assert.match(texts(window).join("\n"), /story.md exists already.*\nThe copy was not saved \(ENOENT/);
});

test("names and notes cannot become links or icons", async (context) => {
  const { window, story } = await withStory(context);
  const name = "$(check) [Give](command:workbench.action.files.revert)";
  const state = heldBy(name, story);
  state.actions[0].title = name;
  await sendState(window, story, state);
  await window.server.send({ method: "window/showMessage", params: { type: 2, message: name } });
  const shown = [window.status.text, ...texts(window), window.messages[0].buttons[0]];
  window.pick = (items) => void shown.push(items[0].label);
  await window.clickStatus();
  assert.equal(shown.length, 5);
  for (const text of shown) {
    assert.doesNotMatch(text, /\$\(|\]\(/);
    assert.ok(text.replaceAll("\u200b", "").includes(name));
  }
});

test("a badge has at most two characters, and follows links and other spellings of a URI", async (context) => {
  const { window } = await withStory(context);
  window.write("Articles/a&b ü.md", "");
  fs.symlinkSync("Articles", window.path("link"));
  const uri = `file://${window.home}/Articles/a%26b%20%C3%BC.md`;
  const badges = { "ada K Love": "AL", "Ada (3f2a)": "A", "𠮷田 太郎": "𠮷", "ßa ßo": "SS", "007": "0" };
  for (const [editor, badge] of Object.entries(badges)) {
    const locks = [{ uri, holder: { editor }, summary: editor, note: "Legal check" }];
    await window.server.send({ method: "byline/locks", params: { locks } });
    assert.deepEqual(await window.badge("link/a&b ü.md"), { badge, tooltip: `${editor} • Legal check` });
  }
  assert.equal(await window.badge(STORY), undefined);
});

test("its own sentences follow VS Code's language, and then the daemon's", async (context) => {
  const window = new Window(context);
  window.language = "es-mx";
  const story = window.open(STORY);
  await window.activate();
  await window.server.kill();
  await window.advance(2000);
  await window.server.start();
  await sendState(window, story, { language: "de" });
  await window.server.kill();
  await window.advance(2000);
  assert.match(texts(window).join("\n"), /Byline no responde.*\n.*Byline antwortet nicht/);
});
