// An article's status, as every window shows it. HolderState.swift and badges.py have the same table, and
// Tests/Support/Situations tests all three.

import { translatedCause } from "../support/errors.js";
import { asSentence, dateAndTime, joinSentences, t } from "../support/language.js";
import { findEntity, memberKey } from "./reducer.js";

/** @import { ArticleStatus, Holder, Lock, NewsroomEvent, NewsroomState, Offer, Outage } from "../../byline-redux.js" */

/** @param {Lock} lock */
export const hasUnsavedChanges = ({ changes }) => changes?.state === "unsaved";

/** @param {Lock} lock */
export const mayBeUnsaved = (lock) => hasUnsavedChanges(lock) || lock.changes?.state === "possiblyUnsaved";

/**
 * Whether a lock keeps others out. An orphaned one is free for anyone, unless it has unsaved changes.
 * @param {Lock} lock
 */
export const isActive = (lock) => lock.state !== "orphaned" || mayBeUnsaved(lock);

/** @param {Holder} holder */
export const named = ({ editor, agent }) =>
  ({ name: agent ? t("{name}'s agent {agent}", { name: editor, agent }) : editor });

/** @param {boolean} [isKnown] whether a later save is known, and not only possible */
export const newerSaveText = (isKnown) =>
  (isKnown ? t("A newer version has been saved.") : t("A newer version may have been saved."));

/** @type {(state: NewsroomState, article: string) => NewsroomEvent | undefined} */
export const openRequest = ({ questions }, article) =>
  Object.values(questions.entities).find((question) => question.article === article);

/** @type {(state: NewsroomState, article: string) => Lock | undefined} */
export const ownPendingClaim = ({ self, pending }, article) =>
  (self ? findEntity(pending, memberKey(article, self)) : undefined);

/**
 * Whether this tab has a place in the article's line, or the lock that its place has led to.
 * @type {(state: NewsroomState, article: string) => boolean}
 */
export const isAwaited = ({ awaited }, article) => Boolean(awaited?.includes(article));

/**
 * Why the state may lack a colleague's lock; null if it is current.
 * @param {NewsroomState} state
 * @returns {Outage | null}
 */
export function currentOutage({ connection: { status, cause }, daemon }) {
  if (status !== "live") {
    return { code: status, label: cause ? asSentence(translatedCause(cause)) : t("Connecting to Byline…") };
  }
  if (daemon?.warningDetails?.some(({ code }) => code === "excluded")) {
    return { code: "removed", label: t("This machine is no longer in the newsroom. Ask for a new invitation.") };
  }
  // In a minority under the policy `quorum`, only `connectivity` says so.
  const isCutOff = daemon?.cutOff || daemon?.connectivity === "cutOff";
  return isCutOff ? { code: "cutOff", label: t("You are offline, so a colleague may be editing too.") } : null;
}

/**
 * @param {NewsroomState} state
 * @param {string} article
 * @returns {ArticleStatus}
 */
export function articleStatus(state, article) {
  const outage = currentOutage(state)?.code;
  const lock = findEntity(state.locks, article);
  if (state.connection.status !== "live") return { ...unknownStatus(lock), offers: [] };
  const status = liveStatus(state, article, outage === undefined);
  if (outage === "removed") return { ...status, detail: "", offers: [] };
  if (outage !== "cutOff" || !ownPendingClaim(state, article)) return status;
  // Opening a colleague's article can also leave a claim pending. The lock does not say which kind it is.
  const detail = joinSentences(
    t("Your claim waits for a majority of the newsroom."),
    status.holder?.self === false && t("A take-over then gives {name} no time to save.", named(status.holder)));
  return { ...status, detail, offers: ["withdraw"] };
}

/** @type {(state: NewsroomState, article: string, isCurrent: boolean) => ArticleStatus} */
function liveStatus(state, article, isCurrent) {
  const lock = findEntity(state.locks, article);
  const isHeld = lock !== undefined && isActive(lock);
  if (isHeld && !lock.holder.self) return colleagueStatus(state, lock, isCurrent);
  if (!isCurrent) return unknownStatus(lock);
  if (lock?.state === "unverified") {
    const isOpen = ["held", "stale"].includes(findEntity(state.editing, article)?.status ?? "");
    return { ...unknownStatus(lock), ...(isOpen && { mayConfirm: true }) };
  }
  if (isHeld) return ownStatus(state, lock);
  return { code: "free", holder: null, label: t("Nobody is editing"), detail: "", offers: ["edit"] };
}

/** @type {(lock: Lock | undefined) => ArticleStatus} */
function unknownStatus(lock) {
  const holder = lock && isActive(lock) ? lock.holder : null;
  let label = t("Byline cannot check who is editing");
  if (holder) label = holder.self ? t("Last known holder: you") : t("Last known holder: {name}", named(holder));
  return { code: "unknown", holder, label, detail: "", offers: ["edit"] };
}

