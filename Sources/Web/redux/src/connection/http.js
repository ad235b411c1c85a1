// Requests to the daemon.

import { idProblem } from "../locks/details.js";
import { abortable } from "../support/async.js";
import { Refused, attribute, diagnose, timeoutError, watchPolicy } from "../support/errors.js";
import { DaemonClock } from "./clock.js";

/** Milliseconds for a first request, which may wait while the browser asks the editor for permission. */
export const permissionTimeout = 120_000;

/** A daemon explains these statuses in JSON. Without that, they come from a proxy that cannot reach it. */
const proxyStatuses = [502, 503, 504];

class ProxyError extends Error {}

/**
 * A response's JSON, or null if something other than the daemon answered.
 * @param {Response} response
 * @returns {Promise<any>}
 */
export async function bodyOf(response) {
  const text = await response.text();
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

/**
 * @param {string} article
 * @param {string} verb
 * @throws {Refused} if no address can name the article
 */
export function lockPath(article, verb) {
  const detail = idProblem(article);
  if (detail) throw new Refused(400, { error: "badArticle", detail });
  return `/v1/locks/${encodeURIComponent(article)}/${verb}`;
}

export class HTTPClient {
  clock = new DaemonClock();
  #url;
  #token;
  #fetch;
  #hasConnected = false;

  /**
   * @param {string} url
   * @param {string | (() => string | Promise<string>)} token
   * @param {typeof globalThis.fetch} fetch
   * @param {number} timeout milliseconds after which a request counts as lost
   */
  constructor(url, token, fetch, timeout) {
    this.#url = url;
    this.#token = token;
    // A browser's fetch must not be called as a method of another object.
    this.#fetch = (/** @type {string} */ path, /** @type {RequestInit} */ init) => fetch(url + path, init);
    this.timeout = timeout;
    watchPolicy();
  }

  /**
   * Sends a request and reads its response, within the timeout.
   * @template Value
   * @param {string} path
   * @param {RequestInit} init
   * @param {AbortController} controller
   * @param {(response: Response) => Promise<Value>} read
   * @returns {Promise<Value>}
   */
  async send(path, init, controller, read) {
    const { signal } = controller;
    const exchange = async () => {
      const token = typeof this.#token === "function" ? await this.#token() : this.#token;
      const headers = { ...init.headers, Authorization: `Bearer ${token}` };
      const sent = Date.now();
      const response = await this.#fetch(path, { ...init, headers, signal, cache: "no-store" });
      if (proxyStatuses.includes(response.status) && await bodyOf(response.clone()) === null) {
        throw this.attribute(new ProxyError(`a proxy answered for the daemon with status ${response.status}`));
      }
      this.#hasConnected = true;
      this.clock.observe(response, sent);
      return read(response);
    };
    const timer = setTimeout(() => controller.abort(timeoutError()), this.timeout);
    try {
      return await abortable(exchange(), signal).finally(() => clearTimeout(timer));
    } catch (error) {
      const isCancelled = error instanceof DOMException && error.name === "AbortError";
      const isExplained = isCancelled || error instanceof Refused || error instanceof ProxyError;
      if (!isExplained) await diagnose(error, this.#url, this.#hasConnected, () => this.#probe());
      throw error;
    }
  }

  /**
   * The daemon's answer with `isDone`. A refused request about an article is an answer, not an error.
   * @param {string} method
   * @param {string} path
   * @param {unknown} [body]
   * @returns {Promise<any>}
   */
  async request(method, path, body) {
    const init = {
      method, headers: { "Content-Type": "application/json" }, body: JSON.stringify(body),
      // A release, or the report that a form was sent, must leave even while the page unloads.
      keepalive: method === "DELETE" || path.endsWith("/changes"),
    };
    return this.send(path, init, new AbortController(), async (response) => {
      const answer = await bodyOf(response);
      if (!response.ok && answer?.outcome === undefined) throw new Refused(response.status, answer);
      return Array.isArray(answer) ? answer : { ...answer, isDone: response.ok };
    });
  }

  /**
   * A JSON file that needs no token.
   * @param {string} path
   * @returns {Promise<any>}
   */
  async publicFile(path) {
    const response = await this.#fetch(path, { signal: AbortSignal.timeout(this.timeout) });
    if (!response.ok) throw new Refused(response.status);
    return response.json();
  }

  /**
   * Prepares a failure that `send` has not seen for `causeOf`.
   * @param {unknown} error
   */
  attribute(error) { return attribute(error, this.#url); }

  /** Whether the daemon answers a request without CORS. */
  async #probe() {
    if (!globalThis.location) return false;
    const signal = AbortSignal.timeout(1000);
    return abortable(this.#fetch("/v1/locks", { mode: "no-cors", signal }), signal)
      .then((response) => response.type === "opaque", () => false);
  }
}

/**
 * Exchanges the one-time code of a link from `byline board --print` for a token.
 * @param {string} url
 * @param {string} code
 * @param {typeof globalThis.fetch} [fetch]
 * @returns {Promise<string>}
 */
export async function redeem(url, code, fetch = globalThis.fetch) {
  const http = new HTTPClient(url, "", fetch, permissionTimeout);
  return (await http.request("POST", "/v1/board/token", { code })).token;
}
