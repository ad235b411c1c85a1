// The ways in which apps use the types of 0.15.0, other than calling things. It must go on compiling.
// If a new member breaks it, add a new export instead. Never add an `any` to make it pass.

import * as library from "byline-redux";
import {
  Refused, causeOf, converge, createByline, emitAction, events, initialState, matchers, redeem, reducer, setUpByline,
  signIn, startEditingArticle, stopEditingArticle,
} from "byline-redux";
import type {
  Answer, Byline, BylineClient, Credentials, EditingDetails, EmittedAction, EventCreator, ExplainedAnswer, Holder,
  NewsroomEvent, NewsroomState, Options, PayloadAction, Permit, Reducer, SetUpClient, StandardAction,
} from "byline-redux";
import socketDefault, { Socket, connect, io } from "byline-redux/socket";
import type { SocketOptions } from "byline-redux/socket";
import { createTestNewsroom } from "byline-redux/testing";
import type { TestMember } from "byline-redux/testing";

/** `is<string>()(value)` compiles only if the value is a string, and not `any`. */
declare function is<Expected>(): <Actual extends Expected>(value: Actual, ...ifAny: unknown extends Actual ? [never] : []) => void;
/** A test framework's mock, which takes its type from the function that it replaces. */
declare function spyOn<Call extends (...values: any[]) => any>(call: Call): (...values: Parameters<Call>) => ReturnType<Call>;
declare const actions: unknown[];

// @ts-expect-error It refuses `any`.
is<string>()(JSON.parse(""));

// MARK: events

type EventName = Exclude<keyof typeof events, "overlapped">;
export const textOf = (name: EventName, action: unknown): string => (events[name].match(action) ? action.payload.text : "");
/** With `overlapped`, this is the way to write it. It also compiles against 0.14.0. */
export const textOfAny = (name: keyof typeof events, action: unknown): string => {
  const creator: EventCreator = events[name];
  return creator.match(action) ? action.payload.text : "";
};
const { overlapped, ...typedEvents } = events;
is<string>()(Object.values(typedEvents)[0].type);
is<string>()(Object.entries(typedEvents)[0][1].type);
is<NewsroomEvent>()(actions.filter(events.articleLocked.match)[0].payload);
is<PayloadAction<NewsroomEvent>>()([{ event: "locked", text: "" }].map((event) => events.articleLocked(event))[0]);
export const creators: EventCreator[] = Object.values(events);
export const locked: ReturnType<typeof events.articleLocked> = { type: "locked", payload: { event: "locked", text: "" } };
const creator: EventCreator = Object.assign((payload: NewsroomEvent) => ({ type: "mock", payload }), {
  type: "mock", match: (action: unknown): action is PayloadAction<NewsroomEvent> => action === locked,
});
export const mockEvents: typeof events = {
  synced: creator, articleLocked: creator, articleReleased: creator, articleOffered: creator, articleGiven: creator,
  articleTaken: creator, articleLost: creator, articleOrphaned: creator, articleRestored: creator, articleMoved: creator,
  articleUnverified: creator, articleVerified: creator, claimPending: creator, claimWithdrawn: creator,
  lineChanged: creator, questionAsked: creator, questionAnswered: creator, noticesSeen: creator, caughtUp: creator,
  memberHere: creator, memberGone: creator, connectionChanged: creator, editingChanged: creator, stateRestored: creator,
  emitConfirmed: creator, emitDelayed: creator, emitFailed: creator, yieldRequested: creator, waitBlocked: creator,
};
export const mockWithOverlapped: typeof events = { ...mockEvents, overlapped };

// MARK: matchers

export const matcherLabels: Record<keyof typeof matchers, string> =
  { isEmitted: "", isOwn: "", isFromWindow: "", isByline: "", isAbout: "" };
export const authorOf = (name: Exclude<keyof typeof matchers, "isByline" | "isAbout">, action: unknown): string =>
  (matchers[name](action) ? action.meta.byline.by.editor : "");
