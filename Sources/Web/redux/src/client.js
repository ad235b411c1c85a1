// Puts the parts together for one store.

import { Connector } from "./connection/connector.js";
import { HTTPClient } from "./connection/http.js";
import { Link } from "./connection/link.js";
import { defineElements } from "./forms/elements.js";
import { BaseMemory, recordsOfBrowser } from "./locks/base-memory.js";
import { Editor } from "./locks/editor.js";
import { LockingActions } from "./locks/locking.js";
import { Visit } from "./locks/visit.js";
import { DraftStore } from "./open/draft-store.js";
import { whileHolding } from "./open/holding.js";
import { Openings } from "./open/openings.js";
import { Emitter } from "./sharing/emitter.js";
import { WindowReplay } from "./sharing/window-replay.js";
import { actionOfEvent, events, requests } from "./store/actions.js";
import { reducer } from "./store/reducer.js";
import { articleID, createSelectors } from "./store/selectors.js";
import { StoreBridge, combine, createPlainStore } from "./store/store.js";
import { followLanguage } from "./support/language.js";

/** @import { Byline, BylineClient, Options } from "../byline-redux.js" */

/**
 * The parts of the browser that tests replace.
 * @typedef {{locks?: LockManager | null, Channel?: typeof BroadcastChannel, page?: Document}} Platform
 */

/** @type {(options?: Options & Platform) => BylineClient} */
export const createByline = (options = {}) => createClient(options);

/**
 * @param {Options & Platform} options
 * @param {Promise<void>} [ready] the elements claim nothing before
 * @returns {BylineClient}
 */
export function createClient({
  url = "", token = "", key = "byline", timeout = 10_000, optimistic = false, locking: lockingOptions, onYield,
  lateToken, serverChecksBase = false,
  // Members may emit any action, but not in the name of Redux.
  accept = (action) => !action.type.startsWith("@@"),
  fetch = globalThis.fetch.bind(globalThis), Channel = globalThis.BroadcastChannel, page = globalThis.document,
  // Node 24 also has Web Locks, but its clients are not the tabs of one browser.
  locks = globalThis.window?.navigator?.locks,
}, ready) {
  const http = new HTTPClient(url, lateToken ?? token, fetch, timeout);
  const store = new StoreBridge(key);
  const visit = new Visit(page?.defaultView);
  const memory = new BaseMemory(visit, recordsOfBrowser(page?.defaultView, fetch));
  const link = new Link({
    event({ action, actions = [], ...event }) {
      if (action) return emitter.receive(action);
      store.deliver(actionOfEvent(event));
      editor.hear(event);
      if (actions.length > 0) emitter.receiveSnapshot(actions);
    },
    status(status) {
      memory.noteStatus(status);
      store.update(events.connectionChanged({ ...status, since: Date.now() }, emitter.progress));
    },
    sessions() {
      editor.reconcile();
      emitter.flush();
      replay.resume();
    },
  });
  const connector = new Connector({ http, link, url, locks, Channel, page });
  const editor = new Editor({ http, link, connector, store, memory, visit, onYield, serverChecksBase });
  const locking = lockingOptions && new LockingActions(lockingOptions, editor, store, http.clock);
  const emitter = new Emitter({
    // A page without the option `locking` broadcasts starts for which it has no lock.
    http, link, store, optimistic, accept: (action) => !locking?.isStartOrStop(action) && accept(action),
  });
  const replay = new WindowReplay({ http, link, deliver: (actions) => emitter.receiveAgain(actions) });
  store.watch(() => locking?.update());
  store.onRestore = () => locking?.replay();
  const drafts = new DraftStore(store, { window: page?.defaultView, tab: visit.records, locks, browser: fetch });
  const openings = new Openings({ editor, store, http }, drafts);
  let root = { [key]: store.state };
  const middleware = createMiddleware({ store, editor, emitter, replay, locking });

  return {
    reducer, middleware, selectors: createSelectors((state) => state[key]),
    getState: () => (root = root[key] === store.state ? root : { [key]: store.state }),
    subscribe: (watcher) => store.watch(() => watcher()),
    open: (article, options) => openings.open(article, options),
    drafts: (user) => openings.drafts(user),
    whileHolding: (article, action, options) => whileHolding({ editor, store, http, openings }, article, action, options),
    listen: (listener) => store.listen(listener),
    whileCached: (entry, matches, apply) => followWhileCached(store, entry, matches, apply),
    save: (article, callback) => editor.save(article, callback),
    permit: (article) => editor.permit(article),
    saved: editor.saved.bind(editor),
    defineElements: () => defineElements({ editor, store, http, ready }),
    setUnsaved: (article, isUnsaved = true) => editor.setUnsaved(article, isUnsaved),
    request: (method, path, body) => http.request(method, path, body),
    now: () => http.clock.now(),
    createStore: (reducers = {}) => createPlainStore(combine({ ...reducers, [key]: reducer }), middleware),
    start() {
      if (!store.api) throw new Error("byline.middleware is in no store yet; create the store first");
      store.isReplaceable = false;
      if (store.slice) store.restore();
      connector.start((document, signal) => {
        editor.watch(document, signal);
        openings.watch(document, signal);
        if (document.documentElement) followLanguage(document.documentElement, { http, store }, signal);
      });
      openings.setRunning(true);
      editor.reconcile();
    },
    stop() {
      connector.stop();
      openings.setRunning(false);
      store.isReplaceable = true;
      // Callers keep waiting if a start follows at once.
      queueMicrotask(() => {
        if (connector.isStarted) return;
        editor.expire();
        emitter.expire();
        replay.expire();
      });
    },
    restart() {
      if (store.slice) store.restore();
      locking?.replay();
      connector.restart();
    },
  };
}

