// The one status in the masthead. The daemon decides whether she is protected; this chooses a tone and a button.

import { signedOut, unreachable } from "./api.js";
import { isSeat } from "./connection.js";
import { editorsOf } from "./editors.js";
import { t, tn } from "./language.js";
import * as words from "./words.js";

/** @import { Board, Protection } from "./state.js" */
/** @typedef {{tone: string, text: string, label?: string, verb?: string, isDismissible?: boolean}} Status */

/**
 * By the protection's code. The doctor explains every other code.
 * @type {Record<string, Partial<Status>>}
 */
const remedies = {
  excluded: { label: t("Join again"), verb: "rejoin" },
  colleaguesMoved: { label: t("Join another newsroom"), verb: "rejoin", isDismissible: true },
  watcherStopped: { label: t("Start"), verb: "start" },
  folderUnavailable: { label: t("Find it…"), verb: "choose" },
  folderUnnamed: { label: t("Choose it again"), verb: "repair" },
  folderMissing: { label: t("Choose…"), verb: "choose" },
};
const examine = { label: t("Find out why"), verb: "examine" };
const connecting = { tone: "neutral", text: t("Connecting…") };

/**
 * @param {Board} board
 * @returns {Status}
 */
export function selectStatus(board) {
  const { connection, daemon, hostProtection } = board;
  if (connection.code === "unauthorized") return { tone: "bad", text: signedOut };
  if (["away", "refused"].includes(connection.status)) {
    const isSeatDown = isSeat && connection.code === "unavailable";
    const text = isSeatDown
      ? words.withSummary(t("Your guest account is not available."), connection.cause ?? "")
      : unreachable;
    return { tone: "bad", text, label: t("Try again"), verb: "retry" };
  }
  if (connection.status !== "live" || !daemon) return connecting;
  const verdicts = isSeat ? [daemon.protection, hostProtection] : [daemon.protection];
  if (verdicts.every((one) => one?.state === "protected")) return companyStatus(board);
  const fault = verdicts.find((one) => one && !["protected", "checking"].includes(one.state));
  if (fault) return faultStatus(fault);
  const check = verdicts.find((one) => one?.state === "checking");
  return check ? { tone: "neutral", text: words.clean(check.editorText) } : connecting;
}

/**
 * @param {Protection} protection
 * @returns {Status}
 */
function faultStatus({ code = "", editorText }) {
  const status = { tone: code === "excluded" ? "bad" : "warning", text: words.clean(editorText) };
  // Every remedy acts on the machine, which a guest cannot do.
  return isSeat ? status : { ...status, ...(remedies[code] ?? examine) };
}

/**
 * @param {Board} board
 * @returns {Status}
 */
function companyStatus({ members }) {
  const here = editorsOf(members).filter(({ isSelf, isHere }) => isHere && !isSelf);
  if (here.length === 0) return { tone: "good", text: t("No colleague is online") };
  return {
    tone: "good",
    text:
      here.length === 1
        ? t("Connected to {name}", { name: here[0].label })
        : tn("Connected to {count} colleague", "Connected to {count} colleagues", here.length),
  };
}
