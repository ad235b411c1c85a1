// An editor's words for times, people and articles.

import { now } from "./clock.js";

/** @import { Holder, Lock } from "../redux/byline-redux.js" */
/** @typedef {Pick<Holder, "editor" | "device" | "self" | "kind" | "agent">} Named */

// Control characters, line separators, and what reorders a line (UAX #9). Names and notes are other
// people's words, and stand in the middle of our sentences.
const harmful = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu;

/** The blocks of the scripts that run from right to left. */
const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/** Captures the text of a closed isolate, which cannot reorder anything around it. */
const isolateOrHarmful = new RegExp(`\u2068([^\u2066-\u2069]+)\u2069|${harmful.source}`, "gu");

/**
 * Replaces harmful characters, but keeps the marks that `isolated` has added.
 * @type {(text: unknown) => string}
 */
export const clean = (text) =>
  String(text).replace(isolateOrHarmful, (match, inner = "") =>
    rightToLeft.test(inner) ? `\u2068${clean(inner)}\u2069` : match.replace(harmful, "\ufffd"),
  );

/**
 * Prepares a name or a note for a sentence. Two Hebrew names with a comma between them would swap places.
 * @param {string} text
 */
export function isolated(text) {
  const cleaned = clean(text);
  return rightToLeft.test(cleaned) && !cleaned.includes("\u2068") ? `\u2068${cleaned}\u2069` : cleaned;
}

/**
 * Georgian has capitals, but begins no word with one.
 * @type {(text: string) => string}
 */
export const capital = (text) => text.replace(/^\p{Changes_When_Titlecased}/u, (letter) => letter.toUpperCase());

/**
 * Gives a message its capital and period, unless it has its period already. A member's name keeps its case.
 * @param {string} message
 * @param {string} [article] keeps its case too
 */
export function sentence(message, article = "") {
  if (message.endsWith(".")) return clean(message);
  const beginsWithName = [article, ...machines.keys()].some(
    (name) => message.startsWith(`${name} `) || message.startsWith(`${name}'`),
  );
  return `${clean(beginsWithName ? message : capital(message))}.`;
}

/** @type {(text: string) => string} */
export const quoted = (text) => `“${isolated(text)}”`;

/**
 * "Ada, Grace and Linus".
 * @type {(items: string[]) => string}
 */
export const list = (items) => new Intl.ListFormat("en-GB").format(items.map(isolated));

// MARK: Searching

/** @type {Record<string, string>} */
const letters = {
  ß: "ss", ø: "o", ł: "l", đ: "d", æ: "ae", œ: "oe", ı: "i", ς: "σ", "’": "'",
  // Persian keyboards have their own yeh and kaf. The tatweel only stretches a word.
  "\u06cc": "\u064a", "\u06a9": "\u0643", "\u0640": "",
};
const variants = new RegExp(Object.keys(letters).join("|"), "g");

/** Accents, and the vowel points of Hebrew and Arabic. In Japanese, Hindi or Thai, a mark makes another word. */
const optionalMarks = /(?=\p{M})[\u0300-\u06ff]|\p{Default_Ignorable_Code_Point}/gu;

/**
 * Unicode keeps each script's digits in a run from 0 to 9.
 * @param {string} digit
 */
function asciiDigit(digit) {
  const code = digit.codePointAt(0) ?? 0;
  let zero = code;
  while (/\p{Nd}/u.test(String.fromCodePoint(zero - 1))) zero -= 1;
  return String((code - zero) % 10);
}

/**
 * A text without accents and capitals, and with ASCII digits.
 * @type {(text: string) => string}
 */
export const folded = (text) =>
  text
    .normalize("NFKD")
    .replace(optionalMarks, "")
    .toLowerCase()
    .replace(variants, (letter) => letters[letter])
    .replace(/(?!\d)\p{Nd}/gu, asciiDigit)
    .normalize("NFC");

// MARK: Times

/**
 * Formats in the browser's locale and time zone. A format is slow to make, and keeps its zone when she travels.
 * @param {Intl.DateTimeFormatOptions} options
 * @returns {(date: Date) => string}
 */
function formatter(options) {
  /** @type {Record<number, Intl.DateTimeFormat>} */
  const formats = {};
  return (date) => {
    // A file may have a date that no browser can parse.
    if (Number.isNaN(date.getTime())) return "an unknown date";
    const offset = date.getTimezoneOffset();
    formats[offset] ??= new Intl.DateTimeFormat(undefined, options);
    return isolated(formats[offset].format(date).replace(harmful, ""));
  };
}

