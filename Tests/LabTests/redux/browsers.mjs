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

/** Serves the pages, and a copy of the daemon's module, as a CMS would that bundles it. */
export async function serveSite() {
  const module = await (await fetch(`${daemonURL}/byline-redux.js`)).text();
  const server = createServer((request, response) => {
    const name = new URL(request.url, siteURL).pathname.slice(1);
    try {
      const body = name === "byline-redux.js"
        ? module : readFileSync(libraries[name] ?? new URL(`pages/${name}`, import.meta.url));
      response.writeHead(200, { "Content-Type": name.endsWith(".js") ? "text/javascript" : "text/html" }).end(body);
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

class Tab {
  /** Calls a function in the page, and gives its result. */
  async run(body, ...values) {
    const call = `Promise.resolve((${body})(...${JSON.stringify(values)}))`;
    return JSON.parse(await this.evaluate(`${call}.then((value) => JSON.stringify(value ?? null))`));
  }

  until(what, condition, ...values) { return eventually(what, () => this.run(condition, ...values), 20); }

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
    return Object.assign(new Tab(), {
      goTo,
      evaluate: async (expression) => {
        const answer = await this.send("script.evaluate", { expression, target: { context }, awaitPromise: true });
        if (answer.type === "exception") throw new Error(answer.exceptionDetails.text);
        return answer.result.value;
      },
      close: () => this.send("browsingContext.close", { context }),
    });
  }
}
