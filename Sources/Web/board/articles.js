// The table of articles: who has what, and what can be done about it.

import { byID, make, reconcile, setText } from "./dom.js";
import { FreeArticles } from "./free.js";
import { History } from "./history.js";
import * as words from "./words.js";

/** Times such as "3 min ago" are written anew this often. */
const agoFor = 10_000;

/** What a button says, and what it says of its article to whoever hears it instead. */
const labels = {
  release: ["Release", ""], withdraw: ["Withdraw", "your claim on "],
  give: ["Give to…", "a colleague: "], ask: ["Ask…", "for "], wait: ["Wait", "in line for "],
  unwait: ["Leave the line", "for "], take: ["Take over…", ""], claim: ["Claim", ""],
};

/** What an editor can do about a lock, the likeliest first. */
function choices(lock, isCutOff, isAlone) {
  const own = lock.holder.self;
  const inLine = lock.line.some((waiter) => waiter.who.self);
  if (lock.state === "pending") return own ? ["withdraw"] : ["take"];
  if (own && isAlone && lock.state === "unverified") return ["claim", "release"];
  if (own) return ["give", "release"];
  const line = inLine ? "unwait" : "wait";
  if (lock.state === "orphaned" && words.isUnsaved(lock)) return ["take", line];
  if (lock.state === "orphaned") {
    return ["claim", ...(inLine ? [line] : []), ...(isCutOff ? ["take"] : [])];
  }
  return ["ask", line, "take"];
}

/** Of one article there may be a lock, and beside it claims that wait for acks. */
const keyOf = (lock) =>
  lock.state === "pending" ? `${lock.article}\n${lock.claim}` : lock.article;

export class Articles {
  #rows = new Map();
  #free;
  /** What all rows show something of, and how they ask the daemon. */
  #shared;

  /**
   * @param onAction is called with a lock, a verb, the button that was pressed, and what was saved
   * @param ask gives what the daemon answers to a GET
   */
  constructor(onAction, ask) {
    this.#shared = { board: null, onAction, ask };
    this.#free = new FreeArticles(ask, (past, button) => onAction(past, "claim", button));
    byID("find").addEventListener("input", () => this.render(this.#shared.board));
    byID("desk").addEventListener("change", () => this.render(this.#shared.board));
    byID("rows").addEventListener("click", (event) => this.#click(event));
  }

  /** Shows the locks. */
  render(board) {
    if (!board?.daemon) return;
    this.#shared.board = board;
    this.#renderDesks(board.locks);
    const focus = this.#focusedRow();
    reconcile(byID("rows"), this.#rows, board.locks, keyOf, (lock) => new Row(lock, this.#shared));
    this.#refocus(focus);
    const wanted = this.#filter();
    this.#renderCount(this.#apply(wanted));
    this.#free.find(wanted, new Set(board.locks.map((lock) => lock.article)));
  }

  /** Hides what is not looked for, and gives how many rows are left. */
  #apply(wanted) {
    let shown = 0;
    for (const row of this.#rows.values()) {
      const isHidden = wanted !== null && !wanted(row.lock);
      if (row.element.hidden !== isHidden) row.element.hidden = isHidden;
      if (!isHidden) shown += 1;
    }
    return shown;
  }

  /** Whether an article is looked for; null where all are. */
  #filter() {
    const desk = byID("desk").value;
    const text = byID("find").value.trim().toLowerCase();
    if (desk === "" && text === "") return null;
    return ({ article, title, desk: of, note, holder, line = [] }) => {
      if (desk !== "" && of !== desk) return false;
      const who = [holder, ...line.map((waiter) => waiter.who)].map(words.holder);
      return [article, title, of, note, ...who].some((part) => part?.toLowerCase().includes(text));
    };
  }

  #renderDesks(locks) {
    const desks = [...new Set(locks.map((lock) => lock.desk).filter((desk) => desk))].sort();
    const select = byID("desk");
    const chosen = select.value;
    // The desk that is looked at stays, though its last article was released.
    if (chosen !== "" && !desks.includes(chosen)) desks.push(chosen);
    if (desks.join("\n") === select.dataset.desks) return;
    select.dataset.desks = desks.join("\n");
    const options = (list) => list.map((desk) => make("option", { value: desk, text: desk }));
    select.replaceChildren(make("option", { value: "", text: "All desks" }), ...options(desks));
    select.value = chosen;
    byID("desks").replaceChildren(...options(desks));
  }

  #renderCount(shown) {
    const all = this.#shared.board.locks.length;
    setText(byID("count"), shown === all ? `${all} held` : `${shown} of ${all} held`);
    byID("none").hidden = shown > 0;
    setText(byID("none"), all === 0 ? "No article is held." : "No held article matches.");
  }

  #click(event) {
    const button = event.target.closest("button");
    const row = button && this.#rows.get(button.closest("tr").dataset.key);
    if (!row) return;
    const verb = button.dataset.verb;
    if (verb === "history") row.history.toggle();
    else this.#shared.onAction(row.lock, verb, button, row.revision);
  }

  /** Which row has the focus, and what in it: that may be rebuilt, or go. */
  #focusedRow() {
    const row = document.activeElement?.closest("#rows > tr");
    if (!row) return null;
    const place = [...row.parentElement.children].indexOf(row);
    return { key: row.dataset.key, verb: document.activeElement.dataset.verb, place };
  }

