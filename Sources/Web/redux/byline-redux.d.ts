// Types of byline-redux.js. They need no other package, and fit those of Redux 4 and 5 and of RTK.

export interface Action { type: string }
/** A Flux Standard Action. */
export interface StandardAction<Payload = unknown> extends Action {
  payload?: Payload;
  error?: boolean;
  meta?: Record<string, unknown>;
}
/** A mapped type, because Redux 5's `Dispatch` does not accept an interface. */
export type PayloadAction<Payload> = { [Key in keyof StandardAction]: StandardAction[Key] } & { payload: Payload };
/**
 * An action that the middleware answers with a promise. Redux types the result of `dispatch` as the action
 * itself, so this type has the promise's `then`. Only the result has it at run time. `Returned` is inferred
 * where an async function returns the action, which TypeScript would otherwise take for its answer.
 */
export type RequestAction<Payload, Returned = unknown> =
  PayloadAction<Payload> & { then: Promise<ExplainedAnswer & Returned>["then"] };
export type Reducer<State> = (state: State | undefined, action: any) => State;

/** As RTK's entity adapters have them. */
export interface Entities<Item> { ids: string[]; entities: Record<string, Item> }

export interface Holder {
  member: string;
  editor: string;
  device: string;
  self: boolean;
  kind: "person" | "agent" | string;
  agent?: string | null;
}
export interface AwayNote { note: string; since: string }
/** What a holder's programs have reported about the text. */
export interface Changes {
  state: "unchanged" | "saved" | "possiblyUnsaved" | "unsaved" | string;
  since: string;
  revision?: string;
}
/** How the tenure before a lock ended. */
export interface Handover {
  from: Holder;
  state: Changes["state"] | "unknown";
  /** When that state began, such as the time of the last save. */
  since?: string;
  revision?: string;
  note?: string;
  text: string;
}
export interface Member extends Omit<Holder, "agent"> {
  state: "here" | "quiet" | "gone" | string;
  activity?: "active" | "idle" | string | null;
  lastActive?: string | null;
  lastHeard?: string | null;
  viewing: string[];
  agents: { agent: string; editing: string[] }[];
  role?: "editor" | "admin" | string;
  /** Whether it is another machine of this editor. */
  own: boolean;
  away?: AwayNote;
  /** For a guest, the member whose machine hosts the guest account. */
  host?: string;
  /** An id that the linked machines of one editor share. Equal names alone do not make one person. */
  person?: string;
}
export interface Lock {
  article: string;
  desk?: string | null;
  title?: string | null;
  note?: string | null;
  state: "held" | "orphaned" | "unverified" | "pending" | string;
  holder: Holder;
  /** A reserved story stays `held` while its holder's machine is off, and does not pass to the line by itself. */
  reserved?: boolean;
  /** This member holds the lock, and no session ends it at present. Otherwise it is absent. */
  lasting?: boolean;
  /**
   * This member got the lock from a colleague, and has not opened the article since. Once it is
   * opened, the lock ends with its last session. Any other `lasting` lock stays until its release.
   */
  untilOpened?: boolean;
  term: number;
  token: number;
  claim: string;
  since: string;
  established: boolean;
  seenBy: { count: number; of: number; lowerBound?: boolean };
  /** The last recorded save. */
  lastRevision?: { revision: string; by: Holder; at: string } | null;
  /** What the holder's application attached to the claim. */
  context?: unknown;
  /** Absent means unknown. */
  changes?: Changes;
  handover?: Handover;
  /** The holder's. */
  away?: AwayNote;
  [more: string]: unknown;
}
export interface Waiter {
  who: Holder;
  asks: boolean;
  note?: string | null;
  /** The message of the request. Only the holder and the asker get it. */
  message?: string;
  /** When the request arrived. Only the holder gets it. */
  askedAt?: string;
  /** When the holder expects to finish, after the answer `later`. Only the holder and the asker get it. */
  expectedAt?: string;
}
/** What happens to an article if its holder does not answer a request for it. */
export type AskOutlook = "kept" | "keptWhileUnsaved" | "passesIfIdle" | "passes" | string;
/** An event of the daemon's; `openapi.yaml` describes its fields. */
export interface NewsroomEvent {
  event: string;
  text: string;
  article?: string;
  lock?: Lock | null;
  by?: Holder | null;
  /** The id of a notice. The daemon repeats such an event to each new page, until `noticesSeen` names it. */
  notice?: string | null;
  /** For a notice: when it arose. */
  at?: string | null;
  /** For `asked`, `answered` and `missed`: what the colleague wrote. */
  message?: string | null;
  /** For an event that concerns this editor: whole sentences without a command. */
  editorText?: string;
  /** For `asked`. */
  ifUnanswered?: AskOutlook;
  /** For an alert about a file: its number, which keeps rising across restarts. */
  alert?: number;
  /** For an alert about an overwrite: whether the editor's save is among the article's earlier versions. */
  keptVersion?: boolean;
  [more: string]: any;
}
export interface Connection {
  /** `live` only while the tab has received data from the daemon in the last 3.5 s. */
  status: "connecting" | "live" | "away" | "refused";
  /** Since when, as a value of `Date.now()`. */
  since: number | null;
  /** While the status is `away` or `refused`: a message for the editor. */
  cause: string | null;
  /**
   * The daemon's error code, such as `unauthorized`; or `timeout`, `localNetworkDenied`,
   * `localNetworkPrompt`, `insecureOrigin`, `originNotAllowed`, `blockedByPolicy`,
   * `gatewayUnreachable` or `gatewayOriginNotAllowed`.
   */
  code: string | null;
}
/** The daemon that this page talks to. */
export interface Daemon {
  /** The newsroom's name. */
  name: string;
  policy: "advisory" | "quorum" | string;
  /** Whether it hears no other member. */
  cutOff: boolean;
  /** Also `cutOff` in a minority under the policy `quorum`, although it hears some members. */
  connectivity?: "connected" | "alone" | "cutOff" | string;
  version: string;
  /** Another one after each start. */
  instance: string;
  /** What the editor should know, a sentence each. */
  warnings: string[];
  warningDetails?: { code: string; text: string; editorText?: string }[];
}
/** The name of a saved version, which the CMS chooses. A number is converted to a string. */
export type Revision = string | number;
/** An article that this tab has open. */
export interface Editing {
  article: string;
  /** `closed` occurs only in the action `editingChanged`. */
  status: "claiming" | "pending" | "held" | "yielding" | "stale" | "lost" | "refused" | "closing" | "closed";
  /** The id of this tab's claim. */
  claim: string | null;
  /** The revision that this tab's text was made from. */
  revision: string | null;
  /** For `stale` and `lost`: what happened, and what the editor should do. For `refused`: who has the article now. */
  text: string | null;
}
export interface NewsroomState {
  connection: Connection;
  daemon: Daemon | null;
  self: Member | null;
  members: Entities<Member>;
  /** By article. */
  locks: Entities<Lock>;
  /** Claims that wait for a majority (policy quorum). */
  pending: Entities<Lock>;
  /** By article. */
  line: Entities<{ article: string; waiters: Waiter[] }>;
  /**
   * By `notice`. Show each one's `editorText`. Not all are warnings: `given` says that an article has reached the
   * user, by a hand-over or after a wait, and `missed` that a request for one went unanswered. Both end by themselves.
   */
  notices: Entities<NewsroomEvent>;
  /** `until` is a value of `Date.now()`. */
  questions: Entities<NewsroomEvent & { until: number | null }>;
  /** By article. */
  editing: Entities<Editing>;
  /** The articles that this tab has asked or waited for, until it gets them by a start or stops waiting. */
  awaited: string[];
  /** The page's `lang`, once its translations have arrived. */
  language: string;
}
/**
 * A way on that the editor may be offered:
 * - `edit`: load the text, and start the article.
 * - `ask`, `wait`, `unwait`, `give`, `decline`: dispatch `askForArticle`, `waitForArticle`, `stopWaiting`,
 *   `giveArticle` or `declineRequest`.
 * - `take`, `takeAnyway`: ask the user to confirm, and start the article with that detail.
 * - `withdraw`: stop the article, whose claim waits for a majority (policy `quorum`).
 */
