// How a guest signs out. Only the gateway can end a token, together with those of the CMS pages that it has signed in.
// So the browser lists the token until the gateway has done that, and signs nobody in meanwhile.

import { request } from "./api.js";
import { forget, kept } from "./connection.js";
import { Sheet, paragraph } from "./controls.js";
import { showGate } from "./gate.js";
import { t } from "./language.js";
import * as words from "./words.js";

/** @import { Board } from "./state.js" */

/** Milliseconds for which an attempt waits for a machine that may be off. */
const patience = 5000;

/** Milliseconds between two attempts. */
const retryDelay = 3000;

/** Each listed token has its own key in localStorage, so that two tabs cannot overwrite each other's list. */
const keyPrefix = "byline-sign-out ";

/** @param {string | null} token */
export function listForSignOut(token) {
  if (token !== null) localStorage.setItem(keyPrefix + token, "");
}

/**
 * Returns whether the token has ended, now or earlier.
 * @type {(token: string) => Promise<boolean>}
 */
const endToken = (token) =>
  request("/v1/seat/sign-out", {}, { token, signal: AbortSignal.timeout(patience) }).then(
    () => true,
    (error) => error.cause === 401,
  );

/** Returns when all listed tokens have ended. After a failed attempt, a warning replaces the board. */
export async function finishSignOuts() {
  for (const key of Object.keys(localStorage).filter((one) => one.startsWith(keyPrefix))) {
    while (!(await endToken(key.slice(keyPrefix.length)))) {
      showGate(
        t(
          "Keep this page open until you are signed out. Signing out is not finished, because Byline cannot be " +
            "reached. This page keeps trying. Until it succeeds, anybody who uses your newsroom's CMS in this " +
            "browser may be able to claim articles in your name.",
        ),
      );
      await new Promise((resolve) => setTimeout(resolve, retryDelay));
    }
    localStorage.removeItem(key);
  }
}

async function signOut() {
  listForSignOut(kept());
  forget();
  showGate(t("Signing out…"));
  await finishSignOuts();
  location.reload();
}

/** @param {Board} board */
export function openSignOut({ locks }) {
  const own = locks.filter(({ holder }) => holder.self).map(({ article }) => words.articleName(article));
  new Sheet(t("Sign out")).fill(
    [
      own.length > 0 &&
        paragraph(
          t("You still hold {articles}. You keep your locks when you sign out.", { articles: words.list(own) }),
          "finding",
        ),
      paragraph(t("You need a new link to sign in with this browser again.")),
    ],
    // The dialog closes at once, because it would cover the warning.
    [{ label: t("Sign out"), run: () => void signOut() }],
  );
}