  #refocus(focus) {
    if (!focus || document.activeElement?.closest("#rows > tr")) return;
    const rows = byID("rows").children;
    const row = this.#rows.get(focus.key)?.element ?? rows[Math.min(focus.place, rows.length - 1)];
    const button = row?.querySelector(`[data-verb="${focus.verb}"]`);
    (button ?? row?.querySelector("button") ?? byID("articles")).focus();
  }
}

/** One lock's row. */
class Row {
  #title = make("span", { class: "title", dir: "auto" });
  #note = make("q", { class: "note", dir: "auto" });
  #changes = make("span", { class: "changes" });
  #handover = make("span", { class: "detail handover", dir: "auto" });
  #desk = make("td", { role: "cell", class: "desk" });
  #who = make("span", { class: "who" });
  #state = make("span", { class: "state" });
  #detail = make("span", { class: "faint" });
  #since = make("time");
  #seen = make("span", { class: "detail" });
  #line = make("td", { role: "cell", class: "line" });
  #buttons = make("span", { class: "buttons" });
  #saved;
  #outcome = make("p", { class: "outcome" });
  #shared;
  /** What the row shows now, and since when. */
  #shown = { at: 0 };

  constructor(lock, shared) {
    this.#shared = shared;
    this.history = new History(lock.article, shared.ask);
    this.#saved = make("input", { class: "revision", maxlength: 128, placeholder: "Saved revision",
      "aria-label": `Revision of ${words.clean(lock.article)} that you saved` });
    const cell = (name, ...parts) => make("td", { role: "cell", class: name }, ...parts);
    this.element = make("tr", { role: "row", "data-key": keyOf(lock) },
      cell("article", this.history.button, this.#title, this.#note, this.#changes, this.#handover),
      this.#desk,
      cell("holder", this.#who, make("span", { class: "detail" }, this.#state, " ", this.#detail)),
      cell("since", this.#since, this.#seen), this.#line,
      cell("actions", this.#buttons, this.#saved, this.#outcome),
      cell("history", this.history.element));
  }

  /** What the reader says was saved last; nothing where nothing was typed. */
  get revision() { return this.#saved.value.trim() || undefined; }

  update(lock) {
    const { daemon: { cutOff, connectivity }, said: saids } = this.#shared.board;
    const said = saids.get(lock.article);
    const shown = this.#shown;
    if (shown.lock === lock && shown.said === said && shown.cutOff === cutOff
      && shown.connectivity === connectivity && Date.now() - shown.at < agoFor) return;
    const facts = (one) => [one?.claim, one?.state, one?.changes?.state].join();
    if (facts(shown.lock) !== facts(lock)) this.history.refresh();
    this.#shown = { lock, said, cutOff, connectivity, at: Date.now() };
    this.lock = lock;
    setText(this.#title, words.clean(lock.title ?? ""));
    setText(this.#note, words.clean(lock.note ?? ""));
    this.#note.hidden = !lock.note;
    setText(this.#changes, words.changes(lock));
    this.#changes.dataset.unsaved = words.isUnsaved(lock);
    const isNews = lock.holder.self && lock.handover && (lock.handover.note || lock.handover.state !== "unknown");
    setText(this.#handover, isNews ? `${words.capital(lock.handover.text)}.` : "");
    setText(this.#desk, words.clean(lock.desk ?? ""));
    setText(this.#who, words.Holder(lock.holder));
    setText(this.#state, lock.state);
    this.#state.dataset.state = lock.state;
    setText(this.#detail, this.#details(lock));
    this.#updateSince(lock);
    const isCounted = lock.seenBy && !lock.seenBy.lowerBound;
    setText(this.#seen, isCounted ? `seen by ${lock.seenBy.count} of ${lock.seenBy.of}` : "");
    setText(this.#line, words.names(lock.line));
    this.#updateButtons(choices(lock, cutOff, connectivity === "alone"));
    this.#saved.hidden = !lock.holder.self || lock.state === "pending";
    setText(this.#outcome, said?.text ?? "");
    this.#outcome.dataset.kind = said?.kind ?? "";
    this.element.classList.toggle("own", lock.holder.self);
  }

  #details(lock) {
    const idle = lock.holder.self ? "" : words.activity(lock);
    return [words.away(lock) || idle, words.missing(lock)].filter((part) => part).join(" · ");
  }

  #updateSince(lock) {
    setText(this.#since, words.ago(lock.since));
    if (this.#since.dateTime === lock.since) return;
    this.#since.dateTime = lock.since;
    this.#since.title = new Date(lock.since).toLocaleString();
  }

  #updateButtons(verbs) {
    if (this.#buttons.dataset.verbs === verbs.join()) return;
    this.#buttons.dataset.verbs = verbs.join();
    const article = words.clean(this.lock.article);
    this.#buttons.replaceChildren(...verbs.map((verb) => {
      const [text, link] = labels[verb];
      const spoken = `${text} ${link}${article}`;
      return make("button", { type: "button", "data-verb": verb, text, "aria-label": spoken });
    }));
  }
}
