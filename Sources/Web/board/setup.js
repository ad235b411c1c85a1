// The first run: joins or founds a newsroom, starts Byline, and goes on to the board.

import { request, signIn, signedOut } from "./api.js";
import { reloadOnNewLink } from "./connection.js";
import { causeOf, codeGroups, element, paragraph, valuesOf } from "./controls.js";
import { examine, examining, findingView } from "./doctor.js";
import { make, setText } from "./dom.js";
import { t, translatePage } from "./language.js";
import { leavingRefusal, leftBehind } from "./setup.leaving.js";
import { visit } from "./setup.nearby.js";
import { chooseListedDoor, isCodeFolded, listDoors } from "./setup.welcome.js";
import { checkedName } from "./typed-names.js";

/** @import { Membership } from "./setup.leaving.js" */
/**
 * @typedef {object} Progress
 * @property {boolean} hasNewsroom
 * @property {Membership} [membership]
 * @property {boolean} isJoining
 * @property {{text: string, needsAddress: boolean}} [problem]
 * @property {{name: string, recovery: string}} [founded]
 */

/** Milliseconds between two requests while joining, and between those that keep the server running. */
const [joiningPause, keepingPause] = [400, 60_000];

if (location.hash.endsWith("&rejoin")) sessionStorage.setItem("rejoin", "true");
let keeper = 0;

/** @type {(id: string) => HTMLFormElement} */
const form = (id) => /** @type {HTMLFormElement} */ (element(id));

/** @type {(step: string) => HTMLInputElement} */
const nameField = (step) => /** @type {HTMLInputElement} */ (form(step).elements.namedItem("name"));

/**
 * @param {string} step
 * @param {string} [focus] a selector
 */
function show(step, focus = "input") {
  if (!form(step).hidden) return;
  for (const one of document.forms) one.hidden = one.id !== step;
  complain(step, "");
  /** @type {HTMLElement | null} */ (form(step).querySelector(focus))?.focus();
}

/** @type {(step: string, text: string) => void} */
function complain(step, text) {
  const line = form(step).querySelector(".problem");
  if (line) setText(line, text);
}

const showWelcome = () => show("welcome", isCodeFolded() ? "input" : "textarea");

function showFounding() {
  nameField("founding").value = nameField("welcome").value;
  show("founding");
}

/** @type {(membership: Membership, problem?: string) => void} */
function showLeaving(membership, problem = "") {
  setText(element("leaving-title"), t("Leave {newsroom} for another newsroom", { newsroom: membership.newsroom }));
  element("left-behind").replaceChildren(...leftBehind(membership).map((text) => make("li", { text })));
  show("leaving", "h1");
  complain("leaving", leavingRefusal(membership) || problem);
}

/** @param {string} [next] the step that she has chosen */
async function agreeToLeave(next) {
  // She may have typed or saved since the page was opened.
  const { membership } = await request("/v1/setup");
  if (membership && leavingRefusal(membership)) return showLeaving(membership);
  await request("/v1/setup/replace", {});
  return next === "founding" ? showFounding() : showWelcome();
}

/**
 * A removed machine has nothing left to leave behind.
 * @type {(membership: Membership, problem?: string) => Promise<void>}
 */
async function showRejoining({ newsroom }, problem = "") {
  setText(element("welcome-title"), t("Join {newsroom} again", { newsroom }));
  await agreeToLeave();
  complain("welcome", problem);
}

/**
 * Shows the controls that only a machine with a newsroom has.
 * @param {Progress} progress
 */
function showMemberControls({ membership }) {
  for (const one of document.querySelectorAll(".stay, #policy")) {
    Object.assign(one, { hidden: !membership, disabled: !membership });
  }
}

/** @param {string} text */
function refuse(text) {
  clearInterval(keeper);
  for (const one of document.forms) one.hidden = true;
  element("gate").hidden = false;
  setText(element("gate"), text);
}

/** @param {Progress} progress */
async function follow(progress) {
  const { hasNewsroom, membership, isJoining, problem, founded } = progress;
  sessionStorage.removeItem("rejoin");
  if (founded) return showSheet(founded);
  const hasFailedToLeave = membership && problem;
  if (hasNewsroom && !hasFailedToLeave) return finish();
  // A join by digits has left the form already, and returns to it only if it fails.
  if (!isJoining || form("starting").hidden) showWelcome();
  showMemberControls(progress);
  element("to-founding").hidden = isJoining;
  complain("welcome", problem?.text ?? "");
  if (problem?.needsAddress) element("address").hidden = false;
  setText(element("joining"), isJoining ? t("Looking for your colleagues…") : "");
  form("welcome").querySelector("[type=submit]")?.toggleAttribute("disabled", isJoining);
  if (!isJoining) return;
  sessionStorage.setItem("first", "true");
  await new Promise((resolve) => setTimeout(resolve, joiningPause));
  await follow(await request("/v1/setup"));
}

