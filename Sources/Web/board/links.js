// Who hears whom, and by which path. The daemon names the faults.

import { byID, make, setText } from "./dom.js";
import { language, t, tc } from "./language.js";
import * as words from "./words.js";

/** @typedef {{member: string, editor: string, device: string, self: boolean}} Holder */
/** @typedef {{kind: string, loss: number}} Path */
/** @typedef {{holder: Holder, name: string, missing?: string, paths: Path[]}} Row */
/** @typedef {{text: string, editorText?: string, fault?: boolean}} Finding */
/** @typedef {{rows: Row[], findings: Finding[]}} Report */

/** Milliseconds between two requests. */
const pause = 2000;
/** The largest newsroom whose paths are shown in words, not symbols. */
const inWords = 6;
/** A window that has room only for symbols. */
const narrow = matchMedia("(max-width: 46rem)");

/** @type {Record<string, {symbol: string, term: string, meaning?: string}>} */
const looks = {
  itself: { symbol: "\\", term: tc("network path", "itself") },
  multicast: { symbol: "•", term: tc("network path", "multicast"), meaning: t("directly, by UDP multicast") },
  lossy: { symbol: "%", term: tc("network path", "lossy"), meaning: t("by multicast, of which 10% or more is lost") },
  link: { symbol: "T", term: "TCP", meaning: t("directly, over a TCP link; multicast does not arrive") },
  relay: { symbol: "R", term: tc("network path", "relayed"), meaning: t("only through other members") },
  unheard: {
    symbol: "X", term: tc("network path", "not heard"),
    meaning: t("nothing arrives, but that member is not known to be offline"),
  },
  gone: {
    symbol: "–", term: tc("network path", "offline"),
    meaning: t("nothing arrives, and this machine sees that member as offline"),
  },
  unknown: {
    symbol: "?", term: tc("network path", "unknown"), meaning: t("the member of that row has not reported it"),
  },
};

export class Links {
  #section = /** @type {HTMLDetailsElement} */ (byID("links"));
  #ask;
  #timer = 0;
  /** Counts the requests, so that the answer to an outdated one is dropped. */
  #round = 0;

  /** @param {(path: string) => Promise<Report>} ask returns the daemon's answer to a GET */
  constructor(ask) {
    this.#ask = ask;
  }

  /** Keeps the section up to date whenever it can be seen. */
  start() {
    // The event does not bubble, and an outer section can hide this one.
    document.addEventListener("toggle", () => this.#refresh(), true);
    document.addEventListener("visibilitychange", () => this.#refresh());
    narrow.addEventListener("change", () => this.#refresh());
    this.#refresh();
  }

  async #refresh() {
    clearTimeout(this.#timer);
    const round = ++this.#round;
    if (this.#section.closest("details:not([open])") || document.hidden) return;
    const report = await this.#ask("/v1/links/report").catch(() => null);
    if (round !== this.#round) return;
    if (!report) show([{ text: t("Byline does not answer, so the paths are unknown.") }]);
    else if (report.rows.length < 2) show([{ text: t("You are the only member.") }]);
    else show(report.findings, report.rows);
    this.#timer = setTimeout(() => this.#refresh(), pause);
  }
}

// MARK: Drawing

/** @type {(reason: string) => string} */
const missingText = (reason) => (language === "en" ? words.clean(reason) : t("no report of whom it hears"));

/**
 * @param {Finding[]} found
 * @param {Row[]} [map]
 */
function show(found, map) {
  fill("link-findings", found.map(({ text, editorText, fault }) =>
    make("li", { class: fault && "fault", text: words.sentence(editorText ?? text) })));
  const hasSymbols = (map?.length ?? 0) > inWords || narrow.matches;
  const caption = hasSymbols
    ? t("The machines in the columns send, and those in the rows receive.")
    : t("Each row shows how that machine receives messages from the others.");
  setText(byID("link-caption"), map ? caption : "");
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
 * @param {Row[]} map
 * @param {boolean} hasSymbols
 */
function table(map, hasSymbols) {
  const names = map.map(({ name }) => words.clean(name));
  const header = names.map((name, index) => (hasSymbols
    ? make("th", { scope: "col", title: name }, `${index + 1}`,
      make("span", { class: "spoken" }, " ", t("hears {name}", { name })))
    : make("th", { scope: "col", text: t("Hears {name}", { name }) })));
  const rows = map.map((member, to) => {
    const label = hasSymbols ? `${to + 1} ${names[to]}` : words.machine(member.holder);
    const name = member.holder.self ? t("{name} (you)", { name: label }) : label;
    const cells = member.missing === undefined
      ? member.paths.map((path, from) =>
        cell(path, t("From {sender} to {receiver}", { sender: names[from], receiver: names[to] }), hasSymbols))
      : [make("td", { colspan: map.length, "data-path": "unknown", text: missingText(member.missing) })];
    return make("tr", {}, make("th", { scope: "row", title: name, text: name }), ...cells);
  });
  return make("table", { class: hasSymbols && "symbols", "aria-labelledby": "link-caption" },
    make("thead", {}, make("tr", {}, make("th", { scope: "col", text: t("Member") }), ...header)),
    make("tbody", {}, ...rows));
}

/**
 * @param {Path} path
 * @param {string} route
 * @param {boolean} hasSymbols
 */
function cell({ kind, loss }, route, hasSymbols) {
  const { symbol, term } = looks[kind];
  const text = loss > 0 ? t("{kind}, {percent}% lost", { kind: term, percent: loss }) : term;
  if (!hasSymbols && kind !== "itself") return make("td", { "data-path": kind, text });
  return make("td", { "data-path": kind, title: kind !== "itself" && `${route}: ${text}` },
    make("span", { "aria-hidden": "true", text: hasSymbols ? symbol : "–" }), make("span", { class: "spoken", text }));
}

/**
 * @param {Row[]} map
 * @param {boolean} hasSymbols
 */
function legend(map, hasSymbols) {
  const used = new Set(map.flatMap(({ paths }) => paths).map(({ kind }) => kind));
  return Object.entries(looks).filter(([kind, { meaning }]) => meaning && used.has(kind))
    .flatMap(([kind, { symbol, term, meaning }]) => [
      make("dt", { "data-path": kind, text: hasSymbols ? `${symbol} ${term}` : term }),
      make("dd", { text: meaning }),
    ]);
}
