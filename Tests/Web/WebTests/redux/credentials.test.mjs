// An action is sent whole or not at all, and `share` chooses what is sent.

import assert from "node:assert/strict";
import { afterEach, beforeEach, mock, test } from "node:test";
import { emitAction, events } from "../../../../Sources/Web/redux/byline-redux.js";
import { unmarked } from "../../../../Sources/Web/redux/src/sharing/sharing.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { locking } from "./original-app.mjs";
import { endAll, eventually, openStore } from "./support.mjs";

let warnings;

beforeEach(() => {
  warnings = [];
  mock.method(console, "warn", (text) => warnings.push(text));
});

afterEach(() => {
  endAll();
  mock.restoreAll();
});

const emitted = emitAction((action) => action);

/** Ada dispatches an action. Returns the result, the action that each store got without Byline's mark, and her requests. */
async function send(action, options) {
  const newsroom = createTestNewsroom({ grace: 20 });
  const ada = newsroom.join("Ada");
  const bodies = [];
  const fetch = (path, request) => bodies.push(request.body) && ada.fetch(path, request);
  const stores = [
    await openStore({ fetch }, {}, { locking, ...options }), await openStore(newsroom.join("Grace"), {}, { locking }),
  ];
  const result = await stores[0].dispatch(action);
  await stores[0].dispatch(emitted({ type: "last" }));
  await eventually("Grace has all actions", () => stores[1].dispatched.some(({ type }) => type === "last"));
  const [hers, theirs] = stores.map(({ dispatched }) => {
    const found = dispatched.find(({ type }) => type === "said" || type === locking.start);
    return found && unmarked(found);
  });
  return { result, hers, theirs, requests: bodies.join(), failure: stores[0].dispatched.find(events.emitFailed.match) };
}

const jwt = "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhZGEifQ.s3cret";
const underKey = (key) => [key, { [key]: "s3cret" }];

/** Each with the path of its credential. */
const logins = [
  ...["token", "access_token", "_token_", "clientSecret", "PASSWORD", "passwd", "passwordHash", "Authorization", "cookie",
    "userJWT", "API key", "private_key", "secretKey", "AWS_ACCESS_KEY", "nextPageToken", "X-Api-Key", "x-amz-security-token",
    "access-token", "api-key", "auth-token", "CSRF-Token", "Proxy-Authorization", "Set-Cookie", "refresh-token",
    "client-secret", "session-token"].map(underKey),
  ...["token", "tokens", "Credentials", "credential", "password", "cookies", "set-cookie"].flatMap((key) => [
    [key, { [key]: { access: "s3cret", refresh: "s3cret" } }], [`user.${key}`, { user: { [key]: ["s3cret"] } }],
  ]),
  ["__raw", { __raw: jwt }],
  ["list.1", { list: ["Ada", `Bearer s3cret${"x".repeat(14)}`] }],
  ["model.token", { model: { toJSON: () => ({ token: "s3cret" }) } }],
  ["__proto__.token", JSON.parse('{"__proto__": {"token": "s3cret"}}')],
  ["config", Object.assign(new Error("Denied"), { config: { method: "post", headers: {}, data: "pin=s3cret" } })],
];

const ordinary = {
  "state-secrets": { title: "A" }, "state-secret": "B", "access-to-the-secret": "C", "best-cookie": "D",
  "client-name": "E", "session-of-the-secret": "F", designTokens: ["a", "b"], tokens: 12, credentials: null,
  cookies: "chocolate", secret: { isKept: true }, token: 7, password: "", cookie: null, secretary: "Linus", tokenCount: "12",
  headline: "Bearer of bad news", text: `The token ${jwt.slice(0, 20)} has leaked`, recipe: { method: "bake" },
};

test("an action with a plain credential fails, and both messages name its path but not its value", async () => {
  for (const [path, payload] of logins) {
    const { result, hers, theirs, requests } = await send(emitted({ type: "said", payload }));
    assert.deepEqual([result.type, hers, theirs], [events.emitFailed.type, undefined, undefined], path);
    assert.ok(result.payload.text.startsWith(`its payload.${path} looks like a credential`), result.payload.text);
    assert.match(result.payload.text, /share/);
    assert.deepEqual(warnings.splice(0), [`Byline: said was not sent: ${result.payload.text}`]);
    assert.doesNotMatch(requests + result.payload.text, /s3cret/);
    endAll();
  }
});

test("a credential also counts in the meta and in the other fields", async () => {
  for (const fields of [{ meta: { arg: { password: "s3cret" } } }, { token: "s3cret" }]) {
    assert.equal((await send(emitted({ type: "said", ...fields }))).result.type, events.emitFailed.type);
  }
});

test("an optimistic action with a credential stays whole in her own store, and fails with a warning", async () => {
  const action = { type: "said", payload: { name: "Ada", token: "s3cret" } };
  const { hers, theirs, failure } = await send(emitted(action), { optimistic: true });
  assert.deepEqual([hers, theirs, failure.payload.action, warnings.length], [action, undefined, action, 1]);
});

for (const [way, type, options] of [["an action", "said"], ["an optimistic action", "said", { optimistic: true }],
  ["a start", locking.start]]) {
  test(`${way} with ordinary data arrives whole, without a warning`, async () => {
    const action = { type, payload: { article: "budget", ...ordinary } };
    const { hers, theirs } = await send(emitted(action), options);
    assert.deepEqual([hers, theirs, warnings], [action, action, []]);
  });
}

