import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { load, local } from "./support.mjs";

const data = new URL("../../../Sources/Languages/data/", import.meta.url);
const browser = { language: "en-GB" };

Object.defineProperty(globalThis, "navigator", { value: browser });
globalThis.fetch = async (path) => new Response(readFileSync(new URL(path.split("/").at(-1), data)));

test("a Spanish time has its article after a preposition, and none by itself", async () => {
  const { t, time, timeLabel, at } = await load(["language.js", "words.js"], { language: "es" });
  for (const [moment, ...texts] of [
    [local("10:04"), "desde las 10:04", "a las 10:04", "10:04"],
    [local("01:04"), "desde la 1:04", "a la 1:04", "1:04"],
    [local("13:04", "2025-07-15"), "desde ayer a las 13:04", "ayer a las 13:04", "ayer a las 13:04"],
    [local("09:05", "2025-07-14"), "desde el 14 jul a las 9:05", "el 14 jul a las 9:05", "14 jul 9:05"],
    [local("09:05", "2024-07-16"), "desde el 16 jul 2024", "el 16 jul 2024", "16 jul 2024"],
  ]) assert.deepEqual([t("since {time}", { time: time(moment) }), at(moment), timeLabel(moment)], texts);
});

test("on a clock of twelve hours, one in the afternoon is singular too", async (context) => {
  context.after(() => Object.assign(browser, { language: "en-GB" }));
  browser.language = "es-US";
  assert.match((await load("words.js", { language: "es" })).at(local("13:04")), /^a la 1:04/);
});

test("German never says “freigeben”, which also means approving a text", () => {
  assert.doesNotMatch(readFileSync(new URL("de.json", data), "utf8"), /frei(zu|ge)?geb|geben Sie [^.]* frei\b/i);
});
