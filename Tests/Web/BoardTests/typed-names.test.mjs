import assert from "node:assert/strict";
import { test } from "node:test";
import { load } from "./support.mjs";

const { plain, checkedName } = await load("typed-names.js");

test("a story's name gets plain blanks, and loses its invisible characters", () => {
  assert.deepEqual(
    ["\u3000原稿\u3000２０２７", "Budget\u00a0: le\u202fvote", "\u200fתקציב \u200f", "fer\u00adry\tplan\ufeff"].map(plain),
    ["原稿 ２０２７", "Budget : le vote", "תקציב", "ferry plan"]);
});

test("a story's name keeps the invisible characters that shape a letter or an emoji", () => {
  const names = ["می\u200cخواهم", "👩\u200d💻", "❤\ufe0f", "葛\u{e0100}"];
  assert.deepEqual(names.map(plain), names);
});

test("a member's name must be visible, and fit the daemon's limit in bytes", () => {
  for (const blank of [undefined, " \u3000", "\u200b", "\u200d \u200d", "\u2800"])
    assert.throws(() => checkedName(blank), /Type a name/);
  assert.throws(() => checkedName("山".repeat(43)), /too long/);
  assert.equal(checkedName("山".repeat(42)).length, 42);
  assert.deepEqual([" 山田\u3000花子 ", "Ada\tQuist"].map(checkedName), ["山田\u3000花子", "Ada Quist"]);
});
