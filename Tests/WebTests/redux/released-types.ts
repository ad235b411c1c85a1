// Code that compiles against the types of 0.11.0, and so must go on compiling.

import { createByline, events, startEditingArticle } from "byline-redux";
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
