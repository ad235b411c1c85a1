// What the reader must know first: warnings, notices not yet seen, questions that wait.

import { byID, make, reconcile, setText } from "./dom.js";
import { version } from "./version.js";
import * as words from "./words.js";

/** The answers to a question, and how long "later" is. */
const answers = [
  { answer: "give", label: "Give", style: "primary" },
  { answer: "decline", label: "Decline" },
  { answer: "later", label: "In 10 min", seconds: 600 },
];

export class Attention {
  #notices = new Map();
  #questions = new Map();
  #warnings = new Map();
  #handlers;

  /** @param handlers `onSeen(ids)`, `onUndo(notice)` and `onAnswer(question, answer)` */
  constructor(handlers) {
    this.#handlers = handlers;
    byID("see-all").addEventListener("click", () =>
      handlers.onSeen([...this.#notices.keys()]));
  }

  /** Shows all of it. The focus goes on to what is next when the card that had it goes. */
  render(board) {
    const hadFocus = byID("attention").contains(document.activeElement);
    this.#renderLists(board);
    if (!hadFocus || byID("attention").contains(document.activeElement)) return;
    const next = byID("attention").querySelector(".cards button") ?? byID("articles");
    next.focus();
  }

  #renderLists(board) {
    const warnings = warningsOf(board);
    reconcile(byID("warnings"), this.#warnings, warnings, (text) => text, (text) => ({
      element: make("li", { class: "banner", text: words.clean(text) + "." }),
      update() {},
    }));
    reconcile(byID("notices"), this.#notices, board.notices, (notice) => notice.notice,
      (notice) => this.#notice(notice));
    reconcile(byID("questions"), this.#questions, board.questions,
      ({ article, by }) => `${article}\n${by.member}`, (question) => this.#question(question));
    byID("see-all").hidden = board.notices.length < 2;
    byID("attention").hidden = board.notices.length + board.questions.length === 0;
  }

  /** How many things want the reader's attention. */
  count(board) {
    return warningsOf(board).length + board.notices.length + board.questions.length;
  }

  #notice(notice) {
    const when = make("time", { class: "faint" });
    const seen = make("button", { type: "button", text: "Mark as seen" });
    seen.addEventListener("click", () => this.#handlers.onSeen([notice.notice]));
    const undo = make("button", { type: "button", text: "Take back", "data-verb": "undo",
      "aria-label": `Take back ${words.clean(notice.article)}` });
    undo.addEventListener("click", async () => {
      undo.disabled = true;
      await this.#handlers.onUndo(notice);
      undo.disabled = false;
    });
    const buttons = make("span", { class: "buttons" }, seen);
    const text = make("p");
    const kind = notice.event === "answered" ? "answer" : "loss";
    return {
      element: make("li", { class: kind }, text, when, buttons),
      update(told) {
        setText(text, told.text);
        if (!(Date.parse(told.undoUntil) > Date.now())) undo.remove();
        else if (!undo.isConnected) buttons.append(undo);
        if (!told.at) return;
        setText(when, words.since(told.at));
        when.dateTime = told.at;
      },
    };
  }

  #question(question) {
    const text = make("p");
    const time = make("p", { class: "faint", role: "timer" });
    const message = make("input", { "aria-label": `Message to ${words.holder(question.by)}`,
      placeholder: "Message (optional)", maxlength: 256 });
    const outcome = make("p", { class: "outcome", role: "alert" });
    const buttons = answers.map(({ answer, label, seconds, style }) => {
      const button = make("button", { type: "button", text: label, class: style,
        "data-answer": answer, "aria-label": `${label}: ${words.clean(question.article)}` });
      button.addEventListener("click", async () => {
        const full = { answer, seconds, message: message.value.trim() || undefined };
        setText(outcome, await this.#handlers.onAnswer(question, full));
      });
      return button;
    });
    const element = make("li", { class: "question" },
      text, time, make("div", { class: "buttons" }, message, ...buttons), outcome);
    return {
      element,
      update(asked) {
        setText(text, asked.text);
        setText(time, timeLeft(asked));
      },
    };
  }
}

/** The daemon's warnings, that own locks are in doubt, and that this page is of an older daemon. */
function warningsOf(board) {
  const doubtful = board.locks.filter((lock) => lock.holder.self && lock.state === "unverified")
    .map((lock) => words.clean(lock.article));
  const advice = board.daemon?.connectivity === "alone"
    ? "Check that you have the latest text, then claim again"
    : "Do not save until the lock is verified";
  const doubt = doubtful.length === 0 ? [] : [
    `unverified: this machine cannot confirm that you still hold ${doubtful.join(", ")}. ${advice}`,
  ];
  const now = board.daemon?.version ?? version;
  const upgrade = now === version ? [] : [`the daemon now runs version ${now}. Reload this page`];
  return [...(board.daemon?.warnings ?? []), ...doubt, ...upgrade];
}

/** "1:35 left". */
function timeLeft(question) {
  if (question.until === null) return "";
  const seconds = Math.max(0, Math.ceil((question.until - Date.now()) / 1000));
  if (seconds === 0) return "Time is up";
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")} left`;
}
