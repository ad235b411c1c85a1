// How a page signs in, and sends the requests that may take longer than the Redux module waits.

import { isSeat, kept, redeem, takeCode } from "./connection.js";
import { languageTag, t } from "./language.js";
import { errorText } from "./messages.js";

const signInAdvice = isSeat
  ? t("Ask the colleague who invited you for a new link.")
  : t("Choose Byline in the application menu.");

export const signedOut = `${isSeat ? t("You are not signed in.") : t("This page has expired.")} ${signInAdvice}`;

export const usedLink = `${t("This link has been used, or has expired.")} ${signInAdvice}`;

export const unreachable = isSeat
  ? t("Byline cannot be reached. Its machine may be off, or you are not on the office's network.")
  : `${t("Byline is not running.")} ${signInAdvice}`;

/**
 * Returns the response's JSON. A refused request about an article is a response, with `isDone` false.
 * @param {string} path
 * @param {object} [body] makes it a POST
 * @param {{token?: string | null, signal?: AbortSignal}} [options]
 * @returns {Promise<any>}
 * @throws an error whose `cause` is the response's status, and whose `reason` is the daemon's word for it
 */
export async function request(path, body, { token = kept(), signal } = {}) {
  const response = await fetch(path, {
    method: body ? "POST" : "GET",
    body: JSON.stringify(body),
    cache: "no-store",
    signal,
    headers: {
      ...(token && { Authorization: `Bearer ${token}` }),
      "Content-Type": "application/json",
      "Accept-Language": languageTag,
    },
  }).catch(() => {
    throw new Error(unreachable);
  });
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
