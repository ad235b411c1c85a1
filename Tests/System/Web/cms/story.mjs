// Follows a newsroom and prints, after each change, what its members told by `story/told`, which
// `converge` keeps in one order: node story.mjs URL CODE

import { webcrypto } from "node:crypto";
import { converge, createByline, redeem } from "../../../../Sources/Web/redux/byline-redux.js";

// Node 18 has it, but not where browsers do.
globalThis.crypto ??= webcrypto;

const [url, code] = process.argv.slice(2);
const story = converge((told = [], action) => (action.type === "story/told" ? [...told, action.payload] : told));
const byline = createByline({ url, token: await redeem(url, code) });
byline.createStore();
let state;
byline.listen((action) => {
  const next = story(state, action);
  if (next !== state) console.log(next.present.join(" "));
  state = next;
});
byline.start();
