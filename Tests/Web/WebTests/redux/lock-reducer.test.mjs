// The rules of a form's lock that depend on a rare order of events, tested with plain values.

import assert from "node:assert/strict";
import { test } from "node:test";
import { initialState } from "../../../../Sources/Web/redux/byline-redux.js";
import { lockReducer } from "../../../../Sources/Web/redux/src/forms/lock-reducer.js";
import { initialLockState } from "../../../../Sources/Web/redux/src/forms/lock-state.js";

const only = (item) => ({ ids: ["budget"], entities: { budget: item } });

/** The facts of an element whose article has the given status in the store. */
function factsOf(status, { lockState = "held", base = {} } = {}) {
  const lock = { article: "budget", claim: "1", state: lockState, holder: { editor: "Ada", self: true } };
  return {
    article: "budget", hasTurn: false, serverChecksBase: false,
    newsroom: { ...initialState, connection: { status: "live" }, editing: only({ status, claim: "1" }), locks: only(lock) },
    form: { canLoad: true, mergesLoads: false, savesBySubmission: false },
    open: { isOpen: true, lock, base, changes: {}, permits: {} },
  };
}

/** The state is frozen, so a rule that changes it in place throws. */
function reduce(fields, action, facts) {
  const notices = Object.freeze({ ...fields.notices });
  return lockReducer(Object.freeze({ ...initialLockState, ...fields, notices }), action, facts);
}

const render = { type: "render" };
const storeChanged = { type: "storeChanged" };

test("a form counts as editable from the moment it is shown so", () => {
  assert.equal(reduce({}, storeChanged, factsOf("claiming")).state.wasEditable, false);
  assert.equal(reduce({}, storeChanged, factsOf("held")).state.wasEditable, true);
});

test("a restored form may have changes, and one that answers a submission has them", () => {
  const facts = factsOf("claiming", { base: { isKept: true } });
  for (const [wasPosted, effects] of [[false, [render]], [true, [render, { type: "markUnsaved" }]]]) {
    assert.deepEqual(reduce({}, { type: "startedWithText", wasPosted }, facts),
      { state: { ...initialLockState, wasEditable: true }, effects });
  }
});

test("a load that follows a provisional one is repeated at the grant if it fails, but only once", () => {
  const failure = { type: "loadFailed", error: new Error("no server") };
  let { state } = reduce({ phase: "loading" }, { type: "firstLoadEnded", isProvisional: true }, factsOf("claiming"));
  ({ state } = reduce(state, failure, factsOf("claiming")));
  assert.equal(state.phase, "awaitsGrant");
  const retry = reduce(state, storeChanged, factsOf("stale"));
  assert.deepEqual(retry.effects, [render, { type: "abortLoad" }, { type: "load" }]);
  assert.equal(reduce(retry.state, failure, factsOf("stale")).state.phase, "awaitsChoice");
});

test("the answer to a claim ends the notices about earlier claims", () => {
  const notices = { remark: "It failed.", handover: "Grace saved it.", takenAnyway: true };
  const action = { type: "claimAnswered", answer: { isDone: true, outcome: "held" }, details: {}, loadsAtGrant: false };
  const { state } = reduce({ phase: "claiming", notices }, action, factsOf("stale", { lockState: "unverified" }));
  assert.deepEqual([state.phase, state.notices], ["awaitsChoice", {}]);
});

test("the question before a load lasts only while the form is outdated", () => {
  const notices = { loadQuestion: true };
  assert.deepEqual(reduce({ notices }, storeChanged, factsOf("stale")).state.notices, notices);
  assert.deepEqual(reduce({ notices }, storeChanged, factsOf("lost")).state.notices, {});
});

test("an accepted Edit anyway ends the notice of a declined one before the store shows the lock", () => {
  const action = { type: "confirmationAnswered", answer: { isDone: true, lock: { state: "held" } } };
  const { state } = reduce({ notices: { refusedConfirmation: true } }, action, factsOf("held", { lockState: "unverified" }));
  assert.deepEqual(state.notices, {});
});
