import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

const directory = new URL("../../../Sources/Web/board/", import.meta.url);
const tooNew = /light-dark\(|\(\?<[=!]|\.groupBy\(|\.withResolvers\(|AbortSignal\.any|URL\.(canP|p)arse|checkVisibility/;

test("the board uses none of the listed features that Safari 16.0 lacks", () => {
  for (const name of readdirSync(directory))
    assert.equal(readFileSync(new URL(name, directory), "utf8").match(tooNew)?.[0], undefined, name);
});
