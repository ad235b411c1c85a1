// What a row says about its article: a list of short facts, each of which is a message.

import { now } from "./clock.js";
import { t, tc, tn } from "./language.js";
import { isOffline } from "./newsroom.js";
import { hasTyped, isWorkingOn, needsWarning } from "./state.js";
import * as words from "./words.js";

/** @import { Handover, Waiter } from "../redux/byline-redux.js" */
/** @import { Facts } from "./rows.js" */
/** @import { Board, Conflict, ListedLock, Marker, Past, Person } from "./state.js" */

/** A file that was written later than this after a tenure has another author. */
export const saveSlack = 60_000;

/** @param {Partial<Conflict>} conflict */
export function conflictState({ authors = [], own, others = [] }) {
  const colleagues = [...new Set(others)].map(words.author);
  const [name, other] = colleagues;
  const count = authors.length;
  if (count <= 2) {
    if (own && name) return t("conflict between your version and {name}'s", { name });
    if (other) return t("conflict between {name}'s version and {other}'s", { name, other });
    return t("conflict between two versions");
  }
  if (!name) return tn("conflict between {count} version", "conflict between {count} versions", count);
  const names = words.list(colleagues);
  return own
    ? tn("conflict between {count} version, by you and by {names}",
        "conflict between {count} versions, by you and by {names}", count, { names })
    : tn("conflict between {count} version, by {names}",
        "conflict between {count} versions, by {names}", count, { names });
}

/**
 * @param {Facts} facts
 * @param {Board} board
 */
export function freeState({ article, outside, past, modified }, board) {
  if (outside) return markerState(outside);
  const viewers = viewersOf(article, board);
  if (viewers.length) return readingState(viewers);
  const moment = modified || past?.at;
  if (!moment) return "";
  const values = { name: words.holder(past?.by), when: words.at(moment) };
  const isOwn = words.isReader(past?.by);
  if (!modified) return isOwn ? t("you held it {when}", values) : t("{name} held it {when}", values);
  const isKnown = past?.changes?.state === "saved" && Date.parse(modified) < Date.parse(past.at) + saveSlack;
  return isKnown ? savedState(past) : t("changed {when}", values);
}

/**
 * The local file's time is not that of the save, because the file may have been synced later, or not yet.
 * @param {Past} past
 */
function savedState({ by, changes }) {
  const values = { name: words.holder(by), when: changes?.since && words.at(changes.since) };
  if (words.isReader(by)) return values.when ? t("you saved it {when}", values) : t("you saved it");
  return values.when ? t("{name} saved it {when}", values) : t("{name} saved it", values);
}

/** @type {(article: string, board: Board) => Person[]} */
const viewersOf = (article, { daemon, members }) =>
  members.filter(({ self, viewing }) => viewing.includes(article) && (self || !daemon.cutOff));

/** @param {Person[]} viewers */
function readingState(viewers) {
  const others = viewers.filter((one) => !words.isReader(one)).map(words.holder);
  if (others.length === 0) return t("you are reading it");
  const names = words.list(others);
  if (viewers.some(words.isReader)) return t("you and {names} are reading it", { names });
  return tn("{names} is reading it", "{names} are reading it", others.length, { names });
}

/** @param {Marker} marker */
function markerState({ article, program, user, since, alternatives = [] }) {
  const isWord = program === "Microsoft Office" && /\.(doc[xm]?|rtf|odt)$/i.test(article);
  const name = isWord ? "Word" : program;
  const values = {
    program: user ? `${name} (${words.isolated(user)})` : name,
    time: since && words.time(since),
    others: words.list(alternatives.map(words.shortName), "disjunction"),
  };
  if (alternatives.length) {
    return since
      ? t("either this article or {others} has been open in {program} since {time}, but is not claimed", values)
      : t("either this article or {others} is open in {program}, but is not claimed", values);
  }
  return since ? t("open in {program} since {time}, not claimed", values) : t("open in {program}, not claimed", values);
}

/**
 * @param {ListedLock} lock
 * @param {Board} board
 */
export function lockState(lock, board) {
  const others = lock.line.filter(({ who }) => !who.self).map(({ who }) => words.holder(who));
  const isNamed = new Set([lock.holder, ...lock.line.map(({ who }) => who)].map(({ member }) => member));
  const viewers = viewersOf(lock.article, board).filter(({ self, member }) => !self && !isNamed.has(member));
  return [
    lock.holder.self ? ownState(lock, board) : colleagueState(lock, board),
    lock.reserved && tc("an article's state", "reserved"),
    changesState(lock, board),
    ...(awaitsMajority(lock, board) ? majorityFacts(lock) : []),
    lock.note && words.quoted(lock.note),
    ...(lock.holder.self && lock.handover ? handoverFacts(lock.handover) : []),
    placeInLine(lock.line),
    others.length > 0 && tn("{names} is waiting", "{names} are waiting", others.length, { names: words.list(others) }),
    ...promises(lock),
    viewers.length > 0 && readingState(viewers),
  ]
    .filter(Boolean)
    .join("; ");
}

