import assert from "node:assert/strict";
import { test } from "node:test";
import { ada, board, grace, linus, load, local, lock, slice } from "./support.mjs";

const { isWorkingOn, needsFirstFolder, pageReducer, selectBoard } = await load("state.js");

const after = (...actions) => actions.reduce((page, action) => Object.freeze(pageReducer(page, action)), undefined);
const ended = { type: "board/locksEnded", payload: { locks: [lock("lead", ada)], at: local("14:30") } };

test("a new search returns to the first page", () => {
  assert.equal(after({ type: "board/extended" }).limit, 120);
  const { query, limit } = after({ type: "board/extended" }, { type: "board/searched", payload: "lead" });
  assert.deepEqual([query, limit], ["lead", 30]);
});

test("only the last hundred dismissed cards are remembered", () => {
  const keys = Array.from({ length: 101 }, (_, index) => `card ${index}`);
  assert.deepEqual(after(...keys.map((payload) => ({ type: "board/dismissed", payload }))).dismissed, keys.slice(1));
});

test("a request to save has a deadline, and ends with the lock", () => {
  const payload = { article: "lead", to: grace, seconds: 5 };
  const asked = after({ type: "byline/yieldRequested", payload, meta: { at: 1000 } });
  assert.equal(pageReducer(asked, ended).yields.size, 0);
  assert.deepEqual(asked.yields.get("lead"), { to: grace, until: 6000 });
});

test("a history that arrives late does not replace what the page has seen", () => {
  const payload = [lock("lead", grace), lock("ferry", grace), lock("ferry", linus)];
  const { past } = after(ended, { type: "board/historyLoaded", payload });
  assert.deepEqual([past.get("lead").by, past.get("ferry").by], [ada, linus]);
});

test("after a conflict, the last holder is the one whose tenure ended last", () => {
  const tenure = (holder, since, end) => ({ article: "lead", holder, since: local(since), end: { at: local(end) } });
  const payload = [tenure(grace, "14:00", "14:30"), tenure(linus, "14:05", "14:10")];
  assert.equal(after({ type: "board/historyLoaded", payload }).past.get("lead").by, grace);
});

test("the board asks for a first folder only once it knows that no site is allowed", () => {
  const asks = (page) => needsFirstFolder(board({ hasSites: page.hasSites }));
  const loaded = (...payload) => after({ type: "board/sitesLoaded", payload });
  assert.deepEqual([after({ type: "init" }), loaded(), loaded({ origin: "https://cms.example" })].map(asks), [false, true, false]);
});

test("members are listed with the reader first, and with their held articles only", () => {
  const byline = slice({
    members: [linus, grace, { ...ada, editor: "Zoe" }],
    locks: [lock("b", grace), lock("a", grace)],
    pending: [lock("c", linus, { state: "pending" })],
  });
  assert.deepEqual(
    selectBoard({ byline }).members.map(({ editor, editing }) => [editor, ...editing]),
    [["Zoe"], ["Grace", "a", "b"], ["Linus"]]);
});

test("a lock keeps its identity until it or its line changes", () => {
  const locks = [lock("lead", grace)];
  const listed = (line) => selectBoard({ byline: slice({ locks, line }) }).locks[0];
  assert.equal(listed([]), listed([]));
  assert.deepEqual(listed([{ article: "lead", waiters: [{ who: ada }] }]).line, [{ who: ada }]);
});

test("a colleague is working only while she is present, active, and has the article open", () => {
  const isWorking = (fields, room) =>
    isWorkingOn(lock("lead", grace, { activity: "active", changes: { state: "unsaved" }, ...fields }), board(room));
  const away = { note: "lunch" };
  assert.equal(isWorking(), true);
  const unheld = [{ state: "orphaned" }, { state: "unverified" }];
  for (const fields of [{ away }, ...unheld, { activity: "idle" }, { changes: undefined }])
    assert.equal(isWorking(fields), false, Object.keys(fields)[0]);
  for (const fields of [{ away }, { state: "gone" }])
    assert.equal(isWorking({}, { members: [{ ...grace, ...fields }] }), false, Object.keys(fields)[0]);
});
