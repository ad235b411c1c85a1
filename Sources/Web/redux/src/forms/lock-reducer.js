// The rules of one form's lock: when it is claimed, when its text is loaded, and what each button does.
//
// The reducer is pure. It returns the next state and a list of effects, which LockControl performs in order. An effect
// reports its result as another action. Only the last effect of a list may take time.

import { asSentence } from "../support/language.js";
import { addNotices, endNotices } from "./lock-notices.js";
import {
  editingStatus, hasOwnText, isOwnLock, mayKeepText, mayLoadWithoutLock, mayWaiveLock, risksText, selectLockView, storedLock,
} from "./lock-state.js";
import { handoverText, loadFailureText } from "./lock-view.js";

/** @import { ExplainedAnswer as Answer, EditingDetails, NewsroomEvent } from "../../byline-redux.js" */
/** @import { StartDetails } from "../locks/article.js" */
/** @import { Load } from "../locks/form-base.js" */
/** @import { LineVerb } from "../locks/line.js" */
/** @import { FormStart, LockFacts } from "./lock-facts.js" */
/** @import { LockState } from "./lock-state.js" */

/**
 * @typedef {{type: "began", hasDraft: boolean} & FormStart
 *   | {type: "startedWithText", wasPosted: boolean}
 *   | {type: "firstClaimAnswered", answer: Answer}
 *   | {type: "firstLoadEnded", isProvisional: boolean}
 *   | {type: "typed"}
 *   | {type: "saveBegan"}
 *   | {type: "submitted", isBlocked: boolean}
 *   | {type: "pressed", verb: string}
 *   | {type: "pressEnded", remark?: string}
 *   | {type: "claimAnswered", answer: Answer, remark?: string, details: EditingDetails, loadsAtGrant: boolean}
 *   | {type: "confirmationAnswered", answer: Answer, remark?: string}
 *   | {type: "lineAnswered", remark?: string}
 *   | {type: "lockWaived"}
 *   | {type: "loaded", revision: StartDetails["revision"], load?: Load, isProvisional: boolean}
 *   | {type: "loadEnded", isProvisional: boolean}
 *   | {type: "loadFailed", error: unknown}
 *   | {type: "refreshed", revision?: string, load?: Load}
 *   | {type: "storeChanged"}
 *   | {type: "heard", event: NewsroomEvent}} LockAction
 */

/**
 * The first load is provisional if it begins while the claim is neither granted nor refused.
 * @typedef {{type: "render"}
 *   | {type: "startWithText", details: StartDetails}
 *   | {type: "claimFirst", details: EditingDetails}
 *   | {type: "claim", details: EditingDetails, loadsAtGrant: boolean}
 *   | {type: "editAnyway", asksDaemon: boolean, waivesLock: boolean}
 *   | {type: "withdraw"}
 *   | {type: "useLine", verb: LineVerb}
 *   | {type: "loadFirst", isProvisional: boolean}
 *   | {type: "load"}
 *   | {type: "abortLoad"}
 *   | {type: "requestPage", isKept: boolean}
 *   | {type: "setBase", revision: StartDetails["revision"], load?: Load}
 *   | {type: "setAwaitsText", awaitsText: boolean}
 *   | {type: "keepText"}
 *   | {type: "markUnsaved"}} LockEffect
 */

/** @typedef {{state: LockState, effects: LockEffect[]}} LockResult */
/** @typedef {(state: LockState, facts: LockFacts) => LockResult} LockRule */

/**
 * @template {LockAction["type"]} Type
 * @typedef {(state: LockState, action: Extract<LockAction, {type: Type}>, facts: LockFacts) => LockResult} LockRuleFor
 */

