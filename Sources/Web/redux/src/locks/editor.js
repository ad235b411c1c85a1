// All articles that this tab has open.

import { mayHavePassed } from "../connection/clock.js";
import { SideSessions } from "../connection/sessions.js";
import { events } from "../store/actions.js";
import { findEntity } from "../store/reducer.js";
import { articleID } from "../store/selectors.js";
import { articleStatus, ownPendingClaim } from "../store/status.js";
import { safely } from "../support/async.js";
import { notDone } from "../support/errors.js";
import { listenWithFrames } from "../support/frames.js";
import { Article } from "./article.js";
import { fitDetails, idProblem, warnDeveloper } from "./details.js";
import { revisionName } from "./form-base.js";
import { LinePlaces } from "./line.js";
import { notOpen, saveArticle } from "./save.js";
import { Viewing, activityPeriod } from "./viewing.js";

/** @import { ExplainedAnswer as Answer } from "../../byline-redux.js" */
/** @import { NewsroomEvent, Options, Permit, SaveCallback } from "../../byline-redux.js" */
/** @import { Connector } from "../connection/connector.js" */
/** @import { HTTPClient } from "../connection/http.js" */
/** @import { Link } from "../connection/link.js" */
/** @import { StoreBridge } from "../store/store.js" */
/** @import { StartDetails, StopDetails } from "./article.js" */
/** @import { BaseMemory } from "./base-memory.js" */
/** @import { FormBase, Load } from "./form-base.js" */
/** @import { Visit } from "./visit.js" */

export class Editor {
  /**
   * Called once whenever this tab is refused an article, or loses it.
   * @type {(article: string, answer: Answer, lostClaim: string | null) => void}
   */
  onRefusal = () => {};
  /**
   * What replaces `onYield` for an article.
   * @type {Map<string, () => unknown>}
   */
  yields = new Map();
  /** @type {Map<string, Article>} */
  #articles = new Map();
  /**
   * The last save of each article. The next one waits for it, so that it has the new revision.
   * @type {WeakMap<Article, Promise<unknown>>}
   */
  #lastSaves = new WeakMap();
  /**
   * Of the articles that were stopped with `keepsText`.
   * @type {Map<string, FormBase>}
   */
  #keptBases = new Map();
  /** @type {Set<() => void>} */
  #inspections = new Set();
  #lastActivity = 0;
  #parts;

