// The Web Locks of one browser, which Node 20 lacks. The lab tests use real browsers.

export class FakeLockManager {
  #held = [];
  #pending = [];

  /** `navigator.locks` of a new tab. `end()` releases all its locks, as the end of a tab does. */
  client() {
    const client = {
      isGone: false,
      request: (name, options, body) => this.#request(client, name, options, body),
      query: async () => ({ held: [...this.#held], pending: [...this.#pending] }),
      end: () => {
        client.isGone = true;
        this.#remove((lock) => lock.client === client);
      },
    };
    return client;
  }

  #request(client, name, { mode = "exclusive", ifAvailable, steal, signal }, body) {
    return new Promise((resolve, reject) => {
      const lock = { client, name, mode, body, resolve, reject };
      if (client.isGone) return;
      if (ifAvailable && !this.#isAvailable(lock)) return setImmediate(() => resolve(body(null)));
      signal?.addEventListener("abort", () => {
        if (!this.#pending.includes(lock)) return;
        this.#remove((other) => other === lock);
        reject(signal.reason);
      });
      this.#pending[steal ? "unshift" : "push"](lock);
      const stolen = this.#held.filter((other) => steal && other.name === name);
      for (const other of stolen) other.reject(new DOMException("stolen", "AbortError"));
      this.#remove((other) => stolen.includes(other));
    });
  }

  #isAvailable({ name, mode }) {
    return this.#held.every((other) => other.name !== name || mode === "shared" && other.mode === "shared");
  }

  #remove(matches) {
    this.#held = this.#held.filter((lock) => !matches(lock));
    this.#pending = this.#pending.filter((lock) => !matches(lock));
    for (const lock of [...this.#pending]) if (this.#isAvailable(lock)) this.#grant(lock);
  }

  #grant(lock) {
    this.#pending = this.#pending.filter((other) => other !== lock);
    this.#held.push(lock);
    setImmediate(async () => {
      const result = await lock.body({ name: lock.name });
      this.#remove((other) => other === lock);
      lock.resolve(result);
    });
  }
}
