// What byline-redux/socket needs of real daemons: their limits, restarts and clocks.

import assert from "node:assert/strict";
import { existsSync, readdirSync, renameSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import { actionRules, newPage, openActionStore, record } from "../../../Web/WebTests/redux/socket-app.mjs";
import { ada, daemonURL, eventually, grace, isFree, isHeldBy } from "./newsroom.mjs";

const plainRules = { start: "start", stop: "stop", article: (data) => data.article };
const fakeTime = readdirSync("/usr/lib").map((name) => `/usr/lib/${name}/faketime/libfaketimeMT.so.1`).find(existsSync);
const clients = [];

test("with real daemons", async (context) => {
  await ada.start();
  const run = (name, body, options = {}) =>
    context.test(name, options, () => body().finally(() => clients.splice(0).forEach((byline) => byline.stop())));
  try {
    await run("a missing sign-in is a connect_error", missingSignIn);
    await run("an event of 20 kB is an error, and those before a disconnect arrive", largeEvent);
    await run("a fresh socket gets the locks, and ends the old one's", freshSocket);
    await run("redux-socket.io gets a lock, and no echo", actions);
    await run("an event arrives once although the daemon was down", restart);
    await run("a corrected clock ends no tenure", correctedClock, { skip: !fakeTime && "needs libfaketime" });
    await run("every event arrives while a colleague claims 320 articles", flood);
  } finally {
    await ada.stop();
  }
});

async function open({ fetch }, rules = plainRules) {
  const io = await newPage();
  const byline = io.configure({ ...rules, fetch, locks: null });
  clients.push(byline);
  await eventually("it is connected", () => io().connected);
  return { io, byline, socket: io() };
}

async function missingSignIn() {
  const io = await newPage();
  clients.push(io.configure({ ...plainRules, url: daemonURL, token: "", locks: null }));
  const errors = record(io(), "connect_error");
  assert.equal((await eventually("it fails", () => errors[0])).data.code, "unauthorized");
}

async function largeEvent() {
  const [{ socket }, theirs, data] = [await open(ada), await open(grace), {}];
  const [errors, notes] = [record(socket, "error"), record(theirs.socket, "noted")];
  socket.emit("noted", "x".repeat(20_000));
  assert.match((await eventually("it fails", () => errors[0])).message, /noted was not sent/);
  for (data.count of [1, 2, 3, 4]) socket.emit("noted", data);
  socket.disconnect();
  await eventually("all have come", () => notes.length === 4);
  assert.deepEqual(notes.map(({ count }) => count), [1, 2, 3, 4]);
}

async function freshSocket() {
  const { io, socket } = await open(ada);
  await grace.ask("claim", "theirs");
  socket.emit("start", { article: "left" });
  await isHeldBy("Ada", "left");
  socket.disconnect();
  const starts = record(io(), "start");
  await eventually("it gets Grace's lock", () => starts.some(({ article }) => article === "theirs"));
  await isFree("left");
}

async function actions() {
  const pages = [await open(ada, actionRules), await open(grace, actionRules)];
  const [hers, theirs] = pages.map(({ socket }) => openActionStore(socket));
  const gets = (store, wanted) => eventually(wanted, () => store.getState().some(({ type }) => type === wanted));
  const payload = { article: "action", user: { id: 1, name: "Ada", token: "s3cret" } };
  for (const type of ["server/LOGIN", "server/START"]) hers.dispatch({ type, payload });
  hers.dispatch({ type: "server/NOTED" });
  await isHeldBy("Ada", "action");
  await gets(theirs, "server/NOTED");
  theirs.dispatch({ type: "server/START", payload });
  theirs.dispatch({ type: "server/DONE" });
  await gets(theirs, "LOCKED");
  await gets(hers, "server/DONE");
  const sent = await grace.get("/v1/actions?type=socket/action");
  assert.deepEqual(sent.map((action) => action.payload[0].type), ["server/NOTED", "server/DONE"]);
  assert.doesNotMatch(JSON.stringify(await grace.get("/v1/locks/action")), /s3cret/);
  hers.dispatch({ type: "server/STOP", payload });
  await isFree("action");
}

async function restart() {
  const [hers, { socket }] = [await open(ada), await open(grace)];
  const notes = record(hers.socket, "noted");
  socket.emit("noted", "before");
  await eventually("the first has come", () => notes.length > 0);
  await ada.stop("SIGKILL");
  socket.emit("noted", "meanwhile");
  await ada.start();
  socket.emit("noted", "after");
  await eventually("the last has come", () => notes.includes("after"), 20);
  assert.deepEqual(notes, ["before", "meanwhile", "after"]);
}

async function correctedClock() {
  const file = `${process.env.BYLINE_HOME}/clock`;
  writeFileSync(file, "-1h");
  await ada.stop();
  await ada.start({
    LD_PRELOAD: fakeTime, FAKETIME_TIMESTAMP_FILE: file, FAKETIME_NO_CACHE: "1", FAKETIME_DONT_FAKE_MONOTONIC: "1",
  });
  const pages = [await open(ada), await open(grace)];
  const [stops, times] = [pages.map(({ socket }) => record(socket, "stop")), new Set()];
  pages[0].byline.listen(({ payload }) => {
    for (const lock of payload?.locks ?? [payload?.lock]) if (lock?.article === "clock") times.add(lock.since);
  });
  pages[0].socket.emit("start", { article: "clock" });
  await isHeldBy("Ada", "clock");
  writeFileSync(`${file}.new`, "+0");
  renameSync(`${file}.new`, file);
  await eventually("her page has the corrected time", () => times.size > 1, 30);
  const notes = record(pages[1].socket, "noted");
  pages[0].socket.emit("noted");
  await eventually("Grace has caught up", () => notes.length > 0);
  assert.deepEqual(stops.flat(), []);
  assert.ok(pages[0].byline.permit("clock"));
  await ada.stop();
  await ada.start();
}

/** The claims make Ada's daemon end her stream. Grace emits before the next one, which begins with a snapshot. */
async function flood() {
  const { socket } = await open(grace);
  let streams = 0;
  const fetch = async (path, options) => {
    if (path.startsWith("/v1/events") && ++streams === 2) {
      socket.emit("flooded", "meanwhile");
      await eventually("her daemon has it", async () => (await ada.get("/v1/actions?type=socket/flooded")).length === 2);
    }
    return ada.fetch(path, options);
  };
  const hers = await open({ fetch });
  const notes = record(hers.socket, "flooded");
  let hasSnapshot = false;
  hers.byline.listen(({ type }) => { hasSnapshot ||= type === "byline/synced"; });
  socket.emit("flooded", "before");
  for (let batch = 0; batch < 20; batch += 1) {
    const articles = Array.from({ length: 16 }, (_, index) => `flood-${batch}-${index}`);
    assert.ifError((await grace.post("/v1/batch/claim", { articles })).detail);
  }
  await eventually("her page gets a new snapshot", () => hasSnapshot, 30);
  socket.emit("flooded", "after");
  await eventually("the last has come", () => notes.includes("after"));
  assert.deepEqual(notes, ["before", "meanwhile", "after"]);
}
