// An article that has no id yet, which `byline.open` gets with the option `isNew`. It has no lock, and is saved once.

import { noLock } from "../locks/permits.js";
import { runSaveCallback } from "../locks/save.js";
import { t } from "../support/language.js";

/** @import { ArticleSnapshot, ExplainedAnswer as Answer, SaveCallback } from "../../byline-redux.js" */
/** @import { LockView } from "../forms/lock-view.js" */

/** Every template counts as this revision. So a draft always fits, and a failed save is never repeated by itself. */
export const templateRevision = "new";

export class NewArticle {
  isCreated = false;

  /**
   * @param {string} label names the article in the answer
   * @param {SaveCallback} callback
   * @returns {Promise<Answer>}
   */
  create(label, callback) {
    return runSaveCallback(label, callback, { ...noLock, revision: null }, (revision) => {
      this.isCreated = true;
      return { isDone: true, outcome: "saved", text: `${label} is saved`, revision };
    });
  }

  /**
   * The form is read-only during the save, because later typing would not reach the article that it creates.
   * An editor may still report earlier typing late.
   * @param {{awaitsText: boolean, isReady: boolean, isUnsaved: boolean}} progress `isReady` if the text is loaded and no
   *   save is running
   * @returns {Omit<LockView, "state"> & Pick<ArticleSnapshot, "state">}
   */
  view({ awaitsText, isReady, isUnsaved }) {
    if (this.isCreated) {
      return { state: "reading", text: isUnsaved ? t("The article was created without your last changes: copy them into it.") : "" };
    }
    if (awaitsText) return { state: "waiting", text: t("Loading the text…"), isBrief: true };
    return { state: isReady ? "editing" : "waiting", text: "" };
  }
}
