// The first step's two ways to join. While a newsroom is listed, the invitation is folded away.

import { request } from "./api.js";
import { button, element } from "./controls.js";
import { make, reconcile, setText } from "./dom.js";
import { t } from "./language.js";
import { unlessPressed } from "./press.js";

/** @import { Door } from "./setup.nearby.js" */

/** Milliseconds between two searches. Each makes every daemon on the network answer. */
const searchPause = 700;

const form = element("welcome");
const invitation = /** @type {HTMLTextAreaElement} */ (form.querySelector("textarea"));
const doorButtons = () => [...element("doors").querySelectorAll("button")];
let wantsCode = false;

export const isCodeFolded = () => form.classList.contains("folded");

const clearProblem = () => setText(form.querySelector(".problem"), "");

function arrange() {
  const doors = doorButtons();
  const isFolded = doors.length > 0 && !wantsCode && !invitation.value.trim();
  const losesFocus = isFolded && document.activeElement === invitation;
  form.classList.toggle("folded", isFolded);
  invitation.required = !isFolded;
  element("to-code").hidden = !isFolded;
  element("no-doors").hidden = doors.length > 0 || !element("unreached").hidden;
  // Of several newsrooms, none is suggested, because any machine can claim a name.
  for (const door of doors) door.classList.toggle("primary", isFolded && doors.length === 1);
  if (losesFocus) form.querySelector("input")?.focus();
}

/** @param {string[]} hosts where a newsroom is announced, but does not answer a call */
function showUnreached(hosts) {
  const text = t(
    "A newsroom is open at {address}, but this machine cannot reach it. A firewall there probably blocks Byline. " +
      "Ask your administrator to allow Byline on that machine.",
    { address: hosts.join(", ") },
  );
  setText(element("unreached"), text);
  element("unreached").hidden = hosts.length === 0;
}

function unfold() {
  wantsCode = true;
  clearProblem();
  arrange();
  invitation.focus();
}

/** What Enter does while the invitation is folded away. */
export function chooseListedDoor() {
  const [first, second] = doorButtons();
  if (second) first.focus();
  else first.click();
}

/** A pasted message belongs into the invitation's field, also if that was folded away while she fetched it. */
function catchPastedMessage(/** @type {ClipboardEvent} */ event) {
  const text = event.clipboardData?.getData("text") ?? "";
  if (form.hidden || !isCodeFolded() || !/(\w{7}-){3}/.test(text)) return;
  event.preventDefault();
  invitation.value = text;
  unfold();
}

/**
 * Keeps the list of open newsrooms current while it is in sight.
 * @param {(door: Door) => void} choose
 */
export async function listDoors(choose) {
  element("to-code").addEventListener("click", unfold);
  document.addEventListener("paste", catchPastedMessage);
  invitation.addEventListener("input", () => {
    wantsCode = true;
  });
  const views = new Map();
  const create = (/** @type {Door} */ door) => {
    // An earlier failure would now seem to be about this newsroom.
    if (!invitation.value.trim()) clearProblem();
    return doorView(door, choose);
  };
  for (;;) {
    if (!form.hidden && !document.hidden) {
      /** @type {Door[]} */
      const doors = await request("/v1/setup/doors").catch(() => []);
      const hosts = await request("/v1/setup/unreached").catch(() => []);
      unlessPressed(() => {
        showUnreached(hosts);
        reconcile(element("doors"), views, doors, JSON.stringify, create);
        arrange();
      });
    }
    await new Promise((resolve) => setTimeout(resolve, searchPause));
  }
}

/** @type {(door: Door, choose: (door: Door) => void) => {element: HTMLElement, update: () => void}} */
function doorView(door, choose) {
  const made = button("", () => choose(door), { class: "option" });
  const values = { name: door.editor, machine: door.device, address: door.address.replace(/:\d+$/, "") };
  made.append(
    make("strong", { text: t("Join {newsroom}", { newsroom: door.newsroom }) }),
    make("small", { text: t("{name} on {machine} ({address})", values) }),
  );
  return { element: made, update() {} };
}
