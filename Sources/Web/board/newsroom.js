// The newsroom as the page shows it: the state of byline-redux.js, in the order in which people read.

/** What `look` gives before the daemon has said anything. */
const nothing = { daemon: null, self: null, locks: [], members: [], notices: [], questions: [] };

/** What a set of the store has under an id: an article may be called "constructor". */
export const find = ({ entities }, id) => (Object.hasOwn(entities, id) ? entities[id] : undefined);

/**
 * Whether the user's own machine is offline. It then cannot tell whether a silent colleague is offline too.
 * @type {(daemon: {cutOff?: boolean, connectivity?: string}) => boolean}
 */
export const isOffline = ({ cutOff, connectivity }) => Boolean(cutOff) || connectivity === "cutOff";

const valuesOf = ({ ids, entities }) => ids.map((id) => entities[id]);

/** Whether `a` comes before `b`, by what `key` gives of each. */
const by = (key) => (a, b) => (key(a) < key(b) ? -1 : key(a) > key(b) ? 1 : 0);

/** Puts states of the store in order. */
export class Newsroom {
  /** The last lock of each article with its line: the same object while neither changes. */
  #locks = new Map();

  /** Gives the locks with `line`, the members with `editing`, the notices and the questions. */
  look({ daemon, self, locks, pending, line, members, notices, questions }) {
    if (!daemon) return nothing;
    const held = valuesOf(locks).map((lock) => this.#withLine(lock, find(line, lock.article)));
    for (const article of this.#locks.keys()) {
      if (!find(locks, article)) this.#locks.delete(article);
    }
    const work = new Map();
    for (const { article, holder } of held) {
      if (!work.has(holder.member)) work.set(holder.member, []);
      work.get(holder.member).push(article);
    }
    const waiting = valuesOf(pending).map((lock) => ({ ...lock, line: [] }));
    return {
      daemon, self,
      // The reader's own come first.
      locks: [...held, ...waiting].sort(
        by((lock) => `${lock.holder.self ? 0 : 1}${lock.article}`)),
      // The machines of one editor stand together.
      members: valuesOf(members)
        .map((one) => ({ ...one, editing: (work.get(one.member) ?? []).sort() }))
        .sort(by((one) => `${one.self ? 0 : 1}${one.editor}\n${one.device}`)),
      notices: valuesOf(notices),
      questions: valuesOf(questions),
    };
  }

  #withLine(lock, line) {
    const known = this.#locks.get(lock.article);
    if (known?.lock === lock && known.line === line) return known.whole;
    const whole = { ...lock, line: line?.waiters ?? [] };
    this.#locks.set(lock.article, { lock, line, whole });
    return whole;
  }
}
