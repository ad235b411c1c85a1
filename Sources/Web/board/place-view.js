// Shows a directory in the folder dialog, with the questions that Byline cannot answer itself.

import { paragraph, radios, select } from "./controls.js";
import { make } from "./dom.js";
import { t } from "./language.js";
import { countText, parentOf } from "./places.js";
import * as words from "./words.js";

/** @import { Place } from "./places.js" */

const unchosen = ["", t("Choose…")];
const modes = [
  ["share", t("A network share: we all open the same files")],
  ["copy", t("A synced folder: each of us has the files")],
];

/** @param {Place} place */
function whereabouts({ path, mode, tool }) {
  const parent = words.shortName(parentOf(path));
  // Translators: This follows a folder's name. {parent} is the folder that contains it.
  if (mode === "share") return t("in {parent}, on a network share", { parent });
  return tool ? t("in {parent}, synced by {tool}", { parent, tool }) : t("in {parent}", { parent });
}

/** @param {Place} place */
function rulesConsent({ rulesFiles, tool }) {
  const files = words.list(rulesFiles.map(words.shortName));
  const consent = tool
    ? t("Let Byline add rules to {files}, so that {tool} does not copy Byline's lock files.", { files, tool })
    : t("Let Byline add rules to {files}, so that your sync tool does not copy Byline's lock files.", { files });
  const text = `${consent} ${t("Those files make your programs warn you when a colleague holds an article.")}`;
  return make("label", { class: "choice" }, make("input", { type: "checkbox", name: "rules", checked: true }), text);
}

/**
 * Each place is a form of its own, so that the questions about another do not count.
 * @param {Place} place
 * @param {string[]} wanted
 * @returns {HTMLFormElement}
 */
export function placeView(place, wanted) {
  const { path, name, mode, rulesFiles, replaces, leftover } = place;
  const own = words.shortName(path);
  const newFolder = [path.slice(path.lastIndexOf("/") + 1), t("A new folder")];
  const names = [unchosen, ...wanted.map((one) => [one, t("Our colleagues' {folder}", { folder: one })]), newFolder];
  const effects = [
    replaces && t("Byline will watch it instead of {path}.", { path: replaces }),
    leftover &&
      t("Byline will delete the file {path}, which it made earlier. No colleague needs it.", { path: leftover }),
  ].filter(Boolean);
  return make(
    "form",
    { class: "place stack", "data-path": path },
    make(
      "p",
      {},
      make("strong", { text: own }),
      ` ${whereabouts(place)}: ${countText(place)}`,
      make("small", { text: words.clean(path) }),
    ),
    effects.length ? paragraph([...effects, t("Your documents stay.")].join(" "), "finding") : "",
    !name && wanted.length ? select(t("Which folder is it?"), "name", names) : "",
    mode ? "" : radios(t("How do you share it?"), "mode", modes),
    rulesFiles.length ? rulesConsent(place) : "",
  );
}
