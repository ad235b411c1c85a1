// The ways in which apps use the module's types. It is only compiled. Never add an `any` to make it pass.

import {
  Refused, causeOf, converge, convergeOptimistically, createByline, emitAction, events, initialState, matchers, redeem,
  reducer, replayWindow, setUpByline, signIn, startEditingArticle, stopEditingArticle,
  askForArticle, declineRequest, giveArticle, stopWaiting, waitForArticle,
} from "byline-redux";
import type {
  Action, Answer, Byline, BylineClient, BylineElements, Credentials, EditingDetails, Emission, EmittedAction,
  EventCreator, ExplainedAnswer, Holder, HolderAttributes, LockAttributes, LockElement, Member, NewsroomEvent,
  NewsroomState, Options, PayloadAction, Permit, RequestCreator, SetUpClient, StandardAction, StopCreator, Waiter,
  ArticleStatus, Offer, Outage, ArticleSnapshot, DraftEntry, HeldAction, OpenArticle, OpenOptions,
} from "byline-redux";
import { useArticle, useDrafts, useOutage, useStatus } from "byline-redux/react";
import socketDefault, { Socket, connect, io } from "byline-redux/socket";
import type { Listener, SocketOptions } from "byline-redux/socket";
import { createTestNewsroom } from "byline-redux/testing";
import type { TestMember } from "byline-redux/testing";

/** `is<string>()(value)` compiles only if the value is a string, and not `any`. */
declare function is<Expected>():
  <Actual extends Expected>(value: Actual, ...ifAny: unknown extends Actual ? [never] : []) => void;
/** The names of the members that are optional or `any`. */
type Untyped<Type> = { [Key in keyof Type]-?: undefined extends Type[Key] ? Key : never }[keyof Type];
declare function dispatch<Dispatched extends { type: string; [more: string]: unknown }>(action: Dispatched): Dispatched;
declare const action: unknown, actions: unknown[], event: NewsroomEvent, member: Member, waiter: Waiter;

// @ts-expect-error It refuses `any`.
is<string>()(JSON.parse(""));

declare const untyped:
  Untyped<typeof events> | Untyped<typeof matchers> | Untyped<SetUpClient> | Untyped<Socket> | Untyped<TestMember>;
// A socket has no id while it is not connected.
is<"id">()(untyped);

// MARK: Events and matchers

export const textOf = (name: keyof typeof events) => events[name].match(action) && is<string>()(action.payload.text);
is<EventCreator[]>()(Object.values(events));
is<NewsroomEvent>()(actions.filter(events.overlapped.match)[0].payload);
is<PayloadAction<NewsroomEvent>>()(events.articleLocked({ event: "locked", text: "" }));
export const isLoss: (action: unknown) => action is StandardAction<NewsroomEvent> = events.articleLost.match;
is<number | undefined>()(event.alert);
is<boolean | undefined>()(event.keptVersion);
is<boolean | undefined>()(event.lock?.reserved);
is<boolean | undefined>()(event.lock?.lasting);
is<boolean | undefined>()(event.lock?.untilOpened);
is<string | null | undefined>()(event.at);
is<string | null | undefined>()(actions.filter(events.questionMissed.match)[0].payload.message);
export const unknownField: string = event.addedLater;

is<Holder>()(actions.filter(matchers.isEmitted)[0].meta.byline.by);
is<string>()(actions.filter(matchers.isAbout("budget"))[0].payload.text);
is<boolean>()(matchers.isByline(action));

interface Flagged extends StandardAction<string> { meta: { byline: Emission } }
export const emitted = (flagged: Flagged): EmittedAction<string> => flagged;

// MARK: State

is<NewsroomState>()(actions.reduce(reducer, initialState));
is<string[]>()(initialState.locks.ids);
is<string | undefined>()(member.person);
is<string | undefined>()(waiter.message);

const types = (state = "", { type }: Action): string => state + type;
for (const wrap of [converge, convergeOptimistically]) {
  const slice = wrap(types)({ present: "", base: "", log: [] }, { type: "init" });
  is<string>()(slice.present);
  is<EmittedAction[]>()(slice.log);
}
export const replay = async () => is<string>()((await dispatch(replayWindow())).text);
export const replayLater = async () => dispatch(replayWindow());
export const onClick: (event: { type: string }) => unknown = replayWindow;