export type Offer = "edit" | "ask" | "wait" | "unwait" | "take" | "takeAnyway" | "withdraw" | "give" | "decline";
/** Who has an article, and what the editor can do about that. */
export interface ArticleStatus {
  /**
   * - `free`: nobody has it. No article is free during an `Outage`.
   * - `mine`: the user holds it, in this tab or elsewhere. Only `isMine` says whether the user may type.
   * - `needsText`: the user holds it, but this tab lacks its current text, for example after waiting in line. Load the
   *   text, and then start the article with `{ revision, latest: true }`.
   * - `editing`: a colleague holds it. The label of a reserved story says so, unless it has unsaved changes.
   * - `gone`: that colleague has left or crashed, and the lock lasts a little longer.
   * - `reserved`: that colleague has reserved it, and is offline. The lock can last for days.
   * - `offline`: the colleague's machine is off, and has or may have unsaved changes.
   * - `unreachable`: the colleague cannot be reached, and may still be editing.
   * - `unconfirmed`: the colleague is here, but the lock is not confirmed.
   * - `unknown`: Byline cannot tell. `holder` is the last one that it knew.
   */
  code: "free" | "mine" | "needsText" | "editing" | "gone" | "reserved" | "offline" | "unreachable" | "unconfirmed"
    | "unknown";
  holder: Holder | null;
  /** Such as "Grace is editing", in the language of `<html lang>`. */
  label: string;
  /** Sentences about the user's place in the queue, or about a colleague's request; often empty. */
  detail: string;
  offers: Offer[];
  /**
   * This tab has the article open, and its lock is unverified without an outage, as when the editor is the first one
   * in. Offer a button that repeats the start with `confirmed`.
   */
  mayConfirm?: true;
}
/** Why the store may lack a colleague's lock. */
export interface Outage {
  /** The status of a connection that is not live; or the daemon is cut off from the newsroom, or removed from it. */
  code: "connecting" | "away" | "refused" | "cutOff" | "removed";
  /** Sentences for the editor, in the language of `<html lang>`. */
  label: string;
}
export const initialState: NewsroomState;
export const reducer: Reducer<NewsroomState>;

/** Who emitted an action, from the entry that its author signed. */
export interface Emission { id: string; stamp: number; by: Holder; at: string; window: boolean }
export interface EmittedAction<Payload = unknown> extends StandardAction<Payload> {
  meta: { byline: Emission; [more: string]: unknown };
}

export interface EventCreator {
  (payload: NewsroomEvent, meta?: object): PayloadAction<NewsroomEvent>;
  type: string;
  match(action: unknown): action is PayloadAction<NewsroomEvent>;
}
/**
 * `overlapped` is the notice that the colleague `by` also worked on an article which this editor keeps.
 * `questionMissed` is the notice that `by` asked for an article, which stayed with this editor without an answer.
 */
export const events: Record<
  "synced" | "articleLocked" | "articleReleased" | "articleOffered" | "articleGiven" | "articleTaken"
  | "articleLost" | "articleOrphaned" | "articleRestored" | "articleMoved" | "articleUnverified"
  | "articleVerified" | "claimPending" | "claimWithdrawn" | "lineChanged" | "questionAsked"
  | "questionAnswered" | "questionMissed" | "noticesSeen" | "caughtUp" | "memberHere" | "memberGone"
  | "connectionChanged" | "editingChanged" | "stateRestored" | "emitConfirmed" | "emitDelayed"
  | "emitFailed" | "yieldRequested" | "waitBlocked" | "overlapped", EventCreator>;
