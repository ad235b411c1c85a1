import assert from "node:assert/strict";
import { test } from "node:test";
import { ada, grace, load, local } from "./support.mjs";

const words = await load("words.js");

test("control and reordering characters are replaced, and other scripts stay", () => {
  assert.equal(words.clean("a\nb\u202ec\ud800"), "a\ufffdb\ufffdc\ufffd");
  assert.equal(words.clean("שלום 📰"), "שלום 📰");
  assert.equal(words.quoted("a\u2028"), "“a\ufffd”");
});

test("a short name is the last part of an id, and is never empty", () => {
  assert.deepEqual(["a/b/lead.md", "lead", "sport/"].map(words.shortName), ["lead.md", "lead", "sport/"]);
});

test("folding removes accents, capitals and ligatures", () => {
  assert.equal(words.folded("Łódź’s Straße ØL ﬁn"), "lodz's strasse ol fin");
});

test("a time names its day unless it is today, and its year unless it is this year", () => {
  for (const [moment, time, at] of [
    [local("00:00"), "00:00", "at 00:00"],
    [local("23:59", "2025-07-15"), "yesterday 23:59", "yesterday at 23:59"],
    [local("09:05", "2025-07-14"), "14 Jul 09:05", "on 14 Jul at 09:05"],
    [local("09:05", "2024-07-16"), "16 Jul 2024", "on 16 Jul 2024"],
  ]) assert.deepEqual([words.time(moment), words.at(moment)], [time, at]);
});

test("a machine is named only while its editor has two", () => {
  words.learn([grace, { ...grace, device: "laptop" }]);
  assert.equal(words.holder(grace), "Grace on desk");
  words.learn([grace]);
  assert.equal(words.holder(grace), "Grace");
});

test("the reader, agents and unknown holders have their own names", () => {
  const holders = [ada, { ...ada, agent: "linter" }, { ...grace, agent: "linter" }, { ...grace, kind: "agent" }, null];
  assert.deepEqual(
    holders.map(words.holder), ["you", "your agent linter", "Grace's agent linter", "the agent Grace", "someone"]);
});

test("changes that are possibly unsaved count as unsaved", () => {
  const states = ["unsaved", "possiblyUnsaved", "saved", "unchanged", undefined];
  assert.deepEqual(states.filter((state) => words.isUnsaved({ changes: { state } })), ["unsaved", "possiblyUnsaved"]);
});

test("a message gets only a capital and a period, and an article keeps its case", () => {
  assert.equal(words.sentence("the daemon is down; run `bylined`"), "The daemon is down; run `bylined`.");
  assert.equal(words.sentence("lead.md is free."), "lead.md is free.");
  assert.equal(words.sentence("lead.md is free", "lead.md"), "lead.md is free.");
});

test("an article is named without its folder only if the newsroom has one folder", () => {
  const ids = ["News/city/lead.md", "Newsletter/lead.md"];
  const names = (own, other) => {
    words.learn([{ ...ada, folders: own }, { ...grace, folders: other }]);
    return ids.map(words.articleName);
  };
  assert.deepEqual(names(["News"], ["News"]), ["city/lead.md", "Newsletter/lead.md"]);
  assert.deepEqual(names(["News"], ["Sport"]), ids);
  assert.deepEqual(names(), ids);
});

test("an author's name is shortened only if it is a member's", () => {
  words.learn([grace]);
  assert.deepEqual(["Grace on desk", "Grace on desktop"].map(words.author), ["Grace", "Grace on desktop"]);
});
