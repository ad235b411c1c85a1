// Chooses or writes an editor's sentences from the codes and fields of the daemon's answers.

import { t } from "./language.js";
import * as words from "./words.js";

/** @import { Lock, NewsroomEvent } from "../redux/byline-redux.js" */
/** @typedef {{revision: string, at: string, reason: string, author?: string, own?: boolean, merged?: boolean}} Version */

const noGuest = t("This guest has been removed from this machine.");
const noMember = t("This colleague is no longer a member.");
const notAdmin = t("Only an admin can do that.");
const seniorAdmin = t(
  "You cannot remove this member. Ask the admin who started the newsroom. If that is not possible, follow " +
    "the recovery sheet that was printed when the newsroom was started.",
);

/**
 * The errors whose own message is English, or names a command, by route and code.
 * @type {Record<string, Record<string, string>>}
 */
const errors = {
  "/v1/door": {
    failed: t("Colleagues cannot find this machine on the network. Send a code instead."),
    forbidden: notAdmin,
  },
  "/v1/door/digits": { failed: t("Nobody is asking to join. Wait for your colleague.") },
  "/v1/history": { unavailable: t("The history is not available. Try again later, or tell your administrator.") },
  "/v1/invites": { forbidden: notAdmin },
  "/v1/invites/withdraw": {
    forbidden: notAdmin,
    noInvite: t("This invitation is no longer open. It has been used or withdrawn, or has expired."),
  },
  "/v1/members/promote": {
    forbidden: t("You cannot make this member an admin. Another admin may have just changed the members. Check People."),
    noEditor: noMember,
  },
  "/v1/members/remove": { forbidden: seniorAdmin, noEditor: noMember },
  "/v1/seats/add": { forbidden: t("Only an admin can add a guest here. Ask your administrator.") },
  "/v1/seats/link": { noEditor: noGuest },
  "/v1/seats/remove": {
    noEditor: noGuest,
    failed: t("This guest may still be a member. Try again, or ask an admin to remove the guest."),
  },
};

/** @type {(path: string, problem: {error: string, detail: string, editorText?: string}) => string} */
export function errorText(path, { error, detail, editorText }) {
  const known = editorText ?? errors[path.split("?")[0]]?.[error];
  return known ? words.sentence(known) : words.withSummary(t("That did not work."), detail);
}

/**
 * @param {{text: string, warning?: string, editorText?: string}} answer
 * @param {string} article
 */
export function answerText({ text, warning, editorText }, article) {
  if (editorText) return words.withRealName(editorText, article);
  return (warning ? [text, warning] : [text]).map((part) => words.sentence(part, article)).join(" ");
}

/**
 * The sentence about a take-over has its time, but not its article.
 * @type {(event: NewsroomEvent) => boolean}
 */
export const isTakeover = ({ event, reason }) => event === "lost" && reason === "takenOver";

/**
 * Whether the recovery code has made another member an admin.
 * @type {(event: NewsroomEvent) => boolean}
 */
export const isRecovery = ({ event, by, member }) => event === "promoted" && !by && !member?.self;

/**
 * A notice needs none, because it has a card, and comes again whenever the page is loaded.
 * @type {(event: NewsroomEvent) => boolean}
 */
export const needsToast = ({ event, notice }) => ["given", "joined", "yield"].includes(event) && !notice;

/** @param {NewsroomEvent} event */
export function eventText(event) {
  const { article = "", editorText, text } = event;
  if (!editorText) return words.withRealName(words.sentence(text, article), article);
  return (isTakeover(event) ? `${words.articleName(article)}: ` : "") + editorSentences(event);
}

/**
 * The daemon writes times in its own zone, so the sentences that have one are written here.
 * @param {NewsroomEvent} event
 */
export function editorSentences(event) {
  const { article = "", editorText = "", by, saves } = event;
  if (isTakeover(event) && event.since) return takeoverText(event);
  // The watcher reports this only in English.
  if (event.event === "fileResolved")
    return t("The conflict in {article} is resolved.", { article: words.articleName(article) });
  if (event.event !== "revisionForked" || saves?.length !== 2) return words.withRealName(editorText, article);
  return t(
    "You saved {article} {when}, and {name} saved it {otherWhen}. You both started from the same version. " +
      "Compare the two, because one may lack the other's changes.",
    {
      article: words.articleName(article),
      when: words.at(saves[0].at),
      name: words.holder(by),
      otherWhen: words.at(saves[1].at),
    },
  );
}

/** @type {Record<string, string>} */
const ownChanges = {
  saved: t("Your changes were saved."),
  unsaved: t("Your unsaved changes are only on this machine."),
  possiblyUnsaved: t("Any unsaved changes are only on this machine."),
};

/** @param {NewsroomEvent} event */
function takeoverText({ by, since, takenBack, why, changes, savedBy }) {
  const values = { name: words.subject(by), when: words.at(since), reason: why };
  const [plain, withReason] = takenBack
    ? [t("{name} took it back {when}.", values), t("{name} took it back {when}, saying “{reason}”.", values)]
    : [t("{name} took over {when}.", values), t("{name} took over {when}, saying “{reason}”.", values)];
  const laterSave = words.isReader(savedBy)
    ? t("You have saved it since.")
    : t("{name} has saved it since.", { name: words.subject(savedBy) });
  return [why ? withReason : plain, ownChanges[changes], savedBy && laterSave].filter(Boolean).join(" ");
}

/**
 * What the holder should know before she answers a request, or ignores it.
 * @param {NewsroomEvent} request
 * @param {Lock | undefined} lock
 * @param {number} seconds the time that is left to answer
 */
export function requestAdvice({ by, ifUnanswered }, lock, seconds) {
  const values = { name: words.holder(by), duration: words.countdown(seconds) };
  if (ifUnanswered === "passes") {
    return seconds > 0
      ? t("It passes from your agent to {name} in {duration}.", values)
      : t("It passes from your agent to {name}.", values);
  }
  if (lock && words.isUnsaved(lock)) return t("Save first: you may have unsaved changes.");
  // She may have saved since the request came.
  const mayPass = ifUnanswered === "passesIfIdle" || ifUnanswered === "keptWhileUnsaved";
  return mayPass && seconds > 0
    ? t("Unless you answer or continue editing, the article passes to {name} in {duration}.", values)
    : t("It stays yours unless you give it.");
}

/** @type {Record<string, string>} */
const versionReasons = {
  opened: t("as you opened it"),
  saved: t("as you saved it"),
  replaced: t("before it was replaced or deleted"),
  unsaved: t("your unsaved changes"),
  conflicting: t("as it was saved, possibly without the lock"),
  written: t("as it was saved in this folder"),
};

/** @param {Version} version */
export function versionText({ reason, author, own, merged }) {
  if (own) return merged ? t("two versions merged by you") : t("your version in a conflict");
  if (!author) return merged ? t("two versions merged") : (versionReasons[reason] ?? "");
  const name = words.author(author);
  return merged ? t("two versions merged by {name}", { name }) : t("{name}'s version in a conflict", { name });
}