export const matchers: {
  isEmitted(action: unknown): action is EmittedAction;
  isOwn(action: unknown): action is EmittedAction;
  isFromWindow(action: unknown): action is EmittedAction;
  /** Whether Byline dispatches or carries the action, so that tabs must not mirror it. */
  isByline(action: unknown): boolean;
  isAbout(article: string): (action: unknown) => action is PayloadAction<NewsroomEvent>;
};

/**
 * Has every member's store dispatch what the creator returns. It also takes Redux Toolkit's creators and thunks.
 * An action is copied, waits in memory for a live connection, and is sent once.
 *
 * Dispatching it gives a promise of the action, or of `byline/emitFailed`. After 30 s, or when the client stops, that
 * gives `byline/emitDelayed` instead, and the action stays queued.
 *
 * Byline never edits an action. Without `share`, it is sent whole, or it fails if it has a plain credential. A `Map` or
 * a `Set` arrives as `{}`. Each gives one warning in the console. A plain credential is:
 * - a string whose key ends in token, secret, password, passwd, password hash, credential, authorization, cookie, jwt,
 *   or API, private, secret or access key. A key with a hyphen counts only if it begins with `x-`, or if it has two
 *   words and the first is access, api, auth, client, csrf, proxy, refresh, session or set;
 * - an object or an array whose whole key is `token`, `tokens`, `credential`, `credentials`, `password`, `cookies` or
 *   `set-cookie`, in any letter case;
 * - a string that is a JWT, or `Bearer` and a token;
 * - an object with `method` and `headers`, such as the request in an HTTP client's error.
 *
 * **Any other secret is sent:** for example under another key, as a string under a plural, or inside a URL.
 *
 * `share` returns the payload that every store gets, including this one; for a flat action, its fields. That is sent
 * unchecked. Of the rest of the action, only the type stays, and `error` as true.
 *
 * For a thunk, `share` is called with each action that has a payload or flat fields. Others are sent without a call.
 * Of the `meta` of a `createAsyncThunk`, stores then get only `requestId`, `requestStatus`, `aborted`, `condition` and
 * `rejectedWithValue`. No store gets `meta.arg`, not even this one.
 */
export function emitAction<Creator extends (...values: any[]) => any>(
  actionCreator: Creator, share?: (action: any) => unknown): Creator;

/**
 * Applies emitted actions once each, and in the same order on every page. Read the result from `present`.
 *
 * **It covers only the window's actions, and ignores actions that were not emitted.** The window has each member's last
 * 1,000 actions of 24 hours. A page that stays open or persists the slice remembers more, and then differs from a new one.
 *
 * - A late action replays the later ones, so the reducer must be pure: ids and times belong in the action.
 * - Each run of the reducer gets its own copy of the action's plain objects and arrays, and may change that copy.
 * - An action for which the reducer throws is skipped, with one warning in the console, and tried at each replay.
 * - During a burst of late actions, `present` waits for its end, which is 0.1 s after the last one.
 * - It applies an optimistic action only when the daemon has confirmed it.
 * - The order is by Lamport stamps, not by time. An action that was emitted offline can precede an earlier one.
 * - With Redux Toolkit, list the slice in `ignoredPaths` of `immutableCheck` and `serializableCheck`, or a page in
 *   development takes many seconds to load.
 */
export function converge<State>(reducer: Reducer<State>): Reducer<{
  present: State;
  base: State;
  log: EmittedAction[];
}>;
/**
 * Like `converge`, but also applies the actions that the option `optimistic` selects at once, on top of the confirmed
 * ones. It withdraws an action if sending fails, or if the page is reloaded before it is sent.
 *
 * Do not emit an action for each key: 1,000 of them push all of that editor's earlier actions out of the window.
 */
export const convergeOptimistically: typeof converge;
/**
 * Gives the window's actions to the `converge` slices again, and to no other reducer or listener. Dispatch it after you
 * add, reset or rehydrate such a slice. That gives a `Promise<Answer>`, which never fails:
 * - `replayed`: the slices have the actions.
 * - `failed`: the daemon did not answer within `timeout`, and Byline keeps trying.
 * - `refused`: the daemon refused the request.
 */
export function replayWindow<Returned extends Partial<Action> = {}>(): RequestAction<{}, Returned>;

