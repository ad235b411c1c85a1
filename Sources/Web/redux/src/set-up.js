// The one call that a page needs.

import { createClient } from "./client.js";
import { signIn } from "./connection/sign-in.js";
import { sleep } from "./support/async.js";

/** @import { SetUpClient, SetUpOptions } from "../byline-redux.js" */

/**
 * @param {SetUpOptions} [options]
 * @returns {Promise<SetUpClient>}
 */
export async function setUpByline(options = {}) {
  // A server only renders the page. A test has no `location` either, but passes its own `fetch`.
  const isServer = !globalThis.location && !options.fetch;
  const credentials = options.token === undefined && globalThis.location ? await signIn(options) : {};
  // The caller may set an element's `load` in its next statement.
  const byline = createClient({ ...options, ...credentials }, sleep(0));
  const store = byline.createStore(options.reducers);
  if (globalThis.customElements) byline.defineElements();
  if (!isServer) byline.start();
  return Object.assign(byline, { store, saved: byline.saved });
}
