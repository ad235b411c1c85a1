// A rule of ReduxModule.swift, which joins the module's files into the one that the daemon serves.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

const sources = new URL("../../../Sources/Web/redux/src/", import.meta.url);

test("no two of the module's files declare the same name", () => {
  const names = readdirSync(sources).flatMap((file) => [...readFileSync(new URL(file, sources), "utf8")
    .matchAll(/^(?:export )?(?:async )?(?:const|let|class|function\*?) (\w+)/gm)].map((match) => match[1]));
  assert.deepEqual(names.filter((name, index) => names.indexOf(name) !== index), []);
});
