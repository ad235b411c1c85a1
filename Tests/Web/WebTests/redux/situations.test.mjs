// What `statusOf` and the elements say and offer about a colleague's lock, for snapshots of real daemons.

import assert from "node:assert/strict";
import { test } from "node:test";
import { createByline, events, reducer } from "../../../../Sources/Web/redux/byline-redux.js";
import { actionOfEvent } from "../../../../Sources/Web/redux/src/store/actions.js";
import { dateAndTime } from "../../../../Sources/Web/redux/src/support/language.js";
import { holderView, lockView } from "../../../../Sources/Web/redux/src/forms/lock-view.js";
import { ada, arrival, article, lockChange, pendingClaim, sliceIn, snapshots } from "../../../Support/Situations/snapshots.mjs";

/** Returns the bar's text and its buttons' labels, in a tab whose claim has that status. */
function barOf(slice, status = "refused", progress = {}) {
  const state = reducer(slice, events.editingChanged({ article, status }));
  const { text, choices = [] } = lockView(state, article, { phase: "idle", ...progress });
  return [text, ...choices.map(([, label]) => label)];
}

const lastSeen = dateAndTime(snapshots.firstIn.presence.find(({ editor }) => editor === "Grace").lastHeard);
const silent = `Grace is offline, but may still be editing. Last seen: ${lastSeen}`;
const unreachable = `Grace may still be editing. Last seen: ${lastSeen}`;
const unconfirmed = "Grace's lock is not confirmed";
const unsaved = "Grace is offline, and has unsaved changes";
const removal = "This machine is no longer in the newsroom. Ask for a new invitation.";

/** The state and text of <byline-holder>, and then the bar of <byline-lock>. */
const table = {
  allIsWell: ["locked", "Grace is editing", ["Grace is editing this article.", "Ask", "Wait", "Take over"]],
  crashed: ["locked", "Grace is offline", ["Grace is offline.", "Wait", "Take over"]],
  shutDownUnsaved: ["locked", unsaved, [`${unsaved}.`, "Wait", "Take over"]],
  orphaned: ["free", "", ["Nobody is editing it now.", "Edit"]],
  firstIn: ["locked", silent, [`${silent}.`, "Wait", "Take over anyway"]],
  cutOff: ["offline", unreachable, [`You are offline. ${unreachable}.`, "Wait", "Take over anyway"]],
  minority: ["offline", unreachable, [`You are offline. ${unreachable}.`, "Wait", "Take over anyway"]],
  justStarted: ["offline", unconfirmed, [`${unconfirmed}.`, "Wait", "Take over"]],
  removed: ["offline", unconfirmed, [`${unconfirmed}. ${removal}`]],
};

for (const situation of Object.keys(snapshots)) {
  test(`the elements follow the table: ${situation}`, () => {
    const { state, text } = holderView(sliceIn(situation), article);
    assert.deepEqual([state, text, barOf(sliceIn(situation))], table[situation]);
  });
}

const { outageOf, statusOf } = createByline().selectors;

/** The code and the offers of Grace's article, the code of an article without a lock, and the outage. */
const statuses = {
  allIsWell: ["editing", ["ask", "wait", "take"], "free", undefined],
  crashed: ["gone", ["wait", "take"], "free", undefined],
  shutDownUnsaved: ["offline", ["wait", "take"], "free", undefined],
  orphaned: ["free", ["edit"], "free", undefined],
  firstIn: ["unreachable", ["wait", "takeAnyway"], "free", undefined],
  cutOff: ["unreachable", ["wait", "takeAnyway"], "unknown", "cutOff"],
  minority: ["unreachable", ["wait", "takeAnyway"], "unknown", "cutOff"],
  justStarted: ["unconfirmed", ["wait", "take"], "unknown", "cutOff"],
  removed: ["unconfirmed", [], "unknown", "removed"],
};

for (const situation of Object.keys(snapshots)) {
  test(`statusOf follows the table: ${situation}`, () => {
    const state = { byline: sliceIn(situation) };
    const { code, offers } = statusOf(state, article);
    assert.deepEqual([code, offers, statusOf(state, "ferry").code, outageOf(state)?.code], statuses[situation]);
  });
}

