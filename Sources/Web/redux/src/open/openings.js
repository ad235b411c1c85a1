// `byline.open` and `byline.drafts`. The calls for one article share one text, because the tab has one base for it.

import { idProblem } from "../locks/details.js";
import { events } from "../store/actions.js";
import { articleID } from "../store/selectors.js";
import { safely } from "../support/async.js";
import { isEqualJSON } from "../support/json.js";
import { DraftStore } from "./draft-store.js";
import { Opening } from "./opening.js";

/** @import { DraftEntry, DraftList, OpenArticle, OpenOptions } from "../../byline-redux.js" */
/** @import { ElementParts } from "../forms/lock-control.js" */

/** @typedef {{opening: Opening, drafts: DraftStore, begun: Promise<void>, closed?: Promise<void>}} SharedOpening */

/** @param {unknown} user */
function userName(user) {
  if (typeof user === "number" || typeof user === "string" && user !== "") return String(user);
  throw new TypeError("user must be the id of the CMS's login, as a string or a number, because drafts belong to it. "
    + "Wait until the login is known, or pass a constant if the app has no logins");
}

/** @type {(id: string, options?: {read?: boolean, isNew?: boolean}) => string} */
const sharingKey = (id, { read, isNew } = {}) => `${Boolean(read)} ${Boolean(isNew)} ${id}`;

export class Openings {
  /**
   * The newest opening of each article, by `sharingKey`.
   * @type {Map<string, SharedOpening>}
   */
  #shared = new Map();
  /** @type {Set<Opening>} */
  #all = new Set();
  #parts;
  #drafts;
  #passingDrafts;
  /** @type {Window | null} */
  #window = null;
  #isRunning = false;

  /**
   * @param {ElementParts} parts
   * @param {DraftStore} drafts
   */
  constructor(parts, drafts) {
    this.#parts = parts;
    this.#drafts = drafts;
    this.#passingDrafts = new DraftStore(parts.store);
  }

