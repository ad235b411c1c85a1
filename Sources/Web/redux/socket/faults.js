// Keeps the errors of the app's code and of the connection from stopping a socket.

/** @import { Channel } from "./channel.js" */

/** @type {<Value>(body: () => Value) => Value | undefined} */
export function unlessThrowing(body) {
  try {
    return body();
  } catch {
    return undefined;
  }
}

/** @type {(value: unknown) => string | undefined} */
export const toJSON = (value) => unlessThrowing(() => JSON.stringify(value));

/** @type {(text: string, channel: Channel | undefined) => void} */
export function report(text, channel) {
  console.warn(`Byline: ${text}`);
  channel?.fire("error", [new Error(text)]);
}

/**
 * The app's error reaches the console, and stops nothing else.
 * @param {() => unknown} body
 */
export function safely(body) {
  try {
    body();
  } catch (error) {
    queueMicrotask(() => { throw error; });
  }
}
