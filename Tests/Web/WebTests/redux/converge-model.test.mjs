// Real clients and stores, behind daemons whose deliveries, refusals and clocks a seed decides.
// A page must show the actions that it was given, once each and in the order of their stamps, and then its own
// unconfirmed ones. To run other seeds: BYLINE_SEEDS=100-999 node --test converge-model.test.mjs

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { setImmediate as settle } from "node:timers/promises";
import { converge, convergeOptimistically, createByline, emitAction, replayWindow }
  from "../../../../Sources/Web/redux/byline-redux.js";
import { eventually, redux } from "./support.mjs";

// Thousands of stack traces would take most of the time.
Error.stackTraceLimit = 0;

const hour = 3600 * 1000;
const open = new Set();
afterEach(() => open.forEach((machine) => machine.close()));

/** Gives numbers below a limit. */
function generator(seed) {
  let state = seed * 7919;
  return (limit) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor(state / 2 ** 32 * limit);
  };
}

/** The checksum shows any action that is missing, repeated or out of order. */
function tree(state = { nodes: {}, checksum: 0 }, { type, payload }) {
  if (!type.startsWith("node/")) return state;
  const nodes = { ...state.nodes };
  if (type === "node/added") nodes[payload.node] = { count: 0 };
  if (type === "node/deleted") delete nodes[payload.node];
  // Throws if the node is gone.
  if (type === "node/incremented") nodes[payload.node] = { count: nodes[payload.node].count + 1 };
  return { nodes, checksum: (state.checksum * 31 + payload.number) % 1_000_003 };
}

const expectedOf = (actions) => actions.reduce((state, action) => {
  try {
    return tree(state, action);
  } catch {
    return state;
  }
}, tree(undefined, { type: "" }));

const inOrder = (actions) => [...actions].sort(({ meta: { byline: one } }, { meta: { byline: other } }) =>
  one.stamp - other.stamp || one.by.member.localeCompare(other.by.member));

/** As Redux Toolkit does. */
function freeze(value) {
  if (typeof value === "object" && value && !Object.isFrozen(value)) Object.values(Object.freeze(value)).forEach(freeze);
  return value;
}

/** A daemon and its one page. */
class Machine {
  stamp = 0;
  heard = [];
  /** What is on its way here, by author. */
  inbox = new Map();
  /** What the page's slices were given, and what the page has emitted but not heard back. */
  given = new Set();
  unconfirmed = [];
  calls = 0;

  constructor(world, member, skew) { Object.assign(this, { world, member, skew }); }

  close() {
    this.client?.stop();
    this.answer(true);
    this.unconfirmed = [];
    open.delete(this);
  }

  /** Opens a new page, with the slices that the last one has persisted. The model can repeat expired actions. */
  async load(repeatsExpired) {
    this.close();
    open.add(this);
    this.repeatsExpired = repeatsExpired;
    const { plain, optimistic } = this.store?.getState() ?? {};
    this.client = createByline({ fetch: this.fetch, locks: null, optimistic: true, timeout: 600_000 });
    const counted = (state, action) => {
      this.calls += 1;
      return tree(state, action);
    };
    const { guard } = this.world;
    const reducer = redux.combineReducers({
      byline: this.client.reducer, plain: converge(counted), optimistic: convergeOptimistically(tree),
    });
    this.store = redux.createStore((state, action) => guard(reducer(action.type === "logout" ? undefined : state, action)),
      JSON.parse(JSON.stringify({ plain, optimistic })), redux.applyMiddleware(this.client.middleware));
    this.client.start();
    await eventually("the page is live", () => this.store.getState().byline.connection.status === "live");
  }

  fetch = async (path, { method, body }) => {
    if (method === "POST") return new Promise((answer) => { this.request = { action: JSON.parse(body), answer }; });
    const isRecent = (action) => this.world.now - action.time < 24 * hour;
    const isRepeated = (action) => this.repeatsExpired && this.given.has(action);
    const actions = inOrder(this.heard).filter((one) => isRecent(one) || isRepeated(one)).map((one) => this.show(one));
    if (method === "GET") return new Response(JSON.stringify(actions));
    return new Response(new ReadableStream({
      start: (stream) => {
        this.write = (text) => stream.enqueue(Buffer.from(text));
        this.write(`data: ${JSON.stringify({ event: "snapshot", actions })}\n\nid: run-0\n\n`);
      },
    }));
  };

  show(action) {
    const { type, payload, meta } = action;
    const { member } = meta.byline.by;
    this.given.add(action);
    this.unconfirmed = this.unconfirmed.filter((own) => own.payload.number !== payload.number);
    return { type, payload, meta: { ...meta, byline: { ...meta.byline, by: { member, self: member === this.member } } } };
  }

  /** The daemon emits an action. Its own page gets it later, too. */
  publish(content) {
    const { member, world: { now, machines } } = this;
    const stamp = ++this.stamp;
    const byline = { id: `${stamp}-${member}`, stamp, by: { member }, at: new Date(now + this.skew).toISOString() };
    const action = { ...content, meta: { ...content.meta, byline }, time: now };
    for (const { inbox } of machines) inbox.set(member, [...inbox.get(member) ?? [], action]);
    return byline.id;
  }