export const minute = formatter({ timeStyle: "short" });
export const clock = formatter({ timeStyle: "medium" });
const shortDay = formatter({ day: "numeric", month: "short" });
const fullDay = formatter({ day: "numeric", month: "short", year: "numeric" });

/** @type {(number: number) => string} */
const pad = (number) => String(number).padStart(2, "0");

/** @type {(date: Date) => string} */
export const day = (date) => [date.getFullYear(), pad(date.getMonth() + 1), pad(date.getDate())].join("-");

/**
 * @param {string} moment
 * @param {string} on precedes a date
 * @param {string} at precedes a time of day
 */
function when(moment, on, at) {
  const [date, today, yesterday] = [new Date(moment), new Date(now()), new Date(now())];
  yesterday.setDate(today.getDate() - 1);
  if (day(date) === day(today)) return at + minute(date);
  if (day(date) === day(yesterday)) return `yesterday ${at}${minute(date)}`;
  if (date.getFullYear() !== today.getFullYear()) return on + fullDay(date);
  return `${on}${shortDay(date)} ${at}${minute(date)}`;
}

/**
 * "14:03", "yesterday 14:03", "23 Nov 14:03" or "23 Nov 2024".
 * @type {(moment: string) => string}
 */
export const time = (moment) => when(moment, "", "");

/**
 * "at 14:03", "yesterday at 14:03" or "on 23 Nov at 14:03".
 * @type {(moment: string) => string}
 */
export const at = (moment) => when(moment, "on ", "at ");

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
const name = ({ editor, device }) =>
  (machines.get(editor) ?? 0) > 1 ? `${isolated(editor)} on ${isolated(device)}` : isolated(editor);

/** @type {Map<string, string>} */
const fullNames = new Map();

/**
 * Takes note of a file whose path cannot be an id, such as "News/Budget_: le vote.md~2867…".
 * @param {string} article
 * @param {string} [name] the folder's name and the file's real path
 */
export function learnFile(article, name) {
  if (name) fullNames.set(article, name.replace(/[\u061c\u200e\u200f]/g, ""));
}

/** @type {(article: string) => string} */
export const fullName = (article) => fullNames.get(article) ?? article;

/**
 * The last part of an article's name or of a path.
 * @type {(article: string) => string}
 */
export const shortName = (article) => clean(fullName(article).split("/").at(-1) || article);

/** @type {(article: string) => string} */
const withoutFolder = (article) => article.slice(article.startsWith(folderPrefix) ? folderPrefix.length : 0);

/**
 * What messages call an article. The daemon's `editorText` follows the same rule.
 * @type {(article: string) => string}
 */
export const articleName = (article) => isolated(withoutFolder(fullName(article)));

/**
 * A message of the daemon, which knows a file only by its id, with the file's real name.
 * @type {(message: string, article: string) => string}
 */
export const withRealName = (message, article) =>
  clean(fullNames.has(article) ? message.replaceAll(withoutFolder(article), () => articleName(article)) : message);

/**
 * The short name of a text's author.
 * @param {string} signature such as "Grace on laptop"
 */
export function author(signature) {
  const member = members.find(({ editor, device }) => signature === `${editor} on ${device}`);
  return member ? name(member) : isolated(signature);
}

/**
 * "Grace", "Grace on laptop", "you" or "Grace's agent linter".
 * @param {Named | null | undefined} who
 */
export function holder(who) {
  if (!who) return "someone";
  if (who.agent) return `${who.self ? "your" : `${name(who)}'s`} agent ${isolated(who.agent)}`;
  if (who.self) return "you";
  return who.kind === "agent" ? `the agent ${name(who)}` : name(who);
}

/**
 * The holder at the beginning of a sentence. A name keeps its case.
 * @param {Named | null | undefined} who
 */
export function subject(who) {
  if (!who || who.self) return capital(holder(who));
  return who.kind === "agent" && !who.agent ? capital(holder(who)) : holder(who);
}

/** @type {(lock: Lock) => boolean} */
export const isUnsaved = (lock) => ["unsaved", "possiblyUnsaved"].includes(lock.changes?.state ?? "");

/** @type {(lock: Lock) => string} */
export const heldBy = (lock) => `${clean(lock.article)} is held by ${holder(lock.holder)} since ${time(lock.since)}`;
