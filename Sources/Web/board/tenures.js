// The history's sentences: who had an article, and how that ended.

import { t } from "./language.js";
import * as words from "./words.js";

/** @import { Handover, Holder } from "../redux/byline-redux.js" */
/** @typedef {{way: string, by: Holder | null, at: string | null, revision: string | null, handover?: Handover}} End */
/** @typedef {{holder: Holder, since: string, end: End | null}} Tenure */

/** @param {Tenure} tenure */
export function tenureText(tenure) {
  const { end } = tenure;
  if (!end) return period(tenure);
  return [period(tenure), ending(end), noteText(end), changesText(end), revisionText(end)].filter(Boolean).join(" ");
}

/** @param {Tenure} tenure */
function period({ holder, since, end }) {
  const values = { name: words.subject(holder), time: words.time(since), end: end?.at && words.time(end.at) };
  const isOwn = words.isReader(holder);
  if (!end) return isOwn ? t("You have held it since {time}.", values) : t("{name} has held it since {time}.", values);
  if (!end.at) return isOwn ? t("You held it from {time}.", values) : t("{name} held it from {time}.", values);
  return isOwn
    ? t("You held it from {time} until {end}.", values)
    : t("{name} held it from {time} until {end}.", values);
}

/** @param {End} end */
function ending({ way, by }) {
  const [isOwn, name] = [words.isReader(by), words.holder(by)];
  switch (way) {
    case "released":
      return t("It was released.");
    case "given":
      return isOwn ? t("It was handed over to you.") : t("It was handed over to {name}.", { name });
    case "takenOver":
      return isOwn ? t("You took it over.") : t("Then {name} took it over.", { name });
    case "lost":
      return isOwn
        ? t("It had been claimed on two machines, and neither knew of the other claim. Your claim won.")
        : t(
            "It had been claimed on two machines, and neither knew of the other claim. The claim by {name} won.",
            { name },
          );
    case "succeeded":
      return isOwn ? t("Then you held it.") : t("Then {name} held it.", { name });
    case "departed":
      return t("The lock ended when that machine left the newsroom.");
    case "expired":
      return t("The lock ended because that machine was offline for more than seven days.");
    default:
      return t("Byline does not know how the lock ended.");
  }
}

/** @param {End} end */
function noteText({ handover }) {
  if (!handover?.note) return "";
  const { from, note } = handover;
  return words.isReader(from)
    ? t("You left a note: “{note}”.", { note })
    : t("{name} left a note: “{note}”.", { name: words.subject(from), note });
}

/** @param {End} end */
function changesText({ way, handover }) {
  if (!handover) return "";
  const { from, state } = handover;
  const [isOwn, values] = [words.isReader(from), { name: words.subject(from), device: from.device }];
  if (state === "unsaved") return t("Unsaved changes remained on {device}.", values);
  if (state === "possiblyUnsaved") return t("Unsaved changes may have remained on {device}.", values);
  if (way === "released") return "";
  if (state === "saved") return isOwn ? t("You saved it.") : t("{name} saved it.", values);
  if (state === "unchanged") return isOwn ? t("You had nothing to save.") : t("{name} had nothing to save.", values);
  return "";
}

/** @param {End} end */
function revisionText({ way, revision, handover }) {
  if (!revision) return "";
  // A file's revision is a digest, which means nothing to an editor.
  if (!/^[0-9a-f]{16}$/.test(revision)) return t("The saved revision was {revision}.", { revision });
  const isSaid = way !== "released" && handover?.state === "saved";
  return isSaid ? "" : t("It was saved during that time.");
}
