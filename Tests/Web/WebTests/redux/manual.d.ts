// What the manual's examples take for granted. The Redux types have the shapes of Redux 5 and RTK 2.

import type * as module from "byline-redux";
import type * as hooks from "byline-redux/react";

type Action = { type: string };
interface UnknownAction extends Action { [more: string]: unknown }
type Dispatch = <Dispatched extends UnknownAction>(action: Dispatched) => Dispatched;
type Reducer<State = any> = (state: State | undefined, action: UnknownAction) => State;
type Middleware = (api: { dispatch: Dispatch; getState(): any }) =>
  (next: (action: unknown) => unknown) => (action: unknown) => unknown;
interface Store { dispatch: Dispatch; getState(): any; subscribe(listener: () => void): () => void }
type Article = { id: string; text: string; revision: number };

declare global {
  const { useArticle }: typeof hooks;
  const { converge, createByline, emitAction, events, setUpByline, signIn }: typeof module;

  function createStore(reducer: Reducer, enhancer?: unknown): Store;
  function combineReducers(reducers: Record<string, Reducer>): Reducer;
  function applyMiddleware(...middlewares: Middleware[]): unknown;
  function configureStore(options: {
    reducer: Record<string, Reducer>;
    middleware(defaults: (checks?: Partial<Record<"immutableCheck" | "serializableCheck", { ignoredPaths: string[] }>>) =>
      { prepend(...middlewares: Middleware[]): unknown }): unknown;
  }): Store;
  function createStateSyncMiddleware(options: { predicate(action: UnknownAction): boolean }): Middleware;
  const thunk: Middleware;
  const listener: {
    middleware: Middleware;
    startListening<Matched>(options: { matcher(action: unknown): action is Matched; effect(action: Matched): void }): void;
  };
  const build: {
    query(options: {
      query(id: string): string;
      onCacheEntryAdded(id: string, entry: {
        cacheDataLoaded: Promise<unknown>;
        cacheEntryRemoved: Promise<void>;
        updateCachedData(recipe: (draft: Article) => unknown): void;
      }): Promise<void>;
    }): unknown;
  };

  namespace JSX {
    interface IntrinsicAttributes { key?: unknown }
    interface IntrinsicElements { [tag: string]: object }
  }

  const byline: module.BylineClient, store: Store, url: string, token: string;
  const rootReducer: Reducer, flags: Reducer;
  const { load, save }: Cms, user: string, login: { id: number };
  const editor: { text: string }, textarea: HTMLTextAreaElement;
  const cms: Reducer & Cms;
  interface Cms {
    load(id: string): Promise<Article>;
    save(id: string, text: string, permit: module.SavePermit): Promise<number>;
    create(article: { text: string }): Promise<Article>;
    store(id: string, text: string, permit: { token: number; claim: string }): Promise<Article>;
  }
  function warn(text: string): void;
}
