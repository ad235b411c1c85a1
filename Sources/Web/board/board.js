// The board: a Redux store with the newsroom and the page's own state, and the views of it.

import { request, signIn, signedOut } from "./api.js";
import { Articles } from "./articles.js";
import { Strip } from "./attention.js";
import { useClock } from "./clock.js";
import { connectSite } from "./connect.js";
import { createByline, isSeat, kept, reloadOnNewLink } from "./connection.js";
import { element } from "./controls.js";
import { log, renderDetails } from "./details.js";
import { openDoctor } from "./doctor.js";
import { setText } from "./dom.js";
import { logText } from "./event-log.js";
import { keepingFocus } from "./focus.js";
import { FolderSearch } from "./folder-search.js";
import { FolderChooser } from "./folders.js";
import { hideGate, showGate } from "./gate.js";
import { signInGuest } from "./guest-sign-in.js";
import { openSignOut } from "./guest-sign-out.js";
import { openDeviceLink, returnTo } from "./guest.js";
import { followLanguages, isLanguageOutdated, tellSeatLanguage } from "./language-choice.js";
import { t, translatePage } from "./language.js";
import { Links } from "./links.js";
import { Loader, foldersPeriod } from "./loading.js";
import { openMerge } from "./merge.js";
import { eventText, isRecovery, needsToast } from "./messages.js";
import { loadUninvited } from "./moves.js";
import { News } from "./news.js";
import { askToNotify, notify, notifyOnce } from "./notifications.js";
import { isOwnError } from "./own-errors.js";
import { People } from "./people.js";
import { guarded } from "./pointer.js";
import { unlessPressed } from "./press.js";
import { followSites } from "./sites.js";
import { politely, urgently } from "./speech.js";
import { conflictsOf, needsFirstFolder, pageReducer, selectBoard } from "./state.js";
import { selectStatus } from "./status.js";
import { attempt, say, unsay } from "./toast.js";
import * as words from "./words.js";

/** @import { Byline, NewsroomEvent } from "../redux/byline-redux.js" */
/** @import { Board, Dispatch } from "./state.js" */

/** Once the editor has begun to use the page, it opens no dialog by itself. */
const markGreeted = () => sessionStorage.setItem("greeted", "true");
for (const type of ["click", "keydown"]) document.addEventListener(type, markGreeted, { once: true });

/** A notification's link names the article whose merge the page opens, once. */
let articleToMerge = new URLSearchParams(location.hash.slice(1)).get("merge");

/** These interrupt a screen reader. */
const urgentEvents = ["lost", "asked", "yield", "fileChanged", "fileUnreported"];

/** An alert's notification comes from the list of folders, and a missed request has had one. */
const unnotifiedEvents = ["fileChanged", "missed"];

class Page {
  // What applications emit is theirs.
  /** @type {Byline} */
  #byline = createByline({ token: kept, accept: () => false });
  #store = this.#byline.createStore({ page: pageReducer });
  #board = () => selectBoard(this.#store.getState(), this.#byline.selectors);
  /** @type {Dispatch} */
  #dispatch = (type, payload) => this.#store.dispatch({ type, payload });
  #loader = new Loader(this.#dispatch);
  #news = new News();
  #people = new People(this.#board);
  #strip = new Strip(this.#dispatch);
  #articles = new Articles(this.#board, this.#dispatch);
  /** @type {Partial<Board>} */
  #shown = {};
  #isDue = false;
  #isFirstRun;

