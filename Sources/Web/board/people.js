// Who belongs to the newsroom, is here, and does what; and the log of what happened.

import { byID, make, reconcile, setText } from "./dom.js";
import * as words from "./words.js";

/** Articles of one person that are listed by name. */
const shownArticles = 8;

/** Lines of the log that are kept. */
const keptEvents = 200;

/** What an admin can do about a member, and what the button says. */
const labels = { promote: "Make admin…", remove: "Remove…" };

export class People {
  #views = new Map();
  #shared;

  /** @param onChange is called with a member and a verb */
  constructor(onChange) { this.#shared = { isAdmin: false, onChange }; }

  /** Shows who there is. */
  render({ self, members }) {
    this.#shared.isAdmin = self?.role === "admin";
    reconcile(byID("members"), this.#views, members, (one) => one.member,
      () => new Person(this.#shared));
  }
}

class Person {
  #name = make("strong");
  #device = make("span", { class: "faint" });
  #state = make("span", { class: "state" });
  #activity = make("span", { class: "faint" });
  #work = make("p", { class: "work" });
  #buttons = make("p", { class: "buttons" });
  #one = null;
  #shared;

  constructor(shared) {
    this.#shared = shared;
    this.element = make("li", {},
      make("p", {}, this.#name, " ", this.#device), make("p", {}, this.#state, " ", this.#activity),
      this.#work, this.#buttons);
  }

  update(one) {
    this.#one = one;
    const isAdmin = one.role === "admin";
    const tags = [one.self && "you", one.kind === "agent" && "agent", isAdmin && "admin"]
      .filter((tag) => tag);
    setText(this.#name, words.clean(one.editor) + (tags.length ? ` (${tags.join(", ")})` : ""));
    const yours = one.own ? ", your linked device" : "";
    setText(this.#device, `on ${words.clean(one.device)}${yours}`);
    setText(this.#state, one.state);
    this.#state.dataset.state = one.state;
    const heard = one.lastHeard ? `last seen ${words.ago(one.lastHeard)}` : "never seen";
    const isSilent = !one.self && one.state !== "here";
    const parts = [words.away(one), words.activity(one), isSilent && heard].filter((part) => part);
    setText(this.#activity, parts.join(", "));
    setText(this.#work, work(one));
    this.element.dataset.state = one.state;
    const verbs = isAdmin ? ["remove"] : ["promote", "remove"];
    this.#updateButtons(this.#shared.isAdmin && !one.self ? verbs : []);
  }

  #updateButtons(verbs) {
    if (this.#buttons.dataset.verbs === verbs.join()) return;
    this.#buttons.dataset.verbs = verbs.join();
    this.#buttons.hidden = verbs.length === 0;
    this.#buttons.replaceChildren(...verbs.map((verb) => {
      const spoken = `${labels[verb]} ${words.holder(this.#one)}`;
      const button = make("button", { type: "button", "data-verb": verb, text: labels[verb],
        "aria-label": spoken });
      button.addEventListener("click", () => this.#shared.onChange(this.#one, verb));
      return button;
    }));
  }
}

/** "edits budget, sports (linter); views weather". */
function work(one) {
  const agent = (article) => one.agents.find((work) => work.editing.includes(article))?.agent;
  const edits = one.editing.map((article) =>
    words.clean(agent(article) ? `${article} (${agent(article)})` : article));
  const views = one.viewing.map(words.clean);
  return [
    edits.length ? `editing ${list(edits)}` : "",
    views.length ? `viewing ${list(views)}` : "",
  ].filter((part) => part).join("; ");
}

/** "budget, sports and 12 more". */
function list(articles) {
  const more = articles.length - shownArticles;
  if (more <= 0) return articles.join(", ");
  return `${articles.slice(0, shownArticles).join(", ")} and ${more} more`;
}

/** Adds an event to the log, the newest first. */
export function log(text) {
  const now = new Date();
  const list = byID("events");
  list.prepend(make("li", {},
    make("time", { datetime: now.toISOString(), text: words.clock(now) }), " ",
    make("span", { text })));
  if (list.children.length > keptEvents) list.lastElementChild.remove();
  byID("no-events").hidden = true;
}
