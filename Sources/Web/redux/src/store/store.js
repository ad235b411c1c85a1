// The way into the app's store.

import { safely } from "../support/async.js";
import { events } from "./actions.js";
import { initialState, reducer } from "./reducer.js";

/** @typedef {{getState(): any, dispatch(action: any): any}} StoreAPI */

/** Keeps Byline's state outside the store too, so that it survives a reset or a rehydration. */
export class StoreBridge {
  state = initialState;
  /** @type {StoreAPI | null} */
  api = null;
  /** Whether another store may take this one's place, because the client was stopped. */
  isReplaceable = true;
  /** Called after the state was put back into the store. */
  onRestore = () => {};
  #key;
  /** @type {Set<(action: any) => void>} */
  #listeners = new Set();
  /** @type {Set<() => void>} */
  #watchers = new Set();
  #isRestoring = false;

  /** @param {string} key of Byline's slice in the root state */
  constructor(key) { this.#key = key; }

  /** @param {StoreAPI} api */
  attach(api) {
    if (!this.isReplaceable) {
      throw new Error("this Byline client is in another store already; call createByline for each store, or "
        + "byline.stop() before you replace the store");
    }
    [this.api, this.isReplaceable] = [api, false];
  }

  get slice() { return this.api?.getState()?.[this.#key]; }

  /**
   * Dispatches an action about this client.
   * @param {any} action
   * @param {boolean} [isNews] whether listeners get it too
   */
  update(action, isNews = false) {
    const before = this.state;
    this.state = reducer(before, action);
    const hasChanged = this.state !== before;
    safely(() => this.api?.dispatch(action));
    if (isNews) for (const listener of [...this.#listeners]) safely(() => listener(action));
    if (hasChanged) for (const watcher of [...this.#watchers]) safely(watcher);
  }

  /**
   * Dispatches an action from the newsroom.
   * @param {any} action
   */
  deliver(action) { this.update(action, true); }

  /** @param {(action: any) => void} listener */
  listen(listener) {
    this.#listeners.add(listener);
    return () => { this.#listeners.delete(listener); };
  }

  /** @param {() => void} watcher called after the state has changed */
  watch(watcher) {
    this.#watchers.add(watcher);
    return () => { this.#watchers.delete(watcher); };
  }

  /** Puts the state back if the store has another one. */
  restore() {
    const { slice, state } = this;
    const isIntact = slice && Object.entries(state)
      .every(([name, value]) => JSON.stringify(slice[name]) === JSON.stringify(value));
    if (isIntact || this.#isRestoring) return;
    this.#isRestoring = true;
    safely(() => this.api?.dispatch(events.stateRestored(state)));
    this.onRestore();
    this.#isRestoring = false;
  }
}

/**
 * One reducer for a state that has a slice for each of these.
 * @param {Record<string, (state: any, action: any) => any>} reducers
 * @returns {(state: any, action: any) => any}
 */
export const combine = (reducers) => (state, action) => Object.fromEntries(
  Object.entries(reducers).map(([name, reduce]) => [name, reduce(state?.[name], action)]));

/**
 * A minimal store for pages without Redux.
 * @param {(state: any, action: any) => any} reduce
 * @param {(api: StoreAPI) => (next: (action: any) => any) => (action: any) => any} middleware
 */
export function createPlainStore(reduce, middleware) {
  let state = reduce(undefined, { type: "byline/init" });
  /** @type {Set<() => void>} */
  const subscribers = new Set();
  const store = {
    getState: () => state,
    subscribe(/** @type {() => void} */ subscriber) {
      subscribers.add(subscriber);
      return () => { subscribers.delete(subscriber); };
    },
    /** @type {(action: any) => any} */
    dispatch: (action) => handle(action),
  };
  const handle = middleware(store)((action) => {
    state = reduce(state, action);
    for (const subscriber of [...subscribers]) subscriber();
    return action;
  });
  return store;
}
