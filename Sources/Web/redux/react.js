// Hooks for React 18 and later. integrator/README.md is the manual, and react.d.ts has the types.

// @ts-expect-error React is the app's, and so are its types.
import { useEffect, useMemo, useSyncExternalStore } from "react";

/** @import { ArticleSnapshot, BylineClient, OpenArticle, OpenOptions } from "./byline-redux.js" */

/** @type {ArticleSnapshot} */
const unopened = {
  state: "waiting", text: undefined, generation: 0, mayType: false, isUnsaved: false, isSaving: false, message: "",
  buttons: [], draft: null, viewers: [],
};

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
      const { read, title, drafts, user } = source.options;
      article = byline.open(id, {
        read, title, drafts, user,
        get load() { return source.options.load?.bind?.(source.options); },
        get save() { return source.options.save?.bind?.(source.options); },
      });
      article.subscribe(listener);
      return article.close;
    },
    /** @type {Pick<OpenArticle, "setText" | "save" | "revert" | "press">} */
    methods: {
      setText: (text) => article?.setText(text),
      save: async () => article?.save() ?? { isDone: false, outcome: "notOpen", text: "no article is open yet" },
      revert: () => article?.revert(),
      press: async (verb) => article?.press(verb),
    },
  };
  return source;
}

/** @type {(byline: BylineClient, id: string | number | null | undefined, options: OpenOptions<any, any>) => object} */
export function useArticle(byline, id, options = /** @type {any} */ ({})) {
  // A new source has no article yet, so a render never shows the last one's text.
  const source = useMemo(() => articleSource(byline, id, options), [byline, id, options.read, options.drafts, options.user]);
  useEffect(() => { source.options = options; });
  return { ...useSyncExternalStore(source.subscribe, source.getSnapshot, source.getSnapshot), ...source.methods };
}

/** @type {<Value>(byline: BylineClient, select: (state: unknown) => Value) => Value} */
function useSelected(byline, select) {
  const read = () => select(byline.getState());
  return useSyncExternalStore(byline.subscribe, read, read);
}

/** @type {(byline: BylineClient, id: string | number) => object} */
export const useStatus = (byline, id) => useSelected(byline, (state) => byline.selectors.statusOf(state, id));

/** @type {(byline: BylineClient) => object | null} */
export const useOutage = (byline) => useSelected(byline, byline.selectors.outageOf);
