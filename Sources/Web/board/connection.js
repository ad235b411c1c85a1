// How a tab is let in: by a link's code, once, which gives a token. A browser's tabs share the newest,
// so a new link lets back in all whose token is too old.

import { redeem as exchange } from "./byline-redux.js";

export { createByline } from "./byline-redux.js";
export { version } from "./version.js";

const key = "byline-token";
const tokens = new BroadcastChannel(key);
tokens.addEventListener("message", ({ data }) => sessionStorage.setItem(key, data));

/** The token of this tab; null where it was never let in. */
export const kept = () => sessionStorage.getItem(key);

/** The code in the page's address, which leaves the address and the history of the tab at once. */
export function takeCode() {
  const code = new URLSearchParams(location.hash.slice(1)).get("code");
  if (code !== null) history.replaceState(null, "", location.pathname);
  return code;
}

/** Exchanges a link's code for a token. */
export async function redeem(code) {
  const token = await exchange("", code);
  sessionStorage.setItem(key, token);
  tokens.postMessage(token);
}
