// What only a guest's board does: it signs in her other pages and devices, and explains her seat.

import { request, signedOut } from "./api.js";
import { Sheet, causeOf } from "./controls.js";
import { t } from "./language.js";
import { askToNotify, mayAskToNotify } from "./notifications.js";
import { showLink } from "./seat-link.js";

/** @import { Card } from "./attention.js" */
/** @import { Board, Dispatch } from "./state.js" */

/**
 * Sends the browser back to the page that came for a code, with one. The gateway decides which origins get it.
 * @param {string} address
 * @returns {Promise<string>} what to show meanwhile, or instead
 */
export async function returnTo(address) {
  // A blob's address has the origin of the page that made it.
  if (!/^https?:\/\//.test(address)) return t("The page that sent you here has no valid address.");
  try {
    const { href, origin, host } = new URL(address);
    const { code } = await request("/v1/seat/links", { origin }).catch((error) => {
      if (error.cause !== 403) throw error;
      throw new Error(t("Your newsroom does not allow {site} to use Byline. Tell your administrator.", { site: host }));
    });
    location.replace(`${href}#seat=${code}`);
    return t("Signing you in to {site}…", { site: host });
  } catch (error) {
    return error instanceof Error && error.cause === 401 ? signedOut : causeOf(error);
  }
}

export function openDeviceLink() {
  const sheet = new Sheet(t("Use another device"));
  sheet.load(t("Making a link…"), async () =>
    showLink(
      sheet,
      await request("/v1/seat/links", {}),
      t("Scan this with your other device, or open the link there."),
    ),
  );
}

/**
 * Advice that stays until the guest has closed it.
 * @param {Board} board
 * @param {Dispatch} dispatch
 * @returns {Card[]}
 */
export function guestCards({ self, locks, folders, dismissed }, dispatch) {
  /** @type {Card[]} */
  const cards = [];
  const dismiss = (/** @type {string} */ key) => () => dispatch("board/dismissed", key);
  if (self && folders?.length) {
    cards.push({
      key: "habit",
      kind: "note",
      who: self,
      headline: t("Welcome, {name}. Claim an article here before you open it.", { name: self.editor }),
      advice: t("Byline cannot see what you open. Release the article when you have saved and closed it."),
      choices: [{ label: t("Got it"), verb: "seen", run: dismiss("habit") }],
    });
  }
  if (mayAskToNotify() && locks.some(({ holder }) => holder.self)) {
    cards.push({
      key: "notify",
      kind: "note",
      headline: t("Be notified when a colleague asks for your article."),
      advice: t("Notifications arrive only while this page is open."),
      choices: [
        { label: t("Notify me"), verb: "notify", style: "primary", run: () => askToNotify().then(dismiss("notify")) },
        { label: t("No, thanks"), verb: "seen", run: dismiss("notify") },
      ],
    });
  }
  return cards.filter(({ key }) => !dismissed.includes(key));
}
