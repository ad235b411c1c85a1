// An editor's words for times, people and articles.

import { now } from "./clock.js";

/** @import { Holder, Lock } from "../redux/byline-redux.js" */
/** @typedef {Pick<Holder, "editor" | "device" | "self" | "kind" | "agent">} Named */

// Control characters, line separators, and what reorders a line (UAX #9). Names and notes are other
// people's words, and stand in the middle of our sentences.
const harmful = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu;

/** @type {(text: unknown) => string} */
export const clean = (text) => String(text).replace(harmful, "\ufffd");

/** @type {(text: string) => string} */
export const capital = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/**
 * Gives a message its capital and period, unless it has its period already.
 * @param {string} message
 * @param {string} [article] keeps its case at the beginning
 */
export function sentence(message, article) {
  if (message.endsWith(".")) return clean(message);
  return `${clean(article && message.startsWith(`${article} `) ? message : capital(message))}.`;
}

/** @type {(text: string) => string} */
export const quoted = (text) => `“${clean(text)}”`;

/**
 * "Ada, Grace and Linus".
 * @type {(items: string[]) => string}
 */
export const list = (items) => new Intl.ListFormat("en-GB").format(items);

/**
 * The last part of an article's id or of a path.
 * @type {(article: string) => string}
 */
export const shortName = (article) => clean(article.slice(article.lastIndexOf("/") + 1) || article);

/** @type {Record<string, string>} */
const letters = { ß: "ss", ø: "o", ł: "l", đ: "d", æ: "ae", œ: "oe", ı: "i", "’": "'" };

/**
 * A text without accents and capitals, for searching.
 * @type {(text: string) => string}
 */
export const folded = (text) =>
  text
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .toLowerCase()
    .replace(/[ßøłđæœı’]/g, (letter) => letters[letter]);

// MARK: Times

/** @type {(number: number) => string} */
const pad = (number) => String(number).padStart(2, "0");

/** @type {(date: Date) => string} */
export const minute = (date) => `${pad(date.getHours())}:${pad(date.getMinutes())}`;

/** @type {(date: Date) => string} */
export const clock = (date) => `${minute(date)}:${pad(date.getSeconds())}`;

/** @type {(date: Date) => string} */
export const day = (date) => [date.getFullYear(), pad(date.getMonth() + 1), pad(date.getDate())].join("-");

const shortDay = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short" });

/**
 * "14:03", "yesterday 14:03", "23 Nov 14:03" or "23 Nov 2024".
 * @param {string} time
 */
export function time(time) {
  const [date, today] = [new Date(time), new Date(now())];
  if (day(date) === day(today)) return minute(date);
  if (date.getFullYear() !== today.getFullYear()) return `${shortDay.format(date)} ${date.getFullYear()}`;
  today.setDate(today.getDate() - 1);
  return `${day(date) === day(today) ? "yesterday" : shortDay.format(date)} ${minute(date)}`;
}

/**
 * "at 14:03", "yesterday at 14:03" or "on 23 Nov at 14:03".
 * @type {(moment: string) => string}
 */
export const at = (moment) =>
  time(moment)
    .replace(/\d\d:\d\d$/, "at $&")
    .replace(/^\d/, "on $&");

// MARK: People and articles

/** @type {Named[]} */
let members = [];
/** @type {Map<string, number>} */
let machines = new Map();
/** The beginning of the ids in the newsroom's only folder; empty if it has none or several. */
let folderPrefix = "";

/**
 * Takes note of the members, because a machine is named only if its editor has two, and a folder only if
 * the newsroom has two.
 * @param {(Named & {folders?: string[]})[]} all
 */
export function learn(all) {
  members = all;
  const folders = [...new Set(all.flatMap((member) => member.folders ?? []))];
  folderPrefix = folders.length === 1 ? `${folders[0]}/` : "";
  machines = new Map();
  for (const { editor } of all) machines.set(editor, (machines.get(editor) ?? 0) + 1);
}

/** @type {(who: Named) => string} */
const name = ({ editor, device }) => clean((machines.get(editor) ?? 0) > 1 ? `${editor} on ${device}` : editor);

/**
 * What messages call an article. The daemon's `editorText` follows the same rule.
 * @type {(article: string) => string}
 */
export const articleName = (article) => clean(article.slice(article.startsWith(folderPrefix) ? folderPrefix.length : 0));

/**
 * The short name of a text's author.
 * @param {string} fullName such as "Grace on laptop"
 */
export function author(fullName) {
  const member = members.find(({ editor, device }) => fullName === `${editor} on ${device}`);
  return member ? name(member) : clean(fullName);
}

/**
 * "Grace", "Grace on laptop", "you" or "Grace's agent linter".
 * @param {Named | null | undefined} who
 */
export function holder(who) {
  if (!who) return "someone";
  if (who.agent) return `${who.self ? "your" : `${name(who)}'s`} agent ${clean(who.agent)}`;
  if (who.self) return "you";
  return who.kind === "agent" ? `the agent ${name(who)}` : name(who);
}

/** @type {(lock: Lock) => boolean} */
export const isUnsaved = (lock) => ["unsaved", "possiblyUnsaved"].includes(lock.changes?.state ?? "");

/** @type {(lock: Lock) => string} */
export const heldBy = (lock) => `${clean(lock.article)} is held by ${holder(lock.holder)} since ${time(lock.since)}`;
