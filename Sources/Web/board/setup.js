// The first run: joins or founds a newsroom, starts Byline, and goes on to the board.

import { request, signIn, signedOut } from "./api.js";
import { reloadOnNewLink } from "./connection.js";
import { causeOf, codeGroups, element, paragraph, valuesOf } from "./controls.js";
import { examine, examining, findingView } from "./doctor.js";
import { setText } from "./dom.js";
import { t, translatePage } from "./language.js";
import { visit } from "./setup.nearby.js";
import { chooseListedDoor, isCodeFolded, listDoors } from "./setup.welcome.js";
import { checkedName } from "./typed-names.js";

/**
 * @typedef {object} Progress
 * @property {boolean} hasNewsroom
 * @property {{newsroom: string, member?: object, colleagues: number}} [membership]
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
  if (founded) return showSheet(founded);
  const mayLeave = membership && (!membership.member || membership.colleagues === 0);
  const isLeaving = Boolean(mayLeave && (sessionStorage.getItem("rejoin") || problem));
  if (hasNewsroom && !isLeaving) return finish();
  showWelcome();
  for (const id of ["leaving", "stay"]) element(id).hidden = !isLeaving;
  element("to-founding").hidden = isLeaving || isJoining;
  setText(
    element("leaving"),
    t("Joining sets {newsroom} aside. Your documents and their versions stay.", { newsroom: membership?.newsroom }),
  );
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
  const name = /** @type {HTMLInputElement} */ (form("welcome").elements.namedItem("name"));
  if (form("welcome").ariaBusy === "true" || !name.reportValidity()) return;
  form("welcome").ariaBusy = "true";
  complain("welcome", "");
  try {
    if (!(await visit(door, checkedName(name.value), () => show("pairing", "#digits")))) return showWelcome();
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

/** Goes on to the board, or says why Byline does not start. */
async function finish() {
  show("starting");
  setText(element("starting-title"), t("Starting Byline…"));
  element("findings").replaceChildren();
  element("again").hidden = true;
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
 * @param {(values: Record<string, string>) => Promise<unknown>} submit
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
    await submit(valuesOf(form(step))).catch((error) =>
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
  onSubmit("founding", async ({ name, newsroom }) =>
    follow(await request("/v1/setup/found", { name: checkedName(name), newsroom: checkedName(newsroom) })),
  );
  onSubmit("recovery", finish);
  onSubmit("starting", finish);
  element("print").addEventListener("click", () => print());
  element("stay").addEventListener("click", finish);
  element("to-welcome").addEventListener("click", showWelcome);
  element("to-founding").addEventListener("click", () => {
    /** @type {HTMLInputElement} */ (form("founding").elements.namedItem("name")).value =
      valuesOf(form("welcome")).name ?? "";
    show("founding");
  });
  keeper = setInterval(
    () => request("/v1/setup").catch(() => refuse(signedOut)),
    keepingPause,
  );
  const [progress, account] = await Promise.all([request("/v1/setup"), request("/v1/setup/account").catch(() => ({}))]);
  /** @type {HTMLInputElement} */ (form("welcome").elements.namedItem("name")).value = account.editor ?? "";
  if (!progress.hasNewsroom) {
    request("/v1/setup/neighbours").then(
      (hosts) => {
        element("neighbours").hidden = hosts.length === 0;
      },
      () => {},
    );
  }
  listDoors(joinNearby);
  return follow(progress);
}

translatePage();
await start().catch((error) => refuse(causeOf(error)));
