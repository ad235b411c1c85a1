// Code that compiles against the types of 0.12.0, and so must go on compiling.

import { createByline, events, matchers, signIn, startEditingArticle, stopEditingArticle } from "byline-redux";
import type { Byline, BylineClient, ExplainedAnswer, LockElement, Permit, RequestAction } from "byline-redux";
import io, { connect } from "byline-redux/socket";
import type { Socket, SocketOptions } from "byline-redux/socket";
import { createTestNewsroom } from "byline-redux/testing";

declare function dispatch<Action extends { type: string; [more: string]: unknown }>(action: Action): Action;

const byline: ReturnType<typeof createByline> = createByline({ fetch: createTestNewsroom().join("Ada").fetch });
export const client: BylineClient = byline;
// @ts-expect-error There may be no permit.
byline.permit(7).token;

export async function edit(stop: ReturnType<typeof stopEditingArticle>): Promise<ExplainedAnswer> {
  let answer = await dispatch(startEditingArticle("budget", { revision: 1 }));
  answer.text.split("\n").map((line) => line.trim());
  answer = await byline.save(stop.payload.article, ({ token, signal }) => (signal.aborted ? undefined : token));
  const { text, warning } = await byline.save("budget", () => {});
  text.split(warning ?? "").map((line) => line.trim());
  // @ts-expect-error An answer is no number.
  const count: number = await dispatch(stopEditingArticle("budget"));
  return answer.isDone ? dispatch(stop) : dispatch(stopEditingArticle("budget"));
}
export const text: Promise<string> = dispatch(startEditingArticle("budget")).then((answer) => answer.text);
export const isLocal = (action: unknown): boolean => !matchers.isByline(action);
export const lossText = (action: unknown) => events.articleLost.match(action) && action.payload.text;
export const load: LockElement["load"] = async (article, signal) => (signal.aborted ? undefined : article);

declare const base: Byline, request: RequestAction<{ article: string }>;
const answer: Awaited<ReturnType<typeof startEditingArticle>> = { isDone: true, outcome: "held", text: "" };
export const reused = (given: ExplainedAnswer): typeof answer => given;
export const saved = (result: Awaited<ReturnType<BylineClient["save"]>>): ExplainedAnswer => result;
const permit: Permit = { token: 1, claim: "1-a", revision: null };
export const mockStart: typeof startEditingArticle = (article) => (article ? request : startEditingArticle(article));
export const mock: typeof byline = { ...base, save: async () => answer, permit: () => permit, defineElements() {} };

const rules: SocketOptions = {
  ...await signIn(), start: "started", stop: "stopped", list: "listed", refused: "refused", ignore: ["typing"],
  article: (data) => data.article, share: ({ article }) => ({ article }), reply: (type, payload) => ({ type, payload }),
};
export const names: string[] = [rules.start, rules.stop, ...rules.ignore ?? []];
export const configured: BylineClient = io.configure(rules);
export const socket: Socket = connect("https://cms.example", {}).on("noted", (note) => note).emit("noted", 1).off();
export const mockSocket: Socket = {
  connected: true, disconnected: false, emit: () => socket, on: () => socket, once: () => socket, off: () => socket,
  connect: () => socket, disconnect: () => socket,
};
export const mockResult: ReturnType<typeof io> = mockSocket;
export const mockConnect: typeof io.connect = () => mockSocket;
let current = io();
current = mockSocket;
