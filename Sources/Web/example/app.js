// A small CMS in plain Redux. Start reading here; server.mjs says how to run it.

// server.mjs serves byline-redux under /redux. With a bundler, import from "byline-redux" and "redux".
import { createByline, signIn } from "../redux/byline-redux.js";
import { request } from "./api.js";
import { setUpEditor, user } from "./editor.js";
import { flags, isFlagAction } from "./flags.js";
import { setUpList } from "./list.js";
import { followOrder, isOrderChange, order } from "./order.js";

const { applyMiddleware, combineReducers, createStore } = /** @type {any} */ (globalThis).Redux;

// `signIn` reads a link's single-use code from `#byline=CODE`. A browser loads no page for a new fragment.
addEventListener("hashchange", () => location.hash.startsWith("#byline=") && location.reload());
const { daemon, gateway, isDemo } = await request("GET", "/settings");
const credentials = await signIn({ local: daemon, gateway, serverChecksBase: true });
// A real editor signs in on her board. In the demo, only the terminal has new links.
if (isDemo && !credentials.token && !credentials.lateToken) location.replace("expired-link.html");

const byline = createByline({
  ...credentials,
  serverChecksBase: true,
  // Members can emit anything, so let in only this app's actions.
  accept: (action) => isFlagAction(action) || isOrderChange(action),
});
const store = createStore(
  combineReducers({ byline: byline.reducer, flags, order }),
  applyMiddleware(byline.middleware),
);

const editor = setUpEditor(byline, store);
setUpList(byline, store, byline.drafts(user), editor.open);
followOrder(byline, store);
byline.defineElements();
byline.start();