/** What became of a request about an article. */
export interface Answer {
  isDone: boolean;
  outcome: "held" | "pending" | "refused" | "released" | "saved" | "failed" | string;
  text?: string;
  /** The answer as whole sentences without a command. */
  editorText?: string;
  /** For the outcome `asked`. */
  ifUnanswered?: AskOutlook;
  lock?: Lock;
  [more: string]: unknown;
}
/** The answer to a start, a stop or a save. */
export interface ExplainedAnswer extends Answer {
  text: string;
  /** What was amiss although the request was carried out, such as a title that was shortened. */
  warning?: string;
}
/** An invalid detail is repaired or dropped, with a warning in the console, and never costs the lock. */
export interface EditingDetails {
  /** One line of at most 256 bytes. */
  title?: string;
  /** One line of at most 64 bytes. */
  desk?: string;
  /** The revision of the text that the tab has loaded, in at most 128 bytes; by default the last recorded one. */
  revision?: Revision;
  /** Names the component. Only a stop with the same owner undoes this start, and repeating it counts once. */
  owner?: string;
  /**
   * Declares the text current, and records its `revision`. Only for a text that was loaded while this tab held the
   * article, or while its status was `needsText`. Without the lock, it records nothing.
   */
  latest?: boolean;
  /**
   * The editor has just asked for the article, which verifies a lock while the daemon is alone. With
   * `serverChecksBase`, it also permits a save without a lock, if Byline cannot be reached or cannot confirm one now.
   */
  confirmed?: boolean;
  /**
   * Takes the article over, after its holder has had time to save. Ask the editor first. Afterwards, replace the text,
   * and show `lock.handover.text`. If the holder cannot be reached, the answer has the `refusal` `cutOff`.
   */
  take?: boolean;
  /**
   * Like `take`, but also if the holder cannot be reached. Warn the editor first that the holder may still be editing.
   * It applies only until this start is answered.
   */
  takeAnyway?: boolean;
  /** Takes back an article that was lost in the last ten minutes. */
  undo?: boolean;
}
export interface RequestCreator<Details> {
  <Returned extends Partial<Action> = {}>(article: string, details?: Details):
    RequestAction<{ article: string } & Details, Returned>;
}
/**
 * Claims an article, and keeps it across lost requests and restarts of the daemon, until every start has its stop.
 * A refusal or a loss sets that count to zero. Dispatching it gives a `Promise<Answer>`, which never fails:
 * - `held`: this tab has the article.
 * - `pending`: the claim waits for a majority (policy `quorum`).
 * - `failed`: the daemon did not answer within `timeout`, and Byline keeps trying. Or the id is invalid.
 * - `refused`: a colleague has the article. Byline does not try again, and needs no stop.
 * - `left`: the app stopped before the article was claimed.
 *
 * Start it as soon as you have loaded the text, and let the editor type only while `isMine` is true. When `editingOf`
 * says `stale`, `lost` or `refused`, show its `text`, and keep the user's text on the screen.
 * - **Pass the revision that the form has loaded.** Another one says that the form now has that text. While changes
 *   are reported as unsaved, it makes the text `stale` instead, unless it is the form's own save. So call
 *   `setUnsaved(article, false)` before you replace a text.
 * - A stop that is immediately followed by a start with the same revision continues the same form, including its
 *   saves. A component that mounts again must therefore keep the user's text, and not return to a cached one.
 * - To replace a `stale` text, load it, and dispatch a stop, immediately followed by a start with
 *   `{ revision, latest: true }`. That releases nothing.
 */
export const startEditingArticle: RequestCreator<EditingDetails>;
/**
 * Dispatching it gives a `Promise<Answer>`, which never fails. It reads only `owner`, and `revision`: what the tab saved
 * last. It also has the type of a start, because TypeScript cannot call a union of two different creators.
 */
export const stopEditingArticle: StopCreator;
/** A stop also takes the app's own record, whose other fields, such as `title`, may have any type. */
export interface StopCreator extends RequestCreator<EditingDetails> {
  <Returned extends Partial<Action> = {}>(
    article: string, details?: { [Key in keyof EditingDetails]: Key extends "revision" | "owner" ? EditingDetails[Key] : any }
  ): RequestAction<{ article: string } & EditingDetails, Returned>;
}

/**
 * Asks the holder for an article, and joins its line. Dispatching it, or one of the next four, gives a
 * `Promise<Answer>`, which never fails. If `isDone` is false, show its `editorText`, or else its `text`.
 *
 * When the editor's turn comes, this tab holds the article, and its status is `needsText`. The tab leaves the queue
 * once it has started to edit the article, or when it closes. The editor stays in the queue until the holder's time to
 * answer is over, even if the holder declines.
 *
 * The reply arrives as `events.questionAnswered`: show its `editorText`.
 */
export const askForArticle: RequestCreator<{ message?: string }>;
/** Joins the line without asking the holder, for as long as the tab is open. */
export const waitForArticle: RequestCreator<{}>;
/** Leaves the queue. If the user's turn has come, it releases the article. */
export const stopWaiting: RequestCreator<{}>;
/** Grants the oldest request for an article. `onYield` is called first if the text has unsaved changes. */
export const giveArticle: RequestCreator<{}>;
/** Declines the oldest request for an article. */
export const declineRequest: RequestCreator<{ message?: string }>;

/** What your server needs to refuse an outdated save. */
export interface Permit {
  /** 0 without a lock, which only `serverChecksBase` allows. */
  token: number;
  /** Empty without a lock. */
  claim: string;
  /** The revision that the text was made from. */
  revision: string | null;
  /** With `serverChecksBase`: a random id, which is new for each page, each `<byline-lock>` and each loaded text. */
  form?: string;
  /** With `serverChecksBase`: it rises with each permit of that form. */
  sequence?: number;
}
export interface SavePermit extends Permit {
  /** Aborts when the save has taken a minute. */
  signal: AbortSignal;
}
/** Writes the text to the CMS, and returns its new revision. It throws if the CMS refuses. */
export type SaveCallback = (permit: SavePermit) => Revision | void | Promise<Revision | void>;

/**
 * An app's own actions that take and release locks. In those that Byline dispatches, `meta.byline.by` is the verified
 * holder, and `meta.byline.article` the article's id.
 *
 * Starts are counted, so dispatch one stop for each. Do not persist state that is built from these actions.
 * @example
 * const byline = createByline({
 *   ...await signIn(),
 *   locking: {
 *     start: "START_EDITING_ARTICLE", stop: "STOP_EDITING_ARTICLE", refused: "ARTICLE_LOCKED",
 *     article: ({ payload }) => payload.article,
 *     share: ({ payload: { article, user } }) => ({ article, user: { id: user.id, name: user.name } }),
 *   },
 *   optimistic: true,
 * });
 * // rootReducer is already combined, so it must not see Byline's slice.
 * const reducer = ({ byline: slice, ...own } = { byline: undefined }, action) =>
 *   ({ ...rootReducer(own, action), byline: byline.reducer(slice, action) });
 * const store = createStore(reducer, applyMiddleware(byline.middleware, thunk));
 * byline.start();
 */