// MARK: Creators

declare module "byline-redux" {
  interface Action { source?: string }
  interface StandardAction<Payload> { trace?: string }
}
const start = startEditingArticle("budget", { title: "Budget", revision: 7 } satisfies EditingDetails);
is<(string | undefined)[]>()([start.source, start.trace, start.payload.title]);
is<string>()(emitAction((article: string) => ({ type: "flagged", payload: article }))("budget").payload);

is<ExplainedAnswer>()(await dispatch(start));
is<Promise<string>>()(dispatch(start).then((answer) => answer.text));
// @ts-expect-error An answer is no number.
export const count: number = await dispatch(stopEditingArticle("budget"));

export async function open(article: string): Promise<StandardAction> { return startEditingArticle(article); }
export const close: () => Promise<StandardAction<{ article: string }>> = async () => stopEditingArticle("budget");
export const later: Promise<StandardAction> = Promise.resolve("budget").then((id) => startEditingArticle(id));

const creators = { start: startEditingArticle, stop: stopEditingArticle };
export const lookUp = async (verb: "start" | "stop") => (await creators[verb]("budget", { revision: 1 })).text;
export const toggle = (isOpen: boolean) => (isOpen ? startEditingArticle : stopEditingArticle)("a", { owner: "form" });
is<RequestCreator<EditingDetails>[]>()([startEditingArticle, stopEditingArticle]);
is<StopCreator>()(stopEditingArticle);

declare const post: { id: string; revision: string; title: { rendered: string }; desk: number; latest: Date };
is<string>()((await stopEditingArticle(post.id, post)).text);
// @ts-expect-error A start reads the title.
startEditingArticle(post.id, post);
// @ts-expect-error An owner is a string.
stopEditingArticle("budget", { owner: 7 });

// MARK: Clients

const client = createByline({ fetch: createTestNewsroom().join("Ada").fetch, serverChecksBase: true });
is<ExplainedAnswer>()(await client.save("budget", ({ token, signal }) => (signal.aborted ? undefined : token)));
export const save: (article: string, write: () => number) => Promise<Answer> = client.save;
is<Permit | null>()(client.permit(7));
is<[string | undefined, number | undefined]>()([client.permit(7)?.form, client.permit(7)?.sequence]);
// @ts-expect-error There may be no permit.
client.permit(7).token;
is<ExplainedAnswer>()(client.saved(7, 42));
// @ts-expect-error A save has a revision.
client.saved("budget");
const status = client.selectors.statusOf({}, 41);
is<ArticleStatus>()(status);
is<Offer[]>()(status.offers);
is<Holder | null>()(status.holder);
is<Outage | null>()(client.selectors.outageOf({}));
void (status.code === "reserved");
// @ts-expect-error There is no such code.
void (status.code === "locked");
for (const create of [askForArticle, waitForArticle, stopWaiting, giveArticle, declineRequest]) {
  dispatch(create("budget")).then(({ text }) => is<string>()(text));
}
dispatch(askForArticle("budget", { message: "Two minutes" }));
export const select = (name: keyof Byline["selectors"]) => is<unknown>()(client.selectors[name]({}, "budget"));
export const mock: BylineClient = { ...client, save: async () => ({ isDone: true, outcome: "saved", text: "" }) };

const page = await setUpByline({ gateway: "https://office.example:7958", reducers: { count: () => 0 } });
page.store.dispatch(start);
export const factories: [(options: Options) => Byline, () => Promise<BylineClient>] = [createByline, setUpByline];

is<Credentials>()(await signIn());
is<Promise<BylineClient>>()(signIn().then(createByline));
is<string>()(await redeem("http://127.0.0.1:7948", "code"));
is<string>()(actions.map(causeOf)[0]);
export const codeOf = (error: unknown) => error instanceof Refused && is<string>()(error.code);

// MARK: Elements

