import assert from "node:assert/strict";
import { test } from "node:test";
import { ada, board, grace, load } from "./support.mjs";

const { assignFaces, editorsOf, selectStatus } = await load(["editors.js", "status.js"]);

const machine = (editor, device, fields) => ({ ...grace, member: device, editor, device, ...fields });
const marias = [machine("Maria", "sports"), machine("Maria", "city", { state: "gone" })];
const laptopOf = ({ editor, member }) => machine(editor, "laptop", { person: member });

test("linked machines are one editor, and namesakes are two", () => {
  assert.deepEqual(
    editorsOf([grace, laptopOf(grace), ...marias]).map(({ label, isHere }) => [label, isHere]),
    [["Grace", true], ["Maria on sports", true], ["Maria on city", false]]);
});

test("the status counts colleagues, and not names or machines", () => {
  const live = { connection: { status: "live" }, daemon: { protection: { state: "protected" } } };
  const status = (...others) => selectStatus(board({ ...live, members: [ada, ...others] })).text;
  assert.equal(status(laptopOf(ada)), "Only you are in");
  assert.equal(status(grace, laptopOf(grace)), "Connected to Grace");
  assert.equal(status(grace, machine("Grace", "city")), "Connected to 2 colleagues");
});

test("equal initials get a second letter, and every board shows the same faces", () => {
  const members = [grace, laptopOf(grace), ...marias, machine("Max von Berg", "arts"), machine("M", "night")];
  const faces = assignFaces(editorsOf(members));
  assert.deepEqual(members.map(({ member }) => faces.get(member).initials), ["G", "G", "Mr", "Ma", "MB", "M"]);
  assert.equal(new Set([...faces.values()].map(({ colour }) => colour)).size, 5);
  assert.deepEqual(assignFaces(editorsOf(members.reverse())), faces);
});