/** @type {(state: LockState, action: LockAction, facts: LockFacts) => LockResult} */
export function lockReducer(state, action, facts) {
  switch (action.type) {
    case "began": return onBegan(state, action, facts);
    case "startedWithText": return onStartedWithText(state, action, facts);
    case "firstClaimAnswered": return onFirstClaimAnswered(state, action, facts);
    case "firstLoadEnded": return onFirstLoadEnded(state, action, facts);
    case "typed": return onTyped(state, facts);
    // "Ada saved it" must not stand beside the result of the user's own save.
    case "saveBegan": return silently(endNotices(state, "saveBegan"));
    case "submitted": return onSubmitted(state, action, facts);
    case "pressed": return onPressed(state, action, facts);
    case "pressEnded": return rendered(addNotices(state, { remark: action.remark }), facts);
    case "claimAnswered": return onClaimAnswered(state, action, facts);
    case "confirmationAnswered": return onConfirmationAnswered(state, action, facts);
    case "lineAnswered": return followStore(addNotices(state, { remark: action.remark }), facts);
    case "lockWaived": return mayLoadWithoutLock(state, facts) ? beginLoad(state, facts) : silently(state);
    case "loaded": return onLoaded(state, action, facts);
    case "loadEnded": return rendered({ ...state, phase: action.isProvisional ? "awaitsChoice" : "idle" }, facts);
    case "loadFailed": return onLoadFailed(state, action, facts);
    case "refreshed": return onRefreshed(state, action, facts);
    case "storeChanged": return followStore(state, facts);
    case "heard": return onHeard(state, action, facts);
  }
}

/** @type {(state: LockState, ...effects: LockEffect[]) => LockResult} */
const silently = (state, ...effects) => ({ state, effects });

/**
 * Shows the state before the given effects. It notes here what the user will see, so that a render changes no state.
 * @type {(state: LockState, facts: LockFacts, ...effects: LockEffect[]) => LockResult}
 */
function rendered(state, facts, ...effects) {
  const shown = selectLockView(state, facts).state;
  const wasEditable = state.wasEditable || shown === "editing";
  return {
    state: endNotices({ ...state, wasEditable }, shown !== "outdated" && "noLongerOutdated"),
    effects: [{ type: "render" }, ...effects],
  };
}

// MARK: The first claim

/**
 * A form that cannot load, or that has a draft, has its text already.
 * @type {LockRuleFor<"began">}
 */
function onBegan(state, { hasDraft, hasInput = false, title, revision }, facts) {
  if (hasDraft || !facts.form.canLoad) {
    const details = { title, revision, isNewForm: true };
    return silently({ ...state, wasEditable: hasDraft || hasInput }, { type: "startWithText", details });
  }
  const awaitsHandover = facts.form.mergesLoads;
  return rendered({ ...state, phase: "claiming", awaitsHandover }, facts, { type: "claimFirst", details: { title } });
}

/** @type {LockRuleFor<"startedWithText">} */
function onStartedWithText(state, { wasPosted }, facts) {
  if (!facts.open?.base.isKept) return rendered(state, facts);
  // After Back or a validation error, the form may have the user's changes.
  /** @type {LockEffect[]} */
  const effects = wasPosted ? [{ type: "markUnsaved" }] : [];
  return rendered({ ...state, wasEditable: true }, facts, ...effects);
}

/** @type {LockRuleFor<"firstClaimAnswered">} */
function onFirstClaimAnswered(state, { answer: { outcome } }, facts) {
  // The user has gone on without a lock meanwhile.
  if (state.phase !== "claiming") return silently(state);
  return beginLoad(state, facts, { type: "loadFirst", isProvisional: outcome !== "held" && outcome !== "refused" });
}

/**
 * A claim that is granted later may follow a colleague's save, so a provisional text needs another load.
 * `byline.open` may have begun that one already.
 * @type {LockRuleFor<"firstLoadEnded">}
 */
function onFirstLoadEnded(state, { isProvisional }, facts) {
  if (!isProvisional) return followStore(state, facts);
  if (state.phase === "awaitsChoice") return followStore({ ...state, phase: "awaitsGrant" }, facts);
  return followStore({ ...state, retriesAtGrant: state.phase === "loading" }, facts);
}

// MARK: Typing and submitting

/** @type {LockRule} */
function onTyped(state, facts) {
  const { remark, handover } = state.notices;
  const next = endNotices(state, "typed", !hasOwnText(state, facts) && "savedOtherwise");
  // The user has seen the hand-over by now. As a remark, it gives way to a colleague's request.
  return silently({ ...addNotices(next, { remark: remark ?? handover }), wasEditable: true }, { type: "markUnsaved" });
}

/** @type {LockRuleFor<"submitted">} */
function onSubmitted(state, { isBlocked }, facts) {
  return rendered(addNotices(endNotices(state, "submitted"), { blockedSave: isBlocked && state.wasEditable }), facts);
}

// MARK: Buttons

