// What a following tab does when the leading tab cannot reach the daemon.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Follower } from "../../../../Sources/Web/redux/src/connection/follower.js";
import { HTTPClient } from "../../../../Sources/Web/redux/src/connection/http.js";
import { Link } from "../../../../Sources/Web/redux/src/connection/link.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { pass } from "./model-browser.mjs";

/** The follower reaches the daemon. The leader answers its pings, and reports `code` after `delay` milliseconds. */
async function takesOver(code, delay) {
  const end = new AbortController();
  const link = new Link({ event() {}, status() {}, sessions() {} });
  const http = new HTTPClient("", "", createTestNewsroom().join("Ada").fetch, 10_000);
  const began = Date.now();
  const post = () => setTimeout(() => {
    const status = Date.now() - began < delay ? { status: "connecting" } : { status: "away", cause: "Blocked", code };
    follower.receive({ kind: "state", status, position: null, sessions: [], freshUntil: 0, at: Date.now() });
  });
  const follower = new Follower({ http, link, post }, end.signal, () => end.abort("it leads"));
  follower.run();
  await pass(delay + 5000);
  end.abort("it follows");
  return end.signal.reason === "it leads";
}

test("a tab that may reach the local network replaces a leader that may not, however late that says so", async () => {
  for (const code of ["localNetworkPrompt", "localNetworkDenied"]) {
    for (const delay of [0, 10_000]) assert.ok(await takesOver(code, delay), `${code} after ${delay} ms`);
  }
});

test("a leader whose daemon does not answer stays the leader", async () => {
  assert.equal(await takesOver(null, 0), false);
});
