// Shows the list of articles.

import { Acts, labels } from "./acts.js";
import { avatar } from "./avatar.js";
import { isSeat } from "./connection.js";
import { button, element, openMenu } from "./controls.js";
import { make, reconcile, setText } from "./dom.js";
import { t, tc, tn } from "./language.js";
import { openNewStory } from "./new-story.js";
import { isAimingAt } from "./pointer.js";
import { selectRows } from "./rows.js";
import { hasWarning, needsFirstFolder } from "./state.js";
import { openVersions } from "./texts.js";
import { articleName } from "./words.js";

/** @import { Row } from "./rows.js" */
/** @import { Board, Dispatch } from "./state.js" */
/** @typedef {{heading: string} | Row} Item */

/** @type {Record<string, string>} */
const headings = { yours: t("Yours"), used: t("In use"), free: t("Free"), unknown: t("May be in use") };

/**
 * Under another heading, the row itself must say whose it is.
 * @type {Record<string, string>}
 */
const groupNotes = {
  yours: tc("an article's state", "yours"), free: tc("an article's state", "free"), unknown: t("not confirmed"),
};

/** @type {(item: Item) => string} */
const keyOf = (item) => ("heading" in item ? `\n${item.heading}` : item.article);

/** What a row shows while it only keeps its place. */
const vanished = { state: "", person: null, verbs: ["history"], mainLabel: undefined };

/** @type {(folder: string) => string} */
const deletedAdvice = (folder) =>
  t("To recover a deleted file, type its whole name, such as {folder}/Sport/derby.odt.", { folder });

/**
 * Says why the list is empty.
 * @param {Board} board
 * @param {ReturnType<typeof selectRows>} selection
 */
function emptyText({ query, folders, documents }, { isPath, deleted }) {
  if (query.trim() && !documents) return t("Searching…");
  if (isPath && !deleted) return t("No article has that path. Byline protects only the files in your newsroom's folders.");
  if (query.trim()) {
    const miss = t("No article matches “{query}”.", { query: query.trim() });
    return isSeat || !folders?.length || deleted ? miss : `${miss} ${deletedAdvice(folders[0].name)}`;
  }
  if (isSeat || !folders?.length)
    return t("Your newsroom's articles appear here, each with the colleague who is working on it.");
  if (folders.some(({ unnamed }) => unnamed)) return t("Your folder has a problem, so its articles are not shown.");
  if (folders.some(({ state }) => state === "unavailable"))
    return t("Your articles appear here when your folder is back.");
  return t("Your folder has no articles yet. Save a document there, and it appears here.");
}

export class Articles {
  #views = new Map();
  /** @type {Item[]} */
  #items = [];
  #search = "";
  /** The id of the deleted file that the search may name. */
  #deleted = "";
  #acts;
  #field = /** @type {HTMLInputElement} */ (element("find"));
  /** Whether rows are out of order, because the pointer is on one. */
  isHeld = false;

