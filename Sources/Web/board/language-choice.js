// The choice of a language under Details. A board follows its daemon, and a guest's seat follows her browser.

import { request } from "./api.js";
import { isSeat, servedLanguage } from "./connection.js";
import { element } from "./controls.js";
import { make } from "./dom.js";
import { guestsChoice, language, t } from "./language.js";
import { attempt } from "./toast.js";

/** @import { Board } from "./state.js" */

/** Milliseconds for which a guest's board waits for a host that may be off. */
const patience = 3000;

const list = /** @type {HTMLSelectElement} */ (element("language"));

async function showLanguages() {
  /** @type {{code: string, name: string}[]} */
  const languages = await request("/languages/index.json");
  const chosen = isSeat ? guestsChoice() : (await request("/v1/language")).chosen;
  list.replaceChildren(
    make("option", { value: "", text: isSeat ? t("This browser's language") : t("This machine's language") }),
    ...languages.map(({ code, name }) =>
      make("option", {
        value: code,
        text: name,
        lang: code.replace("_", "-"),
        translate: "no",
        selected: code === chosen,
      }),
    ),
  );
}

/** @param {string} code empty for the machine's or the browser's language */
async function choose(code) {
  if (!isSeat) await request("/v1/language", { language: code || null });
  else if (code) localStorage.setItem("language", code);
  else localStorage.removeItem("language");
  location.reload();
}

export function followLanguages() {
  // The status line reports a daemon that does not answer.
  element("details").addEventListener("toggle", () => showLanguages().catch(() => {}));
  // A keyboard changes the list's value with each arrow key, so only the button applies it.
  element("language-form").addEventListener("submit", (event) => {
    event.preventDefault();
    attempt(() => choose(list.value));
  });
}

/** The seat words its events, so it must know her language before the stream begins. */
export const tellSeatLanguage = () =>
  request("/v1/language", { language }, { signal: AbortSignal.timeout(patience) }).catch(() => {});

/**
 * Whether the page should load again in the daemon's new language. That waits while she may be typing in a dialog.
 * @param {Board} board
 */
export function isLanguageOutdated({ daemon }) {
  if (isSeat || !daemon?.language || document.querySelector("dialog")) return false;
  return daemon.language !== servedLanguage;
}
