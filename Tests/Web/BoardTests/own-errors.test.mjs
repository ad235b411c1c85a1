import assert from "node:assert/strict";
import { test } from "node:test";
import { load } from "./support.mjs";

const { isOwnError } = await load("own-errors.js");

const page = "https://byline.example/";

test("an error in one of the board's modules is its own, in either format of stack", () => {
  for (const event of [
    { reason: { stack: `TypeError: no lock\n    at describe (${page}rows.js:1:2)` } },
    { error: { stack: `map@[native code]\nrun@${page}byline-redux.js:1:2` } },
    { error: "no stack", filename: `${page}board.js` },
  ]) assert.equal(isOwnError(event, page), true, JSON.stringify(event));
});

test("an error of an extension, an injected script or an unknown source is not", () => {
  for (const event of [
    { reason: { stack: "Error\n    at chrome-extension://abc/board.js:1:2" } },
    { error: { stack: `global code@${page}:1:2` }, filename: page },
    { error: null, filename: "" },
    { reason: "no stack" },
    { reason: undefined },
  ]) assert.equal(isOwnError(event, page), false, JSON.stringify(event));
});
