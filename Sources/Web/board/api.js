// How a page signs in, and sends the requests that may take longer than the Redux module waits.

import { isSeat, kept, redeem, takeCode } from "./connection.js";
import { languageTag, t } from "./language.js";
import { errorText } from "./messages.js";

const signInAdvice = isSeat
  ? t("Ask the colleague who invited you for a new link.")
  : t("Choose Byline in the application menu.");

export const signedOut = `${isSeat ? t("You are not signed in.") : t("This page has expired.")} ${signInAdvice}`;

const newLinkAdvice = isSeat
  ? signInAdvice
  : t("For a new link in a terminal, run “byline board”. Otherwise choose Byline in the application menu.");

export const usedLink = `${t("This link has been used, or has expired.")} ${newLinkAdvice}`;

export const unreachable = isSeat
  ? t(
      "Byline cannot be reached. The machine that hosts your guest account may be offline. " +
        "Also check that you are on the office's network.",
    )
  : `${t("Byline is not running.")} ${signInAdvice}`;

/** @typedef {{token?: string | null, signal?: AbortSignal, keepalive?: boolean}} Options */

/**
 * Returns the response's JSON. A refused request about an article is a response, with `isDone` false.
 * @param {string} path
 * @param {object} [body] makes it a POST
 * @param {Options} [options]
 * @returns {Promise<any>}
 * @throws an error whose `cause` is the response's status, and whose `reason` is the daemon's word for it
 */
export const request = async (path, body, options) => answerOf(path, await send(path, body, options));

/**
 * Yields the data of the server-sent events that answer a POST. It throws like `request`.
 * @param {string} path
 * @param {AbortSignal} signal
 * @returns {AsyncGenerator<any>}
 */
export async function* follow(path, signal) {
  const response = await send(path, {}, { signal });
  if (!response.ok || !response.body) return await answerOf(path, response);
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (;;) {
    const { value } = await reader.read().catch(() => Promise.reject(new Error(unreachable)));
    if (value === undefined) return;
    const lines = (rest + value).split("\n");
    rest = lines.pop() ?? "";
    for (const line of lines) if (line.startsWith("data: ")) yield JSON.parse(line.slice("data: ".length));
  }
}

/** @type {(path: string, body?: object, options?: Options) => Promise<Response>} */
function send(path, body, { token = kept(), ...options } = {}) {
  return fetch(path, {
    method: body ? "POST" : "GET",
    body: JSON.stringify(body),
    cache: "no-store",
    ...options,
    headers: {
      ...(token && { Authorization: `Bearer ${token}` }),
      "Content-Type": "application/json",
      "Accept-Language": languageTag,
    },
  }).catch(() => {
    throw new Error(unreachable);
  });
}

/** @type {(path: string, response: Response) => Promise<any>} */
async function answerOf(path, response) {
  if (response.status === 401) throw new Error(signedOut, { cause: 401 });
  // A reverse proxy answers in HTML while the gateway is down.
  const answer = await response.json().catch(() => {
    throw new Error(unreachable);
  });
  if (answer.outcome) return { ...answer, isDone: response.ok };
  if (response.ok) return answer;
  throw Object.assign(new Error(errorText(path, answer), { cause: response.status }), { reason: answer.cause });
}

/** @type {(article: string, verb: string, body?: object) => Promise<any>} */
export const onLock = (article, verb, body = {}) => request(`/v1/locks/${encodeURIComponent(article)}/${verb}`, body);

/** @type {(article: string, verb: string, body?: object) => Promise<any>} */
export const onDocument = (article, verb, body) =>
  request(`/v1/documents/${encodeURIComponent(article)}/${verb}`, body);

/** Redeems the code of a member's link, and returns why the page cannot be used; null if it can. */
export async function signIn() {
  const code = takeCode();
  const failure = code === null ? null : await redeem(code).catch((error) => error);
  if (kept() !== null) return null;
  return failure ? usedLink : `${t("This bookmark has expired.")} ${signInAdvice}`;
}
