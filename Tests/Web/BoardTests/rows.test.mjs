import assert from "node:assert/strict";
import { test } from "node:test";
import { ada, board, folder, grace, linus, load, local, lock } from "./support.mjs";

const { existingArticle, hasRowForConflict, historyStart, learnFile, pageReducer, selectRows, withRealName } =
  await load(["rows.js", "state.js", "words.js"]);
const forGuest = await load("rows.js", { isSeat: true });

const lead = "Articles/lead.md";
const select = (fields) => selectRows(board(fields));
const ids = (fields) => select(fields).rows.map(({ article }) => article);
const row = (fields) => select(fields).rows[0];
const graces = (fields, room) => row({ locks: [lock("budget", grace, fields)], ...room });
const file = (article, time) => ({ article, modified: local(time) });

test("own articles come first, then colleagues' by name, then free ones with the newest first", () => {
  const { rows } = select({
    locks: [lock("Ferry", grace), lock("école", grace), lock("zoo", ada)],
    folders: [folder([file("Articles/a.md", "09:00"), file("Articles/b.md", "10:00")])],
  });
  assert.deepEqual(
    rows.map(({ group, name }) => `${group} ${name}`), ["yours zoo", "used école", "used Ferry", "free b.md", "free a.md"]);
});

test("no article is listed as free while the machine is cut off, or its daemon is away", () => {
  for (const outage of [{ daemon: { cutOff: true } }, { connection: { status: "away" } }]) {
    assert.equal(row({ documents: [lead], ...outage }).group, "unknown");
  }
});

test("the limit never hides an own article or one that the reader waits for", () => {
  const locks = [...[..."abcde"].map((id) => lock(id, grace)), lock("f", grace, { line: [{ who: ada }] }), lock("g", ada)];
  const fields = { limit: 1, locks, documents: ["x", "y"] };
  assert.deepEqual(ids(fields), [..."gabcdfx"]);
  assert.equal(select(fields).hidden, 2);
});

test("a search needs every word, in the id, the title or a name", () => {
  const locks = [lock("café", grace, { title: "Prices" }), lock("cafeteria", linus)];
  assert.deepEqual(ids({ locks, query: " CAFE grace prices " }), ["café"]);
  assert.deepEqual(ids({ locks, query: "linus prices" }), []);
});

test("a new story's name exists if a held article or a file has it as its id, file name or path", () => {
  const [today, yesterday] = [local("14:00"), local("14:00", "2025-07-15")].map((at) => ({ by: grace, at }));
  const room = board({
    folders: [folder([file(lead, "09:00")])], locks: [lock("Café", grace)],
    past: new Map([["budget", yesterday], ["weather", today], [lead, today]]), query: "budget",
  });
  for (const name of ["Lead", "lead.md", lead, "/srv/Articles/lead.md"])
    assert.equal(existingArticle(room, name), lead, name);
  assert.equal(existingArticle(room, "cafe"), "Café");
  for (const name of ["", "lea", "budget", "weather", "Weather"])
    assert.equal(existingArticle(room, name), undefined, name);
});

test("only a confirmed lock of the user's own can be reserved, and its row then says so", () => {
  const own = (fields, holder = ada) => row({ locks: [lock("budget", holder, fields)] });
  assert.ok(own().verbs.includes("reserve"));
  assert.equal(own({ reserved: true }).state, "since 14:03; reserved");
  const agent = { ...ada, agent: "linter" };
  const others =
    [own({ reserved: true }), own({ state: "unverified" }), own({}, agent), graces({})];
  assert.deepEqual(others.filter(({ verbs }) => verbs.includes("reserve")), []);
});

test("the menu of an own lock offers Claim only beside Reserve, and only if closing would end the lock", () => {
  const offersClaim = (fields, holder = ada) => row({ locks: [lock("budget", holder, fields)] }).verbs.indexOf("claim") > 0;
  assert.deepEqual([{}, { lasting: true, untilOpened: true }].map((fields) => offersClaim(fields)), [true, true]);
  for (const fields of [{ lasting: true }, { lasting: true, reserved: true }, { state: "unverified" }])
    assert.equal(offersClaim(fields), false, JSON.stringify(fields));
  assert.equal(offersClaim({}, { ...ada, agent: "linter" }), false);
});

test("only an id in a folder, the reader's or a colleague's, is said to have no file", () => {
  const room = { folders: [folder([])], members: [ada, { ...grace, folders: ["Sport"] }] };
  const about = (article, holder) => row({ ...room, locks: [lock(article, holder)] }).about;
  assert.deepEqual([about("budget", ada), about("budget", grace), about("news/1", grace)], ["", "", ""]);
  assert.deepEqual([about(lead, ada), about(lead, grace)], ["no file here", "no file here"]);
  assert.equal(about("Sport/derby.md", grace), "no file here");
});