/** @param {import("./setup.nearby.js").Door} door */
async function joinNearby(door) {
  const name = nameField("welcome");
  if (form("welcome").ariaBusy === "true" || !name.reportValidity()) return;
  form("welcome").ariaBusy = "true";
  complain("welcome", "");
  try {
    const [showDigits, showJoining] = [() => show("pairing", "#digits"), () => showProgress(t("Joining…"))];
    if (!(await visit(door, checkedName(name.value), showDigits, showJoining))) return showWelcome();
    const progress = await request("/v1/setup");
    // The join can be over before `follow` has seen it.
    if (progress.membership?.colleagues) sessionStorage.setItem("first", "true");
    await follow(progress);
  } catch (error) {
    show("welcome", "#doors button");
    complain("welcome", causeOf(error));
  } finally {
    form("welcome").ariaBusy = "false";
  }
}

/** @param {NonNullable<Progress["founded"]>} founded */
function showSheet({ name, recovery }) {
  sessionStorage.setItem("first", "true");
  setText(element("sheet-title"), t("Recovery sheet of {newsroom}", { newsroom: name }));
  element("sheet-code").replaceChildren(...codeGroups(recovery));
  show("recovery", "button");
}

/** @param {string} title */
function showProgress(title) {
  setText(element("starting-title"), title);
  element("findings").replaceChildren();
  element("again").hidden = true;
  show("starting", "h1");
}

/** Goes on to the board, or says why Byline does not start. */
async function finish() {
  showProgress(t("Starting Byline…"));
  try {
    const { url } = await request("/v1/setup/finish", {});
    location.replace(sessionStorage.getItem("first") ? `${url}&first` : url);
  } catch (error) {
    setText(element("starting-title"), t("Byline cannot start"));
    element("findings").replaceChildren(paragraph(examining, "faint"));
    const findings = (await examine()).filter(({ code }) => code !== "no-daemon");
    element("findings").replaceChildren(...(findings.length ? findings.map(findingView) : [paragraph(causeOf(error))]));
    element("again").hidden = false;
  }
}

/**
 * @param {string} step
 * @param {(values: Record<string, string>, button?: string) => Promise<unknown>} submit gets the button's value
 */
function onSubmit(step, submit) {
  // She reads the advice about an address while she types it.
  form(step).addEventListener("input", ({ target }) => {
    if (!element("address").contains(/** @type {Node} */ (target))) complain(step, "");
  });
  form(step).addEventListener("submit", async (event) => {
    event.preventDefault();
    if (form(step).ariaBusy === "true") return;
    if (step === "welcome" && isCodeFolded()) return chooseListedDoor();
    form(step).ariaBusy = "true";
    await submit(valuesOf(form(step)), event.submitter?.getAttribute("value") ?? "").catch((error) =>
      form(step).hidden || !form(step).querySelector(".problem")
        ? refuse(causeOf(error))
        : complain(step, causeOf(error)),
    );
    form(step).ariaBusy = "false";
  });
}

async function start() {
  reloadOnNewLink();
  const problem = await signIn();
  if (problem) return refuse(problem);
  onSubmit("welcome", async (values) =>
    follow(await request("/v1/setup/join", { ...values, name: checkedName(values.name) })),
  );
  onSubmit("founding", async ({ name, newsroom, policy }) =>
    follow(await request("/v1/setup/found", { name: checkedName(name), newsroom: checkedName(newsroom), policy })),
  );
  onSubmit("leaving", (_, next) => agreeToLeave(next));
  onSubmit("recovery", finish);
  onSubmit("starting", finish);
  element("print").addEventListener("click", () => print());
  for (const stay of document.querySelectorAll(".stay")) stay.addEventListener("click", finish);
  element("to-welcome").addEventListener("click", showWelcome);
  element("to-founding").addEventListener("click", showFounding);
  keeper = setInterval(
    () => request("/v1/setup").catch(() => refuse(signedOut)),
    keepingPause,
  );
  const [progress, account] = await Promise.all([request("/v1/setup"), request("/v1/setup/account").catch(() => ({}))]);
  const { membership, problem: failure, founded } = progress;
  nameField("welcome").value = membership?.member?.editor ?? account.editor ?? "";
  if (!progress.hasNewsroom) {
    request("/v1/setup/neighbours").then(
      (hosts) => {
        element("neighbours").hidden = hosts.length === 0;
      },
      () => {},
    );
  }
  listDoors(joinNearby);
  const wantsToLeave = sessionStorage.getItem("rejoin") || failure;
  if (founded || !membership || !wantsToLeave) return follow(progress);
  showMemberControls(progress);
  return (membership.member ? showLeaving : showRejoining)(membership, failure?.text);
}

translatePage();
await start().catch((error) => refuse(causeOf(error)));
