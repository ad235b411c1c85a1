// Derives the list of people from the state: one entry for each, with the states and the order of
// `byline who`.

import { now } from "./clock.js";
import { editorsOf } from "./editors.js";
import { listLocale, t, tc } from "./language.js";
import { isOffline } from "./newsroom.js";
import * as words from "./words.js";

/** @import { Editor } from "./editors.js" */
/** @import { Board, Person } from "./state.js" */
/**
 * @typedef {object} Entry
 * @property {string} id
 * @property {string} editor
 * @property {string} name with "(you)", or with the machine of a namesake
 * @property {string} presence one of `presences`
 * @property {string} state that presence in words
 * @property {string} articles
 * @property {string} note the away note, in quotes
 * @property {string} spoken all of it, for a screen reader
 */

/** The most present first. An away note counts unless its author is active on another machine. */
const presences = ["active", "away", "idle", "online", "offline", "unreachable"];

/** The characters of articles' names that an entry shows before it counts the rest. */
const listLength = 40;

const collator = new Intl.Collator(listLocale);

/**
 * @param {Person} machine
 * @param {Board["daemon"]} daemon
 */
function presenceOf({ self, state, away, activity }, daemon) {
  if (isOffline(daemon) && !self && state !== "here") return "unreachable";
  if (state === "gone") return "offline";
  if (away) return "away";
  return activity === "active" || activity === "idle" ? activity : "online";
}

/**
 * @param {Person} machine
 * @param {Board["daemon"]} daemon
 */
export function stateText(machine, daemon) {
  const { lastActive, lastHeard } = machine;
  switch (presenceOf(machine, daemon)) {
    case "unreachable":
      return tc("a person's state", "unknown");
    case "offline":
      if (!lastHeard) return t("offline");
      // Translators: {moment} stands without a preposition, such as "15:02" or "23 Nov 15:02".
      return t("offline, last seen {moment}", { moment: words.timeLabel(lastHeard) });
    case "away":
      return tc("label", "away");
    case "active":
      return tc("a person's state", "active");
    case "idle":
      if (!lastActive) return tc("a person's state", "idle");
      return t("idle {duration}", { duration: words.span(now() - Date.parse(lastActive)) });
    default:
      return tc("a person's state", "online");
  }
}

/**
 * Sorts a person's machines: the most present first, and of equals, the one that was used last.
 * @param {Person[]} machines
 * @param {Board["daemon"]} daemon
 */
function byPresence(machines, daemon) {
  const rank = (/** @type {Person} */ one) => presences.indexOf(presenceOf(one, daemon));
  const lastSign = (/** @type {Person} */ { state, lastHeard, lastActive }) =>
    Date.parse((state === "gone" ? lastHeard : lastActive) ?? "") || 0;
  return machines.toSorted((a, b) => rank(a) - rank(b) || lastSign(b) - lastSign(a));
}

/**
 * Such as "budget, ferry, +2". The first name is shown even if it is too long.
 * @param {string[]} articles
 */
function shortList(articles) {
  const names = [];
  for (const article of articles) {
    const name = words.isolated(words.shortName(article));
    if (names.length > 0 && [...names, name].join(", ").length > listLength) break;
    names.push(name);
  }
  const rest = articles.length - names.length;
  return (rest > 0 ? [...names, `+${rest}`] : names).join(", ");
}

/**
 * @param {Editor} editor
 * @param {Board["daemon"]} daemon
 * @returns {Entry}
 */
function entryOf({ id, name: editor, label, machines, isSelf }, daemon) {
  const sorted = byPresence(machines, daemon);
  const [main] = sorted;
  const heard = sorted.filter((one) => isHeard(presenceOf(one, daemon)));
  // A note on a machine that is off does not count while its user is on another.
  const away = (heard.length > 0 ? [main] : sorted).find((one) => one.away)?.away;
  const held = machines.flatMap(({ editing }) => editing);
  const viewed = new Set(heard.flatMap(({ viewing }) => viewing));
  const read = [...viewed].filter((article) => !held.includes(article));
  const name = isSelf ? t("{name} (you)", { name: label }) : label;
  const state = stateText(main, daemon);
  const note = away ? words.quoted(away.note) : "";
  const holding = shortList(held);
  const reading = read.length > 0 && t("reading {articles}", { articles: shortList(read) });
  const has = holding && t("holds {articles}", { articles: holding });
  return {
    id,
    editor,
    name,
    presence: presenceOf(main, daemon),
    state,
    articles: [holding, reading].filter(Boolean).join("; "),
    note,
    spoken: [name, state, note, has, reading].filter(Boolean).join(", "),
  };
}

/** @type {(presence: string) => boolean} */
const isHeard = (presence) => presence !== "offline" && presence !== "unreachable";

/**
 * The user comes first, then connected people, offline people and agents, each by name. So no entry
 * moves when somebody becomes idle.
 * @param {Board} board
 * @returns {Entry[]}
 */
export function selectPeople({ daemon, members }) {
  const group = (/** @type {Editor} */ { isSelf, machines }) => {
    if (isSelf) return 0;
    if (machines.every(({ kind }) => kind === "agent")) return 3;
    return machines.some((one) => isHeard(presenceOf(one, daemon))) ? 1 : 2;
  };
  return editorsOf(members)
    .sort((a, b) => group(a) - group(b) || collator.compare(a.label, b.label))
    .map((editor) => entryOf(editor, daemon));
}
