// Prepares the names that an editor types. The daemon would refuse some of them, and only in English.

import { t } from "./language.js";

/** The daemon's limit for the name of a member or a newsroom. */
const nameBytes = 128;

/** Joiners, variation selectors and tags are left out of this, because they change their neighbour's shape. */
const invisible = /(?![\p{Join_Control}\p{Variation_Selector}\u{e0020}-\u{e007f}])\p{Default_Ignorable_Code_Point}/gu;

/**
 * Gives a text plain blanks, and removes invisible characters. An article's id allows no others.
 * @type {(text: string) => string}
 */
export const plain = (text) =>
  text
    .replace(invisible, "")
    .replace(/[\s\p{Cc}\u2800]/gu, " ")
    .trim();

/**
 * Returns the name of a member or a newsroom.
 * @param {string} [typed]
 * @throws if it is blank or too long
 */
export function checkedName(typed = "") {
  if (!/\P{Default_Ignorable_Code_Point}/u.test(plain(typed).replaceAll(" ", ""))) throw new Error(t("Type a name."));
  const name = typed.replace(/\p{Cc}/gu, " ").trim();
  if (new TextEncoder().encode(name.normalize()).length > nameBytes)
    throw new Error(t("The name is too long. Shorten it."));
  return name;
}
