import assert from "node:assert/strict";
import { test } from "node:test";
import { board, load } from "./support.mjs";

const member = await load("status.js");
const guest = await load("status.js", { isSeat: true });
const { pageReducer } = await load("state.js");

const good = { state: "protected", editorText: "Protected" };
const checking = { state: "checking", editorText: "Looking for colleagues…" };
const fault = (code) => ({ state: "unprotected", code, editorText: `About ${code}` });
const live = (protection, fields) => board({ connection: { status: "live" }, daemon: { protection }, ...fields });

test("the status is green only while a connected daemon says that she is protected", () => {
  assert.deepEqual(member.selectStatus(live(good)), { tone: "good", text: "Connected to Grace" });
  const tones = [undefined, checking, { state: "a later version's" }].map((one) => member.selectStatus(live(one)).tone);
  assert.deepEqual(tones, ["neutral", "neutral", "warning"]);
  assert.equal(member.selectStatus(live(good, { connection: { status: "away" } })).tone, "bad");
});

test("a fault has the daemon's sentence and one button, even if its code is unknown", () => {
  for (const [code, ...expected] of [
    ["excluded", "bad", "rejoin"],
    ["colleaguesMoved", "warning", "rejoin"],
    ["watcherStopped", "warning", "start"],
    ["folderUnavailable", "warning", "choose"],
    ["folderUnnamed", "warning", "repair"],
    ["folderMissing", "warning", "choose"],
    ["a later version's", "warning", "examine"],
  ]) {
    const { tone, verb, text } = member.selectStatus(live(fault(code)));
    assert.deepEqual([tone, verb, text], [...expected, `About ${code}`]);
  }
});

test("a guest is green only if her seat and her host both are, and has no button", () => {
  const status = (own, hostProtection) => guest.selectStatus(live(own, { hostProtection }));
  assert.equal(status(good, good).tone, "good");
  assert.equal(status(good, null).tone, "neutral");
  assert.equal(status(fault("cutOff"), good).tone, "warning");
  assert.deepEqual(status(checking, fault("folderMissing")), { tone: "warning", text: "About folderMissing" });
});

test("a host that stops answering no longer counts as protected", () => {
  const page = pageReducer(undefined, { type: "board/foldersLoaded", payload: { folders: [], protection: good } });
  assert.equal(guest.selectStatus(live(good, page)).tone, "good");
  assert.equal(guest.selectStatus(live(good, pageReducer(page, { type: "board/hostFailed" }))).tone, "warning");
});