export const load: LockElement["load"] = async (article, signal) => (signal.aborted ? undefined : article);
export const holder: HolderAttributes = { article: 7, class: "badge" };
export const lock: LockAttributes = { ...holder, headline: "Budget", revision: "r1", fields: true, inline: true };
export const fromMarkup: BylineElements["byline-lock"] = { article: "budget", inline: "", fields: "" };
// @ts-expect-error A framework would write `inline="false"`, which still counts as set.
export const floating: LockAttributes = { inline: false };
// @ts-expect-error An article's id is no Boolean.
export const wrong: HolderAttributes = { article: true };

// MARK: open, and byline-redux/react

declare const opener: BylineClient;
const storyOptions: OpenOptions<{ title: string }, number> = {
  load: async (id, signal) => ({ text: { title: `${id + 1} ${signal.aborted}` }, revision: 1 }),
  save: async (id, text, { revision, isYield, isAutosave, intent }) =>
    (isAutosave ? `${id} ${revision} ${isYield} ${intent}` : { revision: 2, text }),
  merge: (base, mine, theirs, path) => (path === "title" ? `${base} ${mine} ${theirs}` : undefined),
  user: 7, drafts: false, autosave: 2000, warnOnLeave: false,
};
// @ts-expect-error Only a reader may leave the user out.
opener.open(7, { load: storyOptions.load });
// @ts-expect-error So it is with the hook.
useArticle(opener, 7, { load: storyOptions.load });
declare const login: { id: number } | undefined;
useArticle(opener, login ? 7 : null, { load: storyOptions.load, user: login?.id });
is<DraftEntry[]>()(useDrafts(opener, login?.id));
opener.drafts(7).subscribe((drafts) => is<DraftEntry[]>()(drafts));
const story = opener.open(7, storyOptions);
is<OpenArticle<{ title: string }>>()(story);
story.subscribe((snapshot) => is<ArticleSnapshot<{ title: string }>>()(snapshot));
// @ts-expect-error The text has the type that `load` gives.
story.setText("Budget");
story.setText((old) => ({ title: `${old.title}!` }));
is<ExplainedAnswer>()(await story.save({ intent: "publish" }));
addEventListener("message", story.save);
is<string[] | undefined>()(story.getSnapshot().draft?.conflicts);
is<boolean>()(story.getSnapshot().needsReview);
is<number | undefined>()(story.getSnapshot().generations.title);
// @ts-expect-error The text has no such field.
void story.getSnapshot().generations.body;
opener.open(0, { ...storyOptions, load: async () => ({ text: { title: "" }, revision: 0 }), isNew: true, mergeInside: ["title"] });
is<string | undefined>()(useArticle(opener, null, storyOptions).draft?.text.title);
is<string | undefined>()(useArticle(opener, "budget", { load: async (id) => ({ text: id, revision: "a" }), read: true }).text);
is<true | undefined>()(useStatus(opener, 7).mayConfirm);
is<Outage | null>()(useOutage(opener));
const publish: HeldAction = async ({ token }) => token + 1;
is<ExplainedAnswer>()(await opener.whileHolding(7, publish, { discard: true }));
emitAction((name: string) => ({ type: "greeted", payload: { name } }), ({ payload }) => payload.name)("Ada");

// MARK: byline-redux/socket

const rules: SocketOptions = {
  ...await signIn(), start: "started", stop: "stopped", list: "listed", refused: "refused", ignore: ["typing"],
  actionEvent: "action", article: (data) => data.article, share: ({ article }) => ({ article }),
  reply: (type, payload) => ({ type, payload }),
};
is<BylineClient>()(io.configure(rules));
export const openers: ((address: string) => Socket)[] = [io, io.connect, connect, socketDefault];
export const isConnected = (socket: unknown) => socket instanceof Socket && is<boolean>()(socket.connected);

const socket = connect("https://cms.example", {}).on("connect_error", (error) => error.message).emit("noted", 1).off();
is<Socket>()(socket.volatile.compress(false).send("noted").onAny((name, ...values) => [name, values]).offAny());
is<Socket>()(socket.removeListener("noted").removeAllListeners().close().open());
is<Listener[]>()(socket.listeners("noted"));
socket.auth.user = "ada";
socket.auth = (callback: (data: object) => void) => callback({ user: "ada" });
// @ts-expect-error A listener is a function.
socket.onAny("noted");
