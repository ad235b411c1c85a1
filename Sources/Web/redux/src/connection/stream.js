// Reads one stream of the daemon's server-sent events.

import { abortable } from "../support/async.js";
import { Refused, timeoutError } from "../support/errors.js";
import { bodyOf } from "./http.js";

/** @import { NewsroomEvent } from "../../byline-redux.js" */
/** @import { HTTPClient } from "./http.js" */

/** Milliseconds for which a heartbeat counts as evidence that a tab's state is current. */
export const freshFor = 3500;

/** The same for a stream that does not announce a heartbeat each second, such as one of testing.js. */
const freshForSlowHeartbeat = 40_000;

/** The daemon dropped a reader that fell behind. A new stream delivers what was missed. */
export const overflow = new Error("this page does not keep up with the daemon's events");

/**
 * @typedef {object} StreamMessage
 * @property {NewsroomEvent[]} events one event, a snapshot with its notices, or none
 * @property {string} id the position after them; empty for a heartbeat
 * @property {boolean} isCurrent whether everything up to the present has been delivered
 * @property {number} freshUntil
 */

/**
 * Yields messages until the stream fails, the signal aborts or the caller leaves the loop.
 * @param {HTTPClient} http
 * @param {{after: string | null, sessions: string[], signal: AbortSignal}} options
 * @returns {AsyncGenerator<StreamMessage>}
 */
export async function* readStream(http, { after, sessions, signal }) {
  signal.throwIfAborted();
  const controller = new AbortController();
  const abort = () => controller.abort();
  signal.addEventListener("abort", abort);
  const query = new URLSearchParams({
    ...(after && { after }), ...(sessions.length > 0 && { sessions: sessions.join(",") }),
  });
  const init = { headers: { Accept: "text/event-stream; heartbeat=1" } };
  try {
    const body = await http.send(`/v1/events?${query}`, init, controller, async (response) => {
      if (response.ok && response.body) return response.body;
      throw new Refused(response.status, await bodyOf(response));
    });
    let [lifetime, isCurrent] = [freshForSlowHeartbeat, false];
    /** @type {NewsroomEvent[]} */
    let events = [];
    for await (const frame of readFrames(body, controller, () => Math.max(lifetime, http.timeout))) {
      controller.signal.throwIfAborted();
      if (frame === ": heartbeat=1") lifetime = freshFor;
      const [id, data] = [fieldOf(frame, "id"), fieldOf(frame, "data")];
      if (data) events.push(JSON.parse(data));
      if (events.at(-1)?.event === "overflow") throw overflow;
      // A snapshot and its notices have no ids, and are delivered together with the next id.
      if (!id && events.length > 0) continue;
      isCurrent ||= Boolean(id) && !data;
      yield { events, id, isCurrent, freshUntil: Date.now() + lifetime };
      events = [];
    }
  } catch (error) {
    throw http.attribute(error);
  } finally {
    signal.removeEventListener("abort", abort);
    abort();
  }
}

/**
 * @param {ReadableStream<any>} body
 * @param {AbortController} controller
 * @param {() => number} silence milliseconds without data after which the stream counts as dead
 * @returns {AsyncGenerator<string>}
 */
async function* readFrames(body, controller, silence) {
  const reader = body.getReader();
  const decoder = new TextDecoder();
  let rest = "";
  try {
    for (;;) {
      const timer = setTimeout(() => controller.abort(timeoutError()), silence());
      const { done, value } = await abortable(reader.read(), controller.signal)
        .finally(() => clearTimeout(timer));
      if (done) throw new Error("the daemon ended the stream");
      const text = decoder.decode(value, { stream: true });
      rest += text;
      // A snapshot comes in many chunks, and is searched only once.
      if (!text.includes("\n\n") && !text.startsWith("\n")) continue;
      const frames = rest.split("\n\n");
      rest = frames.pop() ?? "";
      yield* frames;
    }
  } finally {
    reader.cancel().catch(() => {});
  }
}

/** @type {(frame: string, name: string) => string} */
const fieldOf = (frame, name) => frame.split("\n").filter((line) => line.startsWith(`${name}:`))
  .map((line) => line.slice(name.length + 1).trimStart()).join("\n");