  /**
   * @param {{http: HTTPClient, link: Link, connector: Connector, store: StoreBridge, memory: BaseMemory,
   *   visit: Visit, onYield: Options["onYield"], serverChecksBase: boolean}} parts
   */
  constructor(parts) {
    this.#parts = parts;
    this.visit = parts.visit;
    this.serverChecksBase = parts.serverChecksBase;
    this.visit.watchSubmissions(() => this.#articles.size > 0);
    const onChange = () => this.#keepSessions();
    this.line = new LinePlaces({ ...parts, onChange });
    this.sessions = new SideSessions({ ...parts, onChange });
    this.viewing = new Viewing(this.sessions, parts);
  }

  /**
   * @param {unknown} name
   * @param {StartDetails} details
   * @param {string[]} [warnings] about the details so far
   * @param {Load} [load] given if the text is known to have been loaded
   * @returns {Promise<Answer>}
   */
  async start(name, details, warnings = [], load = undefined) {
    // The claim reports an invalid string as a refusal, which the store then shows.
    const problem = typeof name === "string" && name !== "" ? undefined : idProblem(name);
    if (problem) {
      warnDeveloper(problem);
      return notDone("failed", problem);
    }
    const fitting = fitDetails(details, (warning) => warnings.push(warning));
    warnings.forEach((warning) => warnDeveloper(warning));
    const id = articleID(name);
    // The line's session has held the article while the app loaded the text.
    const turn = details.latest && this.line.turnOf(id);
    const answer = await this.#open(id).start(fitting, turn ? this.#parts.memory.loadInTurn(turn) : load);
    if (warnings.length === 0) return answer;
    return { ...answer, warning: [answer.warning ?? [], warnings].flat().join("; ") };
  }

  /** @param {string} id */
  #open(id) {
    const { http, link, connector, store, memory, serverChecksBase } = this.#parts;
    const article = this.#articles.get(id) ?? new Article(id, {
      http, link, memory, store, serverChecksBase,
      isStarted: () => connector.isStarted, onChange: (changed) => this.#publish(changed),
      onRefusal: (answer, lostClaim) => this.onRefusal(id, answer, lostClaim),
      lockOf: () => ownPendingClaim(store.state, id) ?? findEntity(store.state.locks, id),
    }, this.#keptBases.get(id));
    this.#articles.set(id, article);
    return article;
  }

  /**
   * @param {unknown} name
   * @param {StopDetails} details
   * @returns {Promise<Answer>}
   */
  async stop(name, details) {
    const id = articleID(name);
    const article = this.#articles.get(id);
    const isShown = article && !["closing", "closed"].includes(article.state.status);
    if (isShown && details.keepsText) this.#keptBases.set(id, article.base);
    else this.#keptBases.delete(id);
    return article?.stop(details) ?? notDone("free", `this tab does not have ${id} open`);
  }

  /**
   * @param {unknown} name
   * @param {SaveCallback} callback
   * @returns {Promise<Answer>}
   */
  async save(name, callback) {
    const article = this.#articles.get(articleID(name));
    if (!article) return notOpen(articleID(name));
    if (!article.isOpen && !article.loss) return notOpen(article.label, article.permits.colleaguesLock);
    const previous = this.#lastSaves.get(article);
    this.inspectForms();
    // The app may have read its text already.
    const text = { edits: article.changes.edits, generation: article.base.generation };
    const { connector, http } = this.#parts;
    const saved = article.whileSaving(async () => {
      await previous;
      return await connector.exclusively(`save ${article.id}`, http.timeout, () => saveArticle(article, callback, text))
        ?? notDone("failed", `another tab is still saving ${article.label}; try again`);
    });
    this.#lastSaves.set(article, saved);
    return saved;
  }

  /**
   * @param {unknown} name
   * @returns {Permit | null}
   */
  permit(name) {
    this.inspectForms();
    return this.#articles.get(articleID(name))?.permits.request() ?? null;
  }

  /**
   * A change that a form reported only after its save began would count as unsaved.
   * @param {() => void} inspect reports the changes of a form at once
   * @param {AbortSignal} signal
   */
  beforeSaves(inspect, signal) {
    this.#inspections.add(inspect);
    signal.addEventListener("abort", () => this.#inspections.delete(inspect));
  }

  inspectForms() {
    for (const inspect of this.#inspections) inspect();
  }

  /**
   * Takes the result of a save that was made with a permit.
   * @param {unknown} name
   * @param {unknown} saved its revision
   * @returns {Answer}
   */
  saved(name, saved) {
    const id = articleID(name);
    const article = this.#articles.get(id);
    if (!article?.base.wasPermitted) return notDone("notOpen", `this tab has no text of ${id} that got a permit`);
    const revision = revisionName(saved);
    if (revision === undefined) return notDone("failed", `the saved revision of ${id} must be a string or a number`);
    article.noteSave({ revision }, article.changes.permittedEdits);
    article.reconcile();
    return { isDone: true, outcome: "saved", text: `${article.label} is saved`, revision };
  }

  /**
   * Resolves when the saves that have begun are over.
   * @param {string} id
   */
  lastSave(id) {
    const article = this.#articles.get(id);
    return article && this.#lastSaves.get(article);
  }

  /**
   * Whether `open` and `whileHolding` go on without a lock by themselves.
   * @param {string} id
   */
  worksWithoutDaemon(id) {
    const { state } = this.#parts.store;
    const wasColleagues = articleStatus(state, id).holder?.self === false;
    return this.serverChecksBase && state.connection.status === "away" && !wasColleagues;
  }

  /** @param {string} id */
  find(id) { return this.#articles.get(id); }

  /**
   * @param {string} id of an article that has been started
   * @param {boolean} awaitsText whether saves are refused, because the form has an older text or none
   */
  setAwaitsText(id, awaitsText) {
    const article = this.#articles.get(id);
    if (!article) return;
    article.base.awaitsText = awaitsText;
    article.reconcile();
  }

  /**
   * @param {unknown} name
   * @param {boolean} isUnsaved
   */
  setUnsaved(name, isUnsaved) {
    if (!isUnsaved) this.inspectForms();
    const article = this.#articles.get(articleID(name));
    if (article?.changes.set(isUnsaved)) article.reconcile();
  }

  /** @param {NewsroomEvent} event which the store already has */
  hear(event) {
    const article = event.article === undefined ? undefined : this.#articles.get(event.article);
    article?.hear(event);
    if (article && event.event === "yield" && event.sessions.includes(article.session)) this.#yield(article, event);
    if (event.event === "line" || event.event === "snapshot") this.line.followLines();
    this.reconcile();
  }

  /**
   * Stops the editor's typing, and lets the app save before the lock moves.
   * @param {Article} article
   * @param {NewsroomEvent} event
   */
  async #yield(article, { to, seconds, text }) {
    const { changes } = article;
    changes.beginYield(seconds, () => article.reconcile());
    article.reconcile();
    // A tab without changes must not save its old text over another tab's.
    if (changes.state !== "unsaved") return;
    try {
      await (this.yields.get(article.id) ?? this.#parts.onYield)?.({ article: article.id, to, seconds, text });
    } catch (error) {
      safely(() => { throw error; });
    }
    // The callback need not return its save.
    await this.#lastSaves.get(article);
    changes.giveUpSaving();
    article.reconcile();
  }

  reconcile() {
    this.line.reconcile();
    this.sessions.changed.resolve(true);
    this.viewing.reconcile();
    for (const article of [...this.#articles.values()]) article.reconcile();
  }

  expire() {
    for (const article of this.#articles.values()) {
      article.changes.endYield();
      article.expire();
    }
  }

  /** @type {(page: Document, signal: AbortSignal) => void} */
  watch(page, signal) {
    listenWithFrames(page, ["keydown", "pointerdown", "beforeinput"], () => this.#reportActivity(), signal);
    page.defaultView?.addEventListener("storage", () => this.reconcile(), { signal });
  }

  /**
   * @param {Element} host a <byline-lock>
   * @param {() => string} article that it shows
   * @param {AbortSignal} signal
   */
  watchFields(host, article, signal) {
    const { memory } = this.#parts;
    memory.fields.watch(host, (hasLastWords) => {
      const open = this.find(article());
      if (open) memory.keepFields(open.id, hasLastWords ? open.base.asKept.ownRevision : undefined);
    }, signal);
  }

  /** Reports that the editor types or clicks, which the daemon cannot see otherwise. */
  #reportActivity() {
    this.#parts.memory.hasInput = true;
    this.viewing.noteInput();
    const session = [...this.#articles.values()].find((article) => article.session && article.claim)?.session;
    if (!session || !mayHavePassed(activityPeriod, this.#lastActivity)) return;
    this.#lastActivity = Date.now();
    this.#parts.http.request("POST", `/v1/sessions/${session}/activity`, { state: "active", viewing: [] })
      .catch(() => { this.#lastActivity -= activityPeriod - 5000; });
  }

  #keepSessions() {
    const sessions = [...this.#articles.values()].flatMap(({ session }) => session ?? []);
    this.#parts.connector.keep([...sessions, ...this.line.sessions, ...this.sessions.ids]);
  }

  /** @param {Article} article */
  #publish(article) {
    const { store } = this.#parts;
    if (this.#articles.get(article.id) !== article) return;
    const { state } = article;
    const shown = findEntity(store.state.editing, article.id);
    if (article.isFinished) this.#articles.delete(article.id);
    this.#keepSessions();
    if (JSON.stringify(shown) !== JSON.stringify(article.isFinished ? undefined : state)) {
      store.update(events.editingChanged(state));
    }
    // Until the start's session has the article, leaving the line would release it.
    if (state.status === "held" || state.status === "stale") this.line.leave(article.id);
  }
}