/** @type {LockRuleFor<"pressed">} */
function onPressed(before, { verb }, facts) {
  const answersLoadQuestion = Boolean(before.notices.loadQuestion);
  const isAboutLoad = verb === "load" || answersLoadQuestion;
  const state = endNotices(before, "pressed", !isAboutLoad && "pressedUnrelatedToLoad");
  switch (verb) {
    case "edit": return beginClaim(state, facts);
    case "take": return rendered({ ...state, phase: "confirmsTake" }, facts);
    case "takeNow": return beginClaim(state, facts, { take: true });
    case "takeAnyway": return rendered({ ...state, phase: "confirmsTakeAnyway" }, facts);
    case "takeAnywayNow":
      return state.phase === "confirmsTakeAnyway" ? beginClaim(state, facts, { takeAnyway: true }) : silently(state);
    case "cancel": return answersLoadQuestion ? silently(state) : rendered({ ...state, phase: "idle" }, facts);
    case "withdraw": return silently({ ...state, phase: "idle", isInLine: false }, { type: "withdraw" });
    case "confirm": return onEditAnyway(state, facts);
    case "load":
      return risksText(state, facts) ? silently(addNotices(state, { loadQuestion: true })) : replaceText(state, facts);
    case "loadNow": return answersLoadQuestion ? replaceText(state, facts) : silently(state);
    case "keep": return onKeepText(state, facts);
    case "ask": case "wait": return silently({ ...state, isInLine: true }, { type: "useLine", verb });
    case "unwait": case "give": case "decline": return silently({ ...state, isInLine: false }, { type: "useLine", verb });
    default: throw new TypeError(`the bar has no button ${verb}`);
  }
}

/** @type {LockRule} */
function onKeepText(state, facts) {
  if (!mayKeepText(state, facts)) return silently(state);
  return silently({ ...state, phase: "idle" }, { type: "keepText" }, { type: "setAwaitsText", awaitsText: false });
}

/**
 * The daemon of a user who is alone in the office confirms the lock on request. Anywhere else, going on without a lock
 * needs the server's check.
 * @type {LockRule}
 */
function onEditAnyway(state, facts) {
  if (!facts.open) return silently(state);
  const asksDaemon = facts.open.lock?.state === "unverified";
  return silently(state, { type: "editAnyway", asksDaemon, waivesLock: mayWaiveLock(state, facts) });
}

/** @type {LockRuleFor<"confirmationAnswered">} */
function onConfirmationAnswered(state, { answer, remark }) {
  const refusedConfirmation = answer.lock?.state === "unverified";
  return silently(addNotices(endNotices(state, "confirmationAnswered"), { remark, refusedConfirmation }));
}

// MARK: Later claims

/**
 * Gets the article after somebody else had it. The form's text may be older, so the form stays read-only until the text
 * is loaded or kept.
 * @type {(state: LockState, facts: LockFacts, details?: EditingDetails) => LockResult}
 */
function beginClaim(state, facts, details = {}) {
  const loadsAtGrant = facts.form.canLoad && !risksText(state, facts);
  const next = endNotices({ ...state, phase: "claiming", isInLine: false }, "claimBegan");
  return rendered(next, facts, { type: "abortLoad" }, { type: "claim", details, loadsAtGrant });
}

/** @type {LockRuleFor<"claimAnswered">} */
function onClaimAnswered(state, action, facts) {
  if (state.phase !== "claiming") return silently(state);
  const { answer, remark, details } = action;
  const handover = answer.isDone && answer.lock?.handover;
  const next = addNotices(endNotices(state, "claimAnswered"), {
    remark, handover: handover ? handoverText(handover) : undefined, takenAnyway: details.takeAnyway && answer.isDone,
  });
  return followStore({ ...next, phase: phaseAfterClaim(action) }, facts);
}

/** @type {(action: Extract<LockAction, {type: "claimAnswered"}>) => LockState["phase"]} */
function phaseAfterClaim({ answer, details, loadsAtGrant }) {
  if (details.take && answer.refusal === "cutOff") return "confirmsTakeAnyway";
  if (answer.outcome === "refused") return "idle";
  return loadsAtGrant ? "awaitsGrant" : "awaitsChoice";
}

// MARK: Loads

