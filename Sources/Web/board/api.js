// How a page signs in, and sends the requests that may take longer than the Redux module waits.

import { kept, redeem, takeCode } from "./connection.js";

export const menuAdvice = "Choose Byline in the application menu.";

/**
 * Returns the response's JSON. A refused request about an article is a response, with `isDone` false.
 * @param {string} path
 * @param {object} [body] makes it a POST
 * @returns {Promise<any>}
 */
export async function request(path, body) {
  const response = await fetch(path, {
    method: body ? "POST" : "GET",
    body: JSON.stringify(body),
    cache: "no-store",
    headers: { Authorization: `Bearer ${kept()}`, "Content-Type": "application/json" },
  }).catch(() => {
    throw new Error(`Byline does not answer. ${menuAdvice}`);
  });
  const answer = await response.json();
  if (response.status === 401) throw new Error(`This page has expired. ${menuAdvice}`);
  if (answer.outcome) return { ...answer, isDone: response.ok };
  if (!response.ok) throw new Error(answer.detail);
  return answer;
}

/** @type {(article: string, verb: string, body?: object) => Promise<any>} */
export const onLock = (article, verb, body = {}) => request(`/v1/locks/${encodeURIComponent(article)}/${verb}`, body);

/** @type {(article: string, verb: string, body?: object) => Promise<any>} */
export const onDocument = (article, verb, body) =>
  request(`/v1/documents/${encodeURIComponent(article)}/${verb}`, body);

/** Redeems the code of the page's link, and returns why the page cannot be used; null if it can. */
export async function signIn() {
  const code = takeCode();
  // A link that comes into a tab that shows the page changes only its fragment.
  window.addEventListener("hashchange", () => location.hash.startsWith("#code=") && location.reload());
  const isRefused =
    code !== null &&
    (await redeem(code).then(
      () => false,
      () => true,
    ));
  if (kept() !== null) return null;
  return `This ${isRefused ? "link has been used, or has expired" : "bookmark has expired"}. ${menuAdvice}`;
}
