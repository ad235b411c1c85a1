// The newsroom's state, folded from the daemon's events.

import { isEqualJSON } from "../support/json.js";
import { events, signals } from "./actions.js";

/** @import { Entities, Holder, Lock, Member, NewsroomEvent, NewsroomState, Waiter } from "../../byline-redux.js" */

/** @type {Entities<any>} */
export const noEntities = { ids: [], entities: {} };

/** @type {NewsroomState} */
export const initialState = {
  connection: { status: "connecting", since: null, cause: null, code: null }, daemon: null,
  self: null, members: noEntities, locks: noEntities, pending: noEntities, line: noEntities,
  notices: noEntities, questions: noEntities, editing: noEntities, awaited: [], language: "",
};

/** @type {<Item>(items: Item[], key: (item: Item) => string) => Entities<Item>} */
const toEntities = (items, key) => ({
  ids: items.map(key), entities: Object.fromEntries(items.map((item) => [key(item), item])),
});

/**
 * Reads own properties only, because an article may be called "constructor".
 * @type {<Item>(items: Entities<Item>, id: string) => Item | undefined}
 */
export const findEntity = ({ entities }, id) => (Object.hasOwn(entities, id) ? entities[id] : undefined);

/** @type {<Item>(items: Entities<Item>, id: string, item: Item) => Entities<Item>} */
const putEntity = ({ ids, entities }, id, item) => ({
  ids: Object.hasOwn(entities, id) ? ids : [...ids, id], entities: { ...entities, [id]: item },
});

/** @type {<Item>(items: Entities<Item>, id: string) => Entities<Item>} */
function removeEntity(items, id) {
  if (!findEntity(items, id)) return items;
  const entities = { ...items.entities };
  delete entities[id];
  return { ids: items.ids.filter((other) => other !== id), entities };
}

/**
 * The id of a pending claim or of a question.
 * @type {(article: string, by: {member: string}) => string}
 */
export const memberKey = (article, by) => `${article}\n${by.member}`;

/** @type {<Item extends object>(item: Item, field: string) => Item} */
function omit(item, field) {
  const copy = { ...item };
  Reflect.deleteProperty(copy, field);
  return copy;
}

// Each fact is stored once: the waiters in `line`, and who edits and has saved what in `locks`.
const withoutLine = (/** @type {Lock} */ lock) => omit(lock, "line");
const withoutEditing = (/** @type {Member} */ member) => omit(omit(member, "editing"), "changes");

/** @type {(lines: NewsroomState["line"], article: string, waiters: Waiter[]) => NewsroomState["line"]} */
function withWaiters(lines, article, waiters) {
  if (waiters.length === 0) return removeEntity(lines, article);
  const isSame = isEqualJSON(findEntity(lines, article)?.waiters, waiters);
  return isSame ? lines : putEntity(lines, article, { article, waiters });
}

/** These events carry the article's lock, or none if the article is free. */
const lockEvents = new Set(["claimed", "released", "taken", "offered", "given", "orphaned",
  "restored", "unverified", "verified", "withdrawn", "lost", "asked", "line"]);

/**
 * @param {NewsroomState | undefined} state
 * @param {{type: string, payload?: any, meta?: any}} action
 * @returns {NewsroomState}
 */
export function reducer(state = initialState, { type, payload, meta }) {
  if (!type.startsWith("byline/") || payload === undefined) return state;
  switch (type) {
    case events.connectionChanged.type: return { ...state, connection: payload };
    case events.stateRestored.type: return { ...state, ...payload };
    case events.synced.type: return applySnapshot(state, payload);
    case signals.languageChanged.type: return { ...state, language: payload };
    case signals.placeChanged.type: {
      const others = state.awaited.filter((article) => article !== payload.article);
      return { ...state, awaited: payload.isAwaited ? [...others, payload.article] : others };
    }
    case events.editingChanged.type: {
      const editing = payload.status === "closed"
        ? removeEntity(state.editing, payload.article) : putEntity(state.editing, payload.article, payload);
      return { ...state, editing };
    }
    default: return payload.event === undefined ? state : applyEvent(state, payload, meta?.at ?? 0);
  }
}

/** @type {(state: NewsroomState, event: NewsroomEvent) => NewsroomState} */
function applySnapshot(state, event) {
  /** @type {Member[]} */
  const members = (event.presence ?? []).map(withoutEditing);
  /** @type {(Lock & {line: any[]})[]} */
  const locks = event.locks ?? [];
  const decided = locks.filter((lock) => lock.state !== "pending");
  const pending = locks.filter((lock) => lock.state === "pending");
  const lines = decided.filter((lock) => lock.line.length > 0)
    .map(({ article, line }) => ({ article, waiters: line }));
  return {
    ...state,
    daemon: event.daemon ?? state.daemon,
    self: members.find((member) => member.self) ?? null,
    members: toEntities(members, (member) => member.member),
    locks: toEntities(decided.map(withoutLine), (lock) => lock.article),
    pending: toEntities(pending.map(withoutLine), (lock) => memberKey(lock.article, lock.holder)),
    line: toEntities(lines, (line) => line.article),
    // The daemon sends the open ones after the snapshot.
    notices: noEntities, questions: noEntities,
  };
}

