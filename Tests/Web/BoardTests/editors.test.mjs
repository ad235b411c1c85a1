import assert from "node:assert/strict";
import { test } from "node:test";
import { ada, board, grace, load } from "./support.mjs";

const { editorsOf, selectStatus } = await load(["editors.js", "status.js"]);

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
  assert.equal(status(laptopOf(ada)), "No colleague is online");
  assert.equal(status(grace, laptopOf(grace)), "Connected to Grace");
  assert.equal(status(grace, machine("Grace", "city")), "Connected to 2 colleagues");
});
