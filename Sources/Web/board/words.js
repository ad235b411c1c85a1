// How people and locks are shown. What happened, and what became of a request, the daemon says.

// Control characters, line separators, and what reorders a line (UAX #9): names and notes are other
// people's words, and stand in the middle of our sentences.
const harmful = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu;

/** `text` without what could break or reorder its line. */
export const clean = (text) => String(text).replace(harmful, "\ufffd");

// MARK: Times

const pad = (number) => String(number).padStart(2, "0");

/** "14:03:07". */
export const clock = (date) => `${minute(date)}:${pad(date.getSeconds())}`;

/** "14:03". */
export const minute = (date) => `${pad(date.getHours())}:${pad(date.getMinutes())}`;

const isSameDay = (a, b) => a.toDateString() === b.toDateString();

/** "2025-11-23". */
export const day = (date) =>
  [date.getFullYear(), pad(date.getMonth() + 1), pad(date.getDate())].join("-");

/** "14:03", or "2025-11-23 14:03" if that is not today. */
export function at(time) {
  const date = new Date(time);
  return isSameDay(date, new Date()) ? minute(date) : `${day(date)} ${minute(date)}`;
}

/** "3 min". */
export function length(milliseconds) {
  const seconds = Math.max(0, Math.floor(milliseconds / 1000));
  if (seconds < 60) return `${seconds} s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min`;
  if (seconds < 86400) return `${Math.floor(seconds / 3600)} h`;
  return seconds < 172800 ? "1 day" : `${Math.floor(seconds / 86400)} days`;
}

/** "3 min ago". A time that is not yet, by this machine's clock, was just now. */
export function ago(time) {
  const passed = Date.now() - Date.parse(time);
  return passed < 2000 ? "just now" : `${length(passed)} ago`;
}

/** "14:03 (3 min ago)". */
export const since = (time) => `${at(time)} (${ago(time)})`;

// MARK: People

/** "Grace on host-2", "you", or "the agent linter of Grace on host-2". */
export function holder(who) {
  if (!who) return "someone";
  const member = who.self ? "you" : `${who.editor} on ${who.device}`;
  if (who.agent) return clean(who.self ? `your agent ${who.agent}` : `the agent ${who.agent} of ${member}`);
  return clean(who.kind === "agent" && !who.self ? `the agent ${member}` : member);
}

/** "Grace on host-2, you (asks)". */
export const names = (line) =>
  line.map((waiter) => holder(waiter.who) + (waiter.asks ? " (asking)" : "")).join(", ");

/** "active", "idle 1 h", or nothing where nothing is known. */
export function activity(one) {
  if (!one.activity) return "";
  if (one.activity !== "idle" || !one.lastActive) return one.activity;
  return `idle ${length(Date.now() - Date.parse(one.lastActive))}`;
}

/** 'away: "lunch"', or nothing. */
export const away = (one) => (one.away ? `away: "${clean(one.away.note)}"` : "");

/** A sentence's beginning. */
export const capital = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/** "Grace on host-2", "You". */
export const Holder = (who) => capital(holder(who));

// MARK: Locks

/** "unsaved changes", "saved 2 min ago", or nothing. */
export function changes(lock) {
  const { state, since: time } = lock.changes ?? {};
  if (state === "saved") return `saved ${ago(time)}`;
  return { unsaved: "unsaved changes", possiblyUnsaved: "possibly unsaved" }[state] ?? "";
}

/** Whether only a take-over gets the article once its holder is gone. */
export const isUnsaved = (lock) => ["unsaved", "possiblyUnsaved"].includes(lock.changes?.state);

/** "budget is held by Grace on host-2 since 14:03 (3 min ago), idle 1 h". */
export function heldBy(lock) {
  const note = lock.note ? `, with the note "${clean(lock.note)}"` : "";
  const idle = lock.activity === "idle" ? `, ${activity(lock)}` : "";
  const verb = lock.state === "pending" ? "claimed" : "held";
  return `${clean(lock.article)} is ${verb} by ${holder(lock.holder)} since ${since(lock.since)}`
    + idle + note;
}

/** "needs 1 ack, of Grace on host-2", of an own pending claim. */
export function missing(lock) {
  if (!lock.missing) return "";
  const who = lock.missing.members.map(holder).join(", ");
  return `needs acknowledgement from ${lock.missing.count} of: ${who}`;
}

/** What became of a request: `answer` is a LockAnswer. */
export const outcome = ({ text, warning, outcome: result, lock }) =>
  [text, result === "held" && lock?.handover?.text, warning].filter((part) => part)
    .map((part) => `${capital(part)}.`).join(" ");
