// What the board says and offers about a colleague's lock, for snapshots of real daemons.

import assert from "node:assert/strict";
import { test } from "node:test";
import { ada, arrival, article, lockChange, pendingClaim, sliceIn, snapshots } from "../../Support/Situations/snapshots.mjs";
import { board, linus, load, local, selectors } from "./support.mjs";

const { selectBoard, selectRows } = await load(["rows.js", "state.js"]);

const boardIn = (situation, ...events) => board(selectBoard({ byline: sliceIn(situation, ...events) }, selectors));

function assertRow(shown, text, verbs) {
  const row = selectRows(shown).rows.find((one) => one.article === article);
  assert.match(row.state, text);
  assert.deepEqual(row.verbs, [...verbs, "history"]);
}

const lastKnown = /^Grace, since [^;]*$/;
const table = {
  allIsWell: [/^Grace, since /, ["ask", "wait", "take"]],
  crashed: [/^Grace, offline$/, ["wait", "take"]],
  shutDownUnsaved: [/^Grace, offline; unsaved changes$/, ["take", "wait"]],
  orphaned: [/^Grace, offline, may be claimed$/, ["claim"]],
  firstIn: [/^Grace, not confirmed, may still be editing$/, ["wait", "takeAnyway"]],
  cutOff: [lastKnown, ["wait", "takeAnyway"]],
  minority: [lastKnown, ["wait", "takeAnyway"]],
  justStarted: [/^Grace, not confirmed$/, ["wait", "take"]],
  removed: [/^Grace, not confirmed$/, []],
};

for (const situation of Object.keys(snapshots)) {
  test(`a row follows the table: ${situation}`, () => assertRow(boardIn(situation), ...table[situation]));
}

test("a row says if an absent holder may have unsaved changes", () => {
  const change = lockChange("shutDownUnsaved", { changes: { state: "possiblyUnsaved" } });
  assertRow(boardIn("shutDownUnsaved", change), /^Grace, offline; may have unsaved changes$/, ["take", "wait"]);
  const unsaved = lockChange("crashed", { changes: { state: "unsaved" } });
  assertRow(boardIn("crashed", unsaved), /^Grace, offline; unsaved changes$/, ["wait", "take"]);
});

test("an offline colleague's article is not said to be claimable while somebody else is first in line", () => {
  const waiting = (who) => boardIn("orphaned", lockChange("orphaned", { line: [{ who }] }));
  assertRow(waiting(linus), /^Grace, offline; Linus is waiting$/, ["claim"]);
  assertRow(waiting(ada), /^Grace, offline, may be claimed; you are next$/, ["claim", "unwait"]);
});

test("a row warns of a lock that is not confirmed, unless the status says that the user is offline", () => {
  for (const [situation, warns] of Object.entries({ firstIn: true, justStarted: true, cutOff: false, minority: false })) {
    for (const events of [[], [lockChange(situation, { holder: ada })]]) {
      const [{ state, isWarning }] = selectRows(boardIn(situation, ...events)).rows;
      assert.deepEqual([state.includes("not confirmed"), isWarning], [warns, warns], situation);
    }
  }
});

test("while the user is offline, a row still says that its holder may have unsaved changes", () => {
  const change = lockChange("cutOff", { changes: { state: "possiblyUnsaved" } });
  assertRow(boardIn("cutOff", change), /^Grace, since .*; may have unsaved changes$/, ["wait", "takeAnyway"]);
});

test("an away note never hides that the holder is offline or unreachable", () => {
  for (const situation of ["crashed", "shutDownUnsaved", "orphaned", "firstIn"]) {
    const change = lockChange(situation, { away: { note: "lunch" } });
    assertRow(boardIn(situation, change), ...table[situation]);
  }
});

test("a holder whose lock is not confirmed can be asked only if the daemon is not cut off", () => {
  assertRow(boardIn("cutOff", arrival("cutOff")), lastKnown, ["wait", "take"]);
  // The request reaches a holder in the same minority.
  assertRow(boardIn("minority", arrival("minority")), lastKnown, ["ask", "wait", "take"]);
});

test("a pending take-over in a minority says what it will do, and can be withdrawn", () => {
  const text = /; you get it when most machines have confirmed your claim; warning: Grace will get no time to save first$/;
  assertRow(boardIn("minority", pendingClaim("minority")), text, ["withdraw"]);
});

test("a pending claim that loses can no longer be withdrawn, but an earlier loss does not end it", () => {
  const claim = pendingClaim("allIsWell");
  const pending = { ...claim, lock: { ...claim.lock, claim: `10-${ada.member}` } };
  const loss = (stamp) => ({ event: "lost", article, notice: `${stamp}-${ada.member}`, lock: snapshots.allIsWell.locks[0] });
  assertRow(boardIn("allIsWell", pending, loss(10)), /^Grace, since /, ["ask", "wait", "take"]);
  assertRow(boardIn("allIsWell", pending, loss(9)), /^Grace, since /, ["withdraw"]);
});

test("a loss offers Take back only until she has held the article again", () => {
  const [lock] = snapshots.allIsWell.locks;
  const loss = { event: "lost", article, notice: "6-a", lock, undoUntil: lock.since };
  const regained = [{ event: "taken", article, lock: { ...lock, holder: ada } }, { event: "released", article }];
  const deadlines = (...events) => boardIn("allIsWell", loss, ...events).notices.map(({ undoUntil }) => undoUntil);
  assert.deepEqual([deadlines(), deadlines(...regained)], [[lock.since], [undefined]]);
});

test("a promised time reaches the row with a change of the queue, or of the lock's details", () => {
  const waiting = (fields) => ({ ...snapshots.allIsWell.locks[0], line: [{ who: ada, ...fields }] });
  const promised = waiting({ expectedAt: local("15:20") });
  for (const event of [{ event: "line", article, lock: promised }, { event: "refreshed", locks: [promised] }]) {
    const shown = boardIn("allIsWell", { event: "line", article, lock: waiting() }, event);
    assertRow(shown, /; Grace expects to finish by 15:20$/, ["unwait", "ask", "take"]);
  }
});

test("a removed machine does not offer to claim a free article", () => {
  const { rows } =
    selectRows({ ...boardIn("removed"), documents: ["Articles/ferry.md"], query: "fer" });
  assert.deepEqual(rows[0].verbs, ["open", "versions", "history"]);
});

test("a reserved story of an offline holder can be awaited or taken over, but not claimed", () => {
  const change = lockChange("orphaned", { state: "held", reserved: true, away: { note: "match" } });
  assertRow(boardIn("orphaned", change), /^Grace, offline; reserved$/, ["wait", "take"]);
  const unsaved = lockChange("shutDownUnsaved", { reserved: true });
  const text = /^Grace, offline; reserved; unsaved changes$/;
  assertRow(boardIn("shutDownUnsaved", unsaved), text, ["take", "wait"]);
});