test("an old story and a deleted file appear only in a search", () => {
  const [today, earlier] = [local("14:00"), local("14:00", "2025-07-15")].map((at) => ({ by: grace, at }));
  const fields = { folders: [folder([])], past: new Map([["ferry", today], ["budget", earlier], [lead, today]]) };
  assert.deepEqual(ids(fields), ["ferry"]);
  assert.deepEqual(ids({ ...fields, query: "e" }), [lead, "ferry", "budget"]);
});

test("the whole name of an unknown file leads to its earlier versions", () => {
  const one = { folders: [folder([file(lead, "09:00")], { path: "/srv/news" })] };
  const two = { folders: [...one.folders, folder([], { name: "Sport" })] };
  const deleted = (query, room = one) => select({ ...room, query }).deleted;
  for (const query of [" 2025/Ferry.odt ", "Articles/2025/Ferry.odt", "/srv/news/2025/Ferry.odt"])
    assert.equal(deleted(query), "Articles/2025/Ferry.odt", query);
  for (const query of ["", "ferry", "lead.md", "/tmp/ferry.odt"]) assert.equal(deleted(query), undefined, query);
  assert.deepEqual([deleted("Sport/derby.md", two), deleted("derby.md", two)], ["Sport/derby.md", undefined]);
  assert.equal(forGuest.selectRows(board({ ...one, query: "ferry.odt" })).deleted, undefined);
});

/** The state of a file that was modified at that time, and whose lock ended at 14:00. */
function stateAfterRelease(modified, changes, holder = grace) {
  const at = local("14:00");
  const [fromHistory, fromLock] = [
    { type: "board/historyLoaded", payload: [{ article: lead, holder, end: { at, handover: changes } }] },
    { type: "board/locksEnded", payload: { locks: [lock(lead, holder, { changes })], at } },
  ].map((action) => row({ past: pageReducer(undefined, action).past, folders: [folder([file(lead, modified)])] }).state);
  assert.equal(fromHistory, fromLock);
  return fromLock;
}

test("a free file's row shows the time of the holder's save, and not that of the local file", () => {
  const saved = { state: "saved", since: local("13:40") };
  for (const modified of ["09:00", "14:00:30"]) assert.equal(stateAfterRelease(modified, saved), "Grace saved it at 13:40");
  assert.equal(stateAfterRelease("09:00", saved, ada), "you saved it at 13:40");
});

test("a save whose time is unknown is shown without a time", () => {
  const states = [grace, ada].map((holder) => stateAfterRelease("09:00", { state: "saved" }, holder));
  assert.deepEqual(states, ["Grace saved it", "you saved it"]);
});

test("a change is not attributed to a holder who did not save, or who released the file long before", () => {
  assert.equal(stateAfterRelease("13:40", { state: "unchanged", since: local("13:00") }), "changed at 13:40");
  assert.equal(stateAfterRelease("14:02", { state: "saved", since: local("13:40") }), "changed at 14:02");
});

test("a colleague's row says what she is doing", () => {
  assert.equal(graces({}).state, "Grace, since 14:03");
  assert.equal(graces({ activity: "active", changes: { state: "unsaved" } }).state, "Grace, writing now");
  for (const state of ["unchanged", "possiblyUnsaved"]) {
    assert.equal(graces({ activity: "active", changes: { state } }).state, "Grace has it open");
  }
  assert.equal(graces({ activity: "idle", lastActive: local("14:30") }).state, "Grace, idle since 14:30");
  assert.equal(graces({ away: { note: "lunch" } }).state, "Grace, away");
});

test("a cut-off board does not say that a colleague is reading", () => {
  const members = [ada, grace].map((one) => ({ ...one, viewing: [lead] }));
  assert.equal(row({ documents: [lead], members, daemon: { cutOff: true } }).state, "you are reading it");
});

test("a held article's row names the colleagues who read it, unless it names them anyway", () => {
  const members = [ada, grace, linus].map((one) => ({ ...one, viewing: ["budget"] }));
  assert.equal(graces({}, { members }).state, "Grace, since 14:03; Linus is reading it");
  assert.equal(graces({ line: [{ who: linus }] }, { members }).state, "Grace, since 14:03; Linus is waiting");
});

test("a reader who waits sees her place, and can leave the line", () => {
  const { state, verbs } = graces({ line: [{ who: linus }, { who: ada }] });
  assert.equal(state, "Grace, since 14:03; you are number 2 in line; Linus is waiting");
  assert.equal(verbs[0], "unwait");
});

test("the holder and the asker both see the promised time, until it has passed", () => {
  const states = (time) => [[grace, ada], [ada, grace]].map(([holder, who]) =>
    row({ locks: [lock("budget", holder, { line: [{ who, expectedAt: local(time) }] })] }).state);
  assert.deepEqual(states("15:20"), [
    "Grace, since 14:03; you are next; Grace expects to finish by 15:20",
    "since 14:03; Grace is waiting; you told Grace that you would finish by 15:20",
  ]);
  assert.deepEqual(states("14:59"), ["Grace, since 14:03; you are next", "since 14:03; Grace is waiting"]);
});

