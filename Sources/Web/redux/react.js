// Hooks for React 18 and later. integrator/README.md is the manual, and react.d.ts has the types.

// @ts-expect-error React is the app's, and so are its types.
import { useEffect, useMemo, useSyncExternalStore } from "react";

/** @import { ArticleSnapshot, BylineClient, DraftEntry, OpenArticle, OpenOptions } from "./byline-redux.js" */

/** @type {ArticleSnapshot} */
const unopened = {
  state: "waiting", text: undefined, generation: 0, generations: {}, error: null, mayType: false, isUnsaved: false,
  needsReview: false, isSaving: false, message: "", buttons: [], draft: null, viewers: [],
};

// A server renders these, and so must the browser while it hydrates the page, whatever Byline knows by then.
const unknownStatus = { code: "unknown", holder: null, label: "", detail: "", offers: [] };
const connecting = { code: "connecting", label: "" };
/** @type {DraftEntry[]} */
const noDrafts = [];

/**
 * Opens the article while React is subscribed, because a render must have no effect.
 * @param {BylineClient} byline
 * @param {string | number | null | undefined} id
 * @param {OpenOptions<any, any>} first the options of the first render
 */
function articleSource(byline, id, first) {
  /** @type {OpenArticle | undefined} */
  let article;
  const source = {
    options: first,
    getSnapshot: () => article?.getSnapshot() ?? unopened,
    /** @param {() => void} listener */
    subscribe(listener) {
      if (id === null || id === undefined || id === "") return () => {};
      const { read, isNew, drafts, user } = source.options;
      article = byline.open(id, /** @type {OpenOptions<any, any>} */ ({
        read, isNew, drafts, user,
        get title() { return source.options.title; },
        get autosave() { return source.options.autosave; },
        get warnOnLeave() { return source.options.warnOnLeave; },
        get mergeInside() { return source.options.mergeInside; },
        get merge() { return source.options.merge?.bind?.(source.options); },
        get load() { return source.options.load?.bind?.(source.options); },
        get save() { return source.options.save?.bind?.(source.options); },
      }));
      article.subscribe(listener);
      return article.close;
    },
    /** @type {Pick<OpenArticle, "setText" | "save" | "revert" | "press">} */
    methods: {
      setText: (text) => article?.setText(text),
      save: async (details) =>
        article?.save(details) ?? { isDone: false, outcome: "notOpen", text: "no article is open yet" },
      revert: () => article?.revert(),
      press: async (verb) => article?.press(verb),
    },
  };
  return source;
}

/** @type {(byline: BylineClient, id: string | number | null | undefined, options: OpenOptions<any, any>) => object} */
export function useArticle(byline, id, options = /** @type {any} */ ({})) {
  // A new source has no article yet, so a render never shows the last one's text.
  const source = useMemo(() => articleSource(byline, id, options),
    [byline, id, options.read, options.isNew, options.drafts, options.user]);
  useEffect(() => { source.options = options; });
  return { ...useSyncExternalStore(source.subscribe, source.getSnapshot, () => unopened), ...source.methods };
}

/** @type {(byline: BylineClient, user: string | number | null | undefined) => DraftEntry[]} */
export function useDrafts(byline, user) {
  const isKnown = user !== null && user !== undefined && user !== "";
  const list = useMemo(() => (isKnown ? byline.drafts(user) : { getSnapshot: () => noDrafts, subscribe: () => () => {} }),
    [byline, user]);
  return useSyncExternalStore(list.subscribe, list.getSnapshot, () => noDrafts);
}

/** @type {(byline: BylineClient, id: string | number) => object} */
export const useStatus = (byline, id) =>
  useSyncExternalStore(byline.subscribe, () => byline.selectors.statusOf(byline.getState(), id), () => unknownStatus);

/** @type {(byline: BylineClient) => object | null} */
export const useOutage = (byline) =>
  useSyncExternalStore(byline.subscribe, () => byline.selectors.outageOf(byline.getState()), () => connecting);
