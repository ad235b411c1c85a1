// Keeps `byline lsp` running, and exchanges JSON-RPC messages with it.
/// <reference path="types.d.ts" />

const { Buffer } = require("node:buffer");
const { spawn } = require("node:child_process");
const fs = require("node:fs");
const os = require("node:os");
const path = require("node:path");
const process = require("node:process");

/** The pause before the next start doubles from the first to the longest. */
const FIRST_PAUSE_MS = 500;
const LONGEST_PAUSE_MS = 30_000;
/** A server that has run this long was not crashing, so the backoff starts again. */
const STABLE_MS = 60_000;
/**
 * A server that answers nothing for 30 s is restarted. Counting checks, and not time, spares it when the
 * extension host itself was stalled.
 */
const CHECK_MS = 5000;
const SILENT_CHECKS = 6;

/**
 * @typedef {object} Client
 * @property {() => void} started a new process is initialized, and knows no document yet
 * @property {(isInstalled: boolean) => void} ended
 * @property {(method: string, params: any) => void} notified
 */

/** @param {string} file */
function isProgram(file) {
  try {
    fs.accessSync(file, fs.constants.X_OK);
    return fs.statSync(file).isFile();
  } catch {
    return false;
  }
}

/**
 * A desktop's PATH may lack the directory of `install --user`. An untrusted workspace must not choose the
 * program, so there is no setting for it, and relative directories do not count.
 */
function findProgram() {
  return [...(process.env.PATH ?? "").split(path.delimiter), path.join(os.homedir(), ".local/bin")]
    .filter((directory) => path.isAbsolute(directory))
    .map((directory) => path.join(directory, "byline"))
    .find(isProgram);
}

/**
 * Returns a function that takes the pieces of a stream, and throws if that is not in LSP's framing.
 * @param {(message: any) => void} receive
 */
function messageReader(receive) {
  let unread = Buffer.alloc(0);
  return (/** @type {Uint8Array} */ piece) => {
    unread = Buffer.concat([unread, piece]);
    for (let gap; (gap = unread.indexOf("\r\n\r\n")) >= 0; ) {
      const length = /Content-Length: (\d+)/.exec(unread.toString("latin1", 0, gap))?.[1];
      if (!length) throw new Error("a message from `byline lsp` has no Content-Length");
      const start = gap + 4;
      const end = start + Number(length);
      if (unread.length < end) return;
      const message = JSON.parse(unread.toString("utf8", start, end));
      unread = unread.subarray(end);
      receive(message);
    }
  };
}

class Server {
  /** @type {{stdin: {write(text: string): void, end(): void}, kill(signal: string): void} | undefined} */
  #child;
  /** LSP allows other messages only between the answer to `initialize` and `shutdown`. */
  #isReady = false;
  #silentChecks = 0;
  /** @type {Map<number, (hasSucceeded: boolean) => void>} */
  #requests = new Map();
  #lastID = 0;
  #pause = FIRST_PAUSE_MS;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #checkTimer;
  #hasStopped = false;

  /**
   * @param {Client} client
   * @param {() => object} parameters returns the client's part of `initialize`
   */
  constructor(client, parameters) {
    this.client = client;
    this.parameters = parameters;
  }

  async start() {
    const program = findProgram();
    if (!program) return this.#ended(false);
    try {
      this.#spawn(program);
    } catch (error) {
      console.error(error);
      return this.#ended(true);
    }
    this.#timer = setTimeout(() => (this.#pause = FIRST_PAUSE_MS), STABLE_MS);
    this.#silentChecks = 0;
    this.#checkTimer = setTimeout(() => this.#check(), CHECK_MS);
    const parameters = { processId: process.pid, capabilities: {}, ...this.parameters() };
    if (!(await this.#request("initialize", parameters))) return this.#kill();
    if (this.#hasStopped || !this.#child) return;
    this.#isReady = true;
    this.notify("initialized", {});
    this.client.started();
  }

  /** The documents stay open, so that the next server can resume the locks of unsaved ones. */
  async stop() {
    this.#hasStopped = true;
    clearTimeout(this.#timer);
    clearTimeout(this.#checkTimer);
    const answer = this.request("shutdown");
    this.#isReady = false;
    if (await answer) this.#send({ method: "exit" });
    this.#child?.stdin.end();
  }

  /** @type {(method: string, params?: object) => void} */
  notify(method, params) {
    if (this.#isReady) this.#send({ method, params });
  }

  /**
   * No result matters to the extension, so this only tells whether the request has succeeded.
   * @type {(method: string, params?: object) => Promise<boolean>}
   */
  async request(method, params) {
    return this.#isReady && this.#request(method, params);
  }

  /** @type {(method: string, params?: object) => Promise<boolean>} */
  #request(method, params) {
    const id = ++this.#lastID;
    this.#send({ id, method, params });
    return new Promise((resolve) => this.#requests.set(id, resolve));
  }

  #check() {
    this.#checkTimer = setTimeout(() => this.#check(), CHECK_MS);
    // Every server answers an unknown request, with an error.
    if (this.#requests.size === 0) this.request("$/ping");
    else if (++this.#silentChecks >= SILENT_CHECKS) this.#kill();
  }

  /** It does not wait for the exit, which a process that hangs on a file server may never reach. */
  #kill() {
    if (!this.#child) return;
    this.#child.kill("SIGKILL");
    this.#ended(true);
  }

  /** @param {string} program */
  #spawn(program) {
    const child = spawn(program, ["lsp"], { cwd: "/", stdio: ["pipe", "pipe", "inherit"] });
    this.#child = child;
    // A process that cannot start has no "exit".
    for (const event of ["error", "exit"]) child.on(event, () => child === this.#child && this.#ended(true));
    // A broken pipe is followed by "exit".
    child.stdin.on("error", () => {});
    const read = messageReader((message) => child === this.#child && this.#receive(message));
    child.stdout.on("data", (/** @type {Uint8Array} */ piece) => {
      try {
        read(piece);
      } catch (error) {
        console.error(error);
        child.kill();
      }
    });
  }

  /** @param {object} message */
  #send(message) {
    const body = JSON.stringify({ jsonrpc: "2.0", ...message });
    this.#child?.stdin.write(`Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
  }

  /** @param {{id: number, method?: string, params?: object, error?: object}} message */
  #receive({ id, method, params, error }) {
    if (method) return this.client.notified(method, params);
    this.#silentChecks = 0;
    this.#requests.get(id)?.(!error);
    this.#requests.delete(id);
  }

  /** @param {boolean} isInstalled */
  #ended(isInstalled) {
    this.#child = undefined;
    this.#isReady = false;
    clearTimeout(this.#checkTimer);
    this.#requests.forEach((resolve) => resolve(false));
    this.#requests.clear();
    if (this.#hasStopped) return;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.start(), this.#pause);
    this.#pause = Math.min(2 * this.#pause, LONGEST_PAUSE_MS);
    this.client.ended(isInstalled);
  }
}

module.exports = { Server };
