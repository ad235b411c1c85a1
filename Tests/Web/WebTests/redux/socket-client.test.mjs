// What an app expects of socket.io's client: its lifecycle, its members, and the delivery of events.

import assert from "node:assert/strict";
import { afterEach, beforeEach, test } from "node:test";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { breakable } from "./breakable.mjs";
import { actionRules, newPage, openActionStore, record } from "./socket-app.mjs";
import { eventually } from "./support.mjs";

const plainRules = { start: "start", stop: "stop", article: (data) => data.article };
const realWarn = console.warn;
let newsroom, clients, warnings;

beforeEach(() => {
  [newsroom, clients, warnings] = [createTestNewsroom({ grace: 600_000 }), [], []];
  console.warn = (warning) => warnings.push(warning);
});
afterEach(() => {
  for (const byline of clients) byline.stop();
  console.warn = realWarn;
});

function configure(io, { fetch }, rules = plainRules) {
  clients.push(io.configure({ ...rules, fetch, locks: null }));
  return clients.at(-1);
}

async function open(member, rules) {
  const io = await newPage();
  const [socket, byline] = [io(), configure(io, member, rules)];
  await eventually("it is connected", () => socket.connected);
  return { io, socket, byline };
}

const openTwo = (rules) => Promise.all(["Ada", "Grace"].map((name) => open(newsroom.join(name), rules)));
const has = (list, count) => eventually(`${count} have come`, () => list.length >= count);

/** A member whose every stream begins with a snapshot, and whose events pass through `change`. */
const rewritten = (member, change) => breakable({
  async fetch(path, options) {
    const response = await member.fetch(path.replace(/after=[^&]*/, ""), options);
    if (!path.startsWith("/v1/events")) return response;
    const transform = (chunk, stream) => stream.enqueue(Buffer.from(`${Buffer.from(chunk)}`
      .replace(/^data: (.*)/m, (_, json) => `data: ${JSON.stringify(JSON.parse(json, change))}`)));
    return new Response(response.body.pipeThrough(new TransformStream({ transform })));
  },
});

test("io() after disconnect() is a fresh socket, without the old one's listeners and starts", async () => {
  const [ada, grace] = await openTwo();
  ada.socket.emit("start", { article: "budget" }).emit("start", { article: "mayor" });
  await has(record(ada.socket, "start"), 2);
  const [reasons, old] = [record(ada.socket, "disconnect"), record(ada.socket, "noted")];
  const stops = record(grace.socket, "stop");
  ada.socket.close();
  const fresh = ada.io().emit("start", { article: "mayor" });
  await has(record(fresh, "connect"), 1);
  grace.socket.emit("noted", 1);
  await has(record(fresh, "noted"), 1);
  await eventually("she holds only the new start", () => stops.length > 0 && ada.byline.permit("mayor"));
  assert.deepEqual([reasons, old, stops[0]], [["io client disconnect"], [], { article: "budget" }]);
  assert.deepEqual([ada.socket.id, typeof fresh.id, ada.socket.close().connected, fresh.connected],
    [undefined, "string", false, true]);
});

test("a start that a fresh socket repeats gets no permit after a colleague's tenure, until the app reopens it", async () => {
  const [{ io, socket, byline }, grace] = [await open(newsroom.join("Ada")), newsroom.join("Grace")];
  socket.emit("start", { article: "budget" });
  await eventually("she holds it", () => byline.permit("budget"));
  socket.close();
  const fresh = io();
  await has(record(fresh, "connect"), 1);
  await eventually("Grace gets it", () => grace.claim("budget"));
  grace.release("budget");
  fresh.emit("start", { article: "budget" });
  assert.equal((await byline.save("budget", () => {})).outcome, "staleCopy");
  fresh.emit("stop", { article: "budget" });
  await has(record(fresh, "stop"), 1);
  await new Promise(setImmediate);
  fresh.emit("start", { article: "budget" });
  await eventually("she may save", () => byline.permit("budget"));
});

