// What is news to the reader: each thing that happens, once; and after a break, what changed meanwhile.

import { now } from "./clock.js";
import { t } from "./language.js";
import { find, isOffline } from "./newsroom.js";
import * as words from "./words.js";

/** What was noticed longer ago, the page shows as a notice, and not as news. */
const fresh = 10_000;

/** These tell of the stream, or of what the page shows anyway. */
const untold = new Set(["seen", "refreshed", "overflow"]);

/** These are told as they come, whatever else was missed; so is what the reader does. */
const personal = new Set(["asked", "answered", "given", "lost", "yield", "blocked", "moved", "promoted", "removed",
  "rekeyed", "left", "renamed", "missed"]);

export class News {
  /** The newsroom after the last event. */
  #last = null;
  /** The newsroom before a break of the stream, until it is told what changed since. */
  #before = null;

  /** What an event brings, in words; `newsroom` is what it led to. */
  of(event, newsroom) {
    const last = this.#last;
    this.#last = newsroom;
    if (event.event === "snapshot") return last ? this.#resume(last, newsroom) : [];
    if (event.event === "caughtUp") return this.#tellMissed(newsroom);
    const isMissed = this.#before && !personal.has(event.event) && !event.lock?.holder.self;
    const isOld = event.at && now() - Date.parse(event.at) > fresh;
    const isDoubtful = event.event === "memberGone" && isOffline(newsroom.daemon);
    if (untold.has(event.event) || isMissed || isOld || isDoubtful || this.#isKnown(event, last)) return [];
    return [event];
  }

  /** Whether a new stream only repeats this event. Ask before `of`. */
  isRepeated(event) {
    return this.#last !== null && this.#isKnown(event, this.#last);
  }

  #resume(last, { daemon }) {
    this.#before ??= last;
    if (last.daemon.instance === daemon.instance) return [];
    return [{ text: t("Byline restarted. Any missed changes are listed next.") }];
  }

  #tellMissed(newsroom) {
    const before = this.#before;
    this.#before = null;
    return before ? [...lockChanges(before, newsroom), ...memberChanges(before, newsroom)] : [];
  }

  /** What is open is told again at the beginning of each stream. At any other time, a request is a new one. */
  #isKnown({ event, notice, article, by, message }, last) {
    const { notices, questions } = this.#before ?? last;
    if (notice) return Boolean(find(notices, notice));
    return event === "asked" && this.#before !== null && Object.values(questions.entities)
      .some((one) => one.article === article && one.by.member === by.member && one.message === message);
  }
}

// What the reader did is not among the changes, and what the reader lost has a notice of its own.

function* lockChanges({ locks: before }, { locks: after }) {
  for (const article of after.ids) {
    const [old, lock] = [find(before, article), find(after, article)];
    const isOld = old?.holder.member === lock.holder.member && old.state === lock.state;
    if (isOld || lock.holder.self || old?.holder.self) continue;
    yield { article, text: heldText(lock) };
  }
  for (const article of before.ids) {
    if (!find(after, article)) yield { article, text: t("{article} is free.", { article }) };
  }
}

function heldText({ article, holder, since, state }) {
  const values = { article, name: words.subject(holder), time: words.time(since) };
  if (state === "held") return t("{name} has held {article} since {time}.", values);
  return state === "orphaned"
    ? t("{article} is held by {name}, who is offline.", { article, name: words.holder(holder) })
    : t("{name} has held {article} since {time}, but that is not confirmed.", values);
}

function* memberChanges({ members: before }, { members: after, daemon }) {
  const isHere = (one) => (one?.state ?? "gone") !== "gone";
  for (const id of after.ids) {
    const one = after.entities[id];
    if (isHere(one) === isHere(before.entities[id])) continue;
    const name = words.subject(one);
    if (isHere(one)) yield { text: t("{name} is online.", { name }) };
    else if (!isOffline(daemon)) yield { text: t("{name} is offline.", { name }) };
  }
}