test("without a live connection, no article is free and nothing is offered", () => {
  const byline = reducer(sliceIn("allIsWell"), events.connectionChanged({ status: "away", cause: "It is off" }));
  const shown = [article, "ferry"].map((id) => statusOf({ byline }, id)).map(({ code, label, offers }) => [code, label, offers]);
  assert.deepEqual(shown, [["unknown", "Last known holder: Grace", []], ["unknown", "Byline cannot check who is editing", []]]);
  assert.deepEqual(outageOf({ byline }), { code: "away", label: "It is off." });
});

test("a status keeps its identity until it changes", () => {
  const [first, second] = [[], [lockChange("allIsWell", { token: 99 })]]
    .map((later) => statusOf({ byline: sliceIn("allIsWell", ...later) }, article));
  assert.equal(first, second);
  assert.notEqual(statusOf({ byline: sliceIn("crashed") }, article), first);
  assert.equal(outageOf({ byline: sliceIn("cutOff") }), outageOf({ byline: sliceIn("minority") }));
});

test("the label and the bar have the holder's away note", () => {
  const slice = sliceIn("allIsWell", lockChange("allIsWell", { away: { note: "back at 14:00" } }));
  assert.equal(holderView(slice, article).text, "Grace is away: “back at 14:00”");
  assert.deepEqual(barOf(slice), ["Grace is away: “back at 14:00”.", "Ask", "Wait", "Take over"]);
});

test("a reservation changes the code only while its holder is known to be offline", () => {
  const reserved = "Grace has reserved this article, and is offline";
  const withReservation = (situation) => sliceIn(situation, lockChange(situation, { reserved: true }));
  const slice = withReservation("crashed");
  assert.equal(statusOf({ byline: slice }, article).code, "reserved");
  assert.deepEqual(holderView(slice, article), { state: "locked", text: reserved });
  assert.deepEqual(barOf(slice), [`${reserved}.`, "Wait", "Take over"]);
  for (const situation of Object.keys(snapshots).filter((one) => !["crashed", "allIsWell"].includes(one))) {
    assert.deepEqual(barOf(withReservation(situation)), table[situation][2], situation);
  }
});

test("a colleague who is online is said to edit a reserved story only while it has unsaved changes", () => {
  for (const [state, label, sentence] of [
    ["saved", "Grace has reserved this article", "Grace has reserved this article."],
    ["unsaved", "Grace is editing, with unsaved changes", "Grace is editing this article, with unsaved changes."],
  ]) {
    const byline = sliceIn("allIsWell", lockChange("allIsWell", { reserved: true, changes: { state } }));
    const status = statusOf({ byline }, article);
    assert.deepEqual([status.code, status.label, barOf(byline)], ["editing", label, [sentence, "Ask", "Wait", "Take over"]]);
  }
});

test("the user is said to edit an own reserved story only while it is open or unsaved", () => {
  const label = (state, ...actions) => {
    const change = lockChange("allIsWell", { holder: ada, reserved: true, changes: { state } });
    const byline = actions.reduce(reducer, sliceIn("allIsWell", change));
    return statusOf({ byline }, article).label;
  };
  assert.equal(label("saved"), "You have reserved this article");
  assert.equal(label("unsaved"), "You are editing, with unsaved changes");
  const opening = events.editingChanged({ article, status: "held" });
  assert.equal(label("saved", opening), "You are editing");
});

test("the notices of a hand-over and of a missed request ask nothing of the holder, and end when they are seen", () => {
  const { holder: by, ...fields } = snapshots.allIsWell.locks[0];
  const lock = { ...fields, holder: ada };
  const [given, missed] = ["given", "missed"]
    .map((event, stamp) => ({ event, article, lock, by, notice: `${stamp}-a` }));
  const byline = sliceIn("allIsWell", given, missed);
  const { code, detail, offers } = statusOf({ byline }, article);
  assert.deepEqual([byline.notices.ids, code, detail, offers], [["0-a", "1-a"], "mine", "", ["edit"]]);
  assert.ok(events.questionMissed.match(actionOfEvent(missed)));
  assert.deepEqual(reducer(byline, actionOfEvent({ event: "seen", notices: ["0-a", "1-a"] })).notices.ids, []);
});

