import { toJSON } from "./faults.js";

/** @type {(value: any) => boolean} */
const isAction = (value) => typeof value?.type === "string";

/** Recognizes a received event that the app emits again, as redux-socket.io does with each action that it gets. */
export class Echoes {
  /** @type {{event: string, values: any[]} | undefined} */
  #handled;
  /** @type {WeakMap<object, string | undefined>} */
  #actions = new WeakMap();

  /** @type {(event: string, values: any[], handle: () => void) => void} */
  whileHandling(event, values, handle) {
    if (isAction(values[0])) this.#actions.set(values[0], toJSON([event, values]));
    this.#handled = { event, values: JSON.parse(toJSON(values) ?? "[]") };
    handle();
    this.#handled = undefined;
  }

  /** @type {(event: string, values: any[]) => boolean} */
  has(event, values) {
    const [sent] = values;
    if (this.#actions.has(sent) && this.#actions.get(sent) === toJSON([event, values])) return true;
    if (this.#handled?.event !== event) return false;
    const [received] = this.#handled.values;
    if (!isAction(received)) return toJSON(values) === toJSON(this.#handled.values);
    // A middleware may have copied the action, added fields, or replaced its meta.
    return Object.keys(received).every((key) => key === "meta" || toJSON(received[key]) === toJSON(sent?.[key]));
  }
}
