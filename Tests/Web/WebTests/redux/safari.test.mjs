// The module must load and run in Safari 16.0. The linter's target, ES2023, rules out newer built-in
// objects. This test covers the syntax and the browser interfaces that it lets through.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

const sources = new URL("../../../../Sources/Web/redux/src/", import.meta.url);

const newerFeatures = {
  "a lookbehind": /\(\?<[=!]/,
  "a static block": /\bstatic\s*\{/,
  "AbortSignal.any": /AbortSignal\.any\b/,
  "Response.json": /\bResponse\.json\b/,
  "URL.parse or URL.canParse": /\bURL\.(parse|canParse)\b/,
  "iteration over a response's body": /for await \(.* of [\w.]*body\)/,
  "a scheduler": /\brequestIdleCallback\b|\bscheduler\./,
};

test("the module uses none of the features that came after Safari 16.0", () => {
  const files = readdirSync(sources, { recursive: true }).filter((path) => path.endsWith(".js"));
  for (const file of files) {
    const text = readFileSync(new URL(file, sources), "utf8");
    for (const [name, pattern] of Object.entries(newerFeatures)) assert.ok(!pattern.test(text), `${file} uses ${name}`);
  }
});
