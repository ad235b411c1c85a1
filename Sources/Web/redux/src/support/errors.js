// Why a request failed, as a code and a sentence.

import { sleep } from "./async.js";
import { t, untranslated } from "./language.js";

/** @import { ExplainedAnswer as Answer } from "../../byline-redux.js" */
/** @import { Formatter } from "./language.js" */
/** @typedef {{status: "connecting" | "live" | "away" | "refused", cause: string | null, code: string | null}} Status */

/** An error response from the daemon. */
export class Refused extends Error {
  /**
   * @param {number} status
   * @param {{detail?: string, error?: string, field?: string} | null} [body]
   */
  constructor(status, body) {
    super(body?.detail ?? `the daemon answered with status ${status}`);
    this.status = status;
    this.code = body?.error ?? "";
    this.field = body?.field;
  }
}

/** @type {(outcome: string, text: string) => Answer} */
export const notDone = (outcome, text) => ({ isDone: false, outcome, text });

/**
 * The words of an error that the app has thrown. An object without a message has none that a person could read.
 * @param {any} error
 */
export function messageOf(error) {
  const message = error?.message ?? error;
  return ["string", "number"].includes(typeof message) && !String(message).includes("[object Object]") ? String(message) : "";
}

/** Whether repeating the request cannot help. */
export const isPermanent = (/** @type {unknown} */ error) => error instanceof Refused
  && (error.code === "noRoute" || [400, 403, 413].includes(error.status));

export const timeoutError = () => new DOMException("the daemon did not answer in time", "TimeoutError");

/** @type {(t: Formatter) => Record<string, string>} */
const causes = (t) => ({
  timeout: t("The daemon does not answer in time. Other pages of this browser may use up its six "
    + "connections to the daemon; close some of them"),
  localNetworkDenied: t("The browser does not let this page reach Byline. Allow access to the local "
    + "network (or to apps on this device) in the site settings"),
  // Translators: "Remember" begins the label of the checkbox in Firefox's question.
  localNetworkPrompt: t("Byline does not answer. If the browser asks for access to the local network (or to apps on "
    + "this device), allow it, and in Firefox choose Remember. Otherwise choose Byline in the application menu"),
  insecureOrigin: t("The daemon does not answer, or the browser blocks it because this page does not use "
    + "HTTPS. Serve the page over HTTPS, and check that bylined runs"),
  originNotAllowed: t("Byline does not allow this page yet. If it is your CMS, choose Byline in the application "
    + "menu, allow {origin} under Details, and reload this page", { origin: globalThis.location?.origin }),
  blockedByPolicy: t("This page's Content Security Policy does not let it reach Byline. Ask the site's administrator "
    + "to add Byline's address to connect-src"),
  unauthorized: t("This page is not signed in to Byline. Reload it to sign in"),
  gatewayUnreachable: t("Byline cannot be reached. Check that you are on the office's network, and that your "
    + "Byline board opens in this browser"),
  gatewayOriginNotAllowed: t("Your newsroom does not allow this page to use Byline. Ask your administrator to "
    + "allow {origin}", { origin: globalThis.location?.origin }),
});

const englishCauses = causes(untranslated);

const noAnswer = "The daemon does not answer. If it was stopped, start bylined again";

/**
 * Programs and other tabs get a cause in English, and only labels and the elements translate it.
 * @param {string} cause
 */
export function translatedCause(cause) {
  if (cause === noAnswer) return `${t("Byline is not running.")} ${t("Choose Byline in the application menu.")}`;
  const code = Object.keys(englishCauses).find((one) => englishCauses[one] === cause);
  return code ? causes(t)[code] : cause;
}

const loopbackHost = /^(127\.[\d.]+|\[::1\]|(.+\.)?localhost)$/;

/**
 * A daemon listens on loopback only, so any other HTTPS address is a gateway of seats.
 * @type {(url: string) => boolean}
 */
const isGateway = (url) => url.startsWith("https://") && !loopbackHost.test(new URL(url).hostname);

/**
 * The codes that `diagnose` found. Errors keep their type, which callers of `request` may test.
 * @type {WeakMap<object, string>}
 */
const diagnoses = new WeakMap();

