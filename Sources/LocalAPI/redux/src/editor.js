// All articles that this tab has open.

import { events } from "./actions.js";
import { Article, notDone } from "./article.js";
import { findEntity, memberKey } from "./reducer.js";
import { notOpen, saveArticle } from "./save.js";
import { articleID } from "./selectors.js";

/** @import { Answer, EditingDetails, NewsroomEvent, SaveCallback } from "../byline-redux.js" */
/** @import { Connector } from "./connector.js" */
/** @import { HTTPClient } from "./http.js" */
/** @import { Link } from "./link.js" */
/** @import { StoreBridge } from "./store.js" */

/** The daemon keeps an editor's last activity to the minute. */
const activityPeriod = 60_000;

export class Editor {
  /** @type {Map<string, Article>} */
  #articles = new Map();
  /**
   * The last save of each article. The next one waits for it, so that it has the new revision.
   * @type {WeakMap<Article, Promise<unknown>>}
   */
  #lastSaves = new WeakMap();
  #lastActivity = 0;
  #parts;

  /** @param {{http: HTTPClient, link: Link, connector: Connector, store: StoreBridge}} parts */
  constructor(parts) { this.#parts = parts; }

  /**
   * @param {unknown} name
   * @param {EditingDetails & {context?: unknown}} details
   * @returns {Promise<Answer>}
   */
  async start(name, details) {
    if (typeof name !== "number" && (typeof name !== "string" || name === "")) {
      return notDone("failed", `an article's id must be a string or a number, not ${JSON.stringify(name)}`);
    }
    const id = articleID(name);
    const { http, link, connector, store } = this.#parts;
    const article = this.#articles.get(id) ?? new Article(id, {
      http, link, isStarted: () => connector.isStarted, onChange: (changed) => this.#publish(changed),
      lockOf: () => {
        const { self, pending, locks } = store.state;
        return (self && findEntity(pending, memberKey(id, self))) ?? findEntity(locks, id);
      },
    });
    this.#articles.set(id, article);
    return article.start(details);
  }

  /**
   * @param {unknown} name
   * @param {unknown} [revision]
   * @returns {Promise<Answer>}
   */
  async stop(name, revision) {
    const id = articleID(name);
    return this.#articles.get(id)?.stop(revision) ?? notDone("free", `this tab does not have ${id} open`);
  }

  /**
   * @param {unknown} name
   * @param {SaveCallback} callback
   * @returns {Promise<Answer>}
   */
  async save(name, callback) {
    const article = this.#articles.get(articleID(name));
    if (!article || !article.isOpen && !article.loss) return notOpen(articleID(name));
    const previous = this.#lastSaves.get(article);
    const saved = article.whileSaving(async () => {
      await previous;
      return saveArticle(article, callback);
    });
    this.#lastSaves.set(article, saved);
    return saved;
  }

  /** @param {NewsroomEvent} event which the store already has */
  hear(event) {
    if (event.article !== undefined) this.#articles.get(event.article)?.hear(event);
    this.reconcile();
  }

  reconcile() {
    for (const article of [...this.#articles.values()]) article.reconcile();
  }

  expire() {
    for (const article of this.#articles.values()) article.expire();
  }

  /** Reports that the editor types or clicks, which the daemon cannot see otherwise. */
  reportActivity() {
    const session = [...this.#articles.values()].find((article) => article.session && article.claim)?.session;
    if (!session || Date.now() - this.#lastActivity < activityPeriod) return;
    this.#lastActivity = Date.now();
    this.#parts.http.request("POST", `/v1/sessions/${session}/activity`, { state: "active", viewing: [] })
      .catch(() => { this.#lastActivity -= activityPeriod - 5000; });
  }

  /** @param {Article} article */
  #publish(article) {
    const { connector, store } = this.#parts;
    if (this.#articles.get(article.id) !== article) return;
    const { state } = article;
    const shown = findEntity(store.state.editing, article.id);
    if (article.isFinished) this.#articles.delete(article.id);
    connector.keep([...this.#articles.values()].flatMap(({ session }) => session ?? []));
    if (JSON.stringify(shown) !== JSON.stringify(article.isFinished ? undefined : state)) {
      store.update(events.editingChanged(state));
    }
  }
}
