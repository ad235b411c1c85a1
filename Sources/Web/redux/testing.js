// A newsroom in memory, for the tests of a CMS: `createByline({ fetch: member.fetch })` gives a store
// that believes in it. It answers what a daemon answers, as far as byline-redux asks.

/**
 * A newsroom without members.
 *
 * @param options.grace a tab's articles are released so many milliseconds after its stream closed
 */
export function createTestNewsroom({ grace = 10_000 } = {}) {
  const newsroom = { grace, members: [], locks: new Map(), lastClaims: new Map(), revisions: new Map(), stamp: 0,
    terms: new Map(), lines: new Map(), lastLocks: new Map() };
  return {
    /** A colleague, who is here from now on. */
    join: (editor) => new Member(newsroom, editor),
  };
}

const json = (status, body) => new Response(JSON.stringify(body), {
  status, headers: { "Content-Type": "application/json" },
});

/** Whether a lock stays held while its holder's machine is off. */
const outlastsShutdown = ({ reserved, changes }) => reserved && changes?.state !== "unsaved";

class Member {
  /** Its key. */
  id;
  editor;
  #newsroom;
  #run = Math.random().toString(16).slice(2);
  #log = [];
  #streams = new Set();
  /** How many streams keep each session. */
  #sessions = new Map();
  /** What each session reads. */
  #viewing = new Map();
  #isCut = false;
  #isGone = false;
  #isStopped = false;
  #isBehindProxy = false;
  #isOffline = false;
  #heard = [];
  #unheard = [];

  constructor(newsroom, editor) {
    this.#newsroom = newsroom;
    this.editor = editor;
    this.id = String(newsroom.members.length + 1).padStart(64, "0");
    this.#heard = [...newsroom.members[0]?.#heard ?? []];
    newsroom.members.push(this);
    for (const other of newsroom.members) {
      if (other !== this) other.#tell("memberHere", `${editor} is online`, { presence: [other.#presence(this)] });
    }
  }

  // MARK: What a colleague does

  /** Claims an article; gives whether it was free. */
  claim(article, { title, desk, session, context, reserve } = {}) {
    const { locks } = this.#newsroom;
    const held = locks.get(article);
    if (reserve && held?.member === this) {
      held.reserved = true;
      this.#refresh(article);
    }
    if (held && !held.isFree) return held.member === this;
    const stamp = ++this.#newsroom.stamp;
    const lock = { article, title, desk, context, member: this, stamp, since: new Date(), sessions: new Set() };
    this.#newsroom.lastClaims.set(article, `${stamp}-${this.id}`);
    this.#newsroom.terms.set(article, (this.#newsroom.terms.get(article) ?? 0) + 1);
    if (session) lock.sessions.add(session);
    if (reserve) lock.reserved = true;
    const last = this.#newsroom.lastLocks.get(article);
    if (last?.changes?.state === "unsaved") lock.unsavedWith = last.member;
    this.#newsroom.lastLocks.set(article, lock);
    locks.set(article, lock);
    this.#tellAll("claimed", `claimed ${article}`, { article });
    this.#setPlace(article, null);
    return true;
  }

  /** Reads these articles without holding them, and no others. */
  view(...articles) { this.#view("", articles); }

  #view(session, articles) {
    this.#viewing.set(session, articles);
    for (const member of this.#newsroom.members) {
      member.#tell("refreshed", `${this.editor} reads other articles`, { presence: [member.#presence(this)] });
    }
  }

