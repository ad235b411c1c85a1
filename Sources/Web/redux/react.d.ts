// Types of react.js.

import type { ArticleSnapshot, ArticleStatus, BylineClient, OpenArticle, OpenOptions, Outage } from "./byline-redux.js";

/**
 * Has the article open while the component is mounted: see `BylineClient.open`. Without an id, it opens nothing.
 * A new `id`, `read`, `drafts` or `user` opens it again. `load` and `save` may be new in each render.
 */
export function useArticle<Text, ID extends string | number = string>(
  byline: BylineClient, id: ID | null | undefined, options: OpenOptions<Text, ID>,
): ArticleSnapshot<Text> & Pick<OpenArticle<Text>, "setText" | "save" | "revert" | "press">;
/** `statusOf`. The component renders again only when this article's status changes. */
export function useStatus(byline: BylineClient, id: string | number): ArticleStatus;
/** `outageOf`. */
export function useOutage(byline: BylineClient): Outage | null;