export interface Locking {
  /** Every store gets it when a lock begins, and for each lock when the store joins or `restart` is called. */
  start: string;
  /** Every store gets it when a lock ends, with the holder's payload; after a crash, once anyone may claim the article. */
  stop: string;
  /**
   * A tab gets it when it is refused an article or loses it, with the next holder's payload. If none is known, the
   * holder is called "Nobody". `meta.byline.text` says what happened.
   */
  refused?: string;
  article(action: any): string | number;
  /**
   * The payload that stores get of a start; for a flat action, its fields. By default they get the whole action. If it
   * throws, or has over 1,024 bytes of JSON, over 32 levels or a cycle, they get the result of `payload`.
   * Without `share`, so they do if the action has a plain credential. One in the result of `share` is sent with a
   * warning.
   */
  share?(action: any): unknown;
  /** The details of a start, or the revision of a stop, which counts as a save if it is new. */
  details?(action: any): EditingDetails | undefined;
  /**
   * The payload for a lock that was not taken by a start action, such as one from the CLI. The default is
   * `{ article, user: { id, name }, channel: { id, name }, timestamp }`, with the member and the desk.
   */
  payload?(lock: Lock): unknown;
}

/** The daemon's word that something cannot be. */
export class Refused extends Error { status: number; code: string; field?: string }

export interface Options {
  /** The daemon's address, as `signIn` returns it. By default, it is the page's own origin. */
  url?: string;
  /** The page's access token, as `signIn` returns it. */
  token?: string | (() => string | Promise<string>);
  /** From `signIn`. */
  lateToken?: Credentials["lateToken"];
  /** The key of Byline's slice in the app's state; by default `byline`. */
  key?: string;
  /** Selects the emitted actions that this store gets. It replaces the default, which drops Redux's `@@` types. */
  accept?: (action: EmittedAction) => boolean;
  locking?: Locking;
  /**
   * Called when an article with unsaved changes is about to go to `to`. It should call `save`. Meanwhile the status is
   * `yielding`, and `isMine` is false. If the lock does not move after all, it is `held` again within 7 s.
   * An article of `open` is saved without it.
   */
  onYield?: (request: { article: string; to: Holder; seconds: number; text: string }) => unknown;
  /**
   * Says that every route of the server has the check of integrator/ServerCheck.md. A text whose revision the app has
   * named is then blocked only if it is known to be outdated, and the editor may choose to save while Byline cannot be
   * reached. If the editor loses the article and gets it back, `<byline-lock>` also offers to keep the editor's text,
   * unless Byline knows of a newer save. That text keeps its old revision, so the server refuses it if the colleague
   * did save.
   *
   * While no daemon answers, `open` and `whileHolding` go on without a lock by themselves, unless the page last saw a
   * colleague holding the article. A proxy's 502, 503 or 504 without JSON counts as no answer.
   */
  serverChecksBase?: boolean;
  /**
   * Which emitted actions this store applies at once, before the daemon has them. They have `meta.byline.local`, and
   * no id or stamp. They are not applied again when they come back, and not undone if sending fails, except by
   * `convergeOptimistically`.
   */
  optimistic?: boolean | ((action: any) => boolean);
  /** Milliseconds after which a request counts as lost; 10,000 by default. */
  timeout?: number;
  fetch?: typeof globalThis.fetch;
}
export interface Byline<Root = any> {
  reducer: Reducer<NewsroomState>;
  /**
   * For one store; a second one throws, unless the client was stopped. If an action resets or rehydrates Byline's
   * slice, it dispatches `byline/stateRestored`.
   */
  middleware: (api: { dispatch: any; getState(): any }) => (next: any) => (action: any) => any;
  selectors: {
    /** It returns the same object until the status changes. */
    statusOf(state: Root, article: string | number): ArticleStatus;
    /** Null while the locks are current. It returns the same object until the outage changes. */
    outageOf(state: Root): Outage | null;
    /** It is false while the page is not connected, so build a list from `statusOf` instead. */
    isLocked(state: Root, article: string): boolean;
    /** It also names a colleague whose machine is off. To show who is editing, use `statusOf`. */
    holderOf(state: Root, article: string): Holder | undefined;
    /**
     * False without a live connection, for an unverified lock, and in a tab whose claim or text is outdated. When the
     * user's turn has come, it is false until the next start.
     */
    isMine(state: Root, article: string): boolean;
    changesOf(state: Root, article: string): Changes | undefined;
    editingOf(state: Root, article: string): Editing | undefined;
    waitersOf(state: Root, article: string): Waiter[];
    whoIsHere(state: Root): Member[];
  };
  listen(listener: (action: any) => void): () => void;
  /** For RTK Query. It also applies the actions that arrive while the data is loading. */
  whileCached(
    entry: { cacheDataLoaded: Promise<unknown>; cacheEntryRemoved: Promise<unknown> },
    matches: (action: any) => boolean, apply: (action: any) => void): Promise<void>;
  /**
   * Runs `callback` only if this tab may save, and records the revision that it returns. Saves of one article run one
   * after another, also across tabs, and a stop waits for them. The promise never fails: look at `isDone`.
   * - `saved`: a `warning` says if the revision is not recorded yet, or the lock was lost or missing.
   * - `stale`, `staleCopy`: this tab has lost the article, or its text is outdated.
   * - `unverified`, `pending`: the daemon cannot confirm the lock yet.
   * - `failed`: the daemon did not answer, or the callback threw `error` or took more than a minute. Or
   *   `<byline-lock>` was replaced, or loaded a text, before the callback could run.
   * - `notOpen`: this tab has not started the article. Save a new article directly, and start it once it has an id.
   *   If its start was refused and a colleague has the article, `text` names that colleague, and `lock` is set.
   */
  save(article: string, callback: SaveCallback): Promise<ExplainedAnswer>;
  /**
   * Reports a change, or with false that there is none. It may be called on every keystroke.
   * A save clears the change, unless the editor typed while it ran.
   */
  setUnsaved(article: string, isUnsaved?: boolean): void;
  /** Connects to the daemon. It throws if the middleware is in no store yet. */
  start(): void;
  /** The daemon releases the client's articles after ten seconds, and the next `start` claims them again. */
  stop(): void;
  restart(): void;
  /** A store for a page without Redux. `reducers` are those of the page's own slices. */
  createStore(reducers?: Record<string, Reducer<any>>):
    { getState(): any; dispatch(action: any): any; subscribe(subscriber: () => void): () => void };
  /** Sends a request to the daemon's API with the page's token, and returns the answer's JSON. */
  request(method: string, path: string, body?: unknown): Promise<any>;
  /**
   * The daemon's time in milliseconds since 1970, to about a second. Compare times such as `since` and
   * `undoUntil` with it. It is the browser's time until a response has had a Date header.
   */
  now(): number;
}
export type HeldAction = (lock: { token: number; claim: string }) => unknown;

