import assert from "node:assert/strict";
import { test } from "node:test";
import { ada, board, folder, grace, load, local, lock } from "./support.mjs";

// These modules look for their elements when they are loaded.
globalThis.document = Object.assign(new EventTarget(), {
  documentElement: new EventTarget(),
  getElementById: () => Object.assign(new EventTarget(), { dataset: {}, append() {} }),
});
globalThis.window = globalThis;
globalThis.addEventListener = () => {};
globalThis.matchMedia = () => new EventTarget();

const { needsToast, noticeCards, pageReducer, requestCard, tourCard } =
  await load(["attention.js", "messages.js", "state.js"]);
const forGuest = await load("state.js", { isSeat: true });

const lead = "Articles/lead.md";
const alert = (number, event, fields) => ({ alert: number, event, article: lead, editorText: `Alert ${number}.`, ...fields });
const cards = (fields) => noticeCards(board({ alerts: [], ...fields }), () => {});
const headlines = (fields) => cards(fields).map(({ headline }) => headline);

/** Returns the path and body of each request that `work` sends. The daemon refuses them, so the page shows nothing. */
async function requestsOf(work) {
  const requests = [];
  globalThis.fetch = async (path, { body }) => {
    requests.push([path, JSON.parse(body)]);
    return new Response('{"outcome": "refused", "text": "no"}', { status: 409 });
  };
  await work().catch(() => {});
  return requests;
}

test("the board has only unread alerts, and a guest's board only her own", () => {
  const [read, unread] = [alert(1, "fileHeld"), alert(2, "fileChanged")];
  const action = { type: "board/foldersLoaded", payload: { openAlerts: [read, unread], unseenAlerts: [unread] } };
  assert.deepEqual(pageReducer(undefined, action).alerts, [unread]);
  assert.deepEqual(forGuest.pageReducer(undefined, action).alerts, [read, unread]);
});

test("OK marks only its own alert as read", async () => {
  const [first] = cards({ alerts: [alert(7, "fileChanged"), alert(8, "fileChanged")] });
  assert.deepEqual(await requestsOf(first.choices.at(-1).run), [["/v1/notices/seen", { notices: [], alerts: [7] }]]);
});

test("neither a later alert, a notice nor a conflict hides an alert that a text may be lost", () => {
  const alerts = [alert(1, "fileChanged"), alert(2, "fileHeld")];
  const notices = [{ event: "lost", article: lead, by: grace, notice: "n", editorText: "Lost." }];
  const folders = [folder([], { conflicts: [{ article: lead }] })];
  assert.deepEqual(headlines({ alerts, folders }), ["Alert 1.", "Alert 2."]);
  assert.deepEqual(headlines({ alerts, notices }), ["Lost.", "Alert 1."]);
});

test("an alert about a conflict has a card unless a row shows that conflict", () => {
  const alerts = [alert(1, "fileChanged", { conflict: true })];
  const files = [{ article: lead, modified: local("14:00") }];
  assert.deepEqual(headlines({ alerts, folders: [folder(files, { conflicts: [{ article: lead }] })] }), []);
  assert.deepEqual(headlines({ alerts, folders: [folder(files)] }), ["Alert 1."]);
});

test("the answer “later” has a card only while its author holds the article", () => {
  const notices = [{ event: "answered", answer: "later", article: lead, by: grace, editorText: "In 10 min." }];
  const shown = (...locks) => headlines({ notices, locks });
  assert.deepEqual([shown(lock(lead, grace)), shown(lock(lead, ada)), shown()], [["In 10 min."], [], []]);
});

test("a hand-over and a missed request are notes, and not alarms", () => {
  const notices = ["given", "missed", "lost"]
    .map((event) => ({ event, article: lead, editorText: "Text." }));
  assert.deepEqual(cards({ notices }).map(({ kind }) => kind), ["note", "note", "alarm"]);
});

test("a request that the user has answered with a promise says what was promised", () => {
  const ending = (line, until) =>
    requestCard({ article: "lead", by: grace, until }, board()).ended(board({ locks: [lock("lead", ada, { line })] }));
  const [waiting, later, earlier] = [[{ who: grace, asks: false }], Date.now() + 1000, Date.now() - 1000];
  assert.equal(ending(waiting, later), "You told Grace that you need more time.");
  const promised = [{ ...waiting[0], expectedAt: local("15:19:59") }];
  assert.equal(ending(promised, later), "You told Grace that you need 20 more minutes.");
  for (const text of [ending([], later), ending(waiting, earlier)]) assert.equal(text, "Grace's request for lead has ended.");
});

test("an alert about a kept save leads to the earlier versions", () => {
  const alerts = [alert(1, "fileChanged", { keptVersion: true }), alert(2, "fileChanged")];
  assert.deepEqual(cards({ alerts }).map(({ choices }) => choices.map(({ verb }) => verb)), [["versions", "seen"], ["seen"]]);
});

test("Take back sends only the request to undo the loss", async () => {
  const [loss] = cards({ notices: [{ event: "lost", article: "budget", editorText: "Lost.", undoUntil: local("15:05") }] });
  assert.deepEqual(await requestsOf(loss.choices[0].run), [["/v1/locks/budget/take", { undo: true }]]);
});

test("the card of a hand-over shows the daemon's text, which says that a story is reserved", () => {
  const editorText = "Grace gave you derby. It is reserved until you release it.";
  const notices = [{ event: "given", article: "derby", by: grace, notice: "n", editorText }];
  assert.deepEqual(headlines({ notices, locks: [lock("derby", ada, { reserved: true })] }), [editorText]);
});

test("an article that arrives after a wait has a card if that is a notice, and otherwise a toast", () => {
  const turn = { event: "given", article: "derby", by: null, editorText: "You waited for derby, and it is your turn." };
  const notice = { ...turn, notice: "n" };
  assert.deepEqual(cards({ notices: [notice] }).map(({ kind, headline }) => [kind, headline]), [["note", turn.editorText]]);
  assert.deepEqual([notice, turn].map(needsToast), [false, true]);
});

test("the notice of an article's arrival replaces the holder's earlier promise", () => {
  const notices = [
    { event: "answered", answer: "later", article: lead, by: grace, editorText: "In 10 min." },
    { event: "given", article: lead, by: null, editorText: "It is your turn." },
  ];
  assert.deepEqual(headlines({ notices, locks: [lock(lead, ada)] }), ["It is your turn."]);
});

test("the alert that repeats a hand-over with a note has no card, neither beside the notice nor after OK", async () => {
  const editorText = "Grace handed lead.md over to you. Grace left a note.";
  const notices = [{ event: "given", article: lead, by: grace, notice: "n", editorText }];
  const [repeated, other] = [alert(1, "fileNote", { editorText }), alert(2, "fileNote")];
  let page = { alerts: [repeated, other] };
  const shown = noticeCards(board({ notices, ...page }), (type, payload) => { page = pageReducer(page, { type, payload }); });
  assert.deepEqual(shown.map(({ headline }) => headline), [editorText]);
  assert.deepEqual(await requestsOf(shown[0].choices[0].run), [["/v1/notices/seen", { notices: ["n"], alerts: [1] }]]);
  assert.deepEqual(page.alerts, [other]);
});

test("the tour says to close an article only if that ends its lock", () => {
  const advice = (fields) => tourCard(board({ locks: [lock(lead, ada, fields)] }), () => {}).advice;
  for (const fields of [{}, { lasting: true, untilOpened: true }]) assert.match(advice(fields), /Close it when/);
  assert.match(advice({ lasting: true }), /it becomes yours when you open it or when you first change it/);
});
