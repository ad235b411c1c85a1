// The one status of the newsroom, in the masthead.

import { signedOut, unreachable } from "./api.js";
import { isSeat } from "./connection.js";
import { hasWarning, missingFolders } from "./state.js";
import * as words from "./words.js";

/** @import { Board } from "./state.js" */
/** @typedef {{tone: string, text: string, label?: string, verb?: string}} Status */

/** The warnings under which Byline may not protect an article. The others are only under Details. */
const serious = [
  "copiedKey",
  "diskFailing",
  "cannotSync",
  "syncStalled",
  "outdatedMember",
  "votersLost",
  "logicalClock",
];

const why = isSeat ? {} : { label: "Find out why", verb: "examine" };

/**
 * @param {Board} board
 * @returns {Status}
 */
export function selectStatus(board) {
  const { connection, daemon, folders } = board;
  if (connection.code === "unauthorized") return { tone: "bad", text: signedOut };
  if (["away", "refused"].includes(connection.status)) {
    const text = isSeat && connection.code === "unavailable" ? words.sentence(connection.cause ?? "") : unreachable;
    return { tone: "bad", text, label: "Try again", verb: "retry" };
  }
  const isKnown = daemon && (folders || isSeat);
  if (connection.status !== "live" || !isKnown) return { tone: "neutral", text: "Connecting…" };
  if (hasWarning(board, "excluded")) {
    if (isSeat) return { tone: "bad", text: "You are no longer in the newsroom" };
    return { tone: "bad", text: "This machine is no longer in the newsroom", label: "Join again", verb: "rejoin" };
  }
  if (hasWarning(board, "cutOff") || hasWarning(board, "unknownNetwork")) {
    return { tone: "warning", text: "Offline: a colleague may be editing too", ...why };
  }
  if (daemon.cutOff) return { tone: "neutral", text: "Looking for colleagues…" };
  if (serious.some((code) => hasWarning(board, code))) return { tone: "warning", text: "Byline has a problem", ...why };
  return (!isSeat && folderStatus(board)) || companyStatus(board);
}

/**
 * @param {Board} board
 * @returns {Status | null} null if this machine's folders are in order
 */
function folderStatus(board) {
  const folders = board.folders ?? [];
  if (hasWarning(board, "watcherStopped")) {
    return { tone: "warning", text: "Your folders are not protected", label: "Start", verb: "start" };
  }
  if (folders.some(({ name }) => !name)) return { tone: "warning", text: "Your folder cannot be reached", ...why };
  const choose = { tone: "warning", label: "Choose…", verb: "choose" };
  if (folders.length === 0) return { ...choose, text: "Choose your folder of articles" };
  const missing = missingFolders(board).map(words.clean);
  return missing.length ? { ...choose, text: `Colleagues also work in ${words.list(missing)}`, label: "Add…" } : null;
}

/**
 * @param {Board} board
 * @returns {Status}
 */
function companyStatus({ members }) {
  const here = [...new Set(members.filter((one) => !one.self && one.state !== "gone").map(({ editor }) => editor))];
  if (here.length === 0) return { tone: "good", text: "Only you are in" };
  return {
    tone: "good",
    text: `Connected to ${here.length === 1 ? words.clean(here[0]) : `${here.length} colleagues`}`,
  };
}
