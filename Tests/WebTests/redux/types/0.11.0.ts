// Code that compiles against the types of 0.11.0, and so must go on compiling.

import { createByline, events, matchers, startEditingArticle, stopEditingArticle } from "byline-redux";
import type { Answer, Byline, Emission, EmittedAction, NewsroomEvent, StandardAction } from "byline-redux";

declare module "byline-redux" {
  interface Action { source?: string }
  interface StandardAction<Payload> { trace?: string }
}
const start = startEditingArticle("budget");
export const augmented: (string | undefined)[] = [start.source, start.trace];
export const action: StandardAction<{ article: string }> = start;
export const isLoss: (action: unknown) => action is StandardAction<NewsroomEvent> = events.articleLost.match;

interface Flagged extends StandardAction<string> { meta: { byline: Emission } }
export const emitted = (flagged: Flagged): EmittedAction<string> => flagged;

const answer: Answer = { isDone: true, outcome: "saved", warning: null };
const { reducer, middleware, selectors, listen, whileCached, createStore, request }: Byline = createByline();
export const mock: Byline = {
  reducer, middleware, selectors, listen, whileCached, createStore, request,
  save: async () => answer, now: () => 0, setUnsaved() {}, start() {}, stop() {}, restart() {},
};

export async function open(article: string): Promise<StandardAction> { return startEditingArticle(article); }
export const close: () => Promise<StandardAction<{ article: string }>> = async () => stopEditingArticle("budget");
export const later: Promise<StandardAction> = Promise.resolve("budget").then((id) => startEditingArticle(id));

const byline = createByline();
byline.save = async () => answer;
export const save: typeof byline.save = async (article) => ({ isDone: article.length > 0, outcome: "saved" });
export const partlyMocked: ReturnType<typeof createByline> = { ...byline, save: async () => answer };

const { isEmitted, isOwn, isFromWindow, isAbout } = matchers;
export const mockMatchers: typeof matchers = { isEmitted, isOwn, isFromWindow, isAbout };