/** @type {LockRule} */
function replaceText(state, facts) {
  if (facts.form.canLoad) return beginLoad(state, facts);
  return silently(state, { type: "requestPage", isKept: facts.open?.base.isKept ?? false });
}

/**
 * @param {LockState} state
 * @param {LockFacts} facts
 * @param {LockEffect} [load]
 */
function beginLoad(state, facts, load = { type: "load" }) {
  /** @type {LockState} */
  const next = { ...state, phase: "loading", retriesAtGrant: false };
  return rendered(next, facts, { type: "abortLoad" }, load);
}

/**
 * The phase stays `loading` until these effects are done, so that the form never shows the old text's status again.
 * @type {LockRuleFor<"loaded">}
 */
function onLoaded(state, { revision, load, isProvisional }, facts) {
  const next = endNotices({ ...state, wasEditable: false }, "loaded");
  return silently(next, ...baseEffects(revision, load, facts), { type: "setAwaitsText", awaitsText: isProvisional });
}

/** @type {LockRuleFor<"loadFailed">} */
function onLoadFailed(state, { error }, facts) {
  const next = facts.form.mergesLoads ? state : addNotices(state, { remark: loadFailureText(error) });
  return rendered({ ...next, phase: state.retriesAtGrant ? "awaitsGrant" : "awaitsChoice" }, facts);
}

/** @type {LockRuleFor<"refreshed">} */
function onRefreshed(state, { revision, load }, facts) {
  const base = facts.open?.base;
  // A new base gives the form a new id, and the server would no longer recognize a save that is still on its way.
  const keepsBase = revision === base?.revision && !base?.staleness;
  return revision === undefined || keepsBase ? silently(state) : silently(state, ...baseEffects(revision, load, facts));
}

/**
 * Setting the base also claims the article, so a form that was refused or has lost its lock leaves that out.
 * @type {(revision: StartDetails["revision"], load: Load | undefined, facts: LockFacts) => LockEffect[]}
 */
function baseEffects(revision, load, facts) {
  const status = editingStatus(facts);
  return status === "refused" || status === "lost" ? [] : [{ type: "setBase", revision, load }];
}

// MARK: Following the newsroom

/** @type {LockRule} */
function followStore(before, facts) {
  const status = editingStatus(facts);
  const isGranted = status === "held" || status === "stale";
  const isUnverified = storedLock(facts)?.state === "unverified";
  const isOwn = isOwnLock(facts);
  let state = endNotices(before, !isUnverified && "noLongerUnverified", isOwn && "lockObtained");
  if (state.awaitsHandover && isGranted) state = reportFirstHandover(state, facts);
  if (state.isInLine && facts.hasTurn) return beginClaim(state, facts);
  if (state.phase === "awaitsGrant" && isGranted) return beginLoad(state, facts);
  const isTakeNeedless = state.phase === "confirmsTake" && isGranted;
  const isWarningOutdated = state.phase === "confirmsTakeAnyway" && (!isUnverified || isOwn);
  return rendered(isTakeNeedless || isWarningOutdated ? { ...state, phase: "idle" } : state, facts);
}

/**
 * A hand-over without unsaved changes is no news to a user who has only just opened the article. Nor is any hand-over
 * once the user has saved under this lock, which may outlast many openings.
 * @type {(state: LockState, facts: LockFacts) => LockState}
 */
function reportFirstHandover(state, { open }) {
  const { handover, lastRevision, since = "" } = open?.lock ?? {};
  const hasSaved = lastRevision?.by.self && Date.parse(lastRevision.at) > Date.parse(since);
  const isNews = handover && !hasSaved && !handover.from.self && ["unsaved", "possiblyUnsaved"].includes(handover.state);
  return addNotices({ ...state, awaitsHandover: false }, { handover: isNews ? handoverText(handover) : undefined });
}

/** @type {LockRuleFor<"heard">} */
function onHeard(state, { event }, facts) {
  switch (event.event) {
    case "lost": return rendered(addNotices(endNotices(state, "lost"), { loss: event }), facts);
    case "asked": case "released": return rendered(endNotices(state, event.event), facts);
    case "answered":
      // A new stream repeats an unread answer.
      if (isOwnLock(facts)) return rendered(state, facts);
      return rendered(addNotices(state, { answer: event.editorText ?? asSentence(event.text) }), facts);
    default: return rendered(state, facts);
  }
}
