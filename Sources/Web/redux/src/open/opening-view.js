// What `byline.open` says and offers: the bar of <byline-lock>, and what has become of the user's text.

import { loadFailureText } from "../forms/lock-view.js";
import { findEntity } from "../store/reducer.js";
import { articleStatus, currentOutage, newerSaveText } from "../store/status.js";
import { messageOf, translatedCause } from "../support/errors.js";
import { asSentence, dateAndTime, joinSentences, t } from "../support/language.js";

/** @import { ArticleSnapshot, NewsroomState } from "../../byline-redux.js" */
/** @import { LockView } from "../forms/lock-view.js" */
/** @import { TextState } from "./text-state.js" */
/** @import { SaveFailure } from "./writer.js" */

/** @typedef {Pick<TextState, "review" | "offered"> & Pick<ArticleSnapshot, "draft" | "mayType">} ShownText */
/**
 * @typedef {object} Failures
 * @property {{error: unknown} | null} [load]
 * @property {SaveFailure | null} [intent] of a save with an intent
 * @property {SaveFailure | null} [save] of any other save
 */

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

/** @param {SaveFailure} failure */
const saveFailureSummary = ({ hadIntent }) =>
  (hadIntent ? t("Your last action may not have gone through.") : t("Your text was not saved."));

/** @param {SaveFailure} failure */
function saveFailureText(failure) {
  const error = messageOf(failure.error);
  if (!error) return joinSentences(saveFailureSummary(failure), failure.cause && asSentence(translatedCause(failure.cause)));
  return asSentence(failure.hadIntent
    ? t("Your last action may not have gone through: {error}", { error }) : t("Your text was not saved: {error}", { error }));
}

/** @param {NonNullable<TextState["review"]>} review */
function reviewText({ restoredAt, isMerged }) {
  return joinSentences(
    // Translators: {moment} is a date with its time, such as "5 Jan, 17:30".
    restoredAt !== undefined && t("Your unsaved changes from {moment} were restored.", { moment: dateAndTime(restoredAt) }),
    isMerged && t("Your changes were merged with a newer version. Check the result before you save it."));
}

/**
 * The most urgent news about the text.
 * @type {(text: ShownText, failures: Failures) => string}
 */
function textNews({ review, offered, draft, mayType }, { load, intent, save }) {
  if (load) return loadFailureText(load.error);
  const failedSaves = [intent, save].flatMap((failure) => failure ?? []);
  const summary = joinSentences(...failedSaves.map(saveFailureSummary));
  if (offered) return joinSentences(summary, newerSaveText(true));
  if (review?.isMerged && draft?.conflicts.length) {
    const conflict = t("Some of your changes conflict with a newer version, and are kept as a draft.");
    return joinSentences(summary, conflict, mayType && t("Check the rest before you save it."));
  }
  if (review && mayType) return joinSentences(summary, reviewText(review));
  if (failedSaves.length > 0) return joinSentences(...failedSaves.map(saveFailureText));
  if (!draft) return "";
  // Translators: {moment} is a date with its time, such as "5 Jan, 17:30".
  return t("Your unsaved text from {moment} is kept as a draft: copy what you want to keep.", { moment: dateAndTime(draft.at) });
}

/**
 * The text and the lock have one item each, so that a merge cannot hide a colleague's request.
 * @param {Pick<LockView, "text" | "choices"> & Pick<ArticleSnapshot, "state">} view
 * @param {ShownText} text
 * @param {Failures} failures
 * @returns {Pick<ArticleSnapshot, "message" | "buttons">}
 */
export function openingBar(view, text, failures) {
  const choices = new Map(view.choices);
  const isEditing = view.state === "editing";
  const offered = isEditing ? text.offered : undefined;
  if (isEditing && failures.save) choices.set("save", t("Save again"));
  if (failures.load || offered) choices.set("load", t("Load the current version"));
  if (text.review) choices.set("revert", t("Discard my changes"));
  if (text.draft) choices.set("discard", t("Discard the draft"));
  const message = joinSentences(textNews({ ...text, offered }, failures), view.text);
  return { message, buttons: [...choices].map(([verb, label]) => ({ verb, label })) };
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