/** What the option `save` gets. Send it to your server with the text, without its `signal`. */
export interface ArticlePermit extends SavePermit {
  /** Byline saves by itself, because a colleague is about to get the article. */
  isYield: boolean;
  /** Byline saves by itself, because of the option `autosave`. */
  isAutosave: boolean;
  /** What the app has passed to the article's `save`, such as "publish". */
  intent?: string;
}
/** The options of `useArticle` and `byline.open`, apart from `user`. `Text` is any JSON value. */
export interface ArticleOptions<Text = unknown, ID = string> {
  /** Gets the current text, past every cache. `signal` aborts when the result is not needed, or after a minute. */
  load(id: ID, signal: AbortSignal): Promise<{ text: Text; revision: Revision }>;
  /**
   * Writes a JSON copy of the text, and returns its new revision. It must throw if the CMS refuses. If the server changes
   * what it stores, also return the stored `text`. Without this option, every save fails and the draft is kept.
   */
  save?(id: ID, text: Text, permit: ArticlePermit): Promise<Revision | { revision: Revision; text?: Text }>;
  /**
   * Called for a value that the user and the CMS have changed differently. The first call has the whole text and the
   * path "", and later ones have a top-level field and its name. Only inside the fields of `mergeInside` are there longer
   * paths, such as "body.content". Return the merged value, or undefined for the default, or throw for a conflict.
   *
   * By default, a text that is an object is merged by its top-level fields, unless it has the `entityMap` of Draft.js.
   * Any other value conflicts. It is not called for the changes that `save` returns, and must not be asynchronous.
   */
  merge?(base: any, mine: any, theirs: any, path: string): unknown;
  /**
   * The top-level fields whose lines or items are merged, or true if the whole text is such a value. Two changes merge
   * if an unchanged line or item, which occurs only once, lies between them. An object merges only if the two sides
   * differ in one member. integrator/Merging.md lists the formats for which that is safe.
   */
  mergeInside?: readonly string[] | true;
  /**
   * For an article that the CMS does not have yet. The id only names the draft, and `load` returns a template, whose
   * revision is ignored. There is no lock and no autosave. `save` creates the article, even without changes, and its
   * permit has the token 0 and no revision. The form is read-only during and after that, so open the real id then.
   */
  isNew?: boolean;
  /** Claims nothing, and follows the saves of whoever holds the article. */
  read?: boolean;
  /** Names the article on colleagues' boards, in messages and in `drafts`. The boards get it when the article is opened. */
  title?: string;
  /** With false, drafts stay in the page's memory. Otherwise they are stored unencrypted in IndexedDB, for 45 days. */
  drafts?: boolean;
  /**
   * Saves so many milliseconds after the last change, after ten times as long during unbroken typing, and when the
   * article is closed or the page is hidden. The pause doubles after each failure, up to a minute, until the next change.
   * An autosave never replaces the form's text.
   */
  autosave?: number;
  /** With false, the browser does not ask before the user leaves a page with unsaved changes. */
  warnOnLeave?: boolean;
}
/** `user` is the id of the CMS's login, to which the drafts belong. Pass a constant if the app has no logins. */
export type OpenOptions<Text = unknown, ID = string, User = string | number> =
  ArticleOptions<Text, ID> & ({ user: User } | { read: true; user?: User });
