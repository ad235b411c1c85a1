// A rule of JoinedModule.swift, which joins a module's files into the one that the daemon serves.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

const sources = new URL("../../../../Sources/Web/redux/", import.meta.url);

for (const [entry, folder] of [["byline-redux.js", "src/"], ["socket.js", "socket/"]]) {
  test(`no two files of ${entry} declare the same name`, () => {
    const paths = readdirSync(new URL(folder, sources), { recursive: true })
      .filter((path) => path.endsWith(".js"));
    const files = [entry, ...paths.map((path) => folder + path)];
    const names = files.flatMap((file) => [...readFileSync(new URL(file, sources), "utf8")
      .matchAll(/^(?:export )?(?:async )?(?:const|let|class|function\*?) (\w+)/gm)].map((match) => match[1]));
    assert.deepEqual(names.filter((name, index) => names.indexOf(name) !== index), []);
  });
}