/** @type {(state: NewsroomState, event: NewsroomEvent, now: number) => NewsroomState} */
function applyEvent(state, event, now) {
  const next = { ...state };
  if (event.daemon) next.daemon = event.daemon;
  for (const member of event.presence ?? []) {
    next.members = putEntity(next.members, member.member, withoutEditing(member));
    if (member.self) next.self = next.members.entities[member.member];
  }
  if (["removed", "rekeyed", "left"].includes(event.event)) {
    next.members = removeEntity(next.members, event.member.member);
  }
  for (const lock of event.locks ?? []) {
    const name = lock.state === "pending" ? "pending" : "locks";
    const key = name === "pending" ? memberKey(lock.article, lock.holder) : lock.article;
    if (!findEntity(next[name], key)) continue;
    next[name] = putEntity(next[name], key, withoutLine(lock));
    if (name === "locks" && lock.line) next.line = withWaiters(next.line, key, lock.line);
  }
  if (event.notice) next.notices = putEntity(next.notices, event.notice, event);
  if (event.notices) next.notices = event.notices.reduce(removeEntity, next.notices);
  if (event.article !== undefined) applyArticleEvent(next, event.article, event, now);
  return next;
}

/**
 * Changes `next` in place.
 * @type {(next: NewsroomState, article: string, event: NewsroomEvent, now: number) => void}
 */
function applyArticleEvent(next, article, event, now) {
  const { lock, by } = event;
  if (event.event === "pending" && lock) {
    next.pending = putEntity(next.pending, memberKey(article, lock.holder), withoutLine(lock));
  }
  if (event.event === "withdrawn" && by) next.pending = removeEntity(next.pending, memberKey(article, by));
  if (event.event === "lost") next.pending = withoutLostClaim(next, article, event);
  if (!lockEvents.has(event.event)) return;
  if (lock?.holder.self && event.event !== "lost") next.notices = withoutUndo(next.notices, article);
  next.locks = lock ? putEntity(next.locks, article, withoutLine(lock)) : removeEntity(next.locks, article);
  if (lock) next.pending = removeEntity(next.pending, memberKey(article, lock.holder));
  const waiters = event.line ?? lock?.line;
  if (waiters) next.line = withWaiters(next.line, article, waiters);
  if (event.event === "asked" && by) {
    const until = event.seconds === undefined ? null : now + event.seconds * 1000;
    next.questions = putEntity(next.questions, memberKey(article, by), { ...event, until });
  }
  next.questions = openQuestions(next, article);
}

/**
 * The daemon reports no withdrawal of this editor's pending claim if it has lost. The notice has the id of the lost
 * claim, which begins with its Lamport stamp. A new stream repeats the notices of earlier claims too.
 * @type {(state: NewsroomState, article: string, loss: NewsroomEvent) => NewsroomState["pending"]}
 */
function withoutLostClaim({ self, pending }, article, { notice }) {
  const key = self ? memberKey(article, self) : "";
  const isLost = parseInt(findEntity(pending, key)?.claim ?? "") <= parseInt(notice ?? "");
  return isLost ? removeEntity(pending, key) : pending;
}

/**
 * She cannot take back an article that she has held again.
 * @type {(notices: NewsroomState["notices"], article: string) => NewsroomState["notices"]}
 */
const withoutUndo = (notices, article) => notices.ids
  .filter((id) => notices.entities[id].article === article && notices.entities[id].undoUntil)
  .reduce((all, id) => putEntity(all, id, omit(notices.entities[id], "undoUntil")), notices);

/**
 * A question stays open while its asker waits and this editor holds the article.
 * @type {(state: NewsroomState, article: string) => NewsroomState["questions"]}
 */
function openQuestions({ questions, locks, line }, article) {
  const waiters = findEntity(line, article)?.waiters ?? [];
  const isOpen = (/** @type {Holder | null | undefined} */ by) => findEntity(locks, article)?.holder.self
    && waiters.some((waiter) => waiter.asks && waiter.who.member === by?.member);
  return questions.ids.filter((id) => {
    const question = questions.entities[id];
    return question.article === article && !isOpen(question.by);
  }).reduce(removeEntity, questions);
}
