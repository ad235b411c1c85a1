import assert from "node:assert/strict";
import { test } from "node:test";
import { ada, browser, grace, load, local } from "./support.mjs";

const words = await load("words.js");

test("control and reordering characters are replaced, and other scripts stay", () => {
  assert.equal(words.clean("a\nb\u202ec\ud800"), "a\ufffdb\ufffdc\ufffd");
  assert.equal(words.clean("שלום 📰"), "שלום 📰");
  assert.equal(words.quoted("a\u2028"), "“a\ufffd”");
});

test("direction marks are dropped, and overrides beside them are replaced", () => {
  assert.equal(words.isolated("\u200fתקציב 2027\u200f"), "\u2068תקציב 2027\u2069");
  assert.equal(words.quoted("a\u200e\u061c\u202eb"), "“a\ufffdb”");
});

test("a short name is the last part of an id, and is never empty", () => {
  assert.deepEqual(["a/b/lead.md", "lead", "sport/"].map(words.shortName), ["lead.md", "lead", "sport/"]);
});

test("folding removes accents, capitals and ligatures", () => {
  assert.equal(words.folded("Łódź’s Straße ØL ﬁn"), "lodz's strasse ol fin");
});

test("with seconds, two moments of one minute differ on every day", () => {
  for (const [day, date] of [
    ["2025-07-16", ""], ["2025-07-15", "yesterday "], ["2025-07-14", "14 Jul "], ["2024-12-31", "31 Dec 2024 "],
  ]) {
    for (const name of [words.time, words.timeLabel]) {
      assert.equal(name(local("09:05:41", day), { withSeconds: true }), `${date}09:05:41`);
    }
  }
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

test("agents and unknown holders have their own names, and “you” is never a name", () => {
  const holders = [ada, { ...ada, agent: "linter" }, { ...grace, agent: "linter" }, { ...grace, kind: "agent" }, null];
  assert.deepEqual(
    holders.map(words.holder), ["Ada", "your agent linter", "Grace's agent linter", "the agent Grace", "someone"]);
  assert.deepEqual(holders.filter(words.isReader), [ada]);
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

test("a search ignores the variants of a letter or a digit, but no mark that makes another word", () => {
  const finds = ([typed, name]) => words.folded(name).includes(words.folded(typed));
  const same = [
    ["ΠΑΣ", "ΠΑΣΟΚ"], ["1405", "۱۴۰۵"], ["२०२९", "๒๐๒๙"], ["ipek", "İpek"], ["ﾊﾟｽ", "パス"], ["שלום", "שָׁלוֹם"],
    ["علي", "عَلی"], ["a b", "a\u00a0\u200fb"], ["稿 2027", "原稿\u3000２０２７"],
  ];
  assert.deepEqual(same.filter(finds), same);
  assert.deepEqual([["パス", "バス"], ["ハ", "パ"], ["कम", "काम"], ["ข่าว", "ข้าว"]].filter(finds), []);
});

test("a name keeps its case at the beginning of a sentence", () => {
  for (const editor of ["ნინო", "ipek", "de Vries"]) {
    words.learn([{ ...grace, editor }]);
    assert.equal(words.subject({ ...grace, editor }), editor);
    assert.equal(words.sentence(`${editor} is here`), `${editor} is here.`);
  }
  assert.deepEqual([{ ...grace, kind: "agent" }, null].map(words.subject), ["The agent Grace", "Someone"]);
  assert.deepEqual(["ნ", "é"].map(words.capital), ["ნ", "É"]);
});

test("right-to-left names are isolated once, and a name cannot leave its isolate", () => {
  const list = words.list([words.holder({ ...grace, editor: "שרה" }), "ليلى", "Ada"]);
  assert.equal(words.clean(list), "\u2068שרה\u2069, \u2068ليلى\u2069 and Ada");
  assert.equal(words.isolated("א\u2069\u202eb\u2068"), "\u2068א\ufffd\ufffdb\ufffd\u2069");
  assert.equal(words.clean("\u2068א\u202e\u2069 \u2068a\u2069"), "\u2068א\ufffd\u2069 \ufffda\ufffd");
});

test("times have the format of the browser's locale", async (context) => {
  context.after(() => Object.assign(browser, { locale: "en-GB" }));
  for (const [locale, text] of [["en-US", /^on Jul 14 at 4:28\sPM$/], ["da", /^on 14\. jul\. at 16\.28$/]]) {
    browser.locale = locale;
    assert.match((await load("words.js")).at(local("16:28", "2025-07-14")), text);
  }
});