  /**
   * @param {() => Board} board returns the current state
   * @param {Dispatch} dispatch
   */
  constructor(board, dispatch) {
    this.#acts = new Acts(board, dispatch);
    this.#field.addEventListener("input", () => dispatch("board/searched", this.#field.value));
    element("search").addEventListener("submit", (event) => {
      event.preventDefault();
      const next = document.querySelector("#rows .main") ?? element("new-story");
      /** @type {HTMLElement} */ (next).focus();
    });
    element("more").addEventListener("click", () => dispatch("board/extended"));
    element("deleted").addEventListener("click", () => {
      const none = t("Byline has no version of a file with this name. Check its capitals and its subfolder.");
      openVersions({ article: this.#deleted, name: articleName(this.#deleted) }, none);
    });
    element("new-story").addEventListener("click", () =>
      openNewStory(board, (text) => this.#find(text)),
    );
  }

  /** @param {Board} board */
  render(board) {
    const selection = selectRows(board);
    const { rows } = selection;
    const search = `${board.limit} ${board.query}`;
    const items = rows.flatMap(
      (row, index) =>
        /** @type {Item[]} */ (rows[index - 1]?.group === row.group ? [row] : [{ heading: row.group }, row]),
    );
    const keepsOrder = search === this.#search && isAimingAt("#rows");
    this.#items = keepsOrder && this.#items.length ? this.#inOldOrder(items) : items;
    this.isHeld = this.#items.map(keyOf).join() !== items.map(keyOf).join();
    this.#search = search;
    reconcile(element("rows"), this.#views, this.#items, keyOf, (/** @type {Item} */ item) =>
      "heading" in item
        ? { element: make("li", { class: "group" }, make("h2", { text: headings[item.heading] })), update() {} }
        : this.#rowView(item.article),
    );
    this.#renderEnd(board, selection);
  }

  /**
   * Keeps every row in its place, and adds the new ones at the end.
   * @param {Item[]} items
   */
  #inOldOrder(items) {
    const current = new Map(items.map((item) => [keyOf(item), item]));
    const old = new Set(this.#items.map(keyOf));
    const stay = this.#items.map((item) =>
      "heading" in item ? item : (current.get(keyOf(item)) ?? { ...item, ...vanished }),
    );
    let heading = "";
    return [...stay, ...items.filter((item) => !("heading" in item) && !old.has(keyOf(item)))].map((item) => {
      if ("heading" in item) heading = item.heading;
      const isMisplaced = !("heading" in item) && item.group !== heading && item.group !== "used";
      return isMisplaced && !item.state.startsWith(groupNotes[item.group])
        ? { ...item, state: `${groupNotes[item.group]}; ${item.state}` }
        : item;
    });
  }

  /**
   * @param {Board} board
   * @param {ReturnType<typeof selectRows>} selection
   */
  #renderEnd(board, selection) {
    const { rows, hidden, deleted = "" } = selection;
    const { query } = board;
    const shown = rows.length;
    element("none").hidden = shown > 0;
    setText(element("none"), emptyText(board, selection));
    element("no-folder").hidden = !needsFirstFolder(board);
    element("first-folder").className = shown > 0 ? "quiet" : "primary";
    setText(element("count"), query.trim() ? tn("{count} found", "{count} found", shown + hidden) : "");
    element("more").hidden = hidden === 0;
    setText(element("more"), t("Show more ({count})", { count: hidden }));
    this.#deleted = deleted;
    element("deleted").hidden = !deleted;
    setText(element("deleted"), t("Earlier versions of a deleted “{article}”…", { article: articleName(deleted) }));
    element("new-story").toggleAttribute("disabled", hasWarning(board, "excluded"));
  }

  /** @param {string} text */
  #find(text) {
    this.#field.value = text;
    this.#field.dispatchEvent(new Event("input"));
  }

  /** @param {string} article */
  #rowView(article) {
    /** @type {Row} */
    let row;
    const perform = (/** @type {string} */ verb) => this.#acts.perform(verb, row);
    const [name, about] = [make("span", { class: "name", dir: "auto" }), make("span", { class: "about" })];
    const desk = button("", () => this.#find(row.desk), { class: "desk" });
    const [face, state] = [make("span", { hidden: true }), make("span")];
    const main = button("", () => perform(row.verbs[0]), { class: "main" });
    const more = button(
      "⋯",
      () =>
        openMenu(
          more,
          row.name,
          row.verbs.slice(1).map((verb) => ({ verb, label: labels[verb], run: () => perform(verb) })),
        ),
      { class: "more quiet", "aria-haspopup": "dialog" },
    );
    const item = make(
      "li",
      { class: "row", "data-key": article },
      make("p", {}, name, desk, about),
      make("p", { class: "state" }, face, state),
      main,
      more,
    );
    let shown = "";
    return {
      element: item,
      /** @param {Row} now */
      update(now) {
        row = now;
        const person = now.person?.editor;
        const look = [now.name, now.about, now.desk, now.state, now.group, now.verbs[0], now.mainLabel, person].join(
          "\n",
        );
        if (look === shown) return;
        shown = look;
        for (const [part, text] of [
          [name, now.name],
          [about, now.about],
          [desk, now.desk],
          [state, now.state],
        ])
          setText(part, text);
        desk.hidden = !now.desk;
        desk.setAttribute("aria-label", t("Show the desk {desk}", { desk: now.desk }));
        face.replaceChildren(now.person ? avatar(now.person) : "");
        face.hidden = !person;
        const label = now.mainLabel ?? labels[now.verbs[0]].replace(/\s*…/, "");
        setText(main, label);
        main.classList.toggle("primary", now.verbs[0] === "merge");
        main.setAttribute("aria-label", t("{action}: {article}", { action: label, article: now.name }));
        more.setAttribute("aria-label", t("More for {article}", { article: now.name }));
        main.dataset.verb = now.verbs[0];
        Object.assign(item.dataset, { group: now.group, tone: now.isWarning ? "warning" : "" });
      },
    };
  }
}