  receive(author, count = Infinity) {
    for (const action of this.inbox.get(author)?.splice(0, count) ?? []) {
      this.stamp = Math.max(this.stamp, action.meta.byline.stamp);
      this.heard.push(action);
      this.write(`id: run-1\ndata: ${JSON.stringify({ event: "action", action: this.show(action) })}\n\n`);
    }
  }

  emit(action) {
    this.unconfirmed.push(action);
    this.store.dispatch(emitAction(() => action)());
  }

  answer(isRefused) {
    if (!this.request) return;
    const { action, answer } = this.request;
    this.request = null;
    if (!isRefused) return answer(new Response(JSON.stringify({ id: this.publish(action) })));
    this.unconfirmed = this.unconfirmed.filter((own) => own.payload.number !== action.payload.number);
    answer(new Response("{}", { status: 413 }));
  }

  async logOut() {
    this.store.dispatch({ type: "logout" });
    this.given.clear();
    this.unconfirmed = [];
    assert.ok((await this.store.dispatch(replayWindow())).isDone);
  }

  get isInBurst() { return this.store.getState().plain.isInBurst; }

  async check(context) {
    await settle();
    await eventually("the burst has ended", () => !this.isInBurst);
    const { plain, optimistic } = this.store.getState();
    const confirmed = inOrder(this.given);
    assert.deepEqual(plain.present, expectedOf(confirmed), context);
    assert.deepEqual(optimistic.present, expectedOf([...confirmed, ...this.unconfirmed]), context);
  }
}

class World {
  now = Date.parse("2026-01-02T09:00:00Z");
  number = 0;

  constructor(seed, skews, guard = (state) => state) {
    this.guard = guard;
    this.pick = generator(seed);
    this.machines = skews.map((skew, index) => new Machine(this, "abc"[index], skew));
  }

  action() {
    const type = ["added", "deleted", "incremented", "incremented"][this.pick(4)];
    return { type: `node/${type}`, payload: { node: this.pick(3), number: ++this.number } };
  }

  deliverAll() {
    for (const machine of this.machines) for (const author of machine.inbox.keys()) machine.receive(author);
  }

  step(machine) {
    const choice = this.pick(100);
    if (choice < 25) return machine.emit(this.action());
    if (choice < 50) return machine.answer(choice < 29);
    if (choice < 82) return machine.receive("abc"[this.pick(3)], 1 + this.pick(50));
    if (choice < 83) return Array.from({ length: 40 }, () => machine.publish(this.action()));
    if (choice < 88) return machine.load(choice < 86);
    if (choice < 89) return machine.logOut();
    this.deliverAll();
    this.now += this.pick(30) * hour;
  }
}

const [first, last] = (process.env.BYLINE_SEEDS ?? "1-12").split("-").map(Number);

test("each page shows its actions once and in order, whatever throws, fails or is persisted", async (context) => {
  context.mock.method(console, "warn", () => {});
  const reached = new Set();
  for (let seed = first; seed <= last; seed += 1) {
    const world = new World(seed, [0, [0, 48 * hour][seed % 2], [0, 0, -48 * hour][seed % 3]], freeze);
    for (const machine of world.machines) await machine.load();
    for (let step = 0; step < 250; step += 1) {
      const machine = world.machines[world.pick(3)];
      await world.step(machine);
      await settle();
      if (machine.isInBurst) reached.add("a burst");
      else await machine.check(`seed ${seed}, step ${step}`);
      const { optimistic } = machine.store.getState();
      if (optimistic.unconfirmed?.length > 1) reached.add("unconfirmed actions");
      if (optimistic.folded?.stamps.b) reached.add("folded actions");
    }
    world.deliverAll();
    for (const machine of world.machines) await machine.check(`seed ${seed}, at the end`);
    for (const machine of world.machines) machine.close();
  }
  assert.equal(reached.size, 3);
  assert.ok(console.warn.mock.callCount() > 0, "the reducer has thrown");
});

for (const [name, stampOf, isPersisted] of [
  ["before all others", (number) => number],
  ["among the last ones", (number) => 2970 + number],
  ["in the snapshot for a persisted slice", (number) => number * 30, true],
]) {
  test(`3,000 actions and 100 late ones ${name} take at most 10,000 reducer calls`, async (context) => {
    context.mock.method(console, "warn", () => {});
    const world = new World(1, [0, 0, 0]);
    const [page, early, late] = world.machines;
    await page.load();
    for (let number = 0; number < 3000; number += 1) early.publish(world.action());
    for (let number = 0; number < 100; number += 1) {
      late.stamp = stampOf(number);
      late.publish(world.action());
    }
    page.receive("b");
    await page.check();
    if (isPersisted) page.heard.push(...page.inbox.get("c").splice(0));
    await (isPersisted ? page.load() : page.receive("c"));
    await page.check();
    assert.equal(page.store.getState().plain.log.length, 3100);
    assert.ok(page.calls <= 10_000, `${page.calls} calls`);
  });
}