test("every store gets exactly what share returns, and the action has no function", async () => {
  const say = emitAction((payload) => ({ type: "said", payload, meta: { password: "s3cret" } }),
    ({ payload }) => ({ nextPageToken: payload.nextPageToken }));
  const action = say({ nextPageToken: "2", token: "s3cret" });
  assert.deepEqual(structuredClone(action), action);
  for (const optimistic of [false, true]) {
    const { hers, theirs } = await send(action, { optimistic });
    assert.deepEqual([hers, theirs], Array(2).fill({ type: "said", payload: { nextPageToken: "2" } }));
  }
  assert.deepEqual(warnings, []);
});

test("share selects the fields of a flat action, applies to a thunk's actions, and keeps an error an error", async () => {
  const flat = emitAction(() => ({ type: "said", name: "Ada", token: "s3cret" }), ({ name }) => ({ name, type: "other" }));
  assert.deepEqual((await send(flat())).theirs, { type: "said", name: "Ada" });
  const thunk = emitAction(() => (dispatch) => dispatch({ type: "said", payload: { id: 1, jwt }, error: { jwt } }),
    ({ payload }) => payload.id);
  assert.deepEqual((await send(thunk())).theirs, { type: "said", payload: 1, error: true });
});

/** An action in the form that Redux Toolkit's `createAsyncThunk` gives it. */
const asyncAction = (requestStatus, arg, fields) =>
  ({ type: "said", payload: undefined, meta: { arg, requestId: "V1StGXR8", requestStatus }, ...fields });

const sharingID = (action) => emitAction(() => (dispatch) => dispatch(action), ({ payload }) => payload.id)();

test("with share, an async thunk's meta keeps only its status", async () => {
  const status = { requestId: "V1StGXR8", requestStatus: "rejected", aborted: false, condition: false, rejectedWithValue: true };
  const meta = { ...status, arg: { text: "s3cret" }, baseQueryMeta: { request: "s3cret" } };
  const { hers, theirs, requests } = await send(sharingID({ type: "said", payload: { id: 1, jwt }, meta }));
  assert.deepEqual([hers, theirs], Array(2).fill({ type: "said", payload: 1, meta: status }));
  assert.doesNotMatch(requests, /s3cret/);
});

test("a thunk's action without a payload is sent without a call of share", async () => {
  for (const [action, error] of [
    [asyncAction("pending", "budget")], [asyncAction("rejected", "budget", { error: { message: "s3cret" } }), true],
    [{ type: "said" }],
  ]) {
    const { theirs, requests } = await send(sharingID(action));
    const meta = action.meta && { requestId: "V1StGXR8", requestStatus: action.meta.requestStatus };
    assert.deepEqual([theirs.payload, theirs.meta, theirs.error], [undefined, meta, error]);
    assert.doesNotMatch(requests, /s3cret/);
  }
});

test("a credential in an async thunk's argument stops the action only without share", async () => {
  const action = asyncAction("pending", { name: "Ada", password: "s3cret" });
  const { result, theirs, requests } = await send(emitAction(() => (dispatch) => dispatch(action))());
  assert.deepEqual([result.type, theirs], [events.emitFailed.type, undefined]);
  assert.match(result.payload.text, /^its meta.arg.password looks like a credential.*out of the thunk's argument$/);
  const shared = await send(sharingID(action));
  const start = await send(sharingID({ ...action, type: locking.start, payload: { id: { article: "budget" } } }));
  assert.deepEqual([shared.theirs.type, start.result.outcome], ["said", "held"]);
  assert.doesNotMatch(requests + shared.requests + start.requests, /s3cret/);
});

test("share must be a function, but map may pass its index", () => {
  const say = () => ({ type: "said" });
  assert.throws(() => emitAction(say, { share: () => 1 }), /must be the function share/);
  assert.deepEqual([say, say].map(emitAction)[1](), emitAction(say)());
});

test("a start with a credential keeps its lock, and stores get the default payload", async () => {
  const view = {};
  view.parent = view;
  const payload = { article: "budget", user: { id: 7 } };
  for (const [path, fields] of [
    ["payload.jwt", { payload: { ...payload, jwt: "s3cret".repeat(400) } }], ["meta.token", { payload, meta: { token: "s3cret" } }],
    ["payload.token", { payload: { ...payload, token: "s3cret" }, view }],
  ]) {
    const { result, hers, theirs, requests } = await send({ type: locking.start, ...fields });
    assert.deepEqual([result.outcome, hers.payload.user.name, theirs.payload.user.name], ["held", "Ada", "Ada"]);
    assert.match(warnings.splice(0).join(), new RegExp(`${path} looks like a credential, so stores get the default.*share$`));
    assert.doesNotMatch(requests, /s3cret/);
  }
});

test("a credential in the result of a start's share is sent with a warning", async () => {
  const action = { type: locking.start, payload: { article: "budget", pageToken: "2" } };
  const share = ({ payload }) => payload;
  assert.deepEqual((await send(action, { locking: { ...locking, share } })).theirs, action);
  assert.deepEqual((await send(emitAction(() => action, share)())).theirs, action);
  assert.deepEqual(warnings.map((warning) => /pageToken .* every colleague can read/.test(warning)), [true, true]);
});

test("an action with a cycle fails because of the cycle", async () => {
  const payload = { token: "s3cret" };
  payload.self = payload;
  assert.match((await send(emitted({ type: "said", payload }))).result.payload.text, /^the action cannot be written as JSON/);
});
