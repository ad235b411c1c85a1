// Small records in the browser's storage. Where that is missing, blocked or full, they stay in memory.

const recordPrefix = "byline-record ";

/** Milliseconds after which a record is deleted. */
const recordLifetime = 30 * 24 * 3600 * 1000;

export class Records {
  /** @type {Map<string, string>} */
  #unstored = new Map();
  /** @type {Storage | undefined} */
  #storage;

  /** @param {() => Storage | undefined} open throws in a page that may not use storage */
  constructor(open) {
    try {
      this.#storage = open();
    } catch {
      return;
    }
    for (const key of Object.keys(this.#storage ?? {})) {
      const isExpired = key.startsWith(recordPrefix) && Date.now() - (this.#read(key)?.at ?? 0) > recordLifetime;
      if (isExpired) this.#storage?.removeItem(key);
    }
  }

  /** @type {(name: string) => any} null if there is none */
  get(name) { return this.#read(recordPrefix + name)?.value ?? null; }

  /** @type {(name: string, value: unknown) => void} */
  set(name, value) {
    if (JSON.stringify(this.get(name)) === JSON.stringify(value)) return;
    const key = recordPrefix + name;
    const text = JSON.stringify({ at: Date.now(), value });
    this.#unstored.set(key, text);
    if (!this.#storage) return;
    try {
      this.#storage.setItem(key, text);
      this.#unstored.delete(key);
    } catch {
      // The next page must not believe the older record.
      this.#storage.removeItem(key);
    }
  }

  /** @type {(key: string) => {at: number, value: unknown} | null} */
  #read(key) {
    try {
      return JSON.parse(this.#storage?.getItem(key) ?? this.#unstored.get(key) ?? "null");
    } catch {
      return null;
    }
  }
}
