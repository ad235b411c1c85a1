// Browser notifications for a guest, who has no daemon on her desktop to show them.

import { t } from "./language.js";
import { editorSentences } from "./messages.js";
import { alertKey } from "./state.js";
import { say } from "./toast.js";
import * as words from "./words.js";

/** @import { NewsroomEvent } from "../redux/byline-redux.js" */

/** Without permission, the constructor shows nothing. On Android it throws, with or without permission. */
function isConstructible() {
  try {
    new Notification("").close();
    return true;
  } catch {
    return false;
  }
}

const couldAskAtFirst = globalThis.Notification?.permission === "default" && isConstructible();

export const mayAskToNotify = () => couldAskAtFirst && Notification.permission === "default";

export async function askToNotify() {
  if ((await Notification.requestPermission()) === "granted") say(t("Notifications are on while this page is open."));
  else say(t("Your browser does not allow notifications. Requests appear on this page only."), "bad");
}

/** @type {Set<string>} */
const knownAlerts = new Set();

/**
 * Shows a stored alert, unless this page has done so before.
 * @param {NewsroomEvent} alert
 */
export function notifyOnce(alert) {
  const key = `${alertKey(alert)}\n${alert.text}`;
  if (!knownAlerts.has(key)) notify(alert);
  knownAlerts.add(key);
}

/**
 * Shows an event that concerns the guest, unless she is looking at the page.
 * @param {NewsroomEvent} news
 */
export function notify(news) {
  const { event, article = "", by, editorText } = news;
  if (!editorText || document.hasFocus() || globalThis.Notification?.permission !== "granted") return;
  try {
    // The tag makes one notification of those of all her tabs. Without `renotify`, a repeated one is silent.
    const options = { body: editorSentences(news), tag: `${event} ${by?.member} ${article}`, renotify: true };
    const notification = new Notification(words.articleName(article) || "Byline", { ...options, dir: "ltr" });
    notification.addEventListener("click", () => {
      window.focus();
      notification.close();
    });
  } catch {
    // The page has a card for it.
  }
}
