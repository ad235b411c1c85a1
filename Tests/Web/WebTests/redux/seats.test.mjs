// How a page chooses between the local daemon and a seat, and what a guest is told when her gateway fails.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { causeOf, createByline, signIn, startEditingArticle } from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { breakable } from "./breakable.mjs";
import { endAll, eventually, openStore, timed } from "./support.mjs";

const [local, gateway, site] = ["http://127.0.0.1:7948", "https://office.example:7958", "https://cms.example/#/front"];
const realFetch = globalThis.fetch;

afterEach(() => {
  endAll();
  globalThis.fetch = realFetch;
  for (const name of ["location", "history", "localStorage", "navigator", "isSecureContext"]) delete globalThis[name];
});

/** Makes this process a browser at `site`. Only the `servers` answer, and only the `tokens` are valid. */
function enterBrowser(...addresses) {
  const [servers, tokens, storage] = [new Set(addresses), new Set(), new Map()];
  const location = { href: site, replace: (href) => { location.href = href; } };
  Object.assign(globalThis, {
    location,
    history: { replaceState: (state, title, href) => location.replace(href) },
    localStorage: { getItem: (key) => storage.get(key) ?? null, setItem: (key, value) => storage.set(key, value) },
    async fetch(url, { body, headers }) {
      if (!servers.has(new URL(url).origin)) throw new TypeError("fetch failed");
      const code = body && JSON.parse(body).code;
      if (code && code !== "used") tokens.add(`for-${code}`);
      const token = code ? `for-${code}` : headers?.Authorization.slice("Bearer ".length);
      return Response.json({ token }, { status: tokens.has(token) ? 200 : 401 });
    },
  });
  return { servers, tokens, location };
}

async function leavesForGateway({ location }) {
  signIn({ gateway }).finally(() => assert.fail("the page goes on"));
  await eventually("the browser leaves", () => location.href.startsWith(`${gateway}/#`));
  assert.equal(new URLSearchParams(new URL(location.href).hash.slice(1)).get("return"), site);
}

test("a guest signs in through the gateway, and again only when her token is revoked", async () => {
  const browser = enterBrowser(gateway);
  await leavesForGateway(browser);
  browser.location.href = `${site}#seat=mia`;
  const seat = { url: gateway, token: "for-mia" };
  assert.deepEqual(await signIn({ gateway: `${gateway}/` }), seat);
  assert.equal(browser.location.href, site);
  browser.servers.delete(gateway);
  assert.deepEqual(await signIn({ gateway }), seat);
  browser.servers.add(gateway);
  browser.tokens.clear();
  await leavesForGateway(browser);
});

test("a seat's code that is refused does not send the browser round again", async () => {
  const { location } = enterBrowser(gateway);
  location.href = `${site}#seat=used`;
  await assert.rejects(signIn({ gateway }), { status: 401 });
  assert.equal(location.href, site);
});

test("an editor with a daemon stays on it, even after a link with a seat's code, or while it is down", async () => {
  const { servers, location } = enterBrowser(local, gateway);
  location.href = `${site}#seat=mia`;
  assert.deepEqual(await signIn({ gateway }), { url: local, token: "" });
  const own = { url: local, token: "for-ada" };
  assert.deepEqual(await signIn({ gateway, code: "ada" }), own);
  servers.delete(local);
  location.href = `${site}#seat=mia`;
  assert.deepEqual(await signIn({ gateway }), own);
});

test("a guest whose gateway fails is never told to start bylined", timed, async () => {
  const mia = breakable(createTestNewsroom().join("Mia"));
  const fetch = (url, options) => mia.fetch(url.slice(gateway.length), options);
  const tab = await openStore(mia, {}, { url: gateway, fetch, timeout: 1000 });
  mia.break();
  await eventually("it is away", () => tab.getState().byline.connection.status === "away");
  const { text } = await tab.dispatch(startEditingArticle("budget"));
  assert.match(text, /^Byline cannot be reached/);
  const codes = tab.dispatched.filter(({ payload }) => payload?.status === "away").map(({ payload }) => payload.code);
  assert.deepEqual(codes, ["gatewayUnreachable"]);
});

test("a guest whose gateway does not allow the page is told whom to ask", async () => {
  enterBrowser();
  const fetch = async (url, { mode }) => (mode === "no-cors" ? { type: "opaque" } : Promise.reject(new TypeError()));
  const byline = createByline({ url: gateway, fetch, locks: null });
  const store = byline.createStore();
  byline.start();
  try {
    await eventually("it is away", () => store.getState().byline.connection.status === "away");
    const { code, cause } = store.getState().byline.connection;
    assert.equal(code, "gatewayOriginNotAllowed");
    assert.match(cause, /Ask your administrator/);
  } finally {
    byline.stop();
  }
});

test("only a refused permission for the local network explains a silent gateway", async () => {
  const [refused, silent] = [/Allow access to the local network/, /^Byline cannot be reached/];
  for (const [states, isSecureContext, cause] of [
    [{ "local-network": "denied", "loopback-network": "granted" }, true, refused],
    [{ "local-network-access": "denied" }, true, refused],
    [{ "local-network": "granted", "loopback-network": "denied", "local-network-access": "denied" }, true, silent],
    [{ "local-network": "prompt" }, true, silent],
    [{ "local-network": "denied" }, false, silent],
    [{}, true, silent],
  ]) {
    enterBrowser().location.href = `${site}#seat=mia`;
    const query = async ({ name }) => (name in states ? { state: states[name] } : Promise.reject(new TypeError()));
    Object.defineProperty(globalThis, "navigator", { value: { permissions: { query } }, configurable: true });
    globalThis.isSecureContext = isSecureContext;
    const text = await (await signIn({ gateway })).lateToken().catch(causeOf);
    assert.match(text, cause, JSON.stringify(states));
    assert.doesNotMatch(text, /daemon|bylined/);
  }
});

test("a code that cannot be exchanged at first is exchanged once the daemon can be reached", async () => {
  const { servers } = enterBrowser();
  const credentials = await signIn({ code: "ada" });
  const tokens = [];
  const ada = createTestNewsroom().join("Ada");
  const fetch = (url, options) => {
    tokens.push(options.headers?.Authorization);
    return ada.fetch(url.slice(local.length), options);
  };
  const byline = createByline({ ...credentials, fetch, locks: null });
  await assert.rejects(byline.request("POST", "/v1/locks/budget/claim", {}), TypeError);
  servers.add(local);
  assert.ok((await byline.request("POST", "/v1/locks/budget/claim", {})).isDone);
  assert.equal(tokens.at(-1), "Bearer for-ada");
  assert.deepEqual(await signIn(), { url: local, token: "for-ada" });
});

test("a guest whose browser refuses the local network stays on the page, which names the cause", async () => {
  const { location } = enterBrowser();
  const permissions = { query: async () => ({ state: "denied" }) };
  Object.defineProperty(globalThis, "navigator", { value: { permissions }, configurable: true });
  globalThis.isSecureContext = true;
  assert.deepEqual(await signIn({ gateway }), { url: gateway, token: "" });
  assert.equal(location.href, site);
});

test("with serverChecksBase, a guest whose gateway is out of reach stays on the page", async () => {
  const browser = enterBrowser();
  Object.defineProperty(globalThis, "navigator", { value: {}, configurable: true });
  assert.deepEqual(await signIn({ gateway, serverChecksBase: true }), { url: gateway, token: "" });
  assert.equal(browser.location.href, site);
  await leavesForGateway(browser);
});
