// The board: what the daemon says, as a page. Nothing here is guessed or foreseen: each change is
// asked of the daemon, and the page shows what the daemon says afterwards.

import { Articles } from "./articles.js";
import { Attention } from "./attention.js";
import { Refused, causeOf, createByline } from "./byline-redux.js";
import { kept, redeem, takeCode } from "./connection.js";
import { Dialogs } from "./dialogs.js";
import { byID, setText } from "./dom.js";
import { Folders } from "./folders.js";
import { Links } from "./links.js";
import { News } from "./news.js";
import { Newsroom } from "./newsroom.js";
import { People, log } from "./people.js";
import * as words from "./words.js";

/** How long it is shown that something was done; a refusal stays. */
const saidFor = 30_000;

/** With these an article keeps its desk and title, whoever has it next. */
const withNames = new Set(["claim", "wait"]);

/** Events after which what was said of a request about their article is no longer so. */
const overtaking = new Set(["answered", "given", "lost", "taken"]);

class Board {
  // What applications emit is theirs.
  #byline = createByline({ token: kept, accept: () => false });
  #store = this.#byline.createStore();
  #newsroom = new Newsroom();
  #news = new News();
  /** What the daemon said last, and what became of the reader's requests, by article. */
  #data = { ...this.#newsroom.look({}), said: new Map() };
  #connection = null;
  #isLive = false;
  #lastLook = null;
  #isDue = false;
  #ask = (path) => this.#byline.request("GET", path);
  #articles = new Articles((...values) => this.#act(...values), this.#ask);
  #attention = new Attention({
    onSeen: (ids) => this.#see(ids), onAnswer: (question, answer) => this.#answer(question, answer),
    onUndo: (notice) => this.#undo(notice),
  });
  #folders = new Folders(this.#ask, (article, button) => this.#act({ article }, "claim", button));
  #people = new People((one, verb) => this.#change(one, verb));
  #dialogs = new Dialogs(async (article, verb, body) => {
    const result = await this.#perform(article, verb, body);
    if (result.isDone) this.#say(article, result.text, "good");
    return result;
  }, (article) => this.#data.locks.find((lock) => lock.article === article),
  (verb, body) => this.#request(`/v1/members/${verb}`, body));

  constructor() {
    byID("claim").addEventListener("submit", (event) => {
      event.preventDefault();
      this.#claim(new FormData(event.target));
    });
    byID("retry").addEventListener("click", () => this.#byline.restart());
    // Times go on without the daemon's word.
    setInterval(() => this.#isLive && !document.hidden && this.#render(), 10_000);
    setInterval(() => this.#countDown(), 1000);
  }

  /** Shows the newsroom for as long as the page is open. */
  run() {
    byID("board").hidden = false;
    this.#byline.listen(({ payload }) => this.#hear(payload));
    this.#store.subscribe(() => this.#plan());
    this.#byline.start();
    new Links(this.#ask).start();
  }

  // MARK: Being connected

  #follow(connection) {
    if (connection === this.#connection) return;
    this.#connection = connection;
    const { status, cause, code } = connection;
    if (status === "live") return this.#setLive(true);
    this.#setLive(false);
    if (status === "connecting") return;
    const isOut = code === "unauthorized";
    const text = isOut ? `This page is no longer signed in (${words.clean(cause)}). Run `
      + "`byline board` again." : `${words.clean(cause)}.`;
    sayAway(this.#lastLook ? `${text} Last updated at ${words.clock(this.#lastLook)}.` : text,
      !isOut);
  }

  /** Old knowledge can be read, and nothing can be done on it. */
  #setLive(isLive) {
    this.#isLive = isLive;
    document.body.classList.toggle("old", !isLive);
    const controls = document.querySelectorAll("#board fieldset");
    for (const fieldset of controls) fieldset.disabled = !isLive;
    byID("connection").dataset.phase = isLive ? "live" : "connecting";
    setText(byID("connection"), isLive ? "Live" : "Connecting…");
    if (isLive) byID("away").hidden = true;
  }

  // MARK: Listening

  #hear(event) {
    const newsroom = this.#store.getState().byline;
    for (const text of this.#news.of(event, newsroom)) log(text);
    if (overtaking.has(event.event)) this.#unsay(event.article);
    if (event.event === "asked") setText(byID("news"), event.text);
    if (["yield", "fileChanged"].includes(event.event)) setText(byID("alarm"), event.text);
    if (event.event === "given") this.#say(event.article, `${words.capital(event.text)}.`, "good");
  }

  /** Shows the store soon: what comes at once is shown at once. */
  #plan() {
    if (this.#isDue) return;
    this.#isDue = true;
    setTimeout(() => {
      this.#isDue = false;
      this.#show(this.#store.getState().byline);
    });
  }

  #show(newsroom) {
    const data = this.#newsroom.look(newsroom);
    this.#speakOfNew(data.notices);
    Object.assign(this.#data, data);
    if (newsroom.connection.status === "live") {
      this.#lastLook = new Date();
      this.#forgetRefusals();
    }
    this.#follow(newsroom.connection);
    this.#render();
  }

  /** A refusal about an article that is free by now is no help. */
  #forgetRefusals() {
    const held = new Set(this.#data.locks.map((lock) => lock.article));
    for (const [article, said] of this.#data.said) {
      if (said.kind === "bad" && !held.has(article)) this.#data.said.delete(article);
    }
  }

  /** Has a screen reader say what is new: a loss at once, an answer in its turn. */
  #speakOfNew(notices) {
    const known = new Set(this.#data.notices.map((notice) => notice.notice));
    const fresh = notices.filter((notice) => !known.has(notice.notice));
    const texts = (list) => list.map((notice) => notice.text).join(". ");
    const losses = fresh.filter((notice) => notice.event !== "answered");
    const answers = fresh.filter((notice) => notice.event === "answered");
    if (losses.length) setText(byID("alarm"), texts(losses));
    if (answers.length) setText(byID("news"), texts(answers));
  }

  // MARK: Showing

  #render() {
    const { daemon, self, members } = this.#data;
    if (daemon) {
      const isAlone = daemon.connectivity === "alone" && members.length > 1;
      setText(byID("newsroom"), words.clean(daemon.name));
      setText(byID("self"), `${words.clean(self.editor)} on ${words.clean(self.device)}, policy `
        + daemon.policy + (isAlone ? "; you are alone in the office" : ""));
      this.#attention.render(this.#data);
      this.#articles.render(this.#data);
      this.#folders.render(this.#data);
      this.#people.render(this.#data);
    }
    this.#renderTitle();
  }

  #renderTitle() {
    const { daemon } = this.#data;
    const count = this.#attention.count(this.#data);
    const mark = !this.#isLive ? "(!) " : count > 0 ? `(${count}) ` : "";
    const title = `${mark}${daemon ? words.clean(daemon.name) : "Byline"}`;
    if (document.title !== title) document.title = title;
  }

  /** A question shows the time left. */
  #countDown() {
    if (!this.#isLive || document.hidden) return;
    if (this.#data.questions.length > 0) this.#attention.render(this.#data);
  }

  /** Shows what became of a request in its article's row; above all, where that row will go. */
  #say(article, text, kind) {
    const said = { text, kind };
    this.#data.said.set(article, said);
    setText(byID("news"), text);
    if (kind === "good") {
      setTimeout(() => this.#data.said.get(article) === said && this.#unsay(article), saidFor);
    }
    this.#articles.render(this.#data);
  }

  #unsay(article) {
    if (this.#data.said.delete(article)) this.#articles.render(this.#data);
  }

  #sayAbove(text, kind) {
    byID("outcome").dataset.kind = kind;
    setText(byID("outcome"), text);
  }

  // MARK: Doing

  /** Sends a request about an article. */
  #perform(article, verb, body) {
    this.#sayAbove("", "");
    return this.#request(`/v1/locks/${encodeURIComponent(article)}/${verb}`, body);
  }

  /** Sends a request, and gives what became of it, in words too. */
  async #request(path, body) {
    try {
      const answer = await this.#byline.request("POST", path, body);
      return { isDone: answer.isDone, text: words.outcome(answer), refusal: answer.refusal };
    } catch (error) {
      const isOpen = !(error instanceof Refused);
      const text = `${words.capital(words.clean(causeOf(error)))}.`
        + (isOpen ? " Check whether the request took effect." : "");
      return { isDone: false, text };
    }
  }

  #act(lock, verb, button, revision) {
    switch (verb) {
      case "ask": return this.#dialogs.ask(lock);
      case "give": return this.#dialogs.give(lock, this.#data);
      case "take": return this.#dialogs.take(lock);
      case "withdraw": return this.#press(lock, "release", button, {});
      case "release": return this.#press(lock, verb, button, { revision });
      default: {
        const names = { desk: lock.desk ?? undefined, title: lock.title ?? undefined };
        return this.#press(lock, verb, button, withNames.has(verb) ? names : {});
      }
    }
  }

  /** Asks the daemon what a change of somebody's place would mean, and then the reader. */
  async #change(one, verb) {
    const { text } = await this.#request(`/v1/members/${verb}`, { member: one.member });
    this.#dialogs.change(one, verb, text);
  }

  async #press({ article }, verb, button, body) {
    button.disabled = true;
    const result = await this.#perform(article, verb, body);
    button.disabled = false;
    const kind = result.isDone ? "good" : "bad";
    if (verb === "release" && result.isDone) this.#sayAbove(result.text, kind);
    else this.#say(article, result.text, kind);
  }

  async #claim(form) {
    const text = (name) => form.get(name).trim() || undefined;
    const article = text("article");
    if (!article) return;
    const body = { title: text("title"), desk: text("desk"), note: text("note") };
    const result = await this.#perform(article, "claim", body);
    this.#sayAbove(result.text, result.isDone ? "good" : "bad");
    if (result.isDone) byID("claim").reset();
  }

  async #see(notices) {
    const cause = await this.#byline.request("POST", "/v1/notices/seen", { notices })
      .then(() => "", causeOf);
    setText(byID("attention-outcome"), words.clean(cause));
  }

  async #undo({ article, notice }) {
    const result = await this.#perform(article, "take", { undo: true });
    if (!result.isDone) return setText(byID("attention-outcome"), result.text);
    this.#say(article, result.text, "good");
    await this.#see([notice]);
  }

  /** Gives why it was refused, or nothing: then the question goes. */
  async #answer(question, { answer, seconds, message }) {
    const body = { answer, seconds, message, to: question.by.member };
    const result = await this.#perform(question.article, "answer", body);
    if (!result.isDone) return result.text;
    this.#say(question.article, result.text, "good");
    return "";
  }
}

