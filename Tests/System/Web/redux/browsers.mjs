// Real browsers with many tabs: Chromium by the DevTools protocol, and Firefox by WebDriver BiDi.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { ada, daemonURL, eventually } from "./newsroom.mjs";

const WebSocket = createRequire(import.meta.url)("/usr/share/nodejs/ws");

export const siteURL = "http://127.0.0.1:9000";

const libraries = {
  "redux.js": "/usr/share/nodejs/redux/dist/redux.js",
  "react.js": "/usr/share/nodejs/react/umd/react.development.js",
  "react-dom.js": "/usr/share/nodejs/react-dom/umd/react-dom.development.js",
};

const mediaTypes = { js: "text/javascript", css: "text/css" };

/**
 * Serves the pages, and a copy of the daemon's module, as a CMS would that bundles it. `folders` has the directories
 * of more libraries, by the first part of their address.
 */
export async function serveSite(folders = {}) {
  const module = await (await fetch(`${daemonURL}/byline-redux.js`)).text();
  const server = createServer((request, response) => {
    const name = new URL(request.url, siteURL).pathname.slice(1);
    try {
      const [folder, ...rest] = name.split("/");
      const library = folders[folder] ? [folders[folder], ...rest].join("/") : libraries[name];
      const body = name === "byline-redux.js" ? module : readFileSync(library ?? new URL(`pages/${name}`, import.meta.url));
      response.writeHead(200, { "Content-Type": mediaTypes[name.split(".").at(-1)] ?? "text/html" }).end(body);
    } catch {
      response.writeHead(404).end();
    }
  }).listen(9000);
  await once(server, "listening");
  return server.unref();
}

/** The address of a test page. With `article`, the page opens that while it loads. */
export const pageURL = (query = {}, page = "tab.html", site = siteURL) =>
  `${site}/${page}?${new URLSearchParams({ token: ada.token, ...query })}`;

/** Both protocols are JSON requests over a WebSocket. */
class Browser {
  #pending = new Map();
  #count = 0;
  /** Uncaught exceptions of all pages. */
  errors = [];

  async launch(program, options, address) {
    this.profile = mkdtempSync(`${tmpdir()}/byline-browser-`);
    this.process = spawn(program, options(this.profile), {
      stdio: "ignore", detached: true, env: { ...process.env, HOME: this.profile },
    });
    this.socket = await eventually(`${program} listens`, async () => {
      const socket = new WebSocket(await address());
      await once(socket, "open");
      return socket;
    }, 60);
    this.socket.on("message", (data) => {
      const { id, result, error, message, method, params } = JSON.parse(data);
      if (method === "Runtime.exceptionThrown") this.errors.push(params.exceptionDetails.exception?.description);
      const waiting = this.#pending.get(id);
      this.#pending.delete(id);
      if (error) waiting?.reject(new Error(message ?? error.message));
      else waiting?.resolve(result);
    });
    return this;
  }

  send(method, params = {}, sessionId = undefined) {
    const id = ++this.#count;
    this.socket.send(JSON.stringify({ id, method, params, sessionId }));
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { resolve, reject });
      setTimeout(() => reject(new Error(`no answer to ${method}`)), 60_000).unref();
    });
  }

  /** Opens the test page in a new tab, and waits until it is live. */
  async openLive(query) {
    const tab = await this.open(pageURL(query));
    await tab.until("the tab is live", () => globalThis.app.status() === "live");
    return tab;
  }

  async end() {
    this.socket.terminate();
    process.kill(-this.process.pid, "SIGKILL");
    await once(this.process, "exit");
    rmSync(this.profile, { recursive: true, force: true, maxRetries: 10 });
  }
}

/** The code of each key in Chromium, and its character in WebDriver. */
const namedKeys = {
  Backspace: [8, "\ue003"], Tab: [9, "\ue004"], Enter: [13, "\ue006"], Control: [17, "\ue009"], Escape: [27, "\ue00c"],
  PageDown: [34, "\ue00f"], ArrowLeft: [37, "\ue012"], ArrowDown: [40, "\ue015"],
};

/** Runs in the page. In a selector, "HOST >>> INNER" reaches into a frame or a shadow root. */
function middleOf(selector) {
  let [root, found, left, top] = [document, null, 0, 0];
  const frames = [];
  for (const part of selector.split(" >>> ")) {
    if (found?.contentDocument) frames.push(found);
    found = root.querySelector(part);
    root = found.shadowRoot ?? found.contentDocument;
  }
  found.scrollIntoView({ block: "nearest", behavior: "instant" });
  for (const { x, y } of frames.map((frame) => frame.getBoundingClientRect())) [left, top] = [left + x, top + y];
  const { x, y, width, height } = found.getBoundingClientRect();
  return width > 0 && { x: Math.round(left + x + width / 2), y: Math.round(top + y + height / 2) };
}

class Tab {
  /** Calls a function in the page, and gives its result. */
  async run(body, ...values) {
    const call = `Promise.resolve((${body})(...${JSON.stringify(values)}))`;
    return JSON.parse(await this.evaluate(`${call}.then((value) => JSON.stringify(value ?? null))`));
  }

  until(what, condition, ...values) { return eventually(what, () => this.run(condition, ...values), 20); }

