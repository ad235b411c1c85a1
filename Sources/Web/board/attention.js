// The cards for requests and notices, above the list of articles.

import { labels, send } from "./acts.js";
import { request } from "./api.js";
import { avatar } from "./avatar.js";
import { Banner } from "./banner.js";
import { now } from "./clock.js";
import { isSeat, version } from "./connection.js";
import { Sheet, button, element, field, paragraph } from "./controls.js";
import { make, reconcile, setText } from "./dom.js";
import { editorsOf } from "./editors.js";
import { offerCards } from "./folders.js";
import { changesField, isGuestFile, withChanges } from "./guest-files.js";
import { guestCards } from "./guest.js";
import { openInvite } from "./invite.js";
import { t, tn } from "./language.js";
import { eventText, isRecovery, isTakeover, requestAdvice } from "./messages.js";
import { moveCards } from "./moves.js";
import { isAimingAt, settle } from "./pointer.js";
import { hasRowForConflict } from "./rows.js";
import { alertKey, conflictsOf, endsOnClosing, hasWarning } from "./state.js";
import { openVersions } from "./texts.js";
import { attempt } from "./toast.js";
import * as words from "./words.js";

/** @import { Holder, NewsroomEvent } from "../redux/byline-redux.js" */
/** @import { Board, Dispatch } from "./state.js" */
/** @typedef {{label: string, verb: string, style?: string, run: () => unknown}} Choice */
/**
 * @typedef {{key: string, kind: string, headline: string, advice?: string, who?: Holder | null, article?: string,
 *   choices: Choice[], ended?: (board: Board) => string, asker?: string, until?: number | null}} Card `ended` gives
 *   what its place says once it has gone
 */
/** @typedef {Card & {rank: number, endedAt?: number}} PlacedCard */

/** The notices and alerts that warn of nothing. */
const noteEvents = ["answered", "given", "missed", "fileNote", "fileArrived", "promoted"];

/** Milliseconds for which a card keeps its place after it has ended, for a finger that is on its way. */
const afterglow = 2500;

/**
 * The page counts a deadline from the arrival of its event, so a wrong clock does not shift it.
 * @type {(until: number) => number}
 */
const secondsUntil = (until) => Math.max(0, Math.ceil((until - Date.now()) / 1000));

/** @type {(article: string, member: string) => string} */
const requestKey = (article, member) => `request\n${article}\n${member}`;

/**
 * Says what the user has promised, if a request has ended before its time while its asker stays in line.
 * @type {(question: Board["questions"][number], board: Board) => string | undefined}
 */
function promiseText({ article, by, until }, { locks }) {
  const line = locks.find((lock) => lock.article === article && lock.holder.self)?.line;
  const waiter = line?.find(({ who }) => who.member === by?.member);
  if (!waiter || Date.now() >= (until ?? Infinity)) return undefined;
  const values = { name: words.holder(by) };
  const minutes = Math.round((Date.parse(waiter.expectedAt ?? "") - now()) / 60_000);
  return minutes > 0
    ? tn("You told {name} that you need {count} more minute.", "You told {name} that you need {count} more minutes.",
        minutes, values)
    : t("You told {name} that you need more time.", values);
}

/**
 * @param {Board["questions"][number]} question
 * @param {Board} board
 * @returns {Card}
 */
