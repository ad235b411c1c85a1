// Two real daemons for the tests of byline-redux. test_redux_client.py runs these tests on Ada's host
// in a lab. They start her daemon themselves, and reach Grace's through its socket in GRACE_HOME.

import { spawn } from "node:child_process";
import { webcrypto } from "node:crypto";
import { once } from "node:events";
import { request } from "node:http";
import { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { redeem } from "../../../../Sources/Web/redux/byline-redux.js";

globalThis.crypto ??= webcrypto;

export const daemonURL = "http://127.0.0.1:7948";

/** Waits until `condition` gives a true value, and returns it. An exception counts as false. */
export async function eventually(what, condition, seconds = 10) {
  const end = Date.now() + seconds * 1000;
  for (;;) {
    const isLast = Date.now() > end;
    let cause = "";
    try {
      const value = await condition();
      if (value) return value;
    } catch (error) {
      cause = `: ${error.message}`;
    }
    if (isLast) throw new Error(`not within ${seconds} s: ${what}${cause}`);
    await sleep(20);
  }
}

/** A daemon as its own machine's programs see it. */
class Daemon {
  constructor(home) { this.socketPath = `${home}/byline.sock`; }

  fetch = (path, { method = "GET", headers, body, signal } = {}) => new Promise((resolve, reject) => {
    request({ socketPath: this.socketPath, path, method, headers, signal, agent: false }, (response) => {
      resolve(new Response(Readable.toWeb(response), { status: response.statusCode }));
    }).on("error", reject).end(body);
  });

  async get(path) { return (await this.fetch(path)).json(); }

  async post(path, body = {}) {
    return (await this.fetch(path, { method: "POST", body: JSON.stringify(body) })).json();
  }

  ask(verb, article, body) { return this.post(`/v1/locks/${encodeURIComponent(article)}/${verb}`, body); }

  async holderOf(article) {
    return (await this.get("/v1/locks")).find((lock) => lock.article === article)?.holder.editor;
  }

  /** Takes an article over once this daemon knows that Ada holds it. */
  async take(article) {
    await eventually(`Grace sees Ada's lock of ${article}`, async () => await this.holderOf(article) === "Ada");
    return this.ask("take", article, { confirmed: true });
  }
}

class OwnDaemon extends Daemon {
  async start(environment = {}) {
    this.process = spawn("bylined", { stdio: "ignore", env: { ...process.env, ...environment } });
    await eventually("Ada's daemon is connected", async () => {
      const { connectivity, board } = await this.get("/v1/status");
      return connectivity === "connected" && board;
    }, 20);
    this.token ??= await eventually("the board gives a token", async () =>
      redeem(daemonURL, (await this.post("/v1/board/links")).url.split("=")[1]));
  }

  async stop(signal = "SIGTERM") {
    this.process.kill(signal);
    await once(this.process, "exit");
  }
}

export const ada = new OwnDaemon(process.env.BYLINE_HOME);
export const grace = new Daemon(process.env.GRACE_HOME);

export const isHeldBy = (editor, article, seconds) =>
  eventually(`${editor} holds ${article}`, async () => await grace.holderOf(article) === editor, seconds);

export const isFree = (article, seconds) =>
  eventually(`${article} is free`, async () => !await grace.holderOf(article), seconds);
