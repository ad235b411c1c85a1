// Chooses or writes an editor's sentences from the codes and fields of the daemon's answers.

import * as words from "./words.js";

/** @import { Handover, Holder, Lock, NewsroomEvent } from "../redux/byline-redux.js" */
/** @typedef {{way: string, by: Holder | null, at: string | null, revision: string | null, handover?: Handover}} End */
/** @typedef {{revision: string, at: string, reason: string, author?: string, merged?: boolean}} Version */

const noGuest = "This guest has been removed from this machine.";

/**
 * The errors whose own message names a command, by route and code.
 * @type {Record<string, Record<string, string>>}
 */
const errors = {
  "/v1/history": { unavailable: "The history is not available. Try again later, or tell your administrator." },
  "/v1/seats/add": { forbidden: "Only an admin can add a guest here. Ask your administrator." },
  "/v1/seats/link": { noEditor: noGuest },
  "/v1/seats/remove": {
    noEditor: noGuest,
    failed: "This guest may still be a member. Try again, or ask an admin to remove the guest.",
  },
};

/** @type {(path: string, problem: {error: string, detail: string, editorText?: string}) => string} */
export const errorText = (path, { error, detail, editorText }) =>
  words.sentence(editorText ?? errors[path.split("?")[0]]?.[error] ?? detail);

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
  if (event.event !== "revisionForked" || saves?.length !== 2) return words.withRealName(editorText, article);
  return (
    `You saved ${words.articleName(article)} ${words.at(saves[0].at)} and ${words.holder(by)} ${words.at(saves[1].at)}, ` +
    "both from the same text. Compare the two, because one may lack the other's changes."
  );
}

/** @type {Record<string, string>} */
const ownChanges = {
  saved: "Your changes were saved.",
  unsaved: "Your unsaved changes are only on this machine.",
  possiblyUnsaved: "Any unsaved changes are only on this machine.",
};

/** @param {NewsroomEvent} event */
function takeoverText({ by, since, takenBack, why, changes, savedBy }) {
  const saying = why ? `, saying ${words.quoted(why)}` : "";
  const loss = `${words.subject(by)} ${takenBack ? "took it back" : "took over"} ${words.at(since)}${saying}.`;
  return [loss, ownChanges[changes], savedBy && `${words.subject(savedBy)} has saved it since.`].filter(Boolean).join(" ");
}

/**
 * What the holder should know before she answers a request, or ignores it.
 * @param {NewsroomEvent} request
 * @param {Lock | undefined} lock
 * @param {number} seconds the time that is left to answer
 */
export function requestAdvice({ by, ifUnanswered }, lock, seconds) {
  const time = seconds < 100 ? `${seconds} s` : `${Math.round(seconds / 60)} min`;
  const passing = `to ${words.holder(by)}${seconds > 0 ? ` in ${time}` : ""}`;
  if (ifUnanswered === "passes") return `It passes from your agent ${passing}.`;
  if (lock && words.isUnsaved(lock)) return "Save first: you may have unsaved changes.";
  // She may have saved since the request came.
  const mayPass = ifUnanswered === "passesIfIdle" || ifUnanswered === "keptWhileUnsaved";
  return mayPass && seconds > 0 ? `If you stay idle, it passes ${passing}.` : "It stays yours unless you give it.";
}

/** @param {{holder: Holder, since: string, end: End | null}} tenure */
export function tenureText({ holder, since, end }) {
  const who = words.subject(holder);
  if (!end) return `${who} ${holder.self && !holder.agent ? "have" : "has"} had it since ${words.time(since)}.`;
  const until = end.at ? ` until ${words.time(end.at)}` : "";
  return [`${who} had it from ${words.time(since)}${until}: ${ending(end)}.`, ...remarks(end)].join(" ");
}

/** @param {End} end */
function ending({ way, by, revision }) {
  const next = words.holder(by);
  const how =
    {
      released: "released",
      given: `given to ${next}`,
      takenOver: `taken over by ${next}`,
      lost: `lost to ${next}, who had claimed it too`,
      succeeded: `then ${next} had it`,
    }[way] ?? "how it ended is unknown";
  if (!revision) return how;
  // A file's revision is a digest, which means nothing to an editor.
  return /^[0-9a-f]{16}$/.test(revision) ? `${how} after a save` : `${how}, revision ${words.clean(revision)}`;
}

/** @param {End} end */
function remarks({ way, handover }) {
  if (!handover) return [];
  const { from, note, state } = handover;
  const [who, device] = [words.subject(from), words.isolated(from.device)];
  const changes = {
    unsaved: `Unsaved changes remained on ${device}.`,
    possiblyUnsaved: `Unsaved changes may have remained on ${device}.`,
    saved: way !== "released" && `${who} saved it.`,
    unchanged: way !== "released" && `${who} had nothing to save.`,
  }[state];
  return [note && `${who} left a note: ${words.quoted(note)}.`, changes].filter(Boolean);
}

/** @type {Record<string, string>} */
const versionReasons = {
  opened: "as you opened it",
  saved: "as you saved it",
  replaced: "before it was replaced or deleted",
  unsaved: "your unsaved text",
  conflicting: "written over the holder's text",
};

/** @param {Version} version */
export function versionText({ reason, author, merged }) {
  if (merged) return `two texts merged${author ? ` by ${words.author(author)}` : ""}`;
  if (author) return `${author === "you" ? "your" : `${words.author(author)}'s`} text in a conflict`;
  return versionReasons[reason] ?? "";
}
