// The cards for requests and notices, above the list of articles.

import { send } from "./acts.js";
import { request } from "./api.js";
import { isSeat, version } from "./connection.js";
import { Sheet, button, element, field, paragraph } from "./controls.js";
import { make, reconcile, setText } from "./dom.js";
import { changesField, isGuestFile, withChanges } from "./guest-files.js";
import { guestCards } from "./guest.js";
import { openInvite } from "./invite.js";
import { eventText, isTakeover, requestAdvice } from "./messages.js";
import { avatar } from "./people.js";
import { isAimingAt } from "./pointer.js";
import { conflictsOf } from "./state.js";
import { attempt } from "./toast.js";
import * as words from "./words.js";

/** @import { NewsroomEvent } from "../redux/byline-redux.js" */
/** @import { Board } from "./state.js" */
/** @typedef {{label: string, verb: string, style?: string, run: () => unknown}} Choice */
/**
 * @typedef {{key: string, kind: string, headline: string, advice?: string, editor?: string, article?: string,
 *   choices: Choice[], ended?: string}} Card `ended` is what its place says once it has gone
 */
/** @typedef {(type: string, payload?: unknown) => void} Dispatch */

/** Milliseconds for which a card keeps its place after it has ended, for a finger that is on its way. */
const afterglow = 2500;

/** @type {(until: number) => number} */
const secondsUntil = (until) => Math.max(0, Math.ceil((until - Date.now()) / 1000));

/** @type {(article: string, member: string) => string} */
const requestKey = (article, member) => `request\n${article}\n${member}`;

/**
 * @param {Board["questions"][number]} question
 * @param {Board} board
 * @returns {Card}
 */
function requestCard(question, board) {
  const { article = "", by, message, until } = question;
  const [who, name] = [words.capital(words.holder(by)), words.articleName(article)];
  const lock = board.locks.find((one) => one.article === article);
  const answer = (/** @type {object} */ body) => send(article, "answer", { to: by?.member, ...body });
  const give = () => answer({ answer: "give" });
  const giveFile = () =>
    new Sheet(`Give ${name} to ${words.holder(by)}`).fill(
      [changesField()],
      [{ label: "Give", run: (values) => withChanges(article, values, give) }],
    );
  const reply = () =>
    new Sheet(`Answer ${who}`).fill(
      [field("Message", "message")],
      [
        { label: "In 10 min", run: (values) => answer({ answer: "later", seconds: 600, ...values }) },
        { label: "Decline", run: (values) => answer({ answer: "decline", ...values }) },
      ],
    );
  return {
    key: requestKey(article, by?.member ?? ""),
    kind: "request",
    editor: by?.editor,
    article,
    headline: `${who} would like ${name}.${message ? ` ${words.quoted(message)}` : ""}`,
    advice: requestAdvice(question, lock, secondsUntil(until ?? 0)),
    ended: `${who}'s request for ${name} has ended.`,
    choices: [
      { label: "Give", verb: "give", style: "primary", run: isGuestFile(lock, board) ? giveFile : give },
      { label: "In 10 min", verb: "later", run: () => answer({ answer: "later", seconds: 600 }) },
      { label: "Decline", verb: "decline", run: () => answer({ answer: "decline" }) },
      { label: "Reply…", verb: "reply", style: "quiet", run: reply },
    ],
  };
}

/**
 * It takes the place of the request that led to it.
 * @param {Board} board
 * @returns {Card[]}
 */
const yieldCards = ({ yields, locks }) =>
  [...yields]
    .filter(
      ([article, { until }]) =>
        Date.now() < until + afterglow && locks.some((one) => one.article === article && one.holder.self),
    )
    .map(([article, { to, until }]) => ({
      key: requestKey(article, to.member),
      kind: "yield",
      editor: to.editor,
      choices: [],
      headline: `Save ${words.articleName(article)} now.`,
      advice: `It goes to ${words.holder(to)} in ${secondsUntil(until)} s.`,
      ended: `The time to save ${words.articleName(article)} is over.`,
    }));

/**
 * @param {NewsroomEvent} event
 * @param {string} key
 * @param {Choice[]} choices
 * @returns {Card}
 */
function eventCard(event, key, choices) {
  const { article, by, at } = event;
  return {
    key,
    article,
    choices,
    editor: by?.editor,
    kind: ["answered", "fileNote", "fileArrived", "promoted"].includes(event.event) ? "note" : "alarm",
    headline: eventText(event),
    advice: at && !isTakeover(event) ? words.capital(words.time(at)) : "",
  };
}

/**
 * A conflict has its row, and no card.
 * @param {Board} board
 * @param {Dispatch} dispatch
 * @returns {Card[]}
 */
function noticeCards(board, dispatch) {
  const hasRow = (/** @type {string} */ article) =>
    conflictsOf(board).some((one) => one.article === article) || board.documents?.includes(article);
  const isListed = (/** @type {NewsroomEvent} */ { conflict, article = "" }) =>
    conflict && (!board.folders || hasRow(article));
  const notices = board.notices
    .filter((notice) => !isListed(notice))
    .map((notice) => {
      const see = () => request("/v1/notices/seen", { notices: [notice.notice] });
      const undo = {
        label: "Take back",
        verb: "undo",
        run: () => send(notice.article ?? "", "take", { undo: true }).then(see),
      };
      const choices = [
        ...(Date.parse(notice.undoUntil) > Date.now() ? [undo] : []),
        { label: "OK", verb: "seen", run: see },
      ];
      return eventCard(notice, `notice\n${notice.notice}`, choices);
    });
  const alerts = [...new Map(board.alerts.map((alert) => [alert.article, alert])).values()]
    .filter((alert) => !isListed(alert) && !notices.some(({ article }) => article === alert.article))
    .map((alert) => {
      const key = `alert\n${alert.article}\n${alert.at}`;
      return eventCard(alert, key, [{ label: "OK", verb: "seen", run: () => dispatch("board/dismissed", key) }]);
    });
  return [...notices, ...alerts.filter(({ key }) => !board.dismissed.includes(key))];
}