/** Unsaved changes that are not in the form. No button saves them. */
export interface ArticleDraft<Text = unknown> {
  text: Text;
  /** The text that the draft was made from, if it is known. A field that has stayed in the form has the user's value. */
  base: Text | undefined;
  /** The top-level fields that the CMS has changed differently. A conflict of the whole text has none. */
  conflicts: string[];
  /** When the user last changed it, as a value of `Date.now()`. */
  at: number;
}
/** What a form shows at one moment. `useArticle` returns these fields. */
export interface ArticleSnapshot<Text = unknown> {
  /** That of `<byline-lock>`, or `reading` with the option `read` and once a new article is created. */
  state: "editing" | "waiting" | "locked" | "lost" | "outdated" | "offline" | "reading";
  /** Undefined until it is loaded. */
  text: Text | undefined;
  /** Rises when Byline replaces the text. An editor that keeps its own copy must then take the new one. */
  generation: number;
  /** The same for each top-level field, as the key of its editor. No two fields have the same number. */
  generations: { readonly [Field in (Text extends object ? keyof Text : string)]?: number };
  /** What `load` or `save` has thrown, for as long as that failure lasts; otherwise null. */
  error: unknown;
  /** While it is false, make the form's fields read-only. */
  mayType: boolean;
  /** Whether the text differs from the CMS's, or the result of a save is unknown. The order of keys does not count. */
  isUnsaved: boolean;
  /**
   * The text is a restored draft, or was merged with somebody else's changes. Byline does not save it by itself until
   * the user changes it, or the app calls `save`.
   */
  needsReview: boolean;
  /** Whether a save that has something to send is running or waiting. */
  isSaving: boolean;
  /** Sentences for the editor, in the language of `<html lang>`; often empty. Always show them, with the buttons. */
  message: string;
  /** Show a button with each `label`, and pass its `verb` to `press`. */
  buttons: { verb: string; label: string }[];
  /** The newest draft that could not return into the form. Always show it, so that the user can copy from it. */
  draft: ArticleDraft<Text> | null;
  /** The names of the colleagues who read the article. */
  viewers: string[];
}
/** What `byline.open` returns. The methods need no `this`. */
export interface OpenArticle<Text = unknown> {
  /** It returns the same object until something changes. */
  getSnapshot(): ArticleSnapshot<Text>;
  /** Calls `listener` at once, and after each change, until the result or `close` is called. */
  subscribe(listener: (snapshot: ArticleSnapshot<Text>) => void): () => void;
  /**
   * Takes the text, or a function that makes it from the last one. It notifies synchronously, and ignores an equal text.
   * It is ignored until the user may type, but still accepted after that, until a load replaces the text.
   * @throws if the text cannot be written as JSON
   */
  setText(text: Text | ((old: Text) => Text)): void;
  /**
   * Joins the last save if that has the same text and `intent`, and otherwise follows it. It reads only `intent`, so it
   * can be an event handler. A failure also appears in `message`. It answers like `Byline.save`, or with:
   * - `unchanged`: there was nothing to save. A save with an `intent` is sent even then.
   * - `needsReview`: while it waited, a load brought somebody else's changes or a draft.
   *
   * If the option `save` fails, Byline loads the text. If that has a new revision and needs no review, Byline repeats
   * a save without an `intent` once. The promise waits for both steps.
   *
   * A save with an `intent` sends the text that the form has at this call, and neither Byline nor its buttons repeat it.
   */
  save(details?: { intent?: string } | (object & { intent?: undefined })): Promise<ExplainedAnswer>;
  /** Returns to the last loaded or saved text, and deletes the draft of the form's changes. */
  revert(): void;
  /** Ignores a verb that is not among the `buttons`. After `revert` or `discard`, it ignores both for one second. */
  press(verb: string): Promise<void>;
  /** Releases the article after its saves, its actions and a pending autosave. Unsaved changes are kept as a draft. */
  close(): void;
}
/** An article that has a draft. `at` is the time of the newest one, as a value of `Date.now()`. */
export interface DraftEntry { id: string | number; title: string | null; at: number }
export interface DraftList {
  /** The newest first. It is empty until the list has a subscriber and the browser's storage has answered. */
  getSnapshot(): DraftEntry[];
  /** Calls `listener` at once, and after each change, until the result is called. */
  subscribe(listener: (drafts: DraftEntry[]) => void): () => void;
}

/** What `createByline` returns. */
export interface BylineClient<Root = any> extends Byline<Root> {
  /**
   * Claims an article, loads its text, and keeps unsaved changes as a draft. The calls for one article in a tab share
   * one text, and those with `read` share another. Do not also start the article, or put it into a `<byline-lock>`.
   * @throws if the id is invalid, if `user` is missing, or if the tab has the article open with another `user` or `drafts`
   */
  open<Text, ID extends string | number = string>(id: ID, options: OpenOptions<Text, ID>): OpenArticle<Text>;
  /** The articles of which this browser has a draft for a login, including those that are open with unsaved changes. */
  drafts(user: string | number): DraftList;
  /**
   * Claims an article, saves this tab's open form, runs `action`, and reloads the form. It records the revision that
   * `action` returns, and releases the article unless the user has it open. With `discard`, which is meant for Delete,
   * it does not save the form, and reverts it after success.
   *
   * The promise never fails. If `isDone` is false, show its `editorText`, or else its `text`.
   * - `done`: a `warning` says if the revision was not recorded, or if `serverChecksBase` let it run without a lock.
   * - `refused`: a colleague has the article.
   * - `unsaved`: the open form could not be saved, or needs a review.
   * - `unverified`, `pending`: the daemon cannot confirm the lock, and the user has not chosen Edit anyway in the form.
   * - `failed`: the daemon did not answer, the id is invalid, or `action` threw `error`.
   */
  whileHolding(id: string | number, action: HeldAction, options?: { discard?: boolean }): Promise<ExplainedAnswer>;
  /** A state for the selectors, which has only Byline's slice. */
  getState(): Root;
  /** Calls `watcher` after each change of that state, until the result is called. */
  subscribe(watcher: () => void): () => void;
  /**
   * At once and without asking the daemon; null unless this tab may save. Without `serverChecksBase`, it
   * outdates the text in other tabs. It is also null right after a long `confirm()`, where `save` works.
   *
   * A text gets no permit until it is loaded again, if a colleague is known to have held the article since, or another
   * form has reported a later revision. Without `serverChecksBase` or a `revision`, it is also blocked if a newer save
   * is merely possible: its claim came late, or another tab has got a permit. So call this only to save.
   */
  permit(article: string | number): Permit | null;
  /** Reports a save that was made with `permit`. */
  saved(article: string | number, revision: Revision): ExplainedAnswer;
  /** Defines `<byline-lock>` and `<byline-holder>` for this page. Call it before `start`. */
  defineElements(): void;
}
/** Creates a client. Add its `reducer` and `middleware` to your store, and then call `start`. */
export function createByline(options?: Options): BylineClient;

/** With a `token`, `setUpByline` does not sign in. */
export interface SetUpOptions extends Options, SignInOptions {
  /** Those of the page's own slices. */
  reducers?: Record<string, Reducer<any>>;
}
export interface SetUpClient extends BylineClient {
  store: ReturnType<Byline["createStore"]>;
}
/**
 * Signs in as `signIn` does, creates a client and its store, defines the elements, and starts. Call it once.
 * On a server, it returns a client that is not started, so that the hooks can render.
 */
