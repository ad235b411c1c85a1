// Types of react.js, which needs React 18 or later. On a server, each hook returns a constant that shows nothing.

import type {
  ArticleSnapshot, ArticleStatus, BylineClient, DraftEntry, OpenArticle, OpenOptions, Outage,
} from "./byline-redux.js";

/**
 * Has the article open while the component is mounted: see `BylineClient.open`. A new `id`, `read`, `isNew`, `drafts` or
 * `user` opens it again. The other options may be new in each render.
 *
 * Without an id, it opens nothing. So pass `user ? id : null` while the login is not known yet.
 */
export function useArticle<Text, ID extends string | number = string>(
  byline: BylineClient, id: ID | null | undefined, options: OpenOptions<Text, ID, string | number | null | undefined>,
): ArticleSnapshot<Text> & Pick<OpenArticle<Text>, "setText" | "save" | "revert" | "press">;
/** The articles that have a draft, as in `BylineClient.drafts`. Without a user, it is empty. */
export function useDrafts(byline: BylineClient, user: string | number | null | undefined): DraftEntry[];
/** Who has an article. The component renders again only when this article's status changes. */
export function useStatus(byline: BylineClient, id: string | number): ArticleStatus;
/** Why the page may not know of a colleague's lock; null while the locks are current. */
export function useOutage(byline: BylineClient): Outage | null;
