// The Web Locks by which the tabs of a browser know each other's sessions.
//
// A tab holds one lock for each of its sessions. The browser releases them when the tab is gone, and
// keeps them while it is frozen, so the leading tab reads the truth without asking any tab.

/**
 * @typedef {object} Survey
 * @property {string[]} sessions those of all tabs, sorted
 * @property {string[][]} streams the sessions that each stream keeps open, frozen tabs' included
 * @property {boolean} hasSuccessor whether another tab waits to lead
 */

export class TabLocks {
  /** @type {Map<string, () => void>} */
  #sessions = new Map();

  /**
   * @param {LockManager | null} manager null where each tab is on its own
   * @param {string} name of the leading tab's lock, and the prefix of the others
   */
  constructor(manager, name) {
    this.manager = manager;
    this.name = name;
  }

  get hasSessions() { return this.#sessions.size > 0; }

  /**
   * Holds the locks of exactly these sessions.
   * @param {string[]} sessions
   * @param {() => void} onChange called when other tabs can see a change
   */
  holdSessions(sessions, onChange) {
    for (const [session, release] of this.#sessions) {
      if (sessions.includes(session)) continue;
      this.#sessions.delete(session);
      release();
    }
    for (const session of sessions) {
      if (!this.#sessions.has(session)) this.#sessions.set(session, this.#hold(`session ${session}`, onChange));
    }
  }

  /**
   * Shows other tabs which sessions this tab's stream keeps open, until the result is called.
   * @param {string[]} sessions
   */
  holdStream(sessions) { return this.#hold(`stream ${sessions.join()}`, () => {}); }

  /** @returns {Promise<Survey>} */
  async survey() {
    const { held = [], pending = [] } = await this.manager?.query().catch(() => null) ?? {};
    const named = (/** @type {string} */ kind) => {
      const prefix = `${this.name} ${kind} `;
      return held.flatMap(({ name }) => (name?.startsWith(prefix) ? [name.slice(prefix.length)] : []));
    };
    return {
      sessions: [...new Set([...named("session"), ...this.#sessions.keys()])].sort(),
      streams: named("stream").map((list) => list.split(",").filter(Boolean)),
      hasSuccessor: pending.some(({ name }) => name === this.name),
    };
  }

  /**
   * @param {string} suffix
   * @param {() => void} onChange
   * @returns {() => void} releases the lock
   */
  #hold(suffix, onChange) {
    let release = () => {};
    /** @type {Promise<void>} */
    const released = new Promise((resolve) => { release = resolve; });
    const hold = () => {
      onChange();
      return released;
    };
    const request = this.manager?.request(`${this.name} ${suffix}`, { mode: "shared" }, hold);
    (request?.catch(hold) ?? Promise.resolve().then(hold)).then(onChange);
    return release;
  }
}