test("a late first io() gets connect and the locks, and connect() gets what has changed", async () => {
  const [io, grace, heard] = [await newPage(), newsroom.join("Grace"), []];
  grace.claim("budget");
  grace.claim("storm");
  await new Promise((resolve) => { configure(io, newsroom.join("Ada")).listen(() => setTimeout(resolve)); });
  const socket = io().on("connect", () => heard.push("connect")).onAny((name, data) => heard.push(`${name} ${data.article}`));
  await has(heard, 3);
  socket.disconnect();
  grace.release("budget");
  grace.claim("mayor");
  socket.connect();
  await has(heard, 6);
  assert.deepEqual(heard, ["connect", "start budget", "start storm", "connect", "stop budget", "start mayor"]);
});

test("events keep the data that they had at emit, before the rules and just before a disconnect", async () => {
  const [io, grace, data] = [await newPage(), await open(newsroom.join("Grace")), {}];
  const [notes, starts] = [record(grace.socket, "noted"), record(grace.socket, "start")];
  for (data.article of [1, 2]) io().emit("noted", data).emit("start", data);
  configure(io, newsroom.join("Ada"));
  await has(starts, 2);
  for (data.article of [3, 4, 5]) io().emit("noted", data);
  io().disconnect();
  await has(notes, 5);
  assert.deepEqual(notes.map(({ article }) => article), [1, 2, 3, 4, 5]);
  assert.deepEqual(starts.map(({ article }) => article).sort(), [1, 2]);
});

test("an event that cannot be sent is an error and a warning", async () => {
  const [{ socket }, cyclic] = [await open(newsroom.join("Ada")), {}];
  cyclic.self = cyclic;
  const errors = record(socket.emit("connect").emit("noted", cyclic), "error");
  await has(errors, 2);
  assert.match(errors.join(), /connect was not sent.*reserved.*noted was not sent.*JSON/);
  assert.equal(warnings.length, 2);
});

