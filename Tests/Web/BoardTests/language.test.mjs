import assert from "node:assert/strict";
import { test } from "node:test";
import { ada, grace, linus, load, local, lock } from "./support.mjs";

const isFew = (count) => [2, 3, 4].includes(count % 10) && ![12, 13, 14].includes(count % 100);
const polish = {
  plurals: Array.from({ length: 200 }, (_, count) => (count === 1 ? 0 : 2 - isFew(count))),
  messages: {
    "{count} file": ["{count} plik", "{count} pliki", "{count} plików"],
    "label\u0004you": "ty",
    "{name} claimed {article}.": "{article} zajmuje {name}.",
    "You claimed {article}.": "Zajmujesz {article}.",
  },
};

Object.defineProperty(globalThis, "navigator", { value: { language: "en-GB" } });
globalThis.fetch = async (path) => new Response(JSON.stringify(polish), { status: path.endsWith("/pl.json") ? 200 : 404 });

const { t, tc, tn, list, duration, time, logText, conflictState, freeState } =
  await load(["language.js", "words.js", "event-log.js", "row-states.js"], { language: "pl" });

test("a count chooses its language's form, also beyond the table", () => {
  assert.deepEqual(
    [1, 2, 5, 201, 212, 222].map((count) => tn("{count} file", "{count} files", count)),
    ["1 plik", "2 pliki", "5 plików", "201 plików", "212 plików", "222 pliki"]);
});

test("a missing message, context or catalogue falls back to English", async () => {
  assert.deepEqual([tc("label", "you"), tc("other", "you"), tn("a day", "{count} days", 2)], ["ty", "you", "2 days"]);
  assert.equal((await load("language.js", { language: "xx" })).language, "en");
});

test("a value is cleaned and isolated, and is never read as a placeholder", () => {
  assert.equal(t("{name}: {note}", { name: "{note}$&\u202e", note: "שרה" }), "{note}$&\ufffd: \u2068שרה\u2069");
});

test("lists, durations and dates follow the page's language, not the browser's", () => {
  assert.deepEqual(
    [list(["Ada", "Grace"]), duration(5, "minute"), time(local("16:28", "2025-07-14"))],
    ["Ada i Grace", "5 minut", "14 lip 16:28"]);
});

test("the log words an event from its fields, and shows an unknown one in English", () => {
  const line = (event, holder) => logText({ event, article: "lead", lock: lock("lead", holder), text: "it is new" });
  assert.deepEqual(
    [line("claimed", grace), line("claimed", ada), line("other", ada)],
    ["lead zajmuje Grace.", "Zajmujesz lead.", "It is new."]);
});

test("the log does not call a colleague's verified lock the reader's", () => {
  const line = (holder) => logText({ event: "verified", article: "lead", lock: lock("lead", holder) });
  assert.deepEqual([line(ada), line(grace)], ["lead is yours.", "Grace's claim of lead is confirmed."]);
});

test("a colleague who is called “you” is not the reader", () => {
  assert.equal(conflictState({ others: ["you", "Grace"] }), "conflict between you's version and Grace's");
  const reading = (...who) =>
    freeState({ article: "a" }, { daemon: {}, members: who.map((one) => ({ ...one, viewing: ["a"] })) });
  assert.deepEqual(
    [reading(ada), reading({ ...grace, editor: "you" }), reading(ada, linus)],
    ["you are reading it", "you is reading it", "you and Linus are reading it"]);
});
