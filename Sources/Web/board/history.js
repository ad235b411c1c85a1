// Why an article is held, and who had it before: a day as a picture, and a sentence for each time.

import { now } from "./clock.js";
import { draw, make } from "./dom.js";
import { t, tn } from "./language.js";
import { tenureText } from "./tenures.js";
import * as words from "./words.js";

/** So many of the last times are told in words. */
const told = 20;
/** The hours that are written under a day. */
const hours = [0, 3, 6, 9, 12, 15, 18, 21];

/** What is shorter than this part of a day is drawn as long: it can be seen, and pointed at. */
const shortest = 1 / 300;

const percent = (share) => `${100 * share}%`;

export class History {
  element = make("div", { class: "past", text: t("Loading…") });
  #day = make("input", { type: "date", required: true });
  #picture = draw("svg", { class: "day", role: "img" });
  #list = make("ul", { "aria-label": t("History") });
  #article;
  #ask;
  #tenures = [];

  /** @param ask gives what the daemon answers to a GET */
  constructor(article, ask) {
    this.#article = article;
    this.#ask = ask;
    this.#day.addEventListener("change", () => this.#drawDay());
  }

  async load() {
    try {
      const id = encodeURIComponent(this.#article);
      const [why, history] = await Promise.all([this.#ask(`/v1/locks/${id}/why`), this.#ask(`/v1/history?article=${id}`)]);
      this.#show(history);
      const text = words.sentence(why.editorText ?? why.sentences.join("; "), this.#article);
      this.element.prepend(make("p", { class: "why", text: words.withRealName(text, this.#article) }));
    } catch (error) {
      this.element.replaceChildren(make("p", { class: "problem", text: words.sentence(error.message) }));
    }
  }

  #show({ tenures }) {
    this.#tenures = tenures;
    const newest = tenures.slice(-told).reverse();
    const lines = newest.map((past) => make("li", { text: tenureText(past) }));
    const more = tenures.length - newest.length;
    if (more > 0) {
      const text = tn("{count} earlier entry. Choose a day to see it.",
        "{count} earlier entries. Choose a day to see them.", more);
      lines.push(make("li", { text }));
    }
    if (lines.length === 0) lines.push(make("li", { text: t("No previous holders.") }));
    this.#list.replaceChildren(...lines);
    this.#day.value = words.day(new Date(now()));
    this.#drawDay();
    this.element.replaceChildren(make("label", {}, t("Day"), this.#day), this.#picture, this.#list);
  }

  /** Draws who had the article when, on the chosen day. */
  #drawDay() {
    const from = new Date(`${this.#day.value}T00:00`);
    if (Number.isNaN(from.getTime())) return;
    const to = new Date(from);
    to.setDate(to.getDate() + 1);
    // 23 hours sometimes, and 25.
    const length = to - from;
    const parts = this.#tenures.map((past) => ({
      past, begin: Math.max(Date.parse(past.since), from),
      end: Math.min(past.end ? Date.parse(past.end.at ?? past.since) : now(), to),
    })).filter(({ begin, end }) => begin <= end && begin < to && end > from);
    const holders = parts.map(({ past, begin, end }) => {
      const values = { name: words.holder(past.holder), start: words.minute(new Date(begin)), end: words.minute(new Date(end)) };
      return words.isReader(past.holder) ? t("you {start} to {end}", values) : t("{name} {start} to {end}", values);
    }).join(", ");
    const date = words.fullDay(from);
    this.#picture.setAttribute("aria-label", holders
      ? t("Holders on {date}: {holders}", { date, holders }) : t("No holders on {date}", { date }));
    this.#picture.replaceChildren(
      ...hours.map((hour) => {
        const time = new Date(from);
        time.setHours(hour);
        return draw("text", { x: percent((time - from) / length), y: "2.6em", text: String(hour) });
      }),
      draw("rect", { class: "night", width: "100%", height: "1.4em" }),
      ...parts.map(({ past, begin, end }) => draw("svg",
        { x: percent((begin - from) / length), height: "1.4em",
          width: percent(Math.max(shortest, (end - begin) / length)) },
        draw("title", { text: tenureText(past) }),
        draw("rect", { class: past.holder.self ? "own" : "other", width: "100%", height: "100%" }),
        draw("text", { x: "0.3em", y: "1.05em", text: words.clean(past.holder.editor) }))));
  }
}
