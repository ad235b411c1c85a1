// Code that compiles against the types of 0.15.0, and so must go on compiling.

import { events, startEditingArticle, stopEditingArticle } from "byline-redux";
import type { EditingDetails, EventCreator, Member, RequestCreator, Waiter } from "byline-redux";

// These forms also compile against 0.13.0.
declare const story: { id: string; revision: number; title: string | null };
declare const post: { id: string; revision: string; title: { rendered: string }; desk: number; latest: Date };
export const stops = [stopEditingArticle(story.id, story), stopEditingArticle(post.id, post)];
export const close = async (): Promise<string> => (await stopEditingArticle(story.id, story)).text;
export const narrow: RequestCreator<{ revision?: string | number; owner?: string }> = stopEditingArticle;

// These forms also compile against 0.14.0.
export const title: string | undefined = stopEditingArticle("budget", { title: "Budget" }).payload.title;
export const toggle = (open: boolean) => (open ? startEditingArticle : stopEditingArticle)("budget", { title });
export const swapped: [typeof startEditingArticle, typeof stopEditingArticle] = [stopEditingArticle, startEditingArticle];
export const creator: RequestCreator<EditingDetails> = stopEditingArticle;
export const words = (details: Parameters<typeof stopEditingArticle>[1]) => details?.title?.split(" ").map((word) => word);
export const mock: typeof stopEditingArticle = (article, details) => startEditingArticle(details?.title ?? article, details);
// @ts-expect-error An owner is a string.
stopEditingArticle("budget", { owner: 7 });
// @ts-expect-error A start reads the title.
startEditingArticle(post.id, post);

export const overlapped: EventCreator = events.overlapped;
export const isOverlap = (action: unknown): boolean => events.overlapped.match(action);
export const olderMock = (mock: Omit<typeof events, "overlapped">): typeof events => mock;
export const person = (one: Member): string => one.person ?? one.member;
export const message = (waiter: Waiter): string | undefined => waiter.message;