export function requestCard(question, board) {
  const { article = "", by, message, until } = question;
  const names = { name: words.holder(by), article: words.articleName(article) };
  const asSubject = { ...names, name: words.subject(by) };
  const lock = board.locks.find((one) => one.article === article);
  const answer = (/** @type {object} */ body) => send(article, "answer", { to: by?.member, ...body });
  const give = (values = {}) => withChanges(lock, values, () => answer({ answer: "give" }));
  const giveFile = () =>
    new Sheet(t("Give {article} to {name}", names)).fill([changesField()], [{ label: t("Give"), run: give }]);
  const reply = () =>
    new Sheet(t("Answer {name}", names)).fill(
      [field(t("Message"), "message")],
      [
        { label: t("In 10 min"), run: (values) => answer({ answer: "later", seconds: 600, ...values }) },
        { label: t("Decline"), run: (values) => answer({ answer: "decline", ...values }) },
      ],
    );
  return {
    key: requestKey(article, by?.member ?? ""),
    kind: "request",
    who: by,
    article,
    asker: words.holder(by),
    until,
    headline: message
      ? t("{name} would like {article}. “{message}”", { ...asSubject, message })
      : t("{name} would like {article}.", asSubject),
    advice: requestAdvice(question, lock, secondsUntil(until ?? 0)),
    ended: (present) => promiseText(question, present) ?? t("{name}'s request for {article} has ended.", asSubject),
    choices: [
      { label: t("Give"), verb: "give", style: "primary", run: isGuestFile(lock, board) ? giveFile : give },
      { label: t("In 10 min"), verb: "later", run: () => answer({ answer: "later", seconds: 600 }) },
      { label: t("Decline"), verb: "decline", run: () => answer({ answer: "decline" }) },
      { label: t("Reply…"), verb: "reply", style: "quiet", run: reply },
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
      who: to,
      choices: [],
      headline: t("Save {article} now.", { article: words.articleName(article) }),
      advice: t("It goes to {name} in {duration}.", {
        name: words.holder(to),
        duration: words.countdown(secondsUntil(until)),
      }),
      ended: () => t("The time to save {article} is over.", { article: words.articleName(article) }),
    }));

/**
 * @param {NewsroomEvent} event
 * @param {string} key
 * @param {Choice[]} choices
 * @returns {Card}
 */
function eventCard(event, key, choices) {
  const { article, by, at } = event;
  const isNote = noteEvents.includes(event.event) && !isRecovery(event);
  return {
    key,
    article,
    choices,
    who: by,
    kind: isNote ? "note" : "alarm",
    headline: eventText(event),
    advice: at && !isTakeover(event) ? words.capital(words.timeLabel(at)) : "",
  };
}

/**
 * A conflict has its row, and no card. A promise to hand an article over ends with its author's lock.
 * @param {Board} board
 * @param {Dispatch} dispatch
 * @returns {Card[]}
 */
export function noticeCards(board, dispatch) {
  const isListed = (/** @type {NewsroomEvent} */ { conflict, article = "" }) =>
    conflict && (!board.folders || hasRowForConflict(board, article));
  const isOutdated = (/** @type {NewsroomEvent} */ { answer, article, by }) =>
    answer === "later" && !board.locks.some((lock) => lock.article === article && lock.holder.member === by?.member);
  const notices = board.notices
    .filter((notice) => !isListed(notice) && !isOutdated(notice))
    .map((notice) => {
      const see = () => seeNotice(notice, board, dispatch);
      const undo = {
        label: t("Take back"),
        verb: "undo",
        run: () => send(notice.article ?? "", "take", { undo: true }).then(see),
      };
      const mayUndo = Date.parse(notice.undoUntil) > now() && !hasWarning(board, "excluded");
      const choices = [...(mayUndo ? [undo] : []), { label: t("OK"), verb: "seen", run: see }];
      return eventCard(notice, `notice\n${notice.notice}`, choices);
    });
  if (isSeat) return [...notices, ...board.alerts.map((alert) => guestAlertCard(alert, dispatch))];
  const alerts = board.alerts.filter((alert) => !isCovered(alert, board));
  return [...notices, ...alerts.map((alert) => alertCard(alert, dispatch))];
}

/**
 * The daemon repeats a hand-over that has a note as an alert, which would get its own card once the notice has ended.
 * @type {(notice: NewsroomEvent, board: Board, dispatch: Dispatch) => Promise<unknown>}
 */
function seeNotice({ notice, article, editorText }, board, dispatch) {
  const alerts = board.alerts
    .filter((one) => one.event === "fileNote" && one.article === article && one.editorText === editorText)
    .map(({ alert }) => alert);
  if (isSeat || alerts.length === 0) return request("/v1/notices/seen", { notices: [notice] });
  dispatch("board/alertsSeen", alerts);
  return request("/v1/notices/seen", { notices: [notice], alerts });
}