  /** The articles that this member reads. */
  get viewing() { return [...new Set([...this.#viewing.values()].flat())].sort(); }

  /** Records a save; gives whether this member holds the article. */
  save(article, revision) {
    if (this.#newsroom.locks.get(article)?.member !== this) return false;
    this.#record(article, revision);
    return true;
  }

  /** Releases an article; gives whether it had it. With `unsaved`, the next holder is told of unsaved changes. */
  release(article, { revision, unsaved = false } = {}) {
    if (unsaved) this.#report(article, "reported", { changes: "unsaved" });
    return this.#release(article, revision, this.#line(article)[0]);
  }

  #release(article, revision, next) {
    const lock = this.#newsroom.locks.get(article);
    if (lock?.member !== this) return false;
    if (revision !== undefined) this.#record(article, revision);
    for (const session of lock.sessions) {
      this.#tell("moved", `you gave ${article} up`, { article, session, goesOn: "nowhere" });
    }
    this.#newsroom.locks.delete(article);
    this.#tellAll("released", `released ${article}`, { article });
    next?.member.claim(article, { session: next.session });
    return true;
  }

  /** Joins an article's line, or claims it if it is free. */
  wait(article, { session } = {}) {
    if (!this.claim(article, { session })) this.#setPlace(article, { session });
    else if (session) this.#newsroom.locks.get(article).sessions.add(session);
  }

  /** Asks the holder, and joins the line; gives whether there is a colleague to ask. */
  ask(article, { message, session } = {}) {
    const { member: holder, reserved } = this.#newsroom.locks.get(article) ?? {};
    if (!holder || holder === this || reserved && holder.#isGone) return false;
    this.#setPlace(article, { session, asks: true });
    holder.#tell("asked", `${this.editor} asks for ${article}`,
      { article, by: holder.#holder(this), message, ifUnanswered: "kept" });
    return true;
  }

  /** Leaves an article's line; gives whether this member was in it. */
  stopWaiting(article) { return this.#setPlace(article, null); }

  /** Hands an article to the first colleague who has asked; gives whether there was a request to this member. */
  give(article, { to } = {}) {
    const request = this.#request(article, to);
    return Boolean(request) && this.#release(article, undefined, request);
  }

  /** Declines that request; gives whether there was one. */
  decline(article, { to, message } = {}) {
    const { member: asker, session } = this.#request(article, to) ?? {};
    // A tab stays in line.
    asker?.#setPlace(article, session ? { asks: false } : null);
    asker?.#tell("answered", `${this.editor} keeps ${article}`,
      { article, by: asker.#holder(this), answer: "decline", message });
    return Boolean(asker);
  }

  /** Switches the machine off for good. Its articles become free, unless they are reserved or have unsaved changes. */
  shutDown({ unsaved = false } = {}) {
    this.#isGone = true;
    for (const member of this.#newsroom.members) {
      member.#tell("memberGone", `${this.editor} is offline`, { presence: [member.#presence(this)] });
    }
    for (const article of this.#newsroom.lines.keys()) this.stopWaiting(article);
    for (const [article, lock] of [...this.#newsroom.locks].filter(([, { member }]) => member === this)) {
      if (unsaved) lock.changes = { state: "unsaved", since: new Date().toISOString() };
      if (outlastsShutdown(lock)) continue;
      lock.isFree = lock.changes?.state !== "unsaved";
      this.#tellAll("orphaned", `left ${article}`, { article });
      const [next] = this.#line(article);
      next?.member.claim(article, { session: next.session });
    }
  }

  /** Takes an article over from whoever has it, who is told. */
  take(article) {
    const { member: last, sessions = [] } = this.#newsroom.locks.get(article) ?? {};
    this.#newsroom.locks.delete(article);
    this.claim(article);
    if (last && last !== this) {
      last.#tell("lost", `you lost ${article}`, {
        article, reason: "takenOver", sessions: [...sessions], notice: `n${this.#newsroom.stamp}` });
    }
  }

  /** Asks the holder's tabs to save, as a daemon does before a take-over. */
  requestYield(article) {
    const { member, sessions } = this.#newsroom.locks.get(article) ?? {};
    member?.#tell("yield", `save ${article} now`,
      { article, to: member.#holder(this), seconds: 5, sessions: [...sessions] });
  }

  /** Has every member's application dispatch an action. */
  emit({ type, payload, error, meta }) {
    const stamp = ++this.#newsroom.stamp;
    const action = { content: { type, payload, error }, meta, by: this, stamp, at: new Date() };
    for (const member of this.#newsroom.members) {
      member.#unheard.push(action);
      member.#hear();
    }
    return `${stamp}-${this.id}`;
  }

  /** Hears of no others' actions, and they of none of its own, until `heal()`. */
  cut() { this.#isCut = true; }

  heal() {
    this.#isCut = false;
    for (const member of this.#newsroom.members) member.#hear();
  }

  /** While it is offline, its daemon answers, but cannot confirm any lock. */
  setOffline(isOffline) {
    this.#isOffline = isOffline;
    for (const article of this.#newsroom.locks.keys()) this.#refresh(article);
  }

  /** Its pages get no answer until `startDaemon()`, as on a machine without Byline, or else a proxy's error page. */
  stopDaemon({ behindProxy = false } = {}) {
    this.#isStopped = true;
    this.#isBehindProxy = behindProxy;
    for (const stream of [...this.#streams]) stream.fail(new TypeError("network error"));
  }

  startDaemon() { this.#isStopped = false; }

  // MARK: What its daemon tells

  /** Tells what can have come by now; the rest waits. */
  #hear() {
    const isApart = ({ by }) => by !== this && (this.#isCut || by.#isCut);
    const heard = this.#unheard.filter((action) => !isApart(action));
    this.#unheard = this.#unheard.filter(isApart);
    for (const action of heard) {
      this.#heard.push(action);
      this.#tell("action", `${action.by.editor} emitted ${action.content.type}`,
        { action: this.#emission(action) });
    }
  }

  #line(article) { return this.#newsroom.lines.get(article) ?? []; }

  #request(article, to) {
    if (this.#newsroom.locks.get(article)?.member !== this) return undefined;
    return this.#line(article).find(({ member, asks }) => asks && (!to || to === member.id));
  }

  /** Changes this member's place in a line, or with null ends it; gives whether it had one. */
  #setPlace(article, changes) {
    const line = this.#line(article);
    const place = line.find(({ member }) => member === this);
    if (!place && !changes) return false;
    if (!changes) this.#newsroom.lines.set(article, line.filter((one) => one !== place));
    else if (place) Object.assign(place, changes);
    else this.#newsroom.lines.set(article, [...line, { member: this, asks: false, ...changes }]);
    for (const member of this.#newsroom.members) {
      member.#tell("line", `the queue for ${article} has changed`, { article, line: member.#waiters(article) });
    }
    return Boolean(place);
  }

  #waiters(article) {
    return this.#line(article).map(({ member, asks }) => ({ who: this.#holder(member), asks, note: null }));
  }

  #known(article) { return this.#newsroom.revisions.get(article)?.known ?? []; }

  #record(article, revision, base) {
    const known = [...new Set([...this.#known(article), String(base ?? revision), String(revision)])];
    this.#newsroom.revisions.set(article, { revision: String(revision), member: this, at: new Date(), known });
    this.#refresh(article);
  }

  #refresh(article) {
    if (!this.#newsroom.locks.has(article)) return;
    for (const member of this.#newsroom.members) {
      member.#tell("refreshed", `the lock of ${article} has new details`, { locks: [member.#lock(article)] });
    }
  }

  #tellAll(event, text, fields) {
    for (const member of this.#newsroom.members) {
      member.#tell(event, `${member === this ? "you" : this.editor} ${text}`, fields);
    }
  }

  #tell(event, text, fields) {
    const lock = fields.article && this.#lock(fields.article);
    const told = { event, text, ...fields, ...(lock && { lock }) };
    this.#log.push(told);
    for (const stream of this.#streams) stream.write(this.#frame(told, this.#log.length));
  }

  #holder(member) {
    return { member: member.id, editor: member.editor, device: `${member.editor}'s`, self: member === this,
      kind: "person" };
  }

  #presence(member) {
    return { ...this.#holder(member), state: member.#isGone ? "gone" : "here", editing: [], agents: [],
      viewing: member.viewing, role: "editor", own: false };
  }

  #lock(article) {
    const lock = this.#newsroom.locks.get(article);
    if (!lock) return undefined;
    const { title, desk, context, changes, reserved, stamp, since, unsavedWith } = lock;
    const saved = this.#newsroom.revisions.get(article);
    const lastRevision = saved
      ? { revision: saved.revision, by: this.#holder(saved.member), at: saved.at.toISOString() } : null;
    const term = this.#newsroom.terms.get(article);
    const count = this.#newsroom.members.length;
    const knownState = lock.member.#isGone && !outlastsShutdown(lock) ? "orphaned" : "held";
    const state = this.#isOffline ? "unverified" : knownState;
    const handover = unsavedWith
      && { from: this.#holder(unsavedWith), state: "unsaved", text: `${unsavedWith.editor} has unsaved changes` };
    return { article, title, desk, state, holder: this.#holder(lock.member), term, token: stamp,
      claim: `${stamp}-${lock.member.id}`, since: since.toISOString(), established: true,
      seenBy: { count, of: count }, line: this.#waiters(article), context, changes, reserved, lastRevision, handover };
  }

  #emission({ content, meta, by, stamp, at }, window = false) {
    return { ...content, meta: { ...meta, byline: {
      id: `${stamp}-${by.id}`, stamp, by: this.#holder(by), at: at.toISOString(), window } } };
  }

  #window() {
    return [...this.#heard].sort((one, other) => one.stamp - other.stamp).map((action) => this.#emission(action, true));
  }

  #frame(event, number) {
    const id = number === undefined ? "" : `id: ${this.#run}-${number}\n`;
    return `${id}${event ? `event: ${event.event}\ndata: ${JSON.stringify(event)}\n` : ""}\n`;
  }

  // MARK: What its daemon answers

  /** Stands for `fetch` in a store of this member's. */
  fetch = async (address, { method = "GET", body, signal } = {}) => {
    if (this.#isStopped && this.#isBehindProxy) return new Response("<h1>502 Bad Gateway</h1>", { status: 502 });
    if (this.#isStopped) throw new TypeError("fetch failed");
    const { pathname, searchParams } = new URL(address, "http://localhost");
    const [, , subject, name, verb] = pathname.split("/").map(decodeURIComponent);
    const asked = body ? JSON.parse(body) : {};
    if (subject === "events") return this.#stream(searchParams, signal);
    if (subject === "actions" && method === "GET") return json(200, this.#window());
    if (subject === "actions") return json(200, { id: this.emit(asked) });
    if (subject === "sessions" && method === "DELETE") return json(200, { released: this.#end(name) });
    if (subject === "sessions" && verb === "activity") {
      if (`${asked.viewing}` !== `${this.#viewing.get(name) ?? []}`) this.#view(name, asked.viewing ?? []);
      return json(200, asked);
    }
    if (subject === "locks" && verb === "claim") return this.#answer(name, asked);
    if (subject === "locks" && verb === "check") return this.#check(name, asked);
    if (subject === "locks" && verb === "revisions") return json(200, { known: this.#known(name) });
    if (subject === "locks" && verb === "saved") return this.#report(name, "saved", asked);
    if (subject === "locks" && verb === "changes") return this.#report(name, "reported", asked);
    if (subject === "locks" && ["wait", "ask", "unwait", "answer"].includes(verb)) return this.#queue(name, verb, asked);
    if (subject === "locks" && verb === "take") {
      if (this.#newsroom.locks.get(name)?.member !== this) this.take(name);
      return this.#answer(name, { ...asked, resume: undefined });
    }
    return json(404, { error: "noRoute", detail: `the newsroom in memory has no ${method} ${pathname}` });
  };

  #answer(article, details) {
    const { session } = details;
    if (session && !this.#sessions.has(session)) {
      return json(404, { error: "noSession", detail: `the session ${session} is not open` });
    }
    if (details.resume && details.resume !== this.#newsroom.lastClaims.get(article)) {
      const text = `your claim of ${article} has ended; keep a copy of your text, and reload the article`;
      return json(409, { outcome: "refused", refusal: "superseded", lock: this.#lock(article), text });
    }
    const isDone = this.claim(article, details);
    const held = this.#newsroom.locks.get(article);
    if (isDone && details.context && details.context !== held.context) {
      held.context = details.context;
      this.#refresh(article);
    }
    const lock = this.#lock(article);
    if (!isDone) {
      return json(409, { outcome: "refused", refusal: "heldByOther", lock, text: `${lock.holder.editor} holds it` });
    }
    if (session) this.#newsroom.locks.get(article).sessions.add(session);
    return json(200, { outcome: "held", lock, text: `you hold ${article}` });
  }

  #queue(article, verb, details) {
    if (details.session && !this.#sessions.has(details.session)) {
      return json(404, { error: "noSession", detail: `the session ${details.session} is not open` });
    }
    const respond = (isDone, outcome) => {
      const text = isDone ? `${article}: ${outcome}` : `there is nothing to ${verb} for ${article}`;
      return json(isDone ? 200 : 409, { outcome: isDone ? outcome : "refused", lock: this.#lock(article), text });
    };
    if (verb === "ask") return respond(this.ask(article, details), "asked");
    if (verb === "unwait") return respond(this.stopWaiting(article), "left");
    if (details.answer === "give") return respond(this.give(article, details), "given");
    if (verb === "answer") return respond(this.decline(article, details), "answered");
    this.wait(article, details);
    return respond(true, this.#lock(article).holder.self ? "held" : "waiting");
  }

  #report(article, outcome, { revision, base, changes = "saved" }) {
    const lock = this.#newsroom.locks.get(article);
    if (lock?.member === this && (changes !== "unchanged" || lock.changes?.state !== "saved")) {
      lock.changes = { state: changes, since: new Date().toISOString() };
    }
    if (revision !== undefined) this.#record(article, revision, base);
    else this.#refresh(article);
    return json(200, { outcome, lock: this.#lock(article), text: `${article}: ${changes}` });
  }

  #check(article, { claim, revision }) {
    const lock = this.#lock(article);
    if (!lock) return json(409, { outcome: "free", text: `nobody holds ${article}` });
    const text = `${lock.holder.editor} holds ${article}`;
    if (claim ? claim !== lock.claim : !lock.holder.self) return json(409, { outcome: "stale", lock, text });
    if (this.#isOffline) return json(409, { outcome: "unverified", lock, text: `your lock of ${article} is not confirmed` });
    const isStale = revision && lock.lastRevision && revision !== lock.lastRevision.revision;
    return json(isStale ? 409 : 200, { outcome: isStale ? "staleCopy" : "current", lock, text });
  }

  #end(session) {
    this.#sessions.delete(session);
    if (this.#viewing.get(session)?.length) this.#view(session, []);
    for (const [article, line] of this.#newsroom.lines) {
      if (line.some((place) => place.session === session)) this.stopWaiting(article);
    }
    const released = [];
    for (const [article, { member, sessions, reserved }] of this.#newsroom.locks) {
      if (member !== this || !sessions.delete(session)) continue;
      const last = [...sessions].at(-1);
      if (last) this.#tell("moved", `${article} has moved back`, { article, session: last, goesOn: "here" });
      else if (!reserved) released.push(article);
    }
    return released.filter((article) => this.release(article));
  }

  #stream(query, signal) {
    const sessions = query.get("sessions")?.split(",") ?? [];
    for (const id of sessions) this.#sessions.set(id, (this.#sessions.get(id) ?? 0) + 1);
    const encoder = new TextEncoder();
    let stream;
    const close = () => {
      if (!this.#streams.delete(stream)) return;
      for (const id of sessions) this.#close(id);
    };
    const body = new ReadableStream({
      start: (controller) => {
        const fail = (error) => {
          close();
          try { controller.error(error); } catch { /* it is over already */ }
        };
        stream = { write: (text) => controller.enqueue(encoder.encode(text)), fail };
        this.#streams.add(stream);
        for (const frame of this.#beginning(query.get("after"))) stream.write(frame);
        signal?.addEventListener("abort", () => fail(signal.reason));
      },
      cancel: close,
    });
    return new Response(body, { headers: { "Content-Type": "text/event-stream" } });
  }

  #close(session) {
    const count = (this.#sessions.get(session) ?? 1) - 1;
    this.#sessions.set(session, count);
    if (count > 0) return;
    if (this.#viewing.get(session)?.length) this.#view(session, []);
    const timer = setTimeout(() => {
      if (this.#sessions.get(session) === 0) this.#end(session);
    }, this.#newsroom.grace);
    timer.unref?.();
  }

  #beginning(after) {
    const end = this.#frame(null, this.#log.length);
    const [run, number] = after?.split("-") ?? [];
    if (run === this.#run) {
      return [...this.#log.slice(Number(number)).map((event, place) =>
        this.#frame(event, Number(number) + place + 1)), end];
    }
    const daemon = { name: "A newsroom in memory", policy: "advisory", cutOff: false, version: "0",
      instance: this.#run, warnings: [] };
    const snapshot = { event: "snapshot", text: "", gap: after ? true : undefined, daemon,
      presence: this.#newsroom.members.map((member) => this.#presence(member)),
      locks: [...this.#newsroom.locks.keys()].map((article) => this.#lock(article)),
      actions: this.#window() };
    return [this.#frame(snapshot), this.#frame({ event: "caughtUp", text: "" }), end];
  }
}
