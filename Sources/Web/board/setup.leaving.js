// What a member reads before she starts or joins another newsroom.

import { t } from "./language.js";
import * as words from "./words.js";

/**
 * @typedef {object} Membership
 * @property {string} newsroom
 * @property {{editor: string}} [member] absent if this machine has left, or was removed
 * @property {number} colleagues
 * @property {string[]} articles
 * @property {string[]} unsaved
 * @property {string[]} guests
 * @property {string[]} guestArticles
 */

/** @param {Membership} membership */
export function leftBehind({ colleagues, articles, guests, guestArticles }) {
  return [
    colleagues > 0 &&
      t("Until everybody has joined the new newsroom, two people can edit the same article without a warning."),
    articles.length > 0 && t("Your articles will be released: {articles}.", { articles: words.someArticles(articles) }),
    guests.length > 0 && t("Your guests will lose their access: {names}.", { names: words.list(guests) }),
    guestArticles.length > 0 &&
      t("Your guests' articles become free: {articles}.", { articles: words.someArticles(guestArticles) }),
    t("Invitations that you have sent do not work for the new newsroom."),
    t("If you have linked your own machines to each other, link them again afterwards."),
    t("The old newsroom's history does not move with you. It stays in a file on this machine."),
  ].filter(Boolean);
}

/**
 * Why she cannot leave now; empty if she can.
 * @param {Membership} membership
 */
export function leavingRefusal({ unsaved }) {
  if (unsaved.length === 0) return "";
  return t("You have unsaved changes in {articles}. Save them, and try again.", {
    articles: words.someArticles(unsaved),
  });
}
