// Runs the React hook of ReduxApps.md with the real React, against a server that checks the base.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import Module, { createRequire } from "node:module";
import { test } from "node:test";
import { startEditingArticle, stopEditingArticle } from "../../../Sources/Web/redux/byline-redux.js";
import { mayStore, pass, saveAndLeave, withTabs } from "./model-browser.mjs";

const packages = "/usr/share/nodejs";
const needsReact = { skip: !existsSync(`${packages}/react-dom`) && "needs Debian's node-react-dom" };

const manual = readFileSync(new URL("../../../Sources/Documentation/integrator/ReduxApps.md", import.meta.url), "utf8");
const hook = manual.match(/^```jsx\n([^`]*function useEditing[^`]*)```/m)[1];

/** Replaces the page's form with a component that uses the hook. The result renders it, and returns the hook's value. */
function mountForm({ byline, store, cms }) {
  // Only Debian's own Node looks there for the packages that React requires.
  process.env.NODE_PATH = packages;
  Module._initPaths();
  const [React, ReactDOM, { createRoot }] = ["react", "react-dom", "react-dom/client"].map(createRequire(import.meta.url));
  const scope = { ...React, byline, store, startEditingArticle, stopEditingArticle };
  const useEditing = new Function(...Object.keys(scope), `${hook} return useEditing;`)(...Object.values(scope));
  let isMine;
  function Form({ revision }) {
    isMine = useEditing("budget", revision);
    return null;
  }
  // The form draws nothing, so React needs only this much of a browser.
  globalThis.window = { HTMLIFrameElement: class {} };
  const container = Object.assign(new EventTarget(), { nodeType: 1, tagName: "main", ownerDocument: null });
  const root = createRoot(container);
  store.dispatch(stopEditingArticle("budget", { owner: "form" }));
  return async (key) => {
    const form = React.createElement(Form, { key, revision: cms.name(cms.text) });
    ReactDOM.flushSync(() => root.render(React.createElement(React.StrictMode, null, form)));
    await pass(1500);
    return isMine;
  };
}

test("a revision that the app fetches later does not make a form's old text current", needsReact, () =>
  withTabs({ rule: mayStore }, async ({ cms, ada, grace }) => {
    await ada.load();
    const page = await grace.load();
    const render = mountForm(page);
    assert.equal(await render("first load"), false);

    await saveAndLeave(ada);
    await render("first load");
    assert.deepEqual([await page.save(), cms.overwriters.length], [false, 0]);

    page.text = cms.text;
    assert.equal(await render("second load"), true);
    assert.deepEqual([await page.save(), cms.overwriters.length], [true, 0]);
  }));

test("a form can go on saving after the app has fetched its own save", needsReact, () =>
  withTabs({ rule: mayStore }, async ({ ada }) => {
    const page = await ada.load();
    const render = mountForm(page);
    for (const save of ["save", "saveByPermit", "save"]) {
      assert.equal(await render("first load"), true);
      assert.ok(await page[save]());
    }
  }));
