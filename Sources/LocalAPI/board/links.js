// Who hears whom, and by which path. The rules are those of `byline who --links`.

import { byID, make, setText } from "./dom.js";
import * as words from "./words.js";

/** @typedef {{member: string, editor: string, device: string, self: boolean}} Holder */
/** @typedef {{member: string, via: string, linked: boolean, dialFails: boolean,
 *   multicastLoss?: number}} Path */
/** @typedef {{holder: Holder, state: string, version?: string, unsynced: boolean,
 *   hears?: Path[]}} Member */
/** @typedef {{from: number, to: number, kind: string, loss: number, isRefused: boolean}} Pair
 *   how the member `to` hears the member `from`, and whether `from` fails to connect to `to` */
/** @typedef {{members: Member[], names: string[], pairs: Pair[][]}} LinkMap `pairs[to][from]` */
/** @typedef {{text: string, isFault?: boolean}} Finding */

/** Milliseconds between two requests. */
const pause = 2000;
/** The lowest percentage of lost multicast that is more than ordinary Wi-Fi noise. */
const notableLoss = 10;
/** The largest newsroom whose paths are shown in words, not symbols. */
const inWords = 6;
/** A window that has room only for symbols. */
const narrow = matchMedia("(max-width: 46rem)");
/** How many sentences report one kind of fault, and how many names a list has. */
const listed = 3;

/** @type {Record<string, {symbol: string, term: string, meaning?: string}>} */
const looks = {
  itself: { symbol: "\\", term: "itself" },
  multicast: { symbol: "•", term: "multicast", meaning: "directly, by UDP multicast" },
  lossy: { symbol: "%", term: "lossy", meaning: `by multicast, of which ${notableLoss}% or more is lost` },
  link: { symbol: "T", term: "TCP", meaning: "directly, over a TCP link; multicast does not arrive" },
  relay: { symbol: "R", term: "relayed", meaning: "only through other members" },
  unheard: { symbol: "X", term: "not heard", meaning: "nothing arrives, but it is not known to be gone" },
  gone: { symbol: "–", term: "gone", meaning: "nothing arrives, and your daemon sees it as gone" },
  unknown: { symbol: "?", term: "unknown", meaning: "the member of that row has not reported it" },
};

export class Links {
  #section = /** @type {HTMLDetailsElement} */ (byID("links"));
  #ask;
  #timer = 0;
  /** Counts the requests, so that the answer to an outdated one is dropped. */
  #round = 0;

  /** @param {(path: string) => Promise<Member[]>} ask returns the daemon's answer to a GET */
  constructor(ask) {
    this.#ask = ask;
  }

