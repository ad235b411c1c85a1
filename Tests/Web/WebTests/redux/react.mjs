// Debian's React without a browser, for components that draw nothing.

import { existsSync, readFileSync } from "node:fs";
import Module, { createRequire } from "node:module";

const packages = "/usr/share/nodejs";
export const needsReact = { skip: !existsSync(`${packages}/react-dom`) && "needs Debian's node-react-dom" };

/** Returns the hooks of byline-redux/react, `createElement`, `renderToString`, and `render` for a new root in StrictMode. */
export async function startReact() {
  // Only Debian's own Node looks there for the packages that React requires, and no Node does for an import.
  process.env.NODE_PATH = packages;
  Module._initPaths();
  const [React, { flushSync }, { createRoot }, { renderToString }] =
    ["react", "react-dom", "react-dom/client", "react-dom/server"].map(createRequire(import.meta.url));
  globalThis.React = React;
  const source = readFileSync(new URL("../../../../Sources/Web/redux/react.js", import.meta.url), "utf8");
  const hooks = await import(`data:text/javascript,${encodeURIComponent(source.replace(/^import (.*) from "react"/m, "const $1 = React"))}`);
  globalThis.window = { HTMLIFrameElement: class {} };
  const root = createRoot(Object.assign(new EventTarget(), { nodeType: 1, tagName: "main", ownerDocument: null }));
  const { createElement, StrictMode } = React;
  const render = (...children) => flushSync(() => root.render(createElement(StrictMode, null, ...children)));
  return { ...hooks, createElement, render, renderToString };
}