test("an own pending claim can be withdrawn, and does not hide the holder", () => {
  const { person, verbs } = row({ locks: [lock(lead, grace), lock(lead, ada, { state: "pending" })] });
  assert.deepEqual([person, verbs[0]], [grace, "withdraw"]);
});

test("a conflict comes before newer files, and offers a merge", () => {
  const conflicts = [{ article: lead, authors: ["Grace", "you"], own: true, others: ["Grace"] }];
  const { state, isWarning, verbs } = row({ folders: [folder([file("Articles/a.md", "14:59")], { conflicts })] });
  assert.deepEqual([state, isWarning, verbs[0]], ["conflict between your version and Grace's", true, "merge"]);
});

test("a conflict that the watcher does not list stays in its file's row, and needs no card", () => {
  const notices = [{ article: lead, conflict: true, by: grace }];
  const inSmallFolder = { notices, folders: [folder([file(lead, "14:59")])] };
  for (const fields of [inSmallFolder, { notices, documents: [lead] }]) {
    assert.deepEqual([hasRowForConflict(board(fields), lead), row(fields).verbs[0]], [true, "merge"]);
  }
  assert.equal(hasRowForConflict(board({ notices, folders: [folder([])] }), lead), false);
  assert.equal(forGuest.hasRowForConflict(board(inSmallFolder), lead), false);
});

test("a guest has no action that needs the file on her machine", () => {
  assert.deepEqual(row({ documents: [lead] }).verbs, ["open", "claim", "note", "versions", "history"]);
  assert.deepEqual(forGuest.selectRows(board({ documents: [lead] })).rows[0].verbs, ["claim", "note", "history"]);
});

test("a file that Open would refuse, or has refused, is claimed instead", () => {
  const main = (article, fields) => row({ documents: [article], openedKinds: ["md"], ...fields }).verbs[0];
  assert.deepEqual(["A/lead.MD", "A/page.indd", "A/md"].map((article) => main(article)), ["open", "claim", "claim"]);
  assert.equal(main(lead, { unopenable: [lead] }), "claim");
});

test("only a guest is asked whether a marker is hers, and only while it is new and the article is free", () => {
  const marker = { article: "Articles/01 Lead.docx", program: "Microsoft Office", since: local("14:58") };
  const room = (fields, locks = []) => board({ locks, folders: [folder([], { openOutside: [{ ...marker, ...fields }] })] });
  const hers = (...parts) => forGuest.selectRows(room(...parts)).rows[0];
  const { state, verbs, mainLabel } = hers();
  assert.equal(state, "open in Word since 14:58, not claimed");
  assert.deepEqual([verbs[0], mainLabel], ["claim", "Claim (I opened it)"]);
  const ambiguous = hers({ alternatives: ["Articles/02 Lead.docx"] });
  assert.match(ambiguous.state, /^either this article or 02 Lead.docx has been open in Word/);
  for (const other of [hers({ since: local("09:00") }), hers({}, [lock(marker.article, grace)]), selectRows(room()).rows[0]])
    assert.equal(other.mainLabel, undefined);
});

test("the history is needed back to the oldest file shown, and whole only for a search or undated files", () => {
  const start = (fields) => new Date(historyStart(board(fields))).toISOString().slice(0, 10);
  const folders = [folder(["03", "05", "04"].map((month) => ({ article: month, modified: `2025-${month}-09T12:00Z` })))];
  assert.equal(start({}), local("15:00", "2025-07-15").slice(0, 10));
  assert.equal(start({ folders, limit: 2, documents: [lead] }), "2025-04-09");
  assert.equal(start({ folders, limit: 2, locks: [lock("05", grace)] }), "2025-03-09");
  assert.equal(start({ folders, limit: 4, documents: [lead] }), "1970-01-01");
  assert.equal(start({ query: "ferry" }), "1970-01-01");
});

test("a file with a shortened id can be opened, and is shown and found by its real name", () => {
  const id = "Articles/...e/Budget_: le vote_.md~0123456789abcdef";
  const fields = { folders: [folder([file(id, "09:00")])], openedKinds: ["md"] };
  assert.equal(row(fields).verbs[0], "open");
  learnFile(id, "Articles/Une/Budget\u00a0: le vote\u200f.md");
  assert.deepEqual([row(fields).name, row(fields).about], ["Budget\u00a0: le vote.md", "Une"]);
  assert.equal(withRealName(`You hold ${id}.`, id), "You hold Articles/Une/Budget\u00a0: le vote.md.");
  for (const query of ["budget : le vote", "/srv/Articles/Une/Budget\u00a0: le vote\u200f.md", id])
    assert.deepEqual(
      [ids({ ...fields, query }), existingArticle(board(fields), query)], [[id], id], query);
});

test("a file with an absurd date does not stop the board", () => {
  const folders = [folder([{ article: lead, modified: "30828-09-14T02:48:05.000Z" }])];
  assert.equal(row({ folders }).state, "changed on an unknown date");
  assert.equal(historyStart(board({ folders })), 0);
});