/**
 * The last step of the first run.
 * @param {Board} board
 * @param {Dispatch} dispatch
 * @returns {Card}
 */
function tourCard({ locks, members, self }, dispatch) {
  const own = locks.find(({ holder }) => holder.self);
  const others = [...new Set(members.filter((one) => !one.self).map(({ editor }) => words.clean(editor)))];
  const done = { label: "Got it", verb: "seen", run: () => dispatch("board/toured", false) };
  const card = { key: "tour", kind: "note", editor: self.editor, choices: [done] };
  if (others.length === 0) {
    return {
      ...card,
      headline: "Your newsroom is ready.",
      advice: "Invite a colleague, and you see each other's work here.",
      choices: [{ label: "Add a colleague", verb: "invite", style: "primary", run: openInvite }, done],
    };
  }
  if (!own)
    return { ...card, headline: "Try it: open any article.", advice: "It becomes yours when you begin to work on it." };
  return {
    ...card,
    headline: `${words.articleName(own.article)} is yours.`,
    advice: `${others.length > 3 ? "Your colleagues" : words.list(others)} can see that. Close it when you have finished.`,
  };
}

export class Strip {
  #views = new Map();
  /** @type {(Card & {endedAt?: number})[]} */
  #cards = [];
  #dispatch;
  /** How many cards want the editor's attention. */
  count = 0;

  /** @param {Dispatch} dispatch */
  constructor(dispatch) {
    this.#dispatch = dispatch;
  }

  /** Whether it changes as time passes. */
  get isTicking() {
    return this.#cards.some(({ kind }) => ["request", "yield", "ended"].includes(kind));
  }

  /** @param {Board} board */
  render(board) {
    const notices = noticeCards(board, this.#dispatch);
    const seeAll = () => Promise.all(notices.map(({ choices }) => choices.at(-1)?.run()));
    /** @type {Card[]} */
    const cards = [
      ...board.questions.map((question) => requestCard(question, board)),
      ...yieldCards(board),
      ...notices,
    ];
    this.count = new Set(cards.map(({ key }) => key)).size;
    if (notices.length > 2) {
      const choices = [{ label: "Mark all as seen", verb: "seeAll", run: seeAll }];
      cards.push({ key: "all", kind: "note", headline: `${notices.length} notices`, choices });
    }
    if (board.daemon.version !== version) {
      const choices = [{ label: "Reload", verb: "reload", run: () => location.reload() }];
      cards.push({ key: "upgrade", kind: "note", headline: "Byline has been updated.", choices });
    }
    if (board.isTouring) cards.push(tourCard(board, this.#dispatch));
    if (isSeat) cards.push(...guestCards(board, this.#dispatch));
    this.#arrange(new Map(cards.map((card) => [card.key, card])));
    const hadFocus = element("strip").contains(document.activeElement);
    reconcile(element("strip"), this.#views, this.#cards, (/** @type {Card} */ { key }) => key, cardView);
    // The focus must not land on another request's button.
    if (hadFocus && !element("strip").contains(document.activeElement))
      element("articles").focus({ preventScroll: true });
  }

  /**
   * Keeps each card in its place. One that has ended stays while the editor may be aiming at something below it.
   * @param {Map<string, Card>} current
   */
  #arrange(current) {
    const isAiming = isAimingAt("#work");
    const old = this.#cards.map(
      (card) =>
        current.get(card.key) ?? {
          ...card,
          kind: "ended",
          headline: card.ended ?? card.headline,
          advice: "",
          choices: [],
          endedAt: card.endedAt ?? Date.now(),
        },
    );
    const known = new Set(old.map(({ key }) => key));
    this.#cards = [
      ...old.filter((card) => !("endedAt" in card) || isAiming || Date.now() - card.endedAt < afterglow),
      ...[...current.values()].filter(({ key }) => !known.has(key)),
    ];
  }
}

function cardView() {
  const [face, buttons] = [make("span"), make("div", { class: "buttons" })];
  const [headline, advice] = [paragraph("", "headline"), paragraph("", "advice")];
  const item = make("li", { class: "card" }, face, make("div", {}, headline, advice), buttons);
  /** @type {Card} */
  let shown;
  return {
    element: item,
    /** @param {Card} card */
    update(card) {
      if (item.isConnected && card.kind !== shown.kind)
        item.style.height = card.choices.length ? "" : `${item.getBoundingClientRect().height}px`;
      if (card.editor !== shown?.editor) face.replaceChildren(card.editor ? avatar(card.editor) : "");
      setText(headline, card.headline);
      setText(advice, card.advice ?? "");
      item.dataset.kind = card.kind;
      const verbs = (/** @type {Card | undefined} */ one) => one?.choices.map(({ verb }) => verb).join();
      if (verbs(card) !== verbs(shown)) {
        buttons.replaceChildren(
          ...card.choices.map(({ label, verb, style }, index) =>
            button(label, () => attempt(shown.choices[index].run), {
              class: style,
              "data-verb": verb,
              "aria-label": card.article && `${label}: ${words.articleName(card.article)}`,
            }),
          ),
        );
      }
      shown = card;
    },
  };
}
