// Chooses between this machine's daemon and a guest's seat, and keeps the token for the next page.

import { Refused } from "./errors.js";
import { HTTPClient, permissionTimeout, redeem } from "./http.js";

/** @import { Credentials, SignInOptions } from "../byline-redux.js" */

const credentialsKey = "byline-credentials";

/** Milliseconds after which a kept token is used unchecked, so that a page starts while its daemon is away. */
const checkTimeout = 3000;

/** What the gateway's board appends to the page's address. */
const seatFragment = /#seat=([\w-]+)$/;

/**
 * @param {SignInOptions} [options]
 * @returns {Promise<Credentials>} never settles if the browser leaves for the gateway
 */
export async function signIn({ gateway, code, local = "http://127.0.0.1:7948" } = {}) {
  const seat = gateway?.replace(/\/$/, "");
  const seatCode = location.href.match(seatFragment)?.[1];
  if (seatCode) history.replaceState(history.state, "", location.href.replace(seatFragment, ""));
  if (code) return keepCredentials(local, code);
  /** @type {Credentials | null} */
  const kept = JSON.parse(localStorage.getItem(credentialsKey) ?? "null");
  if (kept && [local, seat].includes(kept.url) && !await isRevoked(kept)) return kept;
  // A seat's code comes last, so that a link cannot move an editor to somebody else's seat.
  if (!seat || await isListening(local)) return { url: local, token: "" };
  if (seatCode) return keepCredentials(seat, seatCode);
  location.replace(`${seat}/#${new URLSearchParams({ return: location.href })}`);
  return new Promise(() => {});
}

/**
 * @param {string} url
 * @param {string} code
 */
async function keepCredentials(url, code) {
  const credentials = { url, token: await redeem(url, code) };
  localStorage.setItem(credentialsKey, JSON.stringify(credentials));
  return credentials;
}

/** @type {(credentials: Credentials) => Promise<boolean>} */
const isRevoked = ({ url, token }) => new HTTPClient(url, token, fetch, checkTimeout).request("GET", "/v1/presence")
  .then(() => false, (error) => error instanceof Refused && error.status === 401);

/**
 * Without CORS, so that it also finds a daemon that does not allow this page.
 * @type {(url: string) => Promise<boolean>}
 */
const isListening = (url) =>
  fetch(`${url}/v1/locks`, { mode: "no-cors", cache: "no-store", signal: AbortSignal.timeout(permissionTimeout) })
    .then(() => true, () => false);
