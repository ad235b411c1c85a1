// What the tests of byline-redux share: the real Redux, and stores in a newsroom in memory.

import { webcrypto } from "node:crypto";
import { createRequire } from "node:module";
import { createByline } from "../../../../Sources/Web/redux/byline-redux.js";

// Node 18 has it, but not where browsers do.
globalThis.crypto ??= webcrypto;

/** Debian's node-redux. */
export const redux = createRequire(import.meta.url)("/usr/share/nodejs/redux/dist/redux.js");

/** As redux-thunk, all of it. */
const thunk = (api) => (next) => (action) =>
  typeof action === "function" ? action(api.dispatch, api.getState) : next(action);

const runsTimedTests = "BYLINE_TIMED_TESTS" in process.env;

/** The options of a test that races a timer of the module, so that a busy machine can fail it. */
export const timed = { skip: !runsTimedTests && "runs in scripts/test --lab" };

/** The short limit also verifies that no step waits for the module's request timeout of 10 s. */
const waitLimit = runsTimedTests ? 5000 : 60_000;

/** Waits until something holds, as each step may take some turns of the event loop. */
export async function eventually(what, condition) {
  const end = Date.now() + waitLimit;
  while (!condition()) {
    if (Date.now() > end) throw new Error(`this did not come to hold: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
}

const running = new Set();

/** A member's CMS: its store, all that was dispatched in it, and `byline`. Ends with the test. */
export async function openStore(member, reducers = {}, options = {}) {
  const byline = createByline({ fetch: member.fetch, locks: null, ...options });
  const dispatched = [];
  const record = () => (next) => (action) => {
    dispatched.push(action);
    return next(action);
  };
  const store = redux.createStore(
    redux.combineReducers({ byline: byline.reducer, ...reducers }),
    redux.applyMiddleware(thunk, byline.middleware, record));
  byline.start();
  running.add(byline);
  await eventually("the store is live", () => store.getState().byline.connection.status === "live");
  return { ...store, byline, dispatched };
}

export function endAll() {
  for (const byline of running) byline.stop();
  running.clear();
}