const { isByline, isAbout, ...guards } = matchers;
is<boolean>()(Object.values(guards)[0](locked));
is<Holder>()(actions.filter(matchers.isEmitted)[0].meta.byline.by);
is<string>()(actions.filter(isAbout("budget"))[0].payload.text);
export const unmirrored: unknown[] = actions.filter(isByline);
export const about: ReturnType<typeof matchers.isAbout> = creator.match;
const never = (action: unknown): action is EmittedAction => action === null;
export const mockMatchers: typeof matchers = { isEmitted: never, isOwn: never, isFromWindow: never, isAbout: () => about };

// MARK: State

const none = { ids: [], entities: {} };
export const mockState: typeof initialState = {
  connection: { status: "live", since: null, cause: null, code: null }, daemon: null, self: null,
  members: none, locks: none, pending: none, line: none, notices: none, questions: none, editing: none,
};
export const idsOf = (name: Exclude<keyof typeof initialState, "connection" | "daemon" | "self">) =>
  is<string[]>()(initialState[name].ids);
is<object | null>()(Object.values({ ...initialState })[0]);
is<NewsroomState>()(actions.reduce(reducer, initialState));
export const reduced: ReturnType<typeof reducer> = mockState;
export const mockReducer: typeof reducer = (state = mockState) => state;

const count = (state = 0) => state + 1;
const converged = converge(count);
is<number>()(actions.reduce(converged, converged(undefined, locked)).present);
is<number>()([count].map(converge)[0](undefined, locked).base);
is<EmittedAction[]>()(converged(undefined, locked).log);
export const preloaded: ReturnType<typeof converged> = { present: 0, base: 0, log: [] };
export const partLabels: Record<keyof ReturnType<typeof converged>, string> = { present: "", base: "", log: "" };
export const enhancer: (inner: Reducer<number>) => Reducer<{ present: number }> | Reducer<typeof preloaded> = converge;
export const mockConverge: typeof converge = (inner) => (state, action) => {
  const present = inner(state?.present, action);
  return { present, base: present, log: [] };
};

// MARK: Creators

const flag = (article: string) => ({ type: "flagged", payload: article });
is<string>()([flag].map(emitAction)[0]("budget").payload);
export const flagged: ReturnType<ReturnType<typeof emitAction<typeof flag>>> = flag("budget");
export const mockEmit: typeof emitAction = (inner) => inner;

export const requests: Record<string, (article: string) => StandardAction> = { startEditingArticle, stopEditingArticle };
is<string>()(Object.values({ startEditingArticle, stopEditingArticle })[0]("budget").payload.article);
export const articleOf = (action: ReturnType<typeof startEditingArticle | typeof stopEditingArticle>) =>
  is<string>()(action.payload.article);
export const answerOf = (answer: Awaited<ReturnType<typeof startEditingArticle>>) => is<string>()(answer.text);
export const details: Parameters<typeof startEditingArticle>[1] = { title: "Budget", revision: 7 } satisfies EditingDetails;
export const spies: [typeof startEditingArticle, typeof stopEditingArticle] =
  [spyOn(startEditingArticle), spyOn(stopEditingArticle)];

// MARK: Clients

const answer: ExplainedAnswer = { isDone: true, outcome: "saved", text: "" };
const selectors: Byline["selectors"] = {
  isLocked: () => false, holderOf: () => undefined, isMine: () => true, changesOf: () => undefined,
  editingOf: () => undefined, waitersOf: () => [], whoIsHere: () => [],
};
const store = { getState: () => ({}), dispatch: () => {}, subscribe: () => () => {} };
const mockByline: Byline = {
  reducer, selectors, middleware: () => (next) => next, listen: () => () => {}, whileCached: async () => {},
  save: async () => answer, setUnsaved() {}, start() {}, stop() {}, restart() {}, createStore: () => store,
  request: async () => ({}), now: Date.now,
};
const permit: Permit = { token: 1, claim: "", revision: null };
const mockClient: ReturnType<typeof createByline> =
  { ...mockByline, save: async () => answer, permit: () => permit, defineElements() {} };
