import assert from "node:assert/strict";
import { test } from "node:test";
import { load } from "./support.mjs";

test("a used link sends a member to the terminal that printed it, and a guest to her colleague", async () => {
  assert.match((await load("api.js")).usedLink, /in a terminal.*application menu\.$/);
  assert.match((await load("api.js", { isSeat: true })).usedLink, /expired\. Ask the colleague/);
});
