// Credentials are left out of starts and emitted actions.

import assert from "node:assert/strict";
import { afterEach, beforeEach, mock, test } from "node:test";
import { emitAction, events } from "../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../Sources/Web/redux/testing.js";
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

/** Ada dispatches an action. Returns the fields that both stores get, once it has checked that no secret has left. */
async function send(type, fields, options) {
  const newsroom = createTestNewsroom({ grace: 20 });
  const ada = newsroom.join("Ada");
  const bodies = [];
  const fetch = (path, request) => bodies.push(request.body) && ada.fetch(path, request);
  const stores = [
    await openStore({ fetch }, {}, { locking, ...options }), await openStore(newsroom.join("Grace"), {}, { locking }),
  ];
  await stores[0].dispatch(emitted({ type, ...fields }));
  const find = ({ dispatched }) => dispatched.find((action) => action.type === type);
  await eventually("both stores have it", () => stores.every(find));
  assert.doesNotMatch(bodies.join(), /s3cret/);
  const [hers, theirs] = stores.map((store) => {
    const action = structuredClone(find(store));
    delete action.type;
    delete action.meta.byline;
    return action;
  });
  assert.deepEqual(hers, theirs);
  return theirs;
}

const ways = {
  "a start": (fields) => send(locking.start, fields),
  "an emitted action": (fields) => send("said", fields),
  "an optimistic action": (fields) => send("said", fields, { optimistic: true }),
};

const credentialKeys = [
  "token", "tokens", "access_token", "_token_", "clientSecret", "PASSWORD", "passwd", "passwordHash", "password_hashes",
  "credentials", "Authorization", "Set-Cookie", "cookies", "jwt", "userJWT", "X-Api-Key", "apiKeys", "API key",
  "private_key", "secretKey", "AWS_ACCESS_KEY",
];

for (const [way, sendFields] of Object.entries(ways)) {
  const sendUser = async (user) => (await sendFields({ payload: { article: "budget", user } })).payload.user;

  test(`${way} loses each credential, and the warnings name them without their values`, async () => {
    const login = Object.fromEntries(credentialKeys.map((key) => [key, "s3cret"]));
    assert.deepEqual(await sendUser({ logins: [{ ...login, id: 1 }] }), { logins: [{ id: 1 }] });
    assert.deepEqual(warnings.map((warning) => warning.match(/'s (.*) looks like a credential, so it was left out/)[1]),
      credentialKeys.map((key) => `payload.user.logins.0.${key}`));
    assert.doesNotMatch(warnings.join(), /s3cret/);
  });

  test(`${way} loses whole arrays and objects, also in its meta and its other fields`, async () => {
    const action = {
      payload: { article: "budget", tokens: ["s3cret"] }, meta: { credentials: { pin: "s3cret" }, page: 1 },
      token: "s3cret", desk: { name: "News", cookie: "s3cret" },
    };
    const before = structuredClone(action);
    assert.deepEqual(await sendFields(action),
      { payload: { article: "budget" }, meta: { page: 1 }, desk: { name: "News" } });
    assert.deepEqual(action, before);
  });

  test(`${way} keeps numbers, and keys that only contain such a word`, async () => {
    const user = { token: 7, secret: false, cookie: null, secretary: "Linus", tokenCount: "12", key: "a", hash: "b" };
    assert.deepEqual(await sendUser(user), user);
    const suspects = warnings.map((warning) => warning.match(/user\.(\w+) .* every colleague can read and keep it/)[1]);
    assert.deepEqual(suspects, ["token", "secretary", "tokenCount"]);
  });

  test(`${way} loses the credentials in a toJSON, an error, a repeated object and __proto__`, async () => {
    const login = Object.freeze({ id: 1, token: "s3cret" });
    const user = {
      model: { toJSON: () => login }, twice: [login, login], error: Object.assign(new Error("Denied"), { login }),
      parsed: JSON.parse('{"__proto__": {"id": 1, "token": "s3cret"}}'),
    };
    assert.deepEqual(await sendUser(user), {
      model: { id: 1 }, twice: [{ id: 1 }, { id: 1 }], error: { name: "Error", message: "Denied", login: { id: 1 } },
      parsed: JSON.parse('{"__proto__": {"id": 1}}'),
    });
    assert.equal(warnings.length, 1);
  });
}

test("a long token does not count towards the size of a start", async () => {
  const { payload } = await send(locking.start, { payload: { article: "budget", jwt: "s3cret".repeat(400) } });
  assert.deepEqual(payload, { article: "budget" });
});

test("a start whose other fields have a cycle keeps its payload, without the credential", async () => {
  const view = {};
  view.parent = view;
  const action = await send(locking.start, { payload: { article: "budget", token: "s3cret" }, view });
  assert.deepEqual(action, { payload: { article: "budget" }, meta: {} });
});

test("the report of a failed action has no credential", async () => {
  const ada = createTestNewsroom().join("Ada");
  const fetch = (path, request) =>
    (path === "/v1/actions" ? Promise.reject(new Error("Reset")) : ada.fetch(path, request));
  const store = await openStore({ fetch });
  const failure = await store.dispatch(emitted({ type: "said", payload: { name: "Ada", token: "s3cret" } }));
  assert.equal(failure.type, events.emitFailed.type);
  assert.deepEqual(failure.payload.action, { type: "said", payload: { name: "Ada" } });
});