/**
 * @param {{store: StoreBridge, editor: Editor, emitter: Emitter, replay: WindowReplay,
 *   locking?: LockingActions}} parts
 * @returns {Byline["middleware"]}
 */
function createMiddleware({ store, editor, emitter, replay, locking }) {
  return (api) => {
    store.attach(api);
    // A preloaded state may show locks of the past. Redux allows no dispatch before the store is complete.
    queueMicrotask(() => store.slice && store.restore());
    return (next) => (action) => {
      const byline = action?.meta?.byline;
      if (locking?.isStartOrStop(action) && !byline?.by) return locking.request(action);
      if (requests.start.match(action)) {
        const { article, title, desk, revision, latest, confirmed, take, takeAnyway, undo, owner } = action.payload;
        return editor.start(article, { title, desk, revision, latest, confirmed, take, takeAnyway, undo, owner });
      }
      if (requests.stop.match(action)) return editor.stop(action.payload.article, action.payload);
      if (requests.line.match(action)) {
        return editor.line.perform(action.payload.verb, articleID(action.payload.article), action.payload);
      }
      if (requests.replay.match(action)) return replay.request();
      if (byline?.emit) return emitter.emit(action);
      if (String(action?.type).startsWith("byline/")) return next(action);
      const before = store.slice;
      const result = next(action);
      if (store.slice !== before) store.restore();
      return result;
    };
  };
}

/**
 * For RTK Query's `onCacheEntryAdded`: applies each matching action, from before the data was requested
 * until the entry is removed.
 * @param {StoreBridge} store
 * @param {{cacheDataLoaded: Promise<unknown>, cacheEntryRemoved: Promise<unknown>}} entry
 * @param {(action: any) => boolean} matches
 * @param {(action: any) => void} apply
 */
async function followWhileCached(store, { cacheDataLoaded, cacheEntryRemoved }, matches, apply) {
  /** @type {unknown[] | null} */
  let early = [];
  const end = store.listen((action) => {
    if (!matches(action)) return;
    if (early) early.push(action);
    else apply(action);
  });
  // It rejects if the entry is removed before there is any data.
  const isLoaded = await cacheDataLoaded.then(() => true, () => false);
  if (isLoaded) early.forEach((action) => apply(action));
  early = null;
  await cacheEntryRemoved;
  end();
}