/** @type {(error: any) => string | null} */
export function codeOf(error) {
  if (error instanceof Refused) return error.code;
  return diagnoses.get(error) ?? (error?.name === "TimeoutError" ? "timeout" : null);
}

/**
 * Why there was no answer, as a sentence without its period.
 * @param {unknown} error
 */
export function causeOf(error) {
  if (error instanceof Refused && error.code !== "unauthorized") return error.message;
  return englishCauses[codeOf(error) ?? ""] ?? noAnswer;
}

/** @type {(error: unknown) => Status} */
export const statusAfter = (error) => ({
  status: error instanceof Refused ? "refused" : "away", cause: causeOf(error), code: codeOf(error),
});

/**
 * Keeps advice about bylined from a guest, who has none.
 * @template Failure
 * @param {Failure} error why `url` did not answer
 * @param {string} url
 */
export function attribute(error, url) {
  if (error instanceof Object && isGateway(url) && !diagnoses.has(error)) diagnoses.set(error, "gatewayUnreachable");
  return error;
}

/**
 * The addresses that the page's Content Security Policy has blocked, by origin.
 * @type {Set<string>}
 */
const blockedOrigins = new Set();

/** @param {SecurityPolicyViolationEvent} event */
function notePolicyViolation({ effectiveDirective, disposition, blockedURI }) {
  const isBlocked = effectiveDirective === "connect-src" && disposition === "enforce";
  if (isBlocked) blockedOrigins.add(blockedURI.split("/", 3).join("/"));
}

/** Call this before a request. Calling it again adds no listener. */
export const watchPolicy = () => globalThis.document?.addEventListener("securitypolicyviolation", notePolicyViolation);

/** Milliseconds by which the report of a violation may follow the request's failure. */
const violationDelay = 20;

/** @param {string} url */
async function isBlockedByPolicy(url) {
  if (globalThis.document) await sleep(violationDelay);
  return blockedOrigins.has(url.split("/", 3).join("/"));
}

/**
 * Finds out whether the browser caused a failure, which `fetch` does not reveal.
 * @param {unknown} error
 * @param {string} url the daemon's
 * @param {boolean} hasConnected whether the daemon has ever answered this page
 * @param {() => Promise<boolean>} answersOtherOrigins
 */
export async function diagnose(error, url, hasConnected, answersOtherOrigins) {
  // The daemon's own pages need no permission.
  if (!url || !(error instanceof Object)) return;
  const isDisallowed = error instanceof TypeError && !hasConnected && await answersOtherOrigins();
  if (error instanceof TypeError && await isBlockedByPolicy(url)) {
    diagnoses.set(error, "blockedByPolicy");
    return;
  }
  if (isGateway(url)) {
    diagnoses.set(error, isDisallowed ? "gatewayOriginNotAllowed" : await whyGatewayIsSilent());
    return;
  }
  // A CMS on the intranet needs neither HTTPS nor a permission, although the browser calls the permission denied.
  if (hasConnected && !globalThis.isSecureContext) return;
  const host = globalThis.location?.hostname;
  const isRemotePage = host !== undefined && !loopbackHost.test(host);
  const permission = await localNetworkPermission("loopback-network");
  if (isDisallowed) diagnoses.set(error, "originNotAllowed");
  else if (isRemotePage && !globalThis.isSecureContext) diagnoses.set(error, "insecureOrigin");
  else if (permission === "denied") diagnoses.set(error, "localNetworkDenied");
  else if (permission === "prompt" && isRemotePage) diagnoses.set(error, "localNetworkPrompt");
}

/**
 * A page on the office's network needs no permission. Its state there is "prompt", or "denied" without HTTPS,
 * so neither explains a failure.
 */
async function whyGatewayIsSilent() {
  const isRefused = globalThis.isSecureContext && await localNetworkPermission("local-network") === "denied";
  return isRefused ? "localNetworkDenied" : "gatewayUnreachable";
}

/**
 * @param {"loopback-network" | "local-network"} network
 * @returns {Promise<PermissionState | null>} null in a browser without this permission
 */
async function localNetworkPermission(network) {
  // Chrome 142 has only the second name.
  for (const name of [network, "local-network-access"]) {
    try {
      return (await navigator.permissions.query(/** @type {any} */ ({ name }))).state;
    } catch {
      continue;
    }
  }
  return null;
}
