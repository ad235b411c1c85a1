// Asks the editor whether a site that sent her here may use Byline, and returns to it with a code.

import { request } from "./api.js";
import { borrowToken, kept } from "./connection.js";
import { button, causeOf } from "./controls.js";
import { showGate } from "./gate.js";
import { t } from "./language.js";

/** Milliseconds for which an open board gets to share its token, before she is told to open one. */
const borrowTime = 500;

/**
 * The page to return to, if its own site has sent her. Otherwise a foreign page could name an address of an
 * allowed site that redirects to it, and the code would follow.
 */
function returnAddress() {
  const address = new URLSearchParams(location.hash.slice(1)).get("return") ?? "";
  try {
    const url = new URL(address);
    return /^https?:$/.test(url.protocol) && url.origin === new URL(document.referrer).origin ? url : null;
  } catch {
    return null;
  }
}

/** @type {(site: URL, code: string) => void} */
const returnWith = (site, code) => location.replace(`${site.href}#byline=${code}`);

/** @type {(site: URL, label: string) => HTMLElement} */
const backButton = (site, label) => button(label, () => returnWith(site, ""), { "data-verb": "decline" });

/** @type {(site: URL, error: unknown) => void} */
function showFailure(site, error) {
  const isSignedOut = error instanceof Error && error.cause === 401;
  const text = isSignedOut
    ? t("To connect {site}, first choose Byline in the application menu. Then come back to this tab.", {
        site: site.host,
      })
    : causeOf(error);
  showGate(text, backButton(site, t("Back to {site}", { site: site.host })));
}

/** @param {URL} site */
async function askEditor(site) {
  /** @type {{origin: string}[]} */
  const allowed = await request("/v1/board/origins");
  if (!allowed.some(({ origin }) => origin === site.origin)) {
    throw new Error(
      t(
        "You have not allowed {site} to use Byline. If this site is your newsroom's CMS, choose Byline in the " +
          "application menu. Then open Details, and press “Allow a site”.",
        { site: site.host },
      ),
    );
  }
  const connect = () =>
    request("/v1/board/codes", { origin: site.origin }).then(
      ({ code }) => returnWith(site, code),
      (error) => showFailure(site, error),
    );
  showGate(
    t("May {site} see who holds which article, and claim and release articles in your name?", { site: site.origin }),
    button(t("Connect"), connect, { class: "primary", "data-verb": "connect" }),
    backButton(site, t("Not now")),
  );
}

export async function connectSite() {
  const site = returnAddress();
  if (!site) return showGate(t("This link cannot connect a site to Byline. Open your CMS, and connect from there."));
  const ask = () => askEditor(site).catch((error) => showFailure(site, error));
  borrowToken(ask);
  if (kept() === null) await new Promise((resolve) => setTimeout(resolve, borrowTime));
  await ask();
}
