// byline-redux/socket in place of socket.io's client.

import assert from "node:assert/strict";
import { afterEach, beforeEach, test } from "node:test";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { breakable } from "./breakable.mjs";
import { newPage, openSocketApp, rules } from "./socket-app.mjs";
import { eventually } from "./support.mjs";

let newsroom, database, bodies, sockets;

beforeEach(() => { [newsroom, database, bodies, sockets] = [createTestNewsroom(), new Map(), [], []]; });
afterEach(() => sockets.forEach((socket) => socket.disconnect()));

/** The app starts before Byline is configured, as it does while `signIn` runs. */
async function openApp(name, { member = newsroom.join(name), early = () => {}, more = {} } = {}) {
  const io = await newPage();
  const user = { id: name, name, access_token: "s3cret", biography: "x".repeat(2000) };
  const app = openSocketApp(io, { user, channel: { id: "news" }, database, mayWrite: (id) => byline.permit(id) });
  early(app);
  const fetch = (path, options) => bodies.push(options.body) && member.fetch(path, options);
  const byline = io.configure({ ...rules, ...more, fetch, locks: null });
  sockets.push(app.socket);
  await eventually("the socket is connected", () => app.socket.connected);
  return { ...app, byline };
}

const holds = (app) => eventually("she holds it", () => app.byline.permit("budget"));

test("a second editor is refused, her autosave writes nothing, and no secret or heartbeat travels", async () => {
  const ada = await openApp("Ada", { early: (app) => app.open("budget") });
  await holds(ada);
  const grace = await openApp("Grace");
  assert.deepEqual(grace.sessions().budget.user, { id: "Ada", name: "Ada" });
  grace.open("budget");
  await eventually("Grace is refused", () => grace.received.includes("articleLocked"));
  ada.type("budget", "Ada's text");
  grace.type("budget", "Grace's text");
  assert.equal(database.get("budget"), "Ada's text");
  grace.close("budget");
  ada.open("budget");
  ada.close("budget");
  await eventually("one stop ends both starts", () => grace.received.includes("userStoppedEditing"));
  assert.deepEqual(grace.received, ["userStartedEditing", "articleLocked", "userStoppedEditing"]);
  assert.doesNotMatch(bodies.join(), /s3cret|userCurrentlyEditing/);
});

test("a request for the list waits for the connection, and only its sender gets the answer", async () => {
  const member = newsroom.join("Ada");
  const ada = await openApp("Ada", { member });
  member.claim("mayor", { desk: "city" });
  member.claim("budget", { desk: "news" });
  const reply = (event, data, request) => rules.reply(event, event !== rules.list ? data
    : Object.fromEntries(Object.entries(data).filter(([, { channel }]) => channel.id === request.channel.id)));
  const grace = await openApp("Grace", { early: (app) => app.list(), more: { reply } });
  await eventually("the list has come", () => grace.received.includes(rules.list));
  assert.deepEqual(Object.keys(grace.sessions()), ["budget"]);
  assert.ok(!ada.received.includes(rules.list));
});

test("the list has locks whose default data the rule article cannot read", async () => {
  const ada = await openApp("Ada", { more: { article: (data) => data.story.id } });
  const grace = newsroom.join("Grace");
  for (const article of ["budget", "mayor", "storm"]) grace.claim(article);
  grace.release("mayor");
  await eventually("all have come", () => ada.received.includes(rules.stop));
  const { payload } = await new Promise((resolve) => { ada.socket.once(rules.list, resolve).emit(rules.list); });
  assert.deepEqual(Object.keys(payload), ["budget", "storm"]);
});

test("other events reach every other socket once, and no later page", async () => {
  const heard = { Ada: [], Grace: [], Linus: [], once: [] };
  const open = (name) =>
    openApp(name, { early: ({ socket }) => socket.on("noted", (...values) => heard[name].push(values)) });
  const [ada, grace] = [await open("Ada"), await open("Grace")];
  const removed = () => assert.fail("it was removed");
  grace.socket.once("noted", (value) => heard.once.push(value)).on("noted", removed).off("noted", removed);
  ada.socket.emit("noted", 1, { two: 2 }).emit("noted", 3);
  await eventually("Grace has both", () => heard.Grace.length === 2);
  await open("Linus");
  grace.socket.emit("noted", 4);
  await eventually("the last has come", () => heard.Ada.length > 0 && heard.Linus.length > 0);
  assert.deepEqual(heard, { Ada: [[4]], Grace: [[1, { two: 2 }], [3]], Linus: [[4]], once: [1] });
});

test("a colleague cannot emit the events of the rules or of the connection", async () => {
  const heard = [];
  const ada = await openApp("Ada");
  for (const event of ["disconnect", "noted"]) ada.socket.on(event, () => heard.push(event));
  const grace = newsroom.join("Grace");
  for (const event of [rules.start, rules.refused, rules.list, "disconnect", "noted"]) {
    grace.emit({ type: `socket/${event}`, payload: { article: "budget" } });
  }
  await eventually("the last has come", () => heard.length > 0);
  assert.deepEqual([heard, ada.received], [["noted"], []]);
});

test("connect and disconnect follow the daemon", async () => {
  const [member, heard] = [breakable(newsroom.join("Ada")), []];
  const early = ({ socket }) => {
    for (const event of ["connect", "disconnect"]) socket.on(event, () => heard.push([event, socket.connected]));
  };
  await openApp("Ada", { member, early });
  member.break();
  await eventually("it is disconnected", () => heard.length === 2);
  member.mend();
  await eventually("it is connected again", () => heard.length === 3);
  assert.deepEqual(heard, [["connect", true], ["disconnect", false], ["connect", true]]);
});

test("rooms, namespaces, binary data, acknowledgements and incomplete rules are errors", async () => {
  const io = await newPage();
  for (const address of [undefined, "https://cms.example/", "cms.example:3000?a=/b", { query: "a" }]) {
    assert.equal(io(address), io.connect());
  }
  for (const address of ["/admin", "https://cms.example/admin"]) assert.throws(() => io(address), /namespaces/);
  for (const name of ["join", "leave", "to", "in"]) assert.throws(() => io()[name]("news"), /rooms/);
  for (const file of [new Uint8Array(1), new ArrayBuffer(1), new Blob([])]) {
    assert.throws(() => io().emit("upload", { files: [file] }), /binary data/);
  }
  assert.throws(() => io().emit("saved", {}, () => {}), /acknowledgements/);
  assert.throws(() => io.configure({ start: "a" }), /needs the events start and stop/);
});
