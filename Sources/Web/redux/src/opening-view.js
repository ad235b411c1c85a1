// What `byline.open` says and offers: the bar of <byline-lock>, and what has become of the user's text.

import { asSentence, dateAndTime, joinSentences, t } from "./language.js";
import { findEntity } from "./reducer.js";
import { articleStatus, currentOutage, newerSaveText } from "./status.js";

/** @import { ArticleSnapshot, NewsroomState } from "../byline-redux.js" */
/** @import { LockView } from "./lock-view.js" */
/** @import { TextState } from "./text-state.js" */

/**
 * The view of an opening that claims nothing.
 * @type {(state: NewsroomState, article: string, awaitsText: boolean) => Omit<LockView, "state"> & {state: "reading"}}
 */
export function readingView(state, article, awaitsText) {
  if (awaitsText) return { state: "reading", text: t("Loading the text…"), isBrief: true };
  const { holder, label } = articleStatus(state, article);
  const outage = currentOutage(state);
  return { state: "reading", text: outage?.label ?? (holder ? asSentence(label) : ""), isBrief: outage?.code === "connecting" };
}

/**
 * @param {Pick<LockView, "text" | "choices"> & Pick<ArticleSnapshot, "state">} view
 * @param {Pick<TextState, "review" | "offered"> & Pick<ArticleSnapshot, "draft">} text
 * @param {{load?: string, save?: string}} failures
 * @returns {Pick<ArticleSnapshot, "message" | "buttons">}
 */
export function openingBar(view, { review, offered, draft }, failures) {
  const choices = new Map(view.choices);
  const isEditing = view.state === "editing";
  const isOffered = isEditing && offered !== undefined;
  const sentences = [failures.save, failures.load, isOffered && newerSaveText(true), view.text];
  if (failures.save && isEditing) choices.set("save", t("Save again"));
  if (failures.load || isOffered) choices.set("load", t("Load the current text"));
  if (review?.restoredAt !== undefined) {
    // Translators: {moment} is a date with its time, such as "5 Jan, 17:30".
    sentences.push(t("Your unsaved changes from {moment} were restored.", { moment: dateAndTime(review.restoredAt) }));
  }
  if (review?.isMerged) {
    sentences.push(t("Your changes were merged with a newer text. Check the result before you save it."));
  }
  if (review) choices.set("revert", t("Discard my changes"));
  if (draft) {
    // Translators: {moment} is a date with its time, such as "5 Jan, 17:30".
    const news = t("Your unsaved text from {moment} is kept as a draft: copy what you want to keep.",
      { moment: dateAndTime(draft.at) });
    sentences.push(news);
    choices.set("discard", t("Discard the draft"));
  }
  return { message: joinSentences(...sentences), buttons: [...choices].map(([verb, label]) => ({ verb, label })) };
}

/**
 * The names of the colleagues who read an article that they do not hold.
 * @type {(state: NewsroomState, article: string) => string[]}
 */
export function viewersOf(state, article) {
  if (currentOutage(state)) return [];
  const holder = findEntity(state.locks, article)?.holder.member;
  const viewers = Object.values(state.members.entities)
    .filter((one) => one.state === "here" && !one.self && !one.own && one.member !== holder && one.viewing.includes(article));
  return [...new Set(viewers.map(({ editor }) => editor))];
}