  /** Keeps the section up to date whenever it can be seen. */
  start() {
    this.#section.addEventListener("toggle", () => this.#refresh());
    document.addEventListener("visibilitychange", () => this.#refresh());
    narrow.addEventListener("change", () => this.#refresh());
    this.#refresh();
  }

  async #refresh() {
    clearTimeout(this.#timer);
    const round = ++this.#round;
    if (!this.#section.open || document.hidden) return;
    const members = await this.#ask("/v1/links").catch(() => null);
    if (round !== this.#round) return;
    if (!members) show([{ text: "Your daemon does not answer, so the paths are unknown." }]);
    else if (members.length < 2) show([{ text: "You are the only member." }]);
    else {
      const map = mapOf(members);
      show(findings(map), map);
    }
    this.#timer = setTimeout(() => this.#refresh(), pause);
  }
}

// MARK: The map

/**
 * Whether nothing arrives from the member. One that is gone but reports is heard one way.
 *
 * @param {Member} member
 */
const isAbsent = (member) => member.state === "gone" && !member.hears;

/**
 * @param {Member[]} all
 * @returns {LinkMap}
 */
function mapOf(all) {
  const key = (/** @type {Member} */ one) =>
    `${one.holder.self ? 0 : isAbsent(one) ? 2 : 1}${one.holder.editor}\n${one.holder.device}`;
  const members = [...all].sort((a, b) => (key(a) < key(b) ? -1 : 1));
  const names = members.map(({ holder: { editor, device } }) => words.clean(
    all.filter((one) => one.holder.editor === editor).length > 1 ? `${editor} on ${device}` : editor));
  const paths = members.map(({ hears }) => new Map(hears?.map((path) => [path.member, path])));
  const pairs = members.map((listener, to) => members.map((speaker, from) => {
    const path = paths[to].get(speaker.holder.member);
    const back = paths[from].get(listener.holder.member);
    return {
      from, to, kind: from === to ? "itself" : kindOf(path, speaker),
      loss: path?.via === "multicast" ? path.multicastLoss ?? 0 : 0,
      // Only members on one network must be able to connect. Others may meet through a hub.
      isRefused: Boolean(back?.dialFails && !back.linked && back.via === "multicast"),
    };
  }));
  return { members, names, pairs };
}

/**
 * @param {Path | undefined} path
 * @param {Member} speaker
 */
function kindOf(path, speaker) {
  switch (path?.via) {
    case "multicast": return (path.multicastLoss ?? 0) >= notableLoss ? "lossy" : "multicast";
    case "unheard": return isAbsent(speaker) ? "gone" : "unheard";
    case "link": case "relay": return path.via;
    default: return "unknown";
  }
}

/**
 * Returns why it is unknown whom a member hears.
 *
 * @param {Member} member
 */
function missingReport(member) {
  if (isAbsent(member)) return "gone (switched off, or not reachable from here)";
  return /^0\.[0-4]\./.test(member.version ?? "")
    ? `version ${words.clean(member.version)} does not report whom it hears` : "no report of whom it hears";
}

// MARK: Findings

/** @param {Pair} pair */
const isDirect = ({ kind }) => ["multicast", "lossy", "link"].includes(kind);

/**
 * Returns the faults and the next step.
 *
 * @param {LinkMap} map
 * @returns {Finding[]}
 */
function findings(map) {
  const colleagues = map.members.filter((one) => !one.holder.self);
  const doctor = "`byline doctor` in a terminal";
  if (colleagues.every(isAbsent)) return [{ text: `No colleague is heard. If some are at work, run ${doctor}.` }];
  const found = faults(map).map((text) => ({ text, isFault: true }));
  const known = map.pairs.flat().filter((pair) => isDirect(pair) || pair.kind === "relay");
  const indirect = known.filter(({ kind }) => kind === "link" || kind === "relay").length;
  const count = indirect ? [{ text: `Multicast does not arrive on ${indirect} of ${known.length} paths.` }] : [];
  if (found.length) return [...found, ...count, { text: `Run ${doctor} to find the cause.` }];
  if (indirect) return [...count, { text: `That is normal over a VPN. On one network, run ${doctor}.` }];
  return [{
    text: colleagues.every((one) => isAbsent(one) || one.hears)
      ? "All members who are online hear each other by multicast." : "The known paths show no fault.",
  }];
}

/** @param {LinkMap} map */
function faults({ members, names, pairs }) {
  const list = (/** @type {number[]} */ indices) => {
    const all = [...new Set(indices)].sort((a, b) => a - b).map((index) => names[index]);
    const shown = all.length > listed ? [...all.slice(0, listed - 1), `${all.length - listed + 1} others`] : all;
    return new Intl.ListFormat("en-GB").format(shown);
  };
  const route = (/** @type {Pair[]} */ group) =>
    `from ${list(group.map((pair) => pair.from))} to ${list(group.map((pair) => pair.to))}`;
  const isOneWay = (/** @type {Pair} */ { from, to, kind }) =>
    ["relay", "unheard"].includes(kind) && isDirect(pairs[from][to]);
  const all = pairs.flat();
  const unsynced = members.flatMap((one, index) => (one.unsynced ? [index] : []));
  return [
    ...sentences(all.filter(isOneWay), (group) => `One-way hearing: nothing arrives directly ${route(group)}.`),
    ...sentences(all.filter((pair) => pair.kind === "unheard" && !isOneWay(pair)),
      (group) => `Nothing arrives ${route(group)}.`),
    ...sentences(all.filter((pair) => pair.kind === "lossy"),
      (group) => `Up to ${Math.max(...group.map((pair) => pair.loss))}% of multicast is lost ${route(group)}.`),
    ...sentences(all.filter((pair) => pair.isRefused && !isOneWay(pair)),
      (group) => `TCP connections fail ${route(group)}.`),
    ...(unsynced.length ? [`Your daemon cannot sync with ${list(unsynced)}.`] : []),
  ];
}

/**
 * Describes the pairs in groups that share a member, so that one faulty machine takes one sentence.
 *
 * @param {Pair[]} pairs
 * @param {(group: Pair[]) => string} describe
 */
function sentences(pairs, describe) {
  const lines = [];
  let rest = pairs;
  while (rest.length > 0 && lines.length < listed) {
    const involved = [...new Set(rest.flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b);
    const largest = involved
      .flatMap((member) => [rest.filter(({ from }) => from === member), rest.filter(({ to }) => to === member)])
      .reduce((best, group) => (group.length > best.length ? group : best));
    lines.push(describe(largest));
    rest = rest.filter((pair) => !largest.includes(pair));
  }
  if (rest.length > 0) lines.push(`The same applies to ${rest.length} more ${rest.length === 1 ? "path" : "paths"}.`);
  return lines;
}

// MARK: Drawing

/**
 * @param {Finding[]} found
 * @param {LinkMap} [map]
 */
function show(found, map) {
  fill("link-findings", found.map(({ text, isFault }) => make("li", { class: isFault && "fault" },
    ...text.split(/`(byline doctor)`/).map((part, index) => (index % 2 ? make("code", { text: part }) : part)))));
  const hasSymbols = (map?.members.length ?? 0) > inWords || narrow.matches;
  const whom = hasSymbols ? "member with the column's number" : "others";
  setText(byID("link-caption"), map ? `Each row shows how that member hears the ${whom}.` : "");
  fill("link-table", map ? [table(map, hasSymbols)] : []);
  fill("link-legend", map ? legend(map, hasSymbols) : []);
  byID("link-table")?.toggleAttribute("hidden", !map);
}

/**
 * Replaces an element's children only if they differ, so that a screen reader keeps its place.
 *
 * @param {string} id
 * @param {Node[]} children
 */
function fill(id, children) {
  const element = /** @type {HTMLElement} */ (byID(id));
  const old = [...element.childNodes];
  if (old.length === children.length && old.every((node, index) => node.isEqualNode(children[index]))) return;
  element.replaceChildren(...children);
}

/**
 * @param {LinkMap} map
 * @param {boolean} hasSymbols
 */
function table({ members, names, pairs }, hasSymbols) {
  const header = names.map((name, index) => (hasSymbols
    ? make("th", { scope: "col", title: name }, `${index + 1}`, make("span", { class: "spoken", text: ` hears ${name}` }))
    : make("th", { scope: "col", text: `Hears ${name}` })));
  const rows = members.map((member, to) => {
    const { editor, device, self } = member.holder;
    const name = (hasSymbols ? `${to + 1} ${names[to]}` : words.clean(`${editor} on ${device}`)) + (self ? " (you)" : "");
    const cells = member.hears ? pairs[to].map((pair) => cell(pair, names, hasSymbols))
      : [make("td", { colspan: members.length, "data-path": "unknown", text: missingReport(member) })];
    return make("tr", {}, make("th", { scope: "row", title: name, text: name }), ...cells);
  });
  return make("table", { class: hasSymbols && "symbols", "aria-labelledby": "link-caption" },
    make("thead", {}, make("tr", {}, make("th", { scope: "col", text: "Member" }), ...header)),
    make("tbody", {}, ...rows));
}

/**
 * @param {Pair} pair
 * @param {string[]} names
 * @param {boolean} hasSymbols
 */
function cell({ from, to, kind, loss }, names, hasSymbols) {
  const { symbol, term } = looks[kind];
  const text = loss > 0 ? `${term}, ${loss}% lost` : term;
  if (!hasSymbols && kind !== "itself") return make("td", { "data-path": kind, text });
  return make("td", { "data-path": kind, title: kind !== "itself" && `From ${names[from]} to ${names[to]}: ${text}` },
    make("span", { "aria-hidden": "true", text: hasSymbols ? symbol : "–" }), make("span", { class: "spoken", text }));
}

/**
 * @param {LinkMap} map
 * @param {boolean} hasSymbols
 */
function legend({ members, pairs }, hasSymbols) {
  const used = new Set(pairs.filter((_, to) => members[to].hears).flat().map(({ kind }) => kind));
  return Object.entries(looks).filter(([kind, { meaning }]) => meaning && used.has(kind))
    .flatMap(([kind, { symbol, term, meaning }]) => [
      make("dt", { "data-path": kind, text: hasSymbols ? `${symbol} ${term}` : term }),
      make("dd", { text: meaning }),
    ]);
}