test("after Take over anyway, the bar says that she has taken the article, and when she can save", () => {
  const slice = sliceIn("cutOff", lockChange("cutOff", { holder: ada }));
  const taken = "You have taken this article, but Byline cannot confirm that.";
  assert.deepEqual(barOf(slice, "held", { wasTakenAnyway: true, mayWaiveLock: true }), [taken, "Edit anyway"]);
  assert.deepEqual(barOf(slice, "held", { wasTakenAnyway: true }),
    [`${taken} You can save when Byline has connected to your colleagues.`, "Edit anyway"]);
});

test("the bar says if an absent holder may have unsaved changes", () => {
  const slice = sliceIn("shutDownUnsaved", lockChange("shutDownUnsaved", { changes: { state: "possiblyUnsaved" } }));
  assert.deepEqual(barOf(slice), ["Grace is offline, and may have unsaved changes.", "Wait", "Take over"]);
});

test("the warning before Take over anyway mentions unsaved changes", () => {
  const slice = sliceIn("firstIn", lockChange("firstIn", { changes: { state: "possiblyUnsaved" } }));
  const [text] = barOf(slice, "refused", { phase: "confirmsTakeAnyway" });
  assert.match(text, /^Grace is offline.* Unsaved changes would stay on that machine\. Take this article anyway/);
});

test("a holder whose lock is not confirmed can be asked only if the daemon is not cut off", () => {
  assert.deepEqual(barOf(sliceIn("cutOff", arrival("cutOff"))), [`${unconfirmed}.`, "Wait", "Take over"]);
  const connected = sliceIn("allIsWell", lockChange("allIsWell", { state: "unverified" }));
  const inSameMinority = sliceIn("minority", arrival("minority"));
  for (const slice of [connected, inSameMinority]) {
    assert.deepEqual(barOf(slice), [`${unconfirmed}.`, "Ask", "Wait", "Take over"]);
  }
});

test("a pending take-over in a minority says what it will do, and can be withdrawn", () => {
  const text = `You are offline. ${unreachable}. Your claim waits for a majority of the newsroom. `
    + "A take-over then gives Grace no time to save.";
  for (const status of ["pending", "refused"]) {
    const slice = sliceIn("minority", pendingClaim("minority"));
    assert.deepEqual(barOf(slice, status, { mayWaiveLock: true }), [text, "Withdraw"]);
  }
  assert.deepEqual(barOf(sliceIn("allIsWell", pendingClaim("allIsWell")), "pending"), ["Claiming the article…"]);
});

test("a daemon that is out of touch with the newsroom vouches for neither a free article nor the editor's own", () => {
  for (const situation of ["cutOff", "minority", "removed"]) {
    const slice = sliceIn(situation, lockChange(situation, { holder: ada }));
    assert.deepEqual(holderView(slice, article), { state: "offline", text: "Last known holder: you" }, situation);
    assert.deepEqual(holderView(slice, "ferry"), { state: "offline", text: "" }, situation);
  }
});

test("a removed machine offers no button for the editor's own article", () => {
  const slice = sliceIn("removed", lockChange("removed", { holder: ada }));
  assert.deepEqual(barOf(slice, "held", { hasOwnText: true, mayWaiveLock: true }),
    [`${removal} Your text is still below: copy what you want to keep.`]);
});

test("a pending claim of an article without a holder says what it waits for", () => {
  const { lock, ...claim } = pendingClaim("minority");
  const byline = sliceIn("minority", { ...claim, article: "new", lock: { ...lock, article: "new" } });
  const { code, detail, offers } = statusOf({ byline }, "new");
  assert.deepEqual([code, detail, offers], ["unknown", "Your claim waits for a majority of the newsroom.", ["withdraw"]]);
});