/** @type {(state: NewsroomState, lock: Lock) => ArticleStatus} */
function ownStatus(state, lock) {
  const { article, holder } = lock;
  const editing = findEntity(state.editing, article)?.status;
  const isShutOut = editing === "refused" || editing === "lost";
  const hasTurn = isAwaited(state, article) && (isShutOut || !editing);
  const needsText = hasTurn || isShutOut || editing === "stale";
  const request = openRequest(state, article);
  const label = ownLabel(lock, Boolean(editing) && !isShutOut);
  /** @type {Offer[]} */
  const offers = needsText || !editing ? ["edit"] : [];
  if (hasTurn) offers.push("unwait");
  if (request?.by) offers.push("give", "decline");
  return {
    code: needsText ? "needsText" : "mine", holder, label: hasTurn ? t("It is your turn") : label,
    detail: request?.by ? requestText(request, request.by) : "", offers,
  };
}

/** @type {(lock: Lock, isOpenHere: boolean) => string} */
function ownLabel(lock, isOpenHere) {
  if (hasUnsavedChanges(lock)) return t("You are editing, with unsaved changes");
  return lock.reserved && !isOpenHere ? t("You have reserved this article") : t("You are editing");
}

/** @type {(request: NewsroomEvent, asker: Holder) => string} */
function requestText({ message, ifUnanswered }, asker) {
  const values = { ...named(asker), message };
  const question = message
    ? t("{name} asks for this article: “{message}”", values) : t("{name} asks for this article.", values);
  return joinSentences(question, ifUnanswered !== "kept" && t("If you do not answer, it may pass to them."));
}

/** @type {(state: NewsroomState, lock: Lock, isCurrent: boolean) => ArticleStatus} */
function colleagueStatus(state, lock, isCurrent) {
  const code = holderCode(state, lock);
  const waiters = findEntity(state.line, lock.article)?.waiters ?? [];
  const place = waiters.findIndex(({ who }) => who.self);
  const hasAsked = waiters[place]?.asks;
  const isPresent = code === "editing" || code === "unconfirmed";
  /** @type {Offer[]} */
  const offers = [place < 0 ? "wait" : "unwait", code === "unreachable" ? "takeAnyway" : "take"];
  if (isPresent && !state.daemon?.cutOff && !hasAsked) offers.unshift("ask");
  const turn = place === 0 ? t("You are next.") : t("You are number {place} in line.", { place: place + 1 });
  const detail = joinSentences(hasAsked && t("You have asked for it."), place >= 0 && turn);
  // The daemon reports an outage before it reports the locks as unverified.
  if (code === "editing" && !isCurrent) return { ...unknownStatus(lock), detail, offers };
  const values = named(lock.holder);
  const activity = hasUnsavedChanges(lock)
    ? t("{name} is editing, with unsaved changes", values) : t("{name} is editing", values);
  // A label has no period.
  const label = absenceText(state, lock).replace(/\.$/, "") || activity;
  return { code, holder: lock.holder, label, detail, offers };
}

/**
 * @param {NewsroomState} state
 * @param {Lock} lock
 */
function holderCode({ members }, lock) {
  const presence = findEntity(members, lock.holder.member)?.state;
  if (lock.state === "unverified") return presence === "here" ? "unconfirmed" : "unreachable";
  if (lock.state === "orphaned") return "offline";
  if (presence !== "gone") return "editing";
  return lock.reserved ? "reserved" : "gone";
}

/**
 * Says why the colleague who has an active lock is not known to be editing; otherwise it is empty.
 * @type {(state: NewsroomState, lock: Lock) => string}
 */
export function absenceText(state, lock) {
  const holder = named(lock.holder);
  const code = holderCode(state, lock);
  const lastHeard = code === "unreachable" && findEntity(state.members, lock.holder.member)?.lastHeard;
  const condition = {
    // A reservation outlasts the form, so it does not show that its holder is at work.
    editing: lock.reserved && !hasUnsavedChanges(lock) && t("{name} has reserved this article.", holder),
    gone: t("{name} is offline.", holder),
    reserved: t("{name} has reserved this article, and is offline.", holder),
    offline: hasUnsavedChanges(lock)
      ? t("{name} is offline, and has unsaved changes.", holder)
      : t("{name} is offline, and may have unsaved changes.", holder),
    // A machine that is offline itself cannot tell whether the holder is.
    unreachable: currentOutage(state)
      ? t("{name} may still be editing.", holder) : t("{name} is offline, but may still be editing.", holder),
    unconfirmed: t("{name}'s lock is not confirmed.", holder),
  }[code];
  return joinSentences(
    condition,
    // Translators: {moment} is a date with its time, such as "5 Jan, 17:30".
    lastHeard && t("Last seen: {moment}.", { moment: dateAndTime(lastHeard) }),
    lock.away && t("{name} is away: “{note}”.", { ...holder, note: lock.away.note }));
}
