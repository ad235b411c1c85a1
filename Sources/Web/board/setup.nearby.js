// The newcomer's side of joining by six digits: the list of open newsrooms, and one try at one of them.

import { request } from "./api.js";
import { button, element } from "./controls.js";
import { make, reconcile, setText } from "./dom.js";
import { t } from "./language.js";
import * as words from "./words.js";

/** @typedef {{newsroom: string, editor: string, device: string, address: string}} Door */

/** Milliseconds between two searches. Each makes every daemon on the network answer. */
const searchPause = 700;

/**
 * Keeps the welcome page's list current while it is in sight.
 * @param {(door: Door) => void} choose
 */
export async function listDoors(choose) {
  const views = new Map();
  for (;;) {
    if (!element("welcome").hidden && !document.hidden) {
      /** @type {Door[]} */
      const doors = await request("/v1/setup/doors").catch(() => []);
      reconcile(element("doors"), views, doors, JSON.stringify, (/** @type {Door} */ door) => doorView(door, choose));
      element("no-doors").hidden = doors.length > 0;
    }
    await new Promise((resolve) => setTimeout(resolve, searchPause));
  }
}

/** @type {(door: Door, choose: (door: Door) => void) => {element: HTMLElement, update: () => void}} */
function doorView(door, choose) {
  const made = button("", () => choose(door), { class: "option primary" });
  const values = { name: door.editor, machine: door.device, address: door.address.replace(/:\d+$/, "") };
  made.append(
    make("strong", { text: t("Join {newsroom}", { newsroom: door.newsroom }) }),
    make("small", { text: t("{name} on {machine} ({address})", values) }),
  );
  return { element: made, update() {} };
}

/**
 * Shows the digits, and returns when the join has begun, or she has cancelled.
 * @param {Door} chosen
 * @param {string} name hers
 * @param {() => void} showStep
 */
export async function visit(chosen, name, showStep) {
  const { digits, door } = await step("begin", { name, address: chosen.address });
  const admin = { name: door.editor };
  setText(element("pairing-title"), words.clean(door.newsroom));
  setText(element("digits"), digits);
  setText(element("pairing-step"), t("Read these digits to {name}.", admin));
  element("matched").hidden = true;
  showStep();
  const cancelled = pressed("unmatched", false);
  if (await Promise.race([step("wait"), cancelled])) {
    setText(element("pairing-step"), t("Ask {name}: does the screen there say that the digits match?", admin));
    // It does not get the focus, so that she cannot confirm by reflex.
    element("matched").hidden = false;
    if (await Promise.race([pressed("matched", true), cancelled])) await step("confirm");
  }
  await step("leave");
}

/** @type {(id: string, result: boolean) => Promise<boolean>} */
const pressed = (id, result) =>
  new Promise((resolve) => {
    element(id).onclick = () => resolve(result);
  });

/** @type {(name: string, body?: object) => Promise<any>} */
async function step(name, body = {}) {
  const answer = await request(`/v1/setup/visit/${name}`, body);
  if (answer.failure) throw new Error(failureText(answer.failure));
  return answer;
}

/** @param {string} failure */
function failureText(failure) {
  switch (failure) {
    case "busy":
      return t("Somebody else is joining there. Try again in a moment.");
    case "wrongDigits":
      return t("Your colleague has typed other digits. Try again, which gives you new ones.");
    case "late":
      return t("That took too long. Try again, and finish within two minutes.");
    case "invalid":
      return t("That machine does not answer like Byline. Ask your colleague for a code.");
    default:
      return t("That newsroom is no longer open. Ask your colleague to press Add a colleague again.");
  }
}
