// Code that compiles against the types of 0.14.0, and so must go on compiling.

import { createByline, setUpByline, startEditingArticle, stopEditingArticle } from "byline-redux";
import type { BylineClient, ExplainedAnswer, Permit } from "byline-redux";

// These forms also compile against 0.12.0.
const creators = { start: startEditingArticle, stop: stopEditingArticle };
export const toggle = (open: boolean): string => (open ? startEditingArticle : stopEditingArticle)("budget").payload.article;
export const toggleAs = (open: boolean, owner: string) => (open ? startEditingArticle : stopEditingArticle)("budget", { owner });
export const lookUp = async (verb: "start" | "stop"): Promise<string> => (await creators[verb]("budget", { revision: 1 })).text;
export const both = [startEditingArticle, stopEditingArticle].map((create) => create("budget").type);
export const mockStop: typeof stopEditingArticle = (article, details?: { owner?: string }) => stopEditingArticle(article, details);

const byline = await setUpByline({ gateway: "https://office.example:7958", serverChecksBase: true, reducers: { count: () => 0 } });
export const client: BylineClient = byline;
export const answer: ExplainedAnswer = byline.saved(7, 42);
// @ts-expect-error A save has a revision.
byline.saved("budget");
byline.store.dispatch(startEditingArticle("budget"));

const permit: Permit | null = createByline({ serverChecksBase: true }).permit("budget");
export const position: [string | undefined, number | undefined] = [permit?.form, permit?.sequence];
