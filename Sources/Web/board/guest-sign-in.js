// How a guest signs in. Only a press uses a link up: previews and code scanners open links too, and
// WebKit deletes the storage of a page that was never tapped.

import { request, signedOut, usedLink } from "./api.js";
import { kept, linkCode, redeem, takeCode } from "./connection.js";
import { button } from "./controls.js";
import { hideGate, showGate } from "./gate.js";
import { finishSignOuts, listForSignOut } from "./guest-sign-out.js";
import { t } from "./language.js";

/** @import { Person } from "./state.js" */

/**
 * Returns the verb of the button that she presses. The first is the main one.
 * @param {string} text
 * @param {Record<string, string>} labels by verb
 * @returns {Promise<string>}
 */
const ask = (text, labels) =>
  new Promise((resolve) => {
    const buttons = Object.entries(labels).map(([verb, label], index) => {
      const press = () => {
        hideGate();
        resolve(verb);
      };
      return button(label, press, { class: index === 0 && "primary", "data-verb": verb });
    });
    showGate(text, ...buttons);
  });

/**
 * Returns null if the gateway does not know the code or the token.
 * @type {<T>(answer: Promise<T>) => Promise<T | null>}
 */
const unlessUnknown = (answer) =>
  answer.catch((error) => {
    if ((error.status ?? error.cause) !== 401) throw error;
    return null;
  });

/**
 * Returns false if the link is used or has expired.
 * @param {string} code
 */
async function offerLink(code) {
  const seat = await unlessUnknown(request("/v1/seat/name", { code }, { token: null }));
  if (!seat) return false;
  const advice = t("This link works once. Sign in with the browser that you will use for Byline.");
  const text = kept() === null ? advice : `${advice} ${t("It replaces this browser's earlier sign-in.")}`;
  await ask(text, { "sign-in": t("Sign in as {name}", { name: seat.name }) });
  const earlier = kept();
  if ((await unlessUnknown(redeem(code))) === null) return false;
  localStorage.removeItem("dismissed");
  listForSignOut(earlier);
  await finishSignOuts();
  return true;
}

/** A used link may have been another guest's. Returns whether she continues with this browser's sign-in. */
async function offerEarlierSignIn() {
  /** @type {Person[] | null} */
  const members = kept() === null ? null : await unlessUnknown(request("/v1/presence"));
  const self = members?.find((one) => one.self);
  if (!self) return false;
  const name = self.editor;
  const text = t(
    "This link has been used, or has expired. This browser is signed in as {name}. " +
      "If that is not you, ask the colleague who invited you for a new link.",
    { name },
  );
  await ask(text, { continue: t("Continue as {name}", { name }) });
  return true;
}

/**
 * Returns why the page cannot be used; null if it can. The code stays in the address until she is in, so that
 * she can reload the page, or pass it from a code scanner to her browser.
 * @returns {Promise<string | null>}
 */
export async function signInGuest() {
  await finishSignOuts();
  const code = linkCode();
  if (code === null) return kept() === null ? signedOut : null;
  try {
    if (!(await offerLink(code)) && !(await offerEarlierSignIn())) return usedLink;
  } catch {
    await ask(t("Byline cannot sign you in now. Try again in a few minutes."), { retry: t("Try again") });
    return signInGuest();
  }
  takeCode();
  return null;
}