test("a snapshot delivers missed events, but no older ones, and reports those that it lacks", async () => {
  const window = (actions) => actions.filter(({ payload }) => payload[0] !== "expired").map((action) => {
    if (action.payload[0] === "old") action.meta.byline.at = "2020-01-01T00:00:00Z";
    return action;
  });
  const member = rewritten(newsroom.join("Ada"), (key, value) => (key === "actions" ? window(value) : value));
  const [ada, grace, linus] = await Promise.all([open(member), open(newsroom.join("Grace")), open(newsroom.join("Linus"))]);
  const [notes, errors, failures, returns] = ["noted", "error", "connect_error", "reconnect"]
    .map((event) => record(ada.socket, event));
  member.break();
  for (const note of ["old", "expired", "missed"]) grace.socket.emit("noted", note);
  await has(record(linus.socket, "noted"), 3);
  member.mend();
  await has(returns, 1);
  assert.deepEqual(notes, ["missed"]);
  assert.match(errors.join(), /1 of Grace's events did not arrive/);
  assert.ok(failures[0] instanceof Error);
});

test("a corrected clock sends neither a stop nor a start", async () => {
  let since = "2026-03-02T12:00:00Z";
  const member = newsroom.join("Ada");
  const { socket } = await open(rewritten(member, (key, value) => (key === "since" ? since : value)));
  const heard = [];
  socket.onAny((event) => heard.push(event)).emit("start", { article: "budget" });
  await has(heard, 1);
  since = "2026-03-02T11:00:00Z";
  member.save("budget", 2);
  member.emit({ type: "socket/noted" });
  await has(heard, 2);
  assert.deepEqual(heard, ["start", "noted"]);
});

test("a missing sign-in is a connect_error, also for a late socket", async () => {
  const io = await newPage();
  configure(io, { fetch: async () => Response.json({ error: "unauthorized" }, { status: 401 }) });
  await new Promise((resolve) => { setTimeout(resolve, 10); });
  const errors = record(io(), "connect_error");
  await has(errors, 1);
  assert.equal(errors[0].data.code, "unauthorized");
});

test("the other members of socket.io's client work, or throw", async () => {
  const [{ socket, io }, grace] = await openTwo();
  const [heard, listener] = [[], () => {}];
  socket.on("a", listener).addEventListener("a", listener).on("b", listener).removeListener("a", listener);
  assert.deepEqual(socket.removeAllListeners("b").listeners("a"), [listener]);
  assert.ok(!socket.hasListeners("b") && !socket.onAny(listener).removeAllListeners().hasListeners("a"));
  assert.deepEqual([socket.listenersAny(), socket.offAny().listenersAny()], [[listener], []]);
  socket.onAnyOutgoing((event) => heard.push(event)).prependAnyOutgoing((_, text) => heard.push(text));
  socket.close().volatile.send("dropped").compress(true).send("kept").open();
  const messages = record(grace.socket, "message");
  await has(messages, 1);
  assert.deepEqual([heard, messages], [["kept", "message"], ["kept"]]);
  for (const use of [() => socket.io, () => socket.timeout(1), () => socket.emitWithAck("a"), () => new io.Manager()]) {
    assert.throws(use, /does not support/);
  }
});

const middlewares = {
  "passes actions on": () => (next) => next,
  "copies actions": () => (next) => (action) => next({ ...action, meta: { id: Math.random() } }),
  "delays actions": () => (next) => (action) => queueMicrotask(() => next(action)),
};
for (const [name, middleware] of Object.entries(middlewares)) {
  test(`redux-socket.io gets locks, no secret and no echo, behind a middleware that ${name}`, async () => {
    const pages = await openTwo(actionRules);
    const [ada, grace] = pages.map(({ socket }) => openActionStore(socket, middleware));
    const [hers, theirs] = pages.map(({ socket }) => record(socket, "action"));
    const payload = { article: "budget", user: { id: 1, name: "Ada", token: "s3cret" } };
    const steps = [[ada, "START"], [grace, "START"], [grace, "LIST"], [ada, "NOTED"], [ada, "STOP"]];
    ada.dispatch({ type: "server/LOGIN", payload });
    for (const [index, [store, type]] of steps.entries()) {
      store.dispatch({ type: `server/${type}`, ...(type !== "NOTED" && { payload }) });
      await has(theirs, index + 1);
    }
    const linus = newsroom.join("Linus");
    linus.emit({ type: "socket/action", payload: [{ type: "LOCKED" }] });
    linus.claim("mayor");
    await has(theirs, 6);
    grace.dispatch({ type: "server/DONE" });
    await has(hers, 4);
    const types = (actions) => actions.map(({ type }) => type.replace("server/", "")).join(" ");
    assert.deepEqual([types(hers), types(theirs)], ["START STOP START DONE", "START LOCKED LIST NOTED STOP START"]);
    assert.deepEqual([theirs[1].payload.user, theirs[5].payload.user.name], [{ id: 1, name: "Ada" }, "Linus"]);
    assert.deepEqual(warnings, []);
  });
}

test("a listener's answer is sent, but not its echo", async () => {
  const [ada, grace] = await openTwo();
  grace.socket.on("count", (data) => {
    grace.socket.emit("count", { ...data });
    data.count += 1;
    grace.socket.emit("count", data);
  });
  const answers = record(ada.socket.emit("count", { count: 1 }), "count");
  await has(answers, 1);
  assert.deepEqual(answers, [{ count: 2 }]);
});

test("an event with a credential is not sent, and the result of share is sent with a warning", async () => {
  const [ada, grace] = await openTwo({ ...plainRules, share: (data) => data });
  const [logins, starts, errors] = [record(grace.socket, "login"), record(grace.socket, "start"), record(ada.socket, "error")];
  const data = { article: "budget", user: { jwt: "s3cret" } };
  ada.socket.emit("login", data).emit("login", { name: "Ada" }).emit("start", data);
  await Promise.all([has(logins, 1), has(starts, 1), has(errors, 1)]);
  assert.deepEqual([logins, starts], [[{ name: "Ada" }], [data]]);
  assert.match(errors[0].message, /^login was not sent: its payload\.0\.user\.jwt looks like .* the rule ignore$/);
  assert.deepEqual(warnings.map((warning) => warning.split(" looks like a credential")[0]),
    ["Byline: the start action's payload.user.jwt", "Byline: login was not sent: its payload.0.user.jwt"]);
});
