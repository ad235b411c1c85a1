// A flood of events makes the daemon end the stream. Its sessions are closed until the next stream opens.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { startEditingArticle } from "../../../../Sources/Web/redux/byline-redux.js";
import { Refused } from "../../../../Sources/Web/redux/src/support/errors.js";
import { LinePlaces } from "../../../../Sources/Web/redux/src/locks/line.js";
import { StoreBridge } from "../../../../Sources/Web/redux/src/store/store.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { endAll, openStore } from "./support.mjs";

afterEach(endAll);

const timeout = 60_000;
const noSession = () => Response.json({ error: "noSession" }, { status: 404 });

/** A member whose stream overflows just before each of the next `overflows` claims. */
function flooded(member) {
  let stream;
  const daemon = {
    overflows: 0,
    async fetch(path, options) {
      if (path.endsWith("/claim") && stream && daemon.overflows-- > 0) {
        stream.enqueue(new TextEncoder().encode('data: {"event":"overflow"}\n\n'));
        stream = null;
      }
      if (path.endsWith("/claim") && !stream) return noSession();
      const response = await member.fetch(path, options);
      if (!path.startsWith("/v1/events")) return response;
      return new Response(response.body.pipeThrough(new TransformStream({ start(opened) { stream = opened; } })));
    },
  };
  return daemon;
}

test("a claim outlasts overflows, and a held article keeps its session", async () => {
  const daemon = flooded(createTestNewsroom({ grace: timeout }).join("Ada"));
  const sessions = new Set();
  const fetch = (path, options) => {
    if (path.endsWith("/claim")) sessions.add(JSON.parse(options.body).session);
    return daemon.fetch(path, options);
  };
  const hers = await openStore({ fetch }, {}, { timeout });
  for (const overflows of [1, 3]) {
    daemon.overflows = overflows;
    assert.equal((await hers.dispatch(startEditingArticle("budget"))).outcome, "held");
  }
  assert.equal(sessions.size, 1);
});

test("a session that stays closed under an open stream is replaced", async () => {
  const ada = createTestNewsroom().join("Ada");
  let ended;
  const fetch = (path, options) => {
    const session = path.endsWith("/claim") && JSON.parse(options.body).session;
    return session && session === (ended ??= session) ? noSession() : ada.fetch(path, options);
  };
  const hers = await openStore({ fetch }, {}, { timeout });
  assert.equal((await hers.dispatch(startEditingArticle("budget"))).outcome, "held");
});

test("joining a line is repeated when the stream is back", async () => {
  const link = { sessions: [] };
  const reopen = () => setTimeout(() => {
    link.sessions = line.sessions;
    line.reconcile();
  });
  let requests = 0;
  const request = async () => {
    if (requests++ > 0) return { outcome: "waiting" };
    link.sessions = [];
    reopen();
    throw new Refused(404, { error: "noSession" });
  };
  const line = new LinePlaces({ http: { request, timeout }, link, store: new StoreBridge("byline"), onChange: reopen });
  assert.equal((await line.perform("wait", "budget")).outcome, "waiting");
});