  /** @type {(page: Document, signal: AbortSignal) => void} */
  watch(page, signal) {
    const window = page.defaultView;
    const hide = () => this.#all.forEach(({ text, writer }) => {
      text.writeChanges();
      writer.flush();
    });
    // Another tab may have taken a record while this page was cached, or because there are no Web Locks.
    const show = () => this.#all.forEach(({ text }) => text.write());
    page.addEventListener("visibilitychange", () => (page.hidden ? hide() : show()), { signal });
    window?.addEventListener("pagehide", () => {
      hide();
      this.#drafts.handOver();
      this.setRunning(false);
    }, { signal });
    window?.addEventListener("pageshow", () => {
      this.#drafts.takeOver();
      this.setRunning(true);
    }, { signal });
    this.#window = window;
  }

  /**
   * Other tabs get the drafts of a client that is stopped, and of a page in the back/forward cache.
   * @param {boolean} isRunning
   */
  setRunning(isRunning) {
    this.#isRunning = isRunning;
    this.#reconcile();
  }

  /** Firefox does not cache a page that listens for `beforeunload`, so the listener is there only while it is needed. */
  #reconcile = () => {
    const openings = [...this.#all];
    for (const { text, isReader } of openings) text.setHeld(this.#isRunning && !isReader);
    const warns = this.#isRunning && openings.some(({ warnsOnLeave }) => warnsOnLeave);
    this.#window?.[warns ? "addEventListener" : "removeEventListener"]("beforeunload", this.#warn);
  };

  /** @param {Event} event */
  #warn = (event) => {
    if ([...this.#all].some(({ warnsOnLeave }) => warnsOnLeave)) event.preventDefault();
  };

  /**
   * The opening in which this tab edits an article.
   * @param {string} id
   */
  formOf(id) { return this.#shared.get(sharingKey(id))?.opening; }

  /** @type {(user: string | number) => DraftList} */
  drafts(user) {
    const owner = userName(user);
    const stores = [this.#drafts, this.#passingDrafts];
    /** @type {DraftEntry[]} */
    let entries = [];
    /** @type {Set<() => void>} */
    const listeners = new Set();
    const refresh = async () => {
      const drafts = (await Promise.all(stores.map((store) => store.list(owner)))).flat();
      const seen = new Set();
      const found = drafts.sort((one, other) => other.at - one.at)
        .filter((draft) => !seen.has(draft.owner) && seen.add(draft.owner))
        .map(({ id, title = null, at }) => ({ id, title, at }));
      if (isEqualJSON(found, entries)) return;
      entries = found;
      [...listeners].forEach(safely);
    };
    return {
      getSnapshot: () => entries,
      subscribe: (listener) => {
        const call = () => listener(entries);
        const onChange = () => void refresh();
        // The first snapshot names the member, to whom some records belong.
        const ends = [...stores.map((store) => store.watch(onChange)),
          this.#parts.store.listen((action) => events.synced.match(action) && onChange())];
        listeners.add(call);
        call();
        refresh();
        return () => {
          listeners.delete(call);
          ends.forEach((end) => end());
        };
      },
    };
  }

  /** @type {(name: string | number, options: OpenOptions<any, any>) => OpenArticle<any>} */
  open(name, options = /** @type {any} */ ({})) {
    const problem = idProblem(name);
    if (problem) throw new TypeError(problem);
    if (!options.read) userName(options.user);
    const key = sharingKey(articleID(name), options);
    const shared = this.#join(key, name, options);
    const { opening } = shared;
    /** @type {Set<() => void>} */
    const listeners = new Set();
    const notify = () => [...listeners].forEach(safely);
    opening.listeners.add(notify);
    return {
      getSnapshot: () => opening.snapshot,
      subscribe(listener) {
        const call = () => listener(opening.snapshot);
        listeners.add(call);
        call();
        return () => { listeners.delete(call); };
      },
      setText: (text) => opening.setText(text),
      // As an event handler, it gets an event.
      save: (details) => opening.writer.save("explicit", details?.intent),
      revert: () => opening.revert(),
      press: (verb) => opening.press(verb),
      close: () => {
        if (!opening.listeners.delete(notify)) return;
        opening.removeCaller(options);
        shared.closed = this.#close(key, shared);
      },
    };
  }

  /** @type {(key: string, name: string | number, options: OpenOptions<any, any>) => SharedOpening} */
  #join(key, name, options) {
    const last = this.#shared.get(key);
    const drafts = options.drafts === false ? this.#passingDrafts : this.#drafts;
    // The next new article may get the same id for its draft.
    const isFinished = last?.opening.isCreated && last.opening.callers.length === 0;
    if (last?.opening.user === String(options.user ?? "") && last.drafts === drafts && !isFinished) {
      last.opening.callers.unshift(options);
      return last;
    }
    if (last?.opening.callers.length) throw new Error(`${name} is open for another user, or with another option drafts; close it first`);
    const opening = new Opening(name, options, this.#parts, drafts);
    // The last login's save may still be running.
    const shared = { opening, drafts, begun: Promise.resolve(last?.closed).then(() => opening.begin()) };
    this.#shared.set(key, shared);
    this.#all.add(opening);
    opening.listeners.add(this.#reconcile);
    return shared;
  }

  /**
   * It waits for at least a microtask, because React's StrictMode opens the article again at once.
   * @type {(key: string, shared: SharedOpening) => Promise<void>}
   */
  async #close(key, { opening, begun }) {
    await begun;
    const { writer } = opening;
    while (writer.acting) await writer.acting;
    if (opening.callers.length === 0) writer.flush();
    while (writer.saving ?? writer.acting) await (writer.saving ?? writer.acting);
    if (opening.callers.length > 0 || !this.#all.delete(opening)) return;
    if (this.#shared.get(key)?.opening === opening) this.#shared.delete(key);
    opening.end();
    this.#reconcile();
  }
}
