import assert from "node:assert/strict";
import { test } from "node:test";
import { ada, grace, load, local } from "./support.mjs";

const { answerText, errorText, eventText, requestAdvice, tenureText, versionText } =
  await load(["messages.js", "tenures.js"]);

test("an error is shown in the editor's wording, else by its route and code, else as it came", () => {
  const problem = { error: "unavailable", detail: "run `byline status`" };
  assert.equal(errorText("/v1/history", { ...problem, editorText: "lead.md has gone." }), "lead.md has gone.");
  assert.match(errorText("/v1/history?article=lead", problem), /^The history is not available/);
  assert.equal(errorText("/v1/invites", problem), "Run `byline status`.");
});

test("the door's two routes word the same error code differently", () => {
  const problem = { error: "failed", detail: "run `byline invite`" };
  assert.match(errorText("/v1/door", problem), /Send a code instead/);
  assert.match(errorText("/v1/door/digits", problem), /^Nobody is asking to join/);
});

test("an answer has its warning once", () => {
  const answer = { text: "you hold lead", warning: "lead is old" };
  assert.equal(answerText(answer, "lead"), "You hold lead. lead is old.");
  assert.equal(answerText({ ...answer, editorText: "It is yours, but old." }, "lead"), "It is yours, but old.");
});

test("a take-over names its article, even if its sentence contains that word", () => {
  const event = { event: "lost", article: "over", reason: "takenOver", editorText: "Grace took over." };
  assert.equal(eventText(event), "over: Grace took over.");
  assert.equal(eventText({ ...event, reason: "tie", editorText: "You lost over." }), "You lost over.");
});

test("a request says what happens without an answer", () => {
  const unless = "Unless you answer or continue editing, the article passes to Grace";
  for (const [ifUnanswered, state, seconds, advice] of [
    ["kept", "saved", 60, "It stays yours unless you give it."],
    ["passesIfIdle", "saved", 300, `${unless} in 5 min.`],
    ["passesIfIdle", "unsaved", 60, "Save first: you may have unsaved changes."],
    ["keptWhileUnsaved", "saved", 60, `${unless} in 60 s.`],
    ["passes", "unsaved", 5, "It passes from your agent to Grace in 5 s."],
  ]) assert.equal(requestAdvice({ by: grace, ifUnanswered }, { changes: { state } }, seconds), advice);
});

test("a tenure is described from its fields", () => {
  const since = local("09:00");
  assert.equal(tenureText({ holder: ada, since, end: null }), "You have held it since 09:00.");
  for (const [end, text] of [
    [{ way: "released", revision: "r42" }, "It was released. The saved revision was r42."],
    [{ way: "given", by: ada, revision: "0123456789abcdef" }, "It was handed over to you. It was saved during that time."],
    [{ way: "a later version's" }, "Byline does not know how the lock ended."],
    [
      { way: "takenOver", by: ada, handover: { from: grace, state: "unsaved", note: "see `a`; b" } },
      "You took it over. Grace left a note: “see `a`; b”. Unsaved changes remained on desk.",
    ],
  ]) {
    const tenure = { holder: grace, since, end: { at: local("10:00"), ...end } };
    assert.equal(tenureText(tenure), `Grace held it from 09:00 until 10:00. ${text}`);
  }
});

test("a version names a conflict's author, and a merge", () => {
  const versions = [{}, { author: "Grace" }, { own: true }, { own: true, merged: true }];
  assert.deepEqual(
    versions.map((version) => versionText({ reason: "opened", ...version })),
    ["as you opened it", "Grace's version in a conflict", "your version in a conflict", "two versions merged by you"]);
});

test("a take-over and a fork have the browser's time, not the daemon's", () => {
  const [at, event] = [local("10:58"), { article: "lead", by: grace, editorText: "At 16:28." }];
  const loss = { ...event, event: "lost", reason: "takenOver", since: at };
  assert.equal(eventText({ ...loss, changes: "saved" }), "lead: Grace took over at 10:58. Your changes were saved.");
  assert.equal(
    eventText({ ...loss, takenBack: true, why: "late", savedBy: grace }),
    "lead: Grace took it back at 10:58, saying “late”. Grace has saved it since.");
  assert.match(
    eventText({ ...event, event: "revisionForked", saves: [{ at }, { at: local("11:00") }] }),
    /^You saved lead at 10:58, and Grace saved it at 11:00\. You both/);
});
