// The dialogs: to ask for an article, to give one, to take one over, and to change who is a member.

import { byID, make, setText } from "./dom.js";
import * as words from "./words.js";

/** A dialog about one lock or member; its markup is in the page. */
class Dialog {
  #dialog;
  #form;
  #submit;
  /** The lock that it is about, or the member and the change. */
  subject = null;

  constructor(id, send) {
    this.#dialog = byID(id);
    this.#form = this.#dialog.querySelector("form");
    this.#submit = this.#form.querySelector("[type=submit]");
    this.#form.querySelector("[data-cancel]").addEventListener("click", () => this.#dialog.close());
    this.#form.addEventListener("submit", (event) => {
      event.preventDefault();
      this.#run(send);
    });
  }

  open(subject, title, about) {
    this.subject = subject;
    this.#form.reset();
    setText(this.#form.querySelector("h2"), title);
    setText(this.#form.querySelector("[data-about]"), about);
    this.tell("");
    if (!this.#dialog.open) this.#dialog.showModal();
  }

  field(name) { return this.#form.elements[name]; }

  /** A field's text; nothing where nothing was typed. */
  text(name) { return this.field(name).value.trim() || undefined; }

  tell(text) {
    const outcome = this.#form.querySelector(".outcome");
    outcome.dataset.kind = "bad";
    setText(outcome, text);
  }

  label(text) { setText(this.#submit, text); }

  /** Sends it once; what was refused is said in the dialog, which stays open. */
  async #run(send) {
    this.#submit.disabled = true;
    try {
      const result = await send(this);
      if (result.isDone) this.#dialog.close();
      else this.tell(result.text);
    } finally {
      this.#submit.disabled = false;
    }
  }
}

/** The titles of the changes of a member's place, and what their buttons say. */
const changes = {
  promote: { title: (who) => `Make ${who} an admin`, label: "Make admin" },
  remove: { title: (who) => `Remove ${who}`, label: "Remove permanently" },
};

/** The dialogs. */
export class Dialogs {
  #ask;
  #give;
  #take;
  #member;
  #terms = {};
  #lockOf;

  /**
   * @param perform sends `(article, verb, body)` and gives `{isDone, text, refusal}`
   * @param lockOf gives an article's lock as it is now
   * @param change sends `(verb, body)` about a member and gives `{isDone, text}`
   */
  constructor(perform, lockOf, change) {
    this.#lockOf = lockOf;
    this.#ask = new Dialog("ask-dialog", (dialog) => perform(dialog.subject.article, "ask", {
      message: dialog.text("message"), seconds: Number(dialog.field("seconds").value),
    }));
    this.#give = new Dialog("give-dialog", (dialog) =>
      perform(dialog.subject.article, "give", { to: dialog.field("to").value, note: dialog.text("note") }));
    this.#take = new Dialog("take-dialog", (dialog) => this.#sendTake(dialog, perform));
    this.#member = new Dialog("member-dialog", (dialog) => change(dialog.subject.verb, {
      member: dialog.subject.one.member, reason: dialog.text("reason"), confirmed: true,
    }));
  }

  /** @param meaning the daemon's word on what it would mean, or why it cannot be */
  change(one, verb, meaning) {
    const { title, label } = changes[verb];
    this.#member.label(label);
    this.#member.open({ one, verb }, title(words.holder(one)), meaning);
    this.#member.field("reason").closest("label").hidden = verb !== "remove";
  }

  ask(lock) {
    this.#ask.open(lock, `Ask for ${words.clean(lock.article)}`, `${words.heldBy(lock)}.`);
  }

  /** Only who is here can be given something; who waits in line comes first. */
  give(lock, board) {
    const inLine = lock.line.map((waiter) => waiter.who.member);
    const place = (one) => (inLine.indexOf(one.member) + 1) || inLine.length + 1;
    const here = board.members.filter((one) => !one.self && one.state === "here")
      .toSorted((a, b) => place(a) - place(b));
    const options = here.map((one) => make("option", {
      value: one.member,
      text: words.Holder(one) + (inLine.includes(one.member) ? " (in line)" : ""),
    }));
    this.#give.open(lock, `Give ${words.clean(lock.article)}`, here.length === 0
      ? "No colleague is online to receive this article. Release it instead."
      : "The lock passes directly to the recipient. Nobody else can claim it in between.");
    this.#give.field("to").replaceChildren(...options);
  }

  /**
   * Says who holds it and whether they may be at work: that is the question which the daemon wants
   * to be answered. Whoever presses the button after that has been asked.
   */
  take(lock) {
    const isAtWork = lock.holder.kind !== "agent" && lock.state === "held"
      && lock.activity !== "idle";
    const active = lock.lastActive ? `was active ${words.ago(lock.lastActive)}` : "may be active";
    const saving = lock.state === "held" ? "The holder gets 5 seconds to save first."
      : "The changes stay on the holder's machine.";
    const unsaved = words.isUnsaved(lock) ? ` ${words.capital(words.changes(lock))}. ${saving}` : "";
    this.#terms = { confirmed: isAtWork, offline: false };
    this.#take.label(isAtWork ? "Take over anyway" : "Take over");
    this.#take.open(lock, `Take over ${words.clean(lock.article)}`,
      `${words.heldBy(lock)}${isAtWork ? `. The holder ${active}` : ""}. `
      + `Taking over notifies the holder immediately and shows your reason.${unsaved}`);
  }

  async #sendTake(dialog, perform) {
    const now = this.#lockOf(dialog.subject.article);
    if (now && now.holder.member !== dialog.subject.holder.member) {
      // The question was about somebody else.
      this.take(now);
      return { isDone: false, text: `The holder has changed: ${words.heldBy(now)}.` };
    }
    const from = dialog.subject.holder.member;
    const body = { reason: dialog.text("reason"), from, ...this.#terms };
    const result = await perform(dialog.subject.article, "take", body);
    // The daemon's message asks; pressing again is the answer.
    if (result.refusal === "needsConfirmation") this.#terms.confirmed = true;
    if (result.refusal === "cutOff") this.#terms.offline = true;
    if (result.refusal) dialog.label("Take over anyway");
    return result;
  }
}
