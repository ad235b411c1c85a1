// What the elements say in the states that the browser tests do not reach.

import assert from "node:assert/strict";
import { test } from "node:test";
import { initialState } from "../../../../Sources/Web/redux/byline-redux.js";
import { holderView, lockView } from "../../../../Sources/Web/redux/src/forms/lock-view.js";

const [ada, grace] = [{ editor: "Ada", self: true }, { editor: "Gr\u202eace", self: false }];
const only = (item) => (item ? { ids: ["budget"], entities: { budget: item } } : initialState.locks);

const stateOf = (status, lock, connection = { status: "live" }) => ({
  ...initialState, connection, editing: only({ status, claim: "1" }), locks: only(lock && { claim: "1", ...lock }),
});

test("the form is editable only with a verified lock, a current text and a connection", () => {
  const held = { holder: ada, state: "held" };
  for (const [state, expected, verbs] of [
    [stateOf("held", held), "editing", []],
    [stateOf("held", held, { status: "away", cause: "It is off" }), "offline", []],
    [stateOf("held", { ...held, state: "unverified" }), "offline", ["confirm"]],
    [stateOf("held", { ...held, claim: "2" }), "waiting", []],
    [stateOf("pending", null), "waiting", []],
    [stateOf("yielding", held), "waiting", []],
    [stateOf("stale", held), "outdated", ["load"]],
    [stateOf("lost", null), "lost", ["edit"]],
  ]) {
    const view = lockView(state, "budget", { phase: "idle", hasOwnText: false });
    assert.deepEqual([view.state, (view.choices ?? []).map(([verb]) => verb)], [expected, verbs], view.text);
  }
});

test("an article that she has got in another place is open there only if it has unsaved changes", () => {
  const textOf = (fields) => lockView(stateOf("refused", { holder: ada, state: "held", ...fields }), "budget", {}).text;
  assert.equal(textOf({}), "The article is yours now.");
  assert.equal(textOf({ changes: { state: "unsaved" } }), "The article is yours now. You have it open elsewhere.");
});

test("a row names the holder without directional marks, and says when that may be outdated", () => {
  const lock = { holder: grace, state: "held" };
  assert.deepEqual(holderView(stateOf(null, lock), "budget"), { state: "locked", text: "Grace is editing" });
  assert.equal(holderView(stateOf(null, lock, { status: "away" }), "budget").text, "Last known holder: Grace");
});
