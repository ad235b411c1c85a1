// The requests and snapshots of one run of a model, in a form that is the same whenever the code behaves the same.

import { mkdirSync, writeFileSync } from "node:fs";
import { randomFrom } from "./random.mjs";

/** The random name of a daemon's run, in the address of a stream. */
const runName = /(?<=after=)[0-9a-f]+/;

/** The date and time in a message about a draft. */
const draftDate = /(?<=(?:changes|text) from ).*?(?= were restored| is kept)/g;

/** Makes the ids of sessions and forms depend only on the seed. */
export function seedIDs(seed) {
  const random = randomFrom(seed);
  crypto.getRandomValues = (bytes) => bytes.map(() => random(256));
}

export class ModelRecord {
  requests = [];
  snapshots = [];
  #start = performance.now();

  noteRequest(sender, ...parts) { this.requests.push(this.#line(sender, parts)); }

  noteSnapshot(tab, snapshot) {
    const message = snapshot.message.replace(draftDate, "DATE");
    const draft = snapshot.draft && { ...snapshot.draft, at: undefined };
    this.snapshots.push(this.#line(tab, [{ ...snapshot, message, draft, error: snapshot.error?.message }]));
  }

  /** Returns a `fetch` that records each request. It awaits nothing, so it does not change the order of events. */
  recording(sender, fetch) {
    return (address, options) => {
      this.noteRequest(sender, options.method ?? "GET", address.replace(runName, "RUN"), options.body ?? "");
      return fetch(address, options);
    };
  }

  /** Writes `NAME.requests` and `NAME.snapshots`. */
  write(folder, name) {
    mkdirSync(folder, { recursive: true });
    for (const kind of ["requests", "snapshots"]) writeFileSync(`${folder}/${name}.${kind}`, `${this[kind].join("\n")}\n`);
  }

  #line(source, parts) {
    const text = parts.map((part) => (typeof part === "string" ? part : JSON.stringify(part))).join(" ");
    return `${Math.round(performance.now() - this.#start)} ms, ${source}: ${text}`;
  }
}
