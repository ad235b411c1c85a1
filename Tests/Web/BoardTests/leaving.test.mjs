import assert from "node:assert/strict";
import { test } from "node:test";
import { ada, grace, load } from "./support.mjs";

const { isRecovery, leavingRefusal, leftBehind } = await load(["setup.leaving.js", "messages.js"]);

const alone = { member: ada, colleagues: 0, articles: [], unsaved: [], guests: [], guestArticles: [] };

test("a member who leaves is told of her colleagues, articles and guests, if she has any", () => {
  const busy = { ...alone, colleagues: 3, articles: ["News/lead.md"], guests: ["Mia", "Noah"] };
  const text = leftBehind({ ...busy, guestArticles: ["News/mayor.docx"] }).join(" ");
  assert.match(text, /without a warning.*lead\.md.*Mia and Noah.*free: mayor\.docx/);
  assert.equal(leftBehind(alone).length, 3);
});

test("unsaved changes keep her from leaving", () => {
  assert.equal(leavingRefusal(alone), "");
  assert.match(leavingRefusal({ ...alone, unsaved: ["News/lead.md"] }), /unsaved changes in lead\.md/);
});

test("only a colleague's promotion by the recovery code counts as an alarm", () => {
  const events = [{ member: grace }, { member: ada }, { member: grace, by: ada }];
  assert.deepEqual(events.map((fields) => isRecovery({ event: "promoted", ...fields })), [true, false, false]);
});