export function setUpByline(options?: SetUpOptions): Promise<SetUpClient>;

/**
 * `<byline-lock>` claims its article independently of the app's own starts and stops, and also locks same-origin frames.
 * Its bar floats above the page if it has urgent news, or if it explains a locked form and would be out of sight. Style
 * it with `::part(bar)`, `::part(message)` and `::part(button)`. Both elements follow `<html lang>`.
 *
 * It sets the attribute `state`, and the form can be submitted only in the first of these:
 * - `editing`: the bar is hidden, shows a colleague's request, or warns that the editor works without a lock.
 * - `locked`, `lost`: it names the holder, and has a button for each `Offer`.
 * - `outdated`: it offers to load the current text, and asks first if the form may have unsaved changes.
 * - `waiting`, `offline`: it says what is happening, or why Byline cannot be reached. The user can keep typing during
 *   an outage. If the user turns out not to hold the article, the form becomes read-only, and its text can be copied.
 *
 * While the form is locked, and while `load` runs:
 * - Text fields and editable regions are read-only, also in open shadow roots. If a widget reads `readonly` only when
 *   it starts, start it before you define the elements, or once the `state` is `editing`.
 * - Buttons, selects, checkboxes, links and drags do nothing. A frame of another origin is `inert`.
 * - A tab, a `summary`, a button that expands a section, and a link to a section of the page work.
 * - A dialog closes with Escape, or with a button that has `data-dismiss="modal"` or `data-bs-dismiss="modal"`. That
 *   button's own handlers run too, so do not let it change anything.
 * - An open menu outside the element can still set its field, and events that a script dispatches pass.
 *
 * A change counts as unsaved until a submission, `save`, `saved` or `setUnsaved(article, false)`. Some changes fire no
 * input event, so the element also notes the form's content at each key, click or drop in the page, and compares it
 * 300 ms after the release. That content includes the documents of CodeMirror 5 and 6, and of Ace. If one element is
 * inside another, a change counts only for the inner one.
 *
 * Another widget may keep its text where the element cannot read it. So after any key, click or drop in the editable
 * form, the bar asks before a load, until a save that began later succeeds or you call `setUnsaved(article, false)`.
 * Such a press alone is not reported to colleagues as a change, and `onYield` is not called for it.
 *
 * Moving the element in one step, as `append` does, keeps its base and its `form`.
 */
export interface LockElement extends HTMLElement {
  /**
   * Puts the article's current text into the form, and returns its revision. `signal` aborts when the element
   * no longer shows the article, or needs a later text. Without it, the element offers to reload the page.
   * Unless the form may have unsaved changes, it is also called after each claim. The field that has `autofocus` then
   * gets the focus.
   */
  load?(article: string, signal: AbortSignal): Revision | void | Promise<Revision | void>;
}
/**
 * The attributes of `<byline-holder>`. It sets `state` to `free`, `mine` or `locked`, and to `offline` while the
 * daemon cannot be reached, is cut off or was removed, or cannot confirm the editor's own lock.
 */
export interface HolderAttributes { article?: string | number | null; class?: string }
/** The attributes of `<byline-lock>`. */
export interface LockAttributes extends HolderAttributes {
  headline?: string;
  revision?: Revision | null;
  /**
   * Adds `byline_token`, `byline_claim` and `byline_base` to the form's data; with `serverChecksBase` also
   * `byline_form` and `byline_sequence`.
   */
  fields?: true | "";
  /** Keeps urgent news, such as a colleague's request, above the form. The bar then floats only if it is out of sight. */
  inline?: true | "";
}
/** The elements for `JSX.IntrinsicElements`. `Common` is what your framework allows on every element. */
export interface BylineElements<Common = { children?: unknown }> {
  "byline-lock": Common & LockAttributes;
  "byline-holder": Common & HolderAttributes;
}
declare global {
  // For projects without the library "dom".
  interface HTMLElement {}
  interface HTMLElementTagNameMap { "byline-lock": LockElement; "byline-holder": HTMLElement }
}

/** Why there was no answer, as a sentence without its period. */
export function causeOf(error: unknown): string;

/** Exchanges the code of a link of `byline board --print` for a token. */
export function redeem(url: string, code: string, fetch?: typeof globalThis.fetch): Promise<string>;

/** Options of `createByline`. */
export interface Credentials {
  url: string;
  token: string;
  /** Replaces `token` if the daemon could not be reached to exchange a code. It tries again at each call. */
  lateToken?: () => Promise<string>;
}
export interface SignInOptions {
  /** The address of the seats' gateway, for editors without a daemon. */
  gateway?: string;
  /** The code of a link of `byline board --print`, for the local daemon. */
  code?: string | null;
  /** The local daemon's address; by default `http://127.0.0.1:7948`. */
  local?: string;
  /** As in `Options`. The editor then stays on the page if the gateway cannot be reached. */
  serverChecksBase?: boolean;
}
/**
 * Gets a token from the first of these sources that applies, and keeps it in `localStorage`:
 * 1. `code`.
 * 2. An unrevoked token in `localStorage`, even if its daemon does not answer.
 * 3. A visit to the board, if a local daemon allows the page. It returns with `#byline=CODE`. A frame is never sent
 *    there, and a tab that was there is sent again only after a reload.
 * 4. None, if a local daemon answers, there is no `gateway`, or the browser blocks the gateway. The token is empty.
 * 5. A visit to the guest's board, which returns with `#seat=CODE`.
 *
 * Rejects only if a code is refused. If the browser blocks the exchange, the client tries again until the code expires.
 */
export function signIn(options?: SignInOptions): Promise<Credentials>;