export const mockCreate: typeof createByline = () => mockClient;
export const mockSetUp: typeof setUpByline = async () => ({ ...mockClient, store, saved: () => answer });
export const factories: [(options: Options) => Byline, () => Promise<BylineClient>] = [createByline, setUpByline];

const client = createByline();
export const select = (name: keyof typeof client.selectors) => is<unknown>()(client.selectors[name]({}, "budget"));
is<Function>()(Object.values(client.selectors)[0]);
export const methodOf = (name: Exclude<keyof BylineClient, "selectors" | "saved">) => is<Function>()(client[name]);
export const setUpMethodOf = (set: SetUpClient, name: Exclude<keyof SetUpClient, "selectors" | "store">) =>
  is<Function>()(set[name]);
is<Permit | null>()(["budget"].map(client.permit)[0]);
export const saves: [(article: string, write: () => number) => Promise<Answer>, typeof client.save] =
  [client.save, spyOn(client.save)];
export const savedText = (saved: Awaited<ReturnType<typeof client.save>>) => is<string>()(saved.text);
export const storeOf = (set: Awaited<ReturnType<typeof setUpByline>>) => is<Function>()(set.store.subscribe);

// MARK: Signing in, and errors

const credentials: Awaited<ReturnType<typeof signIn>> = { url: "", token: "" };
export const mockSignIn: typeof signIn = async () => credentials;
export const mockRedeem: typeof redeem = async (url, code) => url + code;
export const steps: [() => Promise<Credentials>, (url: string, code: string) => Promise<string>] = [signIn, redeem];
export const token: Awaited<ReturnType<typeof redeem>> = "token";
is<Promise<BylineClient>>()(signIn().then(createByline));

is<string>()(actions.map(causeOf)[0]);
export const mockCause: typeof causeOf = String;
export const cause: ReturnType<typeof causeOf> = "no answer";
export const codeOf = (error: unknown) => error instanceof Refused && is<string>()(error.code);
export const mockRefusal: Refused = Object.assign(new Error(), { status: 409, code: "heldByOther" });
export class Outdated extends Refused { code = "staleCopy"; }

export const mockLibrary: typeof library = { ...library, createByline: mockCreate, signIn: mockSignIn };
export const exportOf = (name: keyof typeof library) => is<unknown>()(library[name]);

// MARK: byline-redux/socket

const mockSocket: ReturnType<typeof io> = {
  connected: true, disconnected: false, emit: () => mockSocket, on: () => mockSocket, once: () => mockSocket,
  off: () => mockSocket, connect: () => mockSocket, disconnect: () => mockSocket,
};
export const mockIO: typeof io = Object.assign(() => mockSocket, { connect: () => mockSocket, configure: () => mockClient });
export const ioLabels: Record<keyof typeof io, string> = { connect: "", configure: "" };
is<Function>()(Object.values({ ...io })[0]);
export const openers: ((address: string) => Socket)[] = [io, io.connect, connect, socketDefault];
export const configure: (options: SocketOptions) => Byline = io.configure;
export const isConnected = (socket: unknown) => socket instanceof Socket && is<boolean>()(socket.connected);
export const listen = (verb: keyof Socket & ("on" | "once" | "off")) => is<Socket>()(mockSocket[verb]("saved", () => {}));

// MARK: byline-redux/testing

const mockMember: TestMember = {
  id: "", editor: "Ada", fetch, claim: () => true, release: () => true, save: () => true, take() {}, requestYield() {},
  emit: () => "", cut() {}, heal() {},
};
const mockNewsroom: ReturnType<typeof createTestNewsroom> = { join: () => mockMember };
export const mockTesting: typeof createTestNewsroom = () => mockNewsroom;
is<TestMember>()(["Ada"].map(createTestNewsroom().join)[0]);
export const verbOf = (name: Exclude<keyof TestMember, "id" | "editor">) => is<Function>()(mockMember[name]);