/**
 * A colleague's unsaved changes are mentioned only if the colleague may be unable to save them.
 * @type {(lock: ListedLock, board: Board) => string | false}
 */
function changesState(lock, board) {
  const isCertain = lock.changes?.state === "unsaved";
  if (lock.holder.self) return isCertain && t("unsaved changes");
  if (!words.isUnsaved(lock)) return false;
  if (lock.state === "unverified") return t("may have unsaved changes");
  return isHolderOffline(lock, board) && (isCertain ? t("unsaved changes") : t("may have unsaved changes"));
}

/** @type {(lock: ListedLock, board: Board) => boolean} */
const isHolderOffline = ({ state, holder }, { members }) =>
  state === "orphaned" ||
  members.some((one) => one.member === holder.member && one.state === "gone");

/**
 * Whether the reader's claim of a colleague's article stays pending, because this machine reaches no majority.
 * @type {(lock: ListedLock, board: Board) => boolean}
 */
const awaitsMajority = ({ article, state }, board) =>
  state === "unverified" && board.statusOf(article).offers.includes("withdraw");

/** @type {(lock: ListedLock) => string[]} */
const majorityFacts = ({ holder }) => [
  t("you get it when most machines have confirmed your claim"),
  t("warning: {name} will get no time to save first", { name: words.holder(holder) }),
];

/** @param {Handover} handover */
function handoverFacts({ from, note, state }) {
  const values = { name: words.holder(from), note };
  const [saying, warning] = words.isReader(from)
    ? [t("you noted “{note}”", values), t("you may still have unsaved changes")]
    : [t("{name} says “{note}”", values), t("{name} may still have unsaved changes", values)];
  return [note && saying, state.toLowerCase().endsWith("unsaved") && warning];
}

/** @param {Waiter[]} line */
function placeInLine(line) {
  const place = line.findIndex(({ who }) => who.self);
  if (place < 0) return "";
  if (line[place].asks) return t("you asked");
  return place === 0 ? t("you are next") : t("you are number {number} in line", { number: place + 1 });
}

/**
 * The times by which the holder has promised to finish, until they have passed.
 * @param {ListedLock} lock
 */
function promises({ holder, line }) {
  return line.map(({ who, expectedAt }) => {
    if (!expectedAt || Date.parse(expectedAt) <= now()) return "";
    const time = words.time(expectedAt);
    return words.isReader(holder)
      ? t("you told {name} that you would finish by {time}", { name: words.holder(who), time })
      : t("{name} expects to finish by {time}", { name: words.holder(holder), time });
  });
}

/** @type {(lock: ListedLock, board: Board) => string} */
function ownState(lock, board) {
  const { state, holder, since } = lock;
  if (state === "pending") return t("waiting for colleagues' machines to confirm it");
  if (needsWarning(lock, board)) return t("not confirmed");
  const values = { name: words.holder(holder), time: words.time(since) };
  return holder.agent ? t("{name}, since {time}", values) : t("since {time}", values);
}

/**
 * @param {ListedLock} lock
 * @param {Board} board
 */
function colleagueState(lock, board) {
  const name = words.holder(lock.holder);
  if (lock.state === "pending") return t("{name} is claiming it", { name });
  const { code } = board.statusOf(lock.article);
  if (needsWarning(lock, board)) {
    return code === "unreachable"
      ? t("{name}, not confirmed, may still be editing", { name })
      : t("{name}, not confirmed", { name });
  }
  const held = t("{name}, since {time}", { name, time: words.time(lock.since) });
  if (lock.state === "unverified" || isOffline(board.daemon)) return held;
  // A colleague who waits in line gets it first.
  const isClaimable = code === "free" && (lock.line[0]?.who.self ?? true);
  if (isClaimable) return t("{name}, offline, may be claimed", { name });
  if (isHolderOffline(lock, board)) return t("{name}, offline", { name });
  if (lock.away) return t("{name}, away", { name });
  if (lock.activity === "idle" && lock.lastActive)
    return t("{name}, idle since {time}", { name, time: words.time(lock.lastActive) });
  if (isWorkingOn(lock, board))
    return hasTyped(lock) ? t("{name}, writing now", { name }) : t("{name} has it open", { name });
  return held;
}