  /** @type {Record<string, () => unknown>} */
  #commands = {
    retry: () => this.#byline.restart(),
    start: () => request("/v1/machine/start", {}),
    addDevice: openDeviceLink,
    notify: () => askToNotify().then(() => this.#plan()),
    examine: () => openDoctor(async () => this.#commands.rejoin()),
    rejoin: async () => location.assign(`${(await request("/v1/machine/setup", {})).url}&rejoin`),
    dismissMove: () => request("/v1/machine/dismiss-move", {}),
    choose: () => new FolderChooser(this.#board(), this.#dispatch).suggest(),
    // Adding a folder again restores its name from the settings.
    repair: () => request("/v1/machine/folders/add", { path: this.#board().daemon.protection?.path }),
    signOut: () => openSignOut(this.#board()),
  };

  /** @param {boolean} isFirstRun whether the set-up page has led here */
  constructor(isFirstRun) {
    this.#isFirstRun = isFirstRun;
    const buttons = {
      "status-action": "",
      "dismiss-move": "dismissMove",
      "add-folder": "choose",
      "first-folder": "choose",
      "sign-out": "signOut",
      "add-device": "addDevice",
      examine: "examine",
      notify: "notify",
      rejoin: "rejoin",
    };
    for (const [id, verb] of Object.entries(buttons)) {
      element(id).addEventListener("click", () => attempt(this.#commands[verb || (element(id).dataset.verb ?? "")]));
    }
  }

  async run() {
    useClock(() => this.#byline.now());
    this.#byline.listen(({ payload }) => this.#hear(payload));
    this.#store.subscribe(() => this.#plan());
    if (isSeat) await tellSeatLanguage();
    this.#byline.start();
    followLanguages();
    if (isSeat) this.#followSeat();
    else this.#followMachine();
    // Times go on, and the pointer leaves, without an action.
    setInterval(() => !document.hidden && (this.#strip.isTicking || this.#articles.isHeld) && this.#render(), 500);
    setInterval(() => !document.hidden && this.#render(), 30_000);
  }

  #followMachine() {
    new Links(request).start();
    followSites(this.#byline, this.#dispatch);
    const search = new FolderSearch(this.#dispatch);
    setInterval(() => {
      search.follow(this.#board());
      loadUninvited(this.#board(), this.#dispatch);
    }, 1000);
  }

  #followSeat() {
    element("account").hidden = false;
    setInterval(() => !document.hidden && this.#dispatch("board/foldersOutdated"), foldersPeriod);
    // A phone that returns should not wait for the next attempt to connect.
    document.addEventListener("visibilitychange", () => {
      if (document.hidden) return;
      if (this.#board().connection.status !== "live") this.#byline.restart();
      this.#dispatch("board/foldersOutdated");
    });
  }

  /** @param {NewsroomEvent} event */
  #hear(event) {
    if (event.event === "snapshot") words.learn(this.#board().members);
    const isRepeated = this.#news.isRepeated(event);
    for (const news of this.#news.of(event, this.#store.getState().byline)) {
      log(logText(news));
      if (isSeat && !unnotifiedEvents.includes(news.event)) notify(news);
    }
    // Her alerts are shown from the list of folders, which also has those that came during a break.
    if (isSeat && ["snapshot", "fileChanged"].includes(event.event)) this.#dispatch("board/foldersOutdated");
    if (event.event === "lost") unsay();
    // The status announces a loss of protection itself.
    if (isRepeated || !event.editorText || event.event === "unprotected") return;
    const voice = urgentEvents.includes(event.event) || isRecovery(event) ? urgently : politely;
    if (needsToast(event)) say(eventText(event), "good", voice);
    else voice.speak(eventText(event));
  }

  /** Renders once for all the actions that come together. */
  #plan() {
    if (this.#isDue) return;
    this.#isDue = true;
    setTimeout(() => {
      this.#isDue = false;
      const board = this.#board();
      if (isSeat && board.connection.code === "unauthorized") {
        // A revoked token never works again.
        this.#byline.stop();
        refuse(signedOut);
      }
      this.#loader.follow(board);
      if (isSeat) board.alerts.forEach(notifyOnce);
      this.#render();
    });
  }

  #render() {
    unlessPressed(this.#draw);
  }

  #draw = () => {
    if (document.body.classList.contains("refused")) return;
    const board = this.#board();
    const isLive = board.connection.status === "live";
    if (isLive && isLanguageOutdated(board)) return location.reload();
    if (board.members !== this.#shown.members) words.learn(board.members);
    if (board.dismissed !== this.#shown.dismissed) localStorage.setItem("dismissed", JSON.stringify(board.dismissed));
    this.#shown = board;
    const status = selectStatus(board);
    const change = () => {
      renderStatus(status);
      // What was last known can be read, and nothing can be done on it.
      element("work").toggleAttribute("disabled", !isLive);
      document.body.classList.toggle("old", !isLive);
      if (!board.daemon) return;
      element("board").hidden = false;
      setText(element("newsroom"), words.clean(board.daemon.name));
      if (board.self) setText(element("account-name"), words.clean(board.self.editor));
      this.#people.render(board);
      this.#strip.render(board);
      this.#articles.render(board);
      renderDetails(board, this.#dispatch);
    };
    guarded(() => keepingFocus(change));
    const count = this.#strip.count + conflictsOf(board).length;
    const isAtRisk = !isLive || ["warning", "bad"].includes(status.tone);
    const marks = [isAtRisk && "(!)", isLive && count > 0 && `(${count})`].filter(Boolean);
    const title = [...marks, words.clean(board.daemon?.name ?? "Byline")].join(" ");
    if (document.title !== title) document.title = title;
    if (isLive && !isSeat && board.daemon && articleToMerge) {
      markGreeted();
      openMerge({ article: articleToMerge, name: words.shortName(articleToMerge) }, board);
      articleToMerge = null;
    }
    if (isLive && !isSeat) this.#greet(board);
  };

  /**
   * Continues the first run with the choice of a folder, once in a tab.
   * @param {Board} board
   */
  #greet(board) {
    if (sessionStorage.getItem("greeted")) return;
    if (board.folders?.length !== 0) return;
    const isUnused = board.members.every(({ self }) => self) && board.locks.length === 0;
    const isFounding = needsFirstFolder(board) && (isUnused || (this.#isFirstRun && board.isCaughtUp));
    if (!isFounding && board.daemon.protection?.code !== "folderMissing") return;
    markGreeted();
    this.#commands.choose();
  }
}

/** @param {ReturnType<typeof selectStatus>} status */
function renderStatus({ tone, text, label = "", verb = "", isDismissible = false }) {
  element("status").dataset.tone = tone;
  setText(element("status-text"), text);
  setText(element("status-action"), label);
  Object.assign(element("status-action"), { hidden: !label }).dataset.verb = verb;
  element("dismiss-move").hidden = !isDismissible;
  element("status").classList.toggle("dismissible", isDismissible);
}

/**
 * Says why the page shows nothing that can be trusted.
 * @param {string} text
 */
function refuse(text) {
  showGate(text);
  document.title = "(!) Byline";
}

/** @param {any} error */
const giveUp = (error) =>
  refuse(
    t("This page stopped working ({error}). Reload it, and please report the error.", {
      error: String(error?.message ?? error),
    }),
  );

const directory = new URL(".", import.meta.url).href;
window.addEventListener("error", (event) => isOwnError(event, directory) && giveUp(event.error ?? event));
window.addEventListener("unhandledrejection", (event) => isOwnError(event, directory) && giveUp(event.reason));

const isFirstRun = location.hash.endsWith("&first");
const sender = isSeat && new URLSearchParams(location.hash.slice(1)).get("return");
translatePage();
document.body.classList.toggle("guest", isSeat);
reloadOnNewLink();
if (!isSeat && location.search === "?connect") {
  await connectSite();
} else {
  const problem = await (isSeat ? signInGuest() : signIn());
  hideGate();
  if (problem) refuse(problem);
  else if (sender) refuse(await returnTo(sender));
  else await new Page(isFirstRun).run();
}
