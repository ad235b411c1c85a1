// The lines of the log under Details. The daemon translates only the events that concern the editor.

import { language, t } from "./language.js";
import { eventText } from "./messages.js";
import * as words from "./words.js";

/** @import { NewsroomEvent, Waiter } from "../redux/byline-redux.js" */

/**
 * The daemon's English has more detail, and also covers events that this page does not know.
 * @param {NewsroomEvent} event
 */
export function logText(event) {
  if (event.editorText || language === "en") return eventText(event);
  return (event.article ? articleText(event) : memberText(event)) ?? eventText(event);
}

/** @param {NewsroomEvent} event */
function articleText({ event, article = "", lock, to, line = [] }) {
  const who = to ?? lock?.holder;
  const [isOwn, values] = [words.isReader(who), { article: words.articleName(article), name: words.subject(who) }];
  switch (event) {
    case "claimed":
      return isOwn ? t("You claimed {article}.", values) : t("{name} claimed {article}.", values);
    case "taken":
      return isOwn ? t("You took over {article}.", values) : t("{name} took over {article}.", values);
    case "offered":
      return isOwn
        ? t("{article} is being handed over to you.", values)
        : t("{article} is being handed over to {name}.", { ...values, name: words.holder(who) });
    case "restored":
      return isOwn ? t("{article} is yours.", values) : t("{name} is online again, and still holds {article}.", values);
    case "orphaned":
      return t("{article} is held by {name}, who is offline.", { ...values, name: words.holder(who) });
    case "released":
      return t("{article} is free.", values);
    case "pending":
    case "unverified":
      return t("Byline cannot confirm who holds {article}.", values);
    case "verified":
      return isOwn ? t("{article} is yours.", values) : t("{name}'s claim of {article} is confirmed.", values);
    case "withdrawn":
      return t("A claim of {article} was withdrawn.", values);
    case "line": {
      const names = words.list(line.map((/** @type {Waiter} */ one) => words.holder(one.who)));
      return names
        ? t("In line for {article}: {names}.", { ...values, names })
        : t("Nobody is waiting for {article}.", values);
    }
    case "fileReported":
      return t("Byline now knows that you have opened {article}.", values);
    default:
      return undefined;
  }
}

/** @param {NewsroomEvent} event */
function memberText({ event, member, presence }) {
  const name = words.subject(member ?? presence?.[0]);
  return {
    memberHere: t("{name} is online.", { name }),
    memberGone: t("{name} is offline.", { name }),
    left: t("{name} has left the newsroom.", { name }),
    removed: t("{name} is removed.", { name }),
    promoted: t("{name} is an admin now.", { name }),
    rekeyed: t("An admin has revoked the key of {name}'s machine. {name} must join again with a new invitation.", { name }),
    renamed: t("A colleague has changed their name to {name}.", { name }),
  }[event];
}