/**
 * Whether a conflict's row or a notice says the same as an alert. Only its own conflict covers an alert that a text
 * may be lost.
 * @param {NewsroomEvent} alert
 * @param {Board} board
 */
function isCovered({ event, article, conflict, keptVersion }, board) {
  if (keptVersion || event === "fileUnreported") return false;
  const notices = board.notices.filter((notice) => notice.article === article);
  if (!conflict) return event !== "fileChanged" && notices.some((notice) => !notice.conflict);
  return notices.some((notice) => notice.conflict) || conflictsOf(board).some((one) => one.article === article);
}

/**
 * @param {NewsroomEvent} alert
 * @param {Dispatch} dispatch
 * @returns {Card}
 */
function alertCard(alert, dispatch) {
  const { article = "" } = alert;
  const key = `alert\n${alert.alert}`;
  const see = async () => {
    await request("/v1/notices/seen", { notices: [], alerts: [alert.alert] });
    dispatch("board/foldersOutdated");
  };
  const seen = { label: t("OK"), verb: "seen", run: see };
  const showVersions = () => openVersions({ article, name: words.shortName(article) });
  const versions = alert.keptVersion ? [{ label: labels.versions, verb: "versions", run: showVersions }] : [];
  if (alert.event !== "fileUnreported") return eventCard(alert, key, [...versions, seen]);
  const claim = { label: t("Claim"), verb: "claim", style: "primary", run: () => send(article, "claim") };
  return { ...eventCard(alert, key, [claim, { ...seen, label: t("I am only reading") }]), kind: "warning" };
}

/**
 * Her seat keeps the alert until she has seen it on one of her devices.
 * @param {NewsroomEvent} alert
 * @param {Dispatch} dispatch
 */
function guestAlertCard(alert, dispatch) {
  const see = async () => {
    await request("/v1/seat/alerts/seen", { article: alert.article });
    dispatch("board/foldersOutdated");
  };
  return eventCard(alert, `${alertKey(alert)}\n${alert.text}`, [{ label: t("OK"), verb: "seen", run: see }]);
}

/**
 * The last step of the first run.
 * @param {Board} board
 * @param {Dispatch} dispatch
 * @returns {Card}
 */
export function tourCard({ locks, members, self }, dispatch) {
  const own = locks.find((lock) => lock.holder.self && endsOnClosing(lock));
  const others = editorsOf(members).filter(({ isSelf }) => !isSelf).map(({ label }) => label);
  const done = { label: t("Got it"), verb: "seen", run: () => dispatch("board/toured", false) };
  const card = { key: "tour", kind: "note", who: self, choices: [done] };
  if (others.length === 0) {
    return {
      ...card,
      headline: t("Your newsroom is ready."),
      advice: t("Invite a colleague, and you see each other's work here."),
      choices: [{ label: t("Add a colleague"), verb: "invite", style: "primary", run: openInvite }, done],
    };
  }
  if (!own)
    return {
      ...card,
      headline: t("Try it: open any article."),
      advice: t(
        "Depending on your program, it becomes yours when you open it or when you first change it. If the " +
          "article is not shown as yours, press Claim.",
      ),
    };
  return {
    ...card,
    headline: t("{article} is yours.", { article: words.articleName(own.article) }),
    advice:
      others.length > 3
        ? t("Your colleagues can see that. Close it when you have finished.")
        : tn(
            "{names} can see that. Close it when you have finished.",
            "{names} can see that. Close it when you have finished.",
            others.length,
            { names: words.list(others) },
          ),
  };
}

