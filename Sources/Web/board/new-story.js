// The dialog that reserves a story, which is an article without a file.

import { detailFields, noteField, send } from "./acts.js";
import { Sheet, field, paragraph } from "./controls.js";
import { t } from "./language.js";
import { parsePath } from "./paths.js";
import { existingArticle } from "./rows.js";
import { say } from "./toast.js";
import { plain } from "./typed-names.js";
import * as words from "./words.js";

/** @import { Board } from "./state.js" */

/**
 * A search that names no article becomes the story's name.
 * @param {() => Board} board returns the current state
 * @param {(text: string) => void} find replaces the search
 */
export function openNewStory(board, find) {
  const query = plain(board().query);
  const isPath = (/** @type {string} */ text) => parsePath(text, board().folders ?? []) !== null;
  const suggestion = isPath(query) || existingArticle(board(), query) ? "" : query;
  const about = t(
    "Reserve a story to tell colleagues that you are working on it. The story stays yours until you release it, " +
      "even while you are offline. Reserving a story does not lock any file.",
  );
  const reserve = async (/** @type {Record<string, string>} */ { name = "", ...details }) => {
    const story = plain(name);
    if (!story) throw new Error(t("Type a name."));
    const article = existingArticle(board(), story);
    if (!article && isPath(story)) throw new Error(t("Give the story a name, and not a path."));
    if (article) say(t("{article} already exists.", { article: words.articleName(article) }));
    else await send(story, "claim", { ...details, reserve: true });
    find(article ?? "");
  };
  const nameField = field(t("Name of the story"), "name", { value: suggestion, required: true });
  new Sheet(t("New story")).fill(
    [paragraph(about), nameField, ...detailFields({}), noteField()],
    [{ label: t("Reserve"), run: reserve }],
  );
}
