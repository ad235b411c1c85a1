import assert from "node:assert/strict";
import { test } from "node:test";
import { ada, board, grace, load, local } from "./support.mjs";

const { selectPeople } = await load("presence.js");

const machine = (editor, fields) => ({ ...grace, member: editor, editor, ...fields });
const laptop = (fields) => ({ ...grace, member: "laptop", person: grace.member, ...fields });
const graces = (members, daemon = {}) => selectPeople(board({ members, daemon }))[0];
const idleSince = (...moment) => ({ activity: "idle", lastActive: local(...moment) });
const goneSince = (time) => ({ state: "gone", lastHeard: local(time) });
const away = { note: "lunch" };

test("a person has the first state that applies", () => {
  for (const [fields, state] of [
    [{ ...goneSince("14:02"), away }, "offline, last seen 14:02"],
    [{ state: "gone" }, "offline"],
    [{ away, activity: "active" }, "away"],
    [{ state: "quiet", activity: "active" }, "active"],
    [idleSince("14:47:30"), "idle 12 min"],
    [idleSince("11:30"), "idle 3 h"],
    [idleSince("11:30", "2025-07-13"), "idle 3 days"],
    [{ activity: "idle" }, "idle"],
    [{}, "online"],
  ]) assert.equal(graces([{ ...grace, ...fields }]).state, state);
});

test("a machine that is offline does not call silent colleagues offline", () => {
  const others = ["here", "quiet", "gone"].map((state) => machine(state, { state, away }));
  for (const daemon of [{ cutOff: true }, { connectivity: "cutOff" }]) {
    const people = selectPeople(board({ members: [ada, ...others], daemon }));
    const states = people.map(({ state }) => state);
    assert.deepEqual(states, ["online", "away", "unknown", "unknown"]);
  }
});

test("the user is first, then connected people, offline people and agents, each by name", () => {
  const members = [
    machine("Archive", { kind: "agent" }), machine("Bob", { state: "gone" }),
    machine("Zoe", { activity: "active" }), machine("émile", { away }),
    machine("Carl", idleSince("14:00")), machine("Tom", { self: true }),
  ];
  assert.deepEqual(
    selectPeople(board({ members })).map(({ name }) => name),
    ["Tom (you)", "Carl", "émile", "Zoe", "Bob", "Archive"]);
});

test("linked machines share an entry, with all articles and the state of the most present", () => {
  const desk = { ...grace, ...goneSince("09:00"), away, editing: ["budget"] };
  const entry = (fields) => graces([desk, laptop({ editing: ["ferry"], ...fields })]);
  assert.equal(entry(idleSince("14:50")).spoken, "Grace, idle 10 min, holds budget, ferry");
  assert.equal(
    entry(goneSince("14:00")).spoken,
    "Grace, offline, last seen 14:00, “lunch”, holds budget, ferry");
  const beside = (own, other) => graces([{ ...grace, ...own }, laptop(other)]).spoken;
  assert.equal(beside(idleSince("09:00"), idleSince("14:55")), "Grace, idle 5 min");
  assert.equal(beside(idleSince("14:55"), { away }), "Grace, away, “lunch”");
  assert.equal(beside({ away }, { activity: "active" }), "Grace, active");
});

test("an entry names a few articles, and those that a connected person only reads", () => {
  const editing = ["News/a.md", "b", "c".repeat(40), "d"];
  const busy = { ...grace, editing, viewing: ["b", "ferry"] };
  assert.equal(graces([busy]).articles, "a.md, b, +2; reading ferry");
  assert.equal(graces([{ ...busy, state: "gone" }]).articles, "a.md, b, +2");
  assert.equal(graces([{ ...grace, editing: ["c".repeat(50)] }]).articles, "c".repeat(50));
});
