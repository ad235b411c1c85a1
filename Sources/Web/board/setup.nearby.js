// The newcomer's side of joining by six digits: her turn at an open newsroom, and the comparison.

import { request } from "./api.js";
import { element } from "./controls.js";
import { setText } from "./dom.js";
import { t } from "./language.js";
import { unlessPressed } from "./press.js";
import * as words from "./words.js";

/** @typedef {{newsroom: string, editor: string, device: string, address: string}} Door */

/**
 * Shows the digits, and returns true when the join has begun, or false if she has cancelled.
 * @param {Door} chosen
 * @param {string} name hers
 * @param {() => void} showStep
 * @param {() => void} showJoining called as soon as the user has confirmed
 * @returns {Promise<boolean>}
 */
export async function visit(chosen, name, showStep, showJoining) {
  // A closed tab would otherwise keep the door busy for two minutes.
  const leave = () => request("/v1/setup/visit/leave", {}, { keepalive: true }).catch(() => {});
  addEventListener("pagehide", leave);
  const isConfirmed = await compare(chosen, name, showStep).finally(() => removeEventListener("pagehide", leave));
  if (isConfirmed) {
    showJoining();
    await step("confirm");
  }
  await leave();
  return isConfirmed;
}

/** @type {(chosen: Door, name: string, showStep: () => void) => Promise<boolean>} */
async function compare(chosen, name, showStep) {
  element("matched").hidden = true;
  const cancelled = pressed("unmatched", false);
  let answer = await step("begin", { name, address: chosen.address });
  while (answer.pause) {
    setText(element("pairing-title"), words.clean(chosen.newsroom));
    setText(element("digits"), "");
    setText(element("pairing-step"), t("Somebody else is joining there. Your digits appear when it is your turn."));
    showStep();
    const paused = new Promise((resolve) => setTimeout(resolve, answer.pause, true));
    if (!(await Promise.race([cancelled, paused]))) return false;
    answer = await step("again");
  }
  const { digits, door } = answer;
  const admin = { name: door.editor };
  setText(element("pairing-title"), words.clean(door.newsroom));
  setText(element("digits"), digits);
  setText(element("pairing-step"), t("Read these digits to {name}.", admin));
  showStep();
  if (!(await Promise.race([step("wait"), cancelled]))) return false;
  setText(element("pairing-step"), t("Ask {name}: does the screen there say that the digits match?", admin));
  // It does not get the focus, so that she cannot confirm by reflex, nor the press that was meant for Cancel.
  unlessPressed(() => {
    element("matched").hidden = false;
  });
  return Promise.race([pressed("matched", true), cancelled]);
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
      return t("That machine answered, but does not seem to run Byline. Ask your colleague for a code.");
    default:
      return t(
        "That newsroom has stopped waiting for you to join. Ask your colleague to press “Add a colleague” again. " +
          "Then try again here.",
      );
  }
}
