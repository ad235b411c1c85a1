// Chooses between this machine's daemon and a guest's seat, and keeps the token for the next page.

import { Refused, codeOf } from "../support/errors.js";
import { HTTPClient, permissionTimeout, redeem } from "./http.js";

/** @import { Credentials, SignInOptions } from "../../byline-redux.js" */

const credentialsKey = "byline-credentials";

/** Set in a tab that has visited the board, so that it is not sent there again at each page. */
const visitKey = "byline-board-visited";

/** Milliseconds after which a kept token is used unchecked, so that a page starts while its daemon is away. */
const checkTimeout = 3000;

/** With these, the page could not use a token, and a visit to the gateway would hide the cause. */
const pageObstacles = ["localNetworkDenied", "blockedByPolicy"];

/** What a board appends to the page's address: `seat` at a gateway, and else `byline`, empty if she declined. */
const codeFragment = /#(seat|byline)=([\w-]*)$/;

/**
 * @param {SignInOptions} [options]
 * @returns {Promise<Credentials>} never settles if the browser leaves for a board
 */
export async function signIn({ gateway, code, local = "http://127.0.0.1:7948", serverChecksBase } = {}) {
  const seat = gateway?.replace(/\/$/, "");
  const [, board, returnedCode] = location.href.match(codeFragment) ?? [];
  if (board) history.replaceState(history.state, "", location.href.replace(codeFragment, ""));
  if (code) return keepCredentials(local, code);
  /** @type {Credentials | null} */
  const kept = JSON.parse(localStorage.getItem(credentialsKey) ?? "null");
  if (kept && [local, seat].includes(kept.url) && !await isRevoked(kept)) return kept;
  const unsigned = { url: local, token: "" };
  if (board === "byline") return returnedCode ? keepCredentials(local, returnedCode).catch(() => unsigned) : unsigned;
  // A seat's code comes last, so that a link cannot move an editor to somebody else's seat.
  if (!seat || await isListening(local)) return await mayVisitBoard(local) ? visitBoard(local) : unsigned;
  if (returnedCode) return keepCredentials(seat, returnedCode);
  const obstacle = codeOf(await failureAt(seat, "")) ?? "";
  // The browser's error page would keep her from working without a lock.
  const isAway = serverChecksBase && obstacle === "gatewayUnreachable";
  if (isAway || pageObstacles.includes(obstacle)) return { url: seat, token: "" };
  location.replace(`${seat}/#${new URLSearchParams({ return: location.href })}`);
  return new Promise(() => {});
}

/**
 * If the browser or the network is in the way, the client tries again and shows the cause meanwhile.
 * @param {string} url
 * @param {string} code
 * @returns {Promise<Credentials>}
 */
async function keepCredentials(url, code) {
  /** @type {Promise<string> | null} */
  let attempt = null;
  const exchange = () => attempt ??= redeem(url, code).then((token) => {
    localStorage.setItem(credentialsKey, JSON.stringify({ url, token }));
    return token;
  }, (error) => {
    if (!(error instanceof Refused)) attempt = null;
    throw error;
  });
  try {
    return { url, token: await exchange() };
  } catch (error) {
    if (attempt) throw error;
    return { url, token: "", lateToken: exchange };
  }
}

/** @type {(url: string, token: string) => Promise<unknown>} null if the request succeeds */
const failureAt = (url, token) => new HTTPClient(url, token, fetch, checkTimeout).request("GET", "/v1/presence")
  .then(() => null, (error) => error);

/** @type {(credentials: Credentials) => Promise<boolean>} */
const isRevoked = ({ url, token }) =>
  failureAt(url, token).then((error) => error instanceof Refused && error.status === 401);

/**
 * Without CORS, so that it also finds a daemon that does not allow this page.
 * @type {(url: string) => Promise<boolean>}
 */
const isListening = (url) =>
  fetch(`${url}/v1/locks`, { mode: "no-cors", cache: "no-store", signal: AbortSignal.timeout(permissionTimeout) })
    .then(() => true, () => false);

/**
 * Reading the board's script verifies that the daemon allows this page's origin.
 * @param {string} url
 */
async function mayVisitBoard(url) {
  const isWholeTab = globalThis.top === globalThis.window && globalThis.document !== undefined;
  if (!isWholeTab) return false;
  const [arrival] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  if (sessionStorage.getItem(visitKey) && arrival?.type !== "reload") return false;
  return fetch(`${url}/connect.js`, { cache: "no-store", signal: AbortSignal.timeout(permissionTimeout) })
    .then((response) => response.ok, () => false);
}

/**
 * The board returns only to the site that has sent her. A link names it whatever the page's referrer policy is.
 * @param {string} url
 * @returns {Promise<Credentials>}
 */
function visitBoard(url) {
  sessionStorage.setItem(visitKey, "true");
  const href = `${url}/?connect#${new URLSearchParams({ return: location.href })}`;
  Object.assign(document.createElement("a"), { href, target: "_self", referrerPolicy: "origin" }).click();
  // After Back, the browser may restore this page as it was.
  return new Promise((resolve) => {
    addEventListener("pageshow", ({ persisted }) => persisted && resolve({ url, token: "" }));
  });
}
