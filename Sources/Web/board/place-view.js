// Shows a directory in the folder dialog, with the questions that Byline cannot answer itself.

import { paragraph, select } from "./controls.js";
import { make } from "./dom.js";
import { countText, parentOf } from "./places.js";
import * as words from "./words.js";

/** @import { Place } from "./places.js" */

const unchosen = ["", "Choose…"];
const modes = [
  unchosen,
  ["share", "We all open the same files, on a server"],
  ["copy", "Each of us has a copy, which a tool syncs"],
];

/** @param {Place} place */
function sharing({ mode, tool }) {
  if (mode === "share") return ", on a server";
  return tool ? `, synced by ${tool}` : "";
}

/** @param {Place} place */
function rulesConsent({ rulesFiles, tool = "your sync tool" }) {
  const text =
    `Add rules to ${words.list(rulesFiles.map(words.shortName))}, so that ${tool} leaves Byline's markers alone. ` +
    "Your programs can then warn you of an article that is in use.";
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
  const newFolder = [path.slice(path.lastIndexOf("/") + 1), "A new folder"];
  const names = [unchosen, ...wanted.map((one) => [one, `Our colleagues' ${one}`]), newFolder];
  const effects = [
    replaces && `Byline will watch it instead of ${replaces}.`,
    leftover && `Byline will delete the file ${leftover}, which it made earlier. No colleague uses that.`,
  ].filter(Boolean);
  return make(
    "form",
    { class: "place stack", "data-path": path },
    make(
      "p",
      {},
      make("strong", { text: own }),
      ` in ${words.isolated(words.shortName(parentOf(path)))}${sharing(place)}: ${countText(place)}`,
      make("small", { text: words.clean(path) }),
    ),
    effects.length ? paragraph(words.clean(`${effects.join(" ")} Your documents stay.`), "finding") : "",
    !name && wanted.length ? select("Which folder is it?", "name", names) : "",
    mode ? "" : select("How do you share it?", "mode", modes),
    rulesFiles.length ? rulesConsent(place) : "",
  );
}
