// How a tab is let in: by a link's code, once, which gives a token. A browser's tabs share the newest,
// so a new link lets back in all whose token is too old. A guest cannot make a link, so her browser keeps it.

import "./site-data.js";

import { redeem as exchange } from "./byline-redux.js";
import * as served from "./version.js";

export { createByline } from "./byline-redux.js";
export const { version, isSeat = false, language: servedLanguage } = served;

const key = "byline-token";
const tokens = new BroadcastChannel(key);
const storage = isSeat ? localStorage : sessionStorage;
// A guest's new token may be another seat's, and the tabs share one stream.
tokens.addEventListener("message", ({ data }) => (isSeat ? location.reload() : storage.setItem(key, data)));

/** The token of this tab; null where it was never let in. */
export const kept = () => storage.getItem(key);

const tokenRequests = new BroadcastChannel("byline-token-request");
tokenRequests.addEventListener("message", () => !isSeat && kept() !== null && tokens.postMessage(kept()));

/** Calls `onToken` whenever another tab shares its token, which those that have one do now. */
export function borrowToken(onToken) {
  tokens.addEventListener("message", onToken);
  tokenRequests.postMessage(null);
}

/** The code in the page's address; null if it has none. */
export const linkCode = () => new URLSearchParams(location.hash.slice(1)).get("code");

/** Returns that code, and removes it from the address and the history of the tab. */
export function takeCode() {
  const code = linkCode();
  if (code !== null) history.replaceState(null, "", location.pathname);
  return code;
}

/** Exchanges a link's code for a token. */
export async function redeem(code) {
  const token = await exchange("", code);
  storage.setItem(key, token);
  tokens.postMessage(token);
}

/** Deletes a guest's token in all her tabs. */
export function forget() {
  storage.removeItem(key);
  tokens.postMessage(null);
}

/** A link that comes into a tab that shows the page changes only its fragment. */
export function reloadOnNewLink() {
  window.addEventListener("hashchange", () => linkCode() !== null && location.reload());
}