export class Strip {
  #views = new Map();
  #banner = new Banner();
  /** @type {PlacedCard[]} */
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
    const requests = [...board.questions.map((question) => requestCard(question, board)), ...yieldCards(board)];
    this.count = new Set([...requests, ...notices].map(({ key }) => key)).size;
    /** @type {Card[]} */
    const advice = [];
    if (notices.length > 2) {
      const choices = [{ label: t("Mark all as seen"), verb: "seeAll", run: seeAll }];
      advice.push({
        key: "all",
        kind: "note",
        headline: tn("{count} notice", "{count} notices", notices.length),
        choices,
      });
    }
    if (board.daemon.version !== version) {
      const choices = [{ label: t("Reload"), verb: "reload", run: () => location.reload() }];
      advice.push({ key: "upgrade", kind: "note", headline: t("Byline has been updated."), choices });
    }
    // The tour promises that an opened article becomes hers.
    if (board.isTouring && board.folders?.some(({ state }) => state === "watched"))
      advice.push(tourCard(board, this.#dispatch));
    advice.push(...(isSeat ? guestCards : moveCards)(board, this.#dispatch));
    const ofKind = (/** @type {string} */ kind) => notices.filter((card) => card.kind === kind);
    const problems = [...offerCards(board, this.#dispatch), ...ofKind("warning")];
    const groups = [requests, ofKind("alarm"), problems, ofKind("note"), advice];
    const before = this.#cards;
    const current = new Map(groups.flatMap((cards, rank) => cards.map((card) => [card.key, { ...card, rank }])));
    this.#arrange(current, board);
    reconcile(element("strip"), this.#views, this.#cards, (/** @type {Card} */ { key }) => key, cardView);
    // A finger may be on its way to the card whose place a more urgent one has taken.
    for (const [index, { key, rank }] of this.#cards.entries()) {
      if (rank < before[index]?.rank) settle(this.#views.get(key).element);
    }
    this.#banner.render(this.#cards.map((card) => ({ card, item: this.#views.get(card.key).element })));
  }

  /**
   * Orders the cards by rank, and then by age. While the editor may be aiming at something, each keeps its place,
   * even if it has ended.
   * @param {Map<string, PlacedCard>} current
   * @param {Board} board
   */
  #arrange(current, board) {
    const isAiming = isAimingAt("#work");
    const old = this.#cards.map(
      (card) =>
        current.get(card.key) ?? {
          ...card,
          kind: "ended",
          headline: card.ended?.(board) ?? card.headline,
          ended: undefined,
          advice: "",
          choices: [],
          endedAt: card.endedAt ?? performance.now(),
        },
    );
    const known = new Set(old.map(({ key }) => key));
    this.#cards = [
      ...old.filter(({ endedAt }) => endedAt === undefined || isAiming || performance.now() - endedAt < afterglow),
      ...[...current.values()].filter(({ key }) => !known.has(key)),
    ];
    if (!isAiming) this.#cards.sort((a, b) => a.rank - b.rank);
  }
}

/**
 * Tells a button from the same button of another card.
 * @param {string} action
 * @param {Card} card
 */
function spokenLabel(action, { article, asker }) {
  if (!article) return undefined;
  const values = { action, article: words.articleName(article), name: asker };
  return asker ? t("{action}: {article}, requested by {name}", values) : t("{action}: {article}", values);
}

/** @param {Card} first */
function cardView({ key }) {
  const [face, buttons] = [make("span"), make("div", { class: "buttons" })];
  const [headline, advice] = [paragraph("", "headline"), paragraph("", "advice")];
  const text = make("div", {}, headline, advice);
  const item = make("li", { class: "card", "data-key": key, tabindex: -1 }, face, text, buttons);
  /** @type {Card} */
  let shown;
  return {
    element: item,
    /** @param {Card} card */
    update(card) {
      if (item.isConnected && card.kind !== shown.kind)
        item.style.height = card.choices.length ? "" : `${item.getBoundingClientRect().height}px`;
      const picture = card.who ? avatar(card.who) : new Text();
      if (!picture.isEqualNode(face.firstChild)) face.replaceChildren(picture);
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
              "aria-label": spokenLabel(label, card),
            }),
          ),
        );
      }
      shown = card;
    },
  };
}