/** Says why the page is not connected, and whether it can be tried again. */
function sayAway(text, canRetry) {
  setText(byID("away-text"), text);
  byID("away").hidden = false;
  byID("retry").hidden = !canRetry;
  byID("connection").dataset.phase = "away";
  setText(byID("connection"), "Not connected");
}

/** Says why there is nothing that one could trust, and that it stays so. */
function refuse(text) {
  sayAway(text, false);
  document.title = "(!) Byline";
}

/** A page that failed shows nothing as true any more. */
function giveUp(error) {
  for (const fieldset of document.querySelectorAll("fieldset")) fieldset.disabled = true;
  document.body.classList.add("old");
  const cause = words.clean(error?.message ?? error);
  refuse(`This page stopped working (${cause}). Reload it, and please report the error.`);
}

// One without an error is of somebody else's script, such as a browser's extension.
window.addEventListener("error", (event) => event.error && giveUp(event.error));
window.addEventListener("unhandledrejection", (event) => giveUp(event.reason));

async function start() {
  const code = takeCode();
  // A link that comes into a tab that shows the board already changes its fragment only.
  window.addEventListener("hashchange", () => {
    if (location.hash.startsWith("#code=")) location.reload();
  });
  if (code !== null) {
    try {
      await redeem(code);
    } catch (error) {
      return refuse(`Could not open the board with this link: ${words.clean(causeOf(error))}.`);
    }
  }
  if (kept() === null) {
    return refuse("You need a sign-in link to open the board. Run `byline board` in a terminal.");
  }
  new Board().run();
}

await start();
