// The section Details: warnings, folders, this machine, and the log of events.

import { now } from "./clock.js";
import { isSeat } from "./connection.js";
import { button, element, paragraph, technicalDetails } from "./controls.js";
import { make, reconcile, setText } from "./dom.js";
import { openRemoval, setDeclined } from "./folders.js";
import { t, tn } from "./language.js";
import { mayAskToNotify } from "./notifications.js";
import { conflictsOf } from "./state.js";
import { attempt } from "./toast.js";
import * as words from "./words.js";

/** @import { Board, Dispatch, Folder } from "./state.js" */

const keptEvents = 200;

const [warningViews, folderViews, declinedViews] = [new Map(), new Map(), new Map()];

/**
 * @param {Board} board
 * @param {Dispatch} dispatch
 */
export function renderDetails(board, dispatch) {
  const { daemon, self, folders } = board;
  const conflicts = new Set(conflictsOf(board).map(({ text }) => text));
  const warnings = [...new Set(daemon.warnings)].filter((text) => !conflicts.has(text));
  setText(
    element("warning-count"),
    warnings.length ? tn("({count} warning)", "({count} warnings)", warnings.length) : "",
  );
  reconcile(element("warnings"), warningViews, warnings, String, (/** @type {string} */ text) => ({
    element: warningItem(text, daemon.warningDetails?.find((one) => one.text === text)?.editorText),
    update() {},
  }));
  if (isSeat) return renderSeat(board);
  reconcile(element("folders"), folderViews, folders ?? [], (/** @type {Folder} */ { path }) => path, folderView);
  reconcile(element("declined"), declinedViews, board.declined, String, (/** @type {string} */ name) => ({
    element: declinedItem(name, dispatch),
    update() {},
  }));
  const about = t("Byline {version}, policy {policy}.", { version: daemon.version, policy: daemon.policy });
  setText(element("self"), self ? `${words.machine(self)}. ${about}` : about);
}

/**
 * @param {string} text
 * @param {string} [editorText]
 */
function warningItem(text, editorText) {
  const full = paragraph(words.sentence(text));
  return make("li", {}, ...(editorText ? [paragraph(words.clean(editorText)), technicalDetails(full)] : [full]));
}

/** @param {Board} board */
function renderSeat({ daemon, self, members }) {
  const host = members.find(({ member }) => member === self?.host);
  const who = host ? t("You are {name}, a guest on {device}.", { name: self.editor, device: host.device }) : "";
  setText(element("seat"), `${who} ${t("Byline {version}.", { version: daemon.version })}`.trim());
  element("notify").hidden = !mayAskToNotify();
}

/**
 * @param {string} name
 * @param {Dispatch} dispatch
 */
function declinedItem(name, dispatch) {
  const text = t("You don't use {folder}", { folder: name });
  const undo = () => attempt(() => setDeclined(name, false, dispatch));
  return make(
    "li",
    {},
    paragraph(text),
    button(t("Undo"), undo, { class: "quiet", "aria-label": t("Undo: You don't use {folder}", { folder: name }) }),
  );
}

/** @param {Folder} folder */
function folderText({ path, mode, state, unnamed, fileCount }) {
  if (unnamed) return t("{path}: its file .byline is missing, empty or damaged", { path });
  if (state === "unavailable") return t("{path}: not found", { path });
  return mode === "share"
    ? tn("{path}: a network share with {count} file", "{path}: a network share with {count} files", fileCount, { path })
    : tn("{path}: a synced folder with {count} file", "{path}: a synced folder with {count} files", fileCount, { path });
}

/** @param {Folder} first */
function folderView(first) {
  const [about, limitation] = [make("p"), paragraph("", "faint")];
  return {
    element: make(
      "li",
      {},
      make("div", {}, about, limitation),
      button(t("Remove…"), () => openRemoval(first), {
        class: "quiet",
        "aria-label": t("Remove {name}", { name: first.path }),
      }),
    ),
    /** @param {Folder} folder */
    update(folder) {
      setText(about, folderText(folder));
      setText(limitation, words.clean(folder.editorLimitation ?? ""));
    },
  };
}

/**
 * Adds an event to the log, the newest first.
 * @param {string} text
 */
export function log(text) {
  const [at, list] = [new Date(now()), element("events")];
  list.prepend(
    make(
      "li",
      {},
      make("time", { datetime: at.toISOString(), text: words.clock(at) }),
      " ",
      make("span", { text, dir: "ltr" }),
    ),
  );
  if (list.children.length > keptEvents) list.lastElementChild?.remove();
  element("no-events").hidden = true;
}