  /** A layout that is still changing would make a click miss. */
  async point(selector) {
    let last;
    return eventually(`${selector} rests`, async () => {
      const before = last;
      last = await this.run(middleOf, selector);
      return before?.x === last.x && before?.y === last.y && last;
    }, 20);
  }

  async click(selector, button = "left") { await this.useMouse([await this.point(selector)], button); }

  async drag(selector, target) {
    const [from, to] = [await this.point(selector), await this.point(target)];
    const path = [0, 0.3, 0.6, 0.9, 1].map((share) =>
      ({ x: Math.round(from.x + (to.x - from.x) * share), y: Math.round(from.y + (to.y - from.y) * share) }));
    await this.useMouse(path, "left");
  }

  /** Presses keys such as "x", "Enter" and "Control+a". */
  async press(...chords) {
    for (const chord of chords) await this.useKeys(chord.split("+"));
  }

  isMine(article) { return this.run((id) => globalThis.app.isMine(id), article); }

  start(article, details = {}) { return this.run((...values) => globalThis.app.start(...values), article, details); }

  save(article, revision) { return this.run((...values) => globalThis.app.save(...values), article, revision); }
}

export class Chromium extends Browser {
  start(options = []) {
    return this.launch("chromium", (profile) => [
      "--headless=new", "--no-sandbox", "--disable-dev-shm-usage", "--no-first-run", "--disable-gpu",
      "--disable-background-networking", "--remote-debugging-port=9222", `--user-data-dir=${profile}`, ...options,
    ], async () => (await (await fetch("http://127.0.0.1:9222/json/version")).json()).webSocketDebuggerUrl);
  }

  async open(url) {
    const { targetId } = await this.send("Target.createTarget", { url });
    const { sessionId } = await this.send("Target.attachToTarget", { targetId, flatten: true });
    const send = (method, params) => this.send(method, params, sessionId);
    await send("Runtime.enable");
    return Object.assign(new Tab(), {
      send,
      async evaluate(expression) {
        const { result, exceptionDetails } = await send("Runtime.evaluate", { expression, awaitPromise: true });
        if (exceptionDetails) throw new Error(exceptionDetails.exception?.description);
        return result.value;
      },
      /** The button is down from the first point to the last. */
      async useMouse([first, ...others], button) {
        const act = (type, point, more) => send("Input.dispatchMouseEvent", { type, ...point, ...more });
        await act("mouseMoved", first);
        await act("mousePressed", first, { button, clickCount: 1 });
        for (const point of others) await act("mouseMoved", point, { button });
        await act("mouseReleased", others.at(-1) ?? first, { button, clickCount: 1 });
      },
      async useKeys(keys) {
        const modifiers = keys.includes("Control") ? 2 : 0;
        const act = (type, key, text) => send("Input.dispatchKeyEvent",
          { type, key, text, modifiers, windowsVirtualKeyCode: namedKeys[key]?.[0] ?? key.toUpperCase().charCodeAt(0) });
        const textOf = (key) => (key === "Enter" ? "\r" : !modifiers && !namedKeys[key] && key || "");
        for (const key of keys) await act("keyDown", key, textOf(key));
        for (const key of [...keys].reverse()) await act("keyUp", key);
      },
      close: () => this.send("Target.closeTarget", { targetId }),
      freeze: () => send("Page.setWebLifecycleState", { state: "frozen" }),
      thaw: () => send("Page.setWebLifecycleState", { state: "active" }),
      /** Stops the page's scripts without the event `freeze`, as a breakpoint or an endless loop does. */
      async stall() {
        await send("Debugger.enable");
        await send("Debugger.pause");
      },
      unstall: () => send("Debugger.disable"),
      crash() { send("Page.crash").catch(() => {}); },
    });
  }
}

export class Firefox extends Browser {
  async start(capabilities = {}) {
    await this.launch("firefox-esr", (profile) =>
      ["--headless", "--no-remote", "--profile", profile, "--remote-debugging-port=9222", "about:blank"],
    () => "ws://127.0.0.1:9222/session");
    await this.send("session.new", { capabilities });
    return this;
  }

  async open(url) {
    const { context } = await this.send("browsingContext.create", { type: "tab" });
    const goTo = (address) => this.send("browsingContext.navigate", { context, url: address, wait: "complete" });
    await goTo(url);
    const perform = (type, actions) => this.send("input.performActions", { context, actions: [{ type, id: type, actions }] });
    return Object.assign(new Tab(), {
      goTo,
      useMouse(path, name) {
        const [first, ...others] = path.map((point) => ({ type: "pointerMove", ...point }));
        const button = ["left", "middle"].indexOf(name);
        return perform("pointer", [first, { type: "pointerDown", button }, ...others, { type: "pointerUp", button }]);
      },
      useKeys(keys) {
        const act = (type) => keys.map((key) => ({ type, value: namedKeys[key]?.[1] ?? key }));
        return perform("key", [...act("keyDown"), ...act("keyUp").reverse()]);
      },
      evaluate: async (expression) => {
        const answer = await this.send("script.evaluate", { expression, target: { context }, awaitPromise: true });
        if (answer.type === "exception") throw new Error(answer.exceptionDetails.text);
        return answer.result.value;
      },
      close: () => this.send("browsingContext.close", { context }),
    });
  }
}
