// A tab's claim of one article: when it must be requested again, and with which details.

/** @import { ExplainedAnswer as Answer, EditingDetails, Lock } from "../../byline-redux.js" */
/** @typedef {EditingDetails & {context?: unknown}} ClaimDetails */

/**
 * The other details hold for one request, not for every reconnection.
 * @type {(details: ClaimDetails) => ClaimDetails}
 */
const lastingDetails = ({ title, desk, context }) => ({ title, desk, context });

export class ClaimState {
  /** @type {string | null} */
  id = null;
  /**
   * The last granted claim.
   * @type {(Answer & {lock: Lock}) | null}
   */
  grant = null;
  /** The link's count of interruptions at that time. */
  interruptions = 0;
  /** @type {ClaimDetails} */
  #details = {};
  #isForced = false;
  /**
   * The claim since which nobody else may have had the article.
   * @type {string | undefined}
   */
  #resume;
  /** The store's claim id, and whether it has changed since the last request. */
  #seen = { claim: "", hasChanged: false };

  get title() { return this.#details.title; }

  get isInStore() { return this.#seen.claim === this.id; }

  /** @param {string} claim the id that the store has for the article; empty if it has none */
  observe(claim) {
    if (claim !== this.#seen.claim) this.#seen = { claim, hasChanged: true };
  }

  /** Makes a request necessary, even if the claim seems to be granted. */
  forceRequest() { this.#isForced = true; }

  /**
   * Continues after another page's claim, in place of this tab's own.
   * @param {string | null} claim
   * @returns {boolean} whether that changes the next request
   */
  resumeAfter(claim) {
    if (!claim || !this.#resume || claim === this.#resume) return false;
    this.#resume = claim;
    this.forceRequest();
    return true;
  }

  /** @param {number} interruptions the link's current count */
  needsRequest(interruptions) {
    const isReplaced = this.#seen.hasChanged && !this.isInStore;
    return this.#isForced || !this.grant || isReplaced || this.interruptions !== interruptions;
  }

  /** @param {ClaimDetails} details */
  addDetails(details) {
    const given = Object.entries(details).filter(([, value]) => value !== undefined);
    this.#details = { ...this.#details, ...Object.fromEntries(given) };
  }

  /** Attaches this tab's context again, because the lock may have that of a tab that has left. */
  restoreContext() {
    if (this.#details.context) this.forceRequest();
  }

  /**
   * Drops the detail that the daemon has rejected. If it names none, the context goes first, and then the rest.
   * @param {string | undefined} field
   * @returns {string[]} their names
   */
  dropDetails(field) {
    const names = Object.entries(this.#details)
      .filter(([name, value]) => value && !["take", "takeAnyway", "undo", "latest"].includes(name))
      .map(([name]) => name);
    const suspect = [field, "context"].find((name) => name && names.includes(name));
    const dropped = suspect ? [suspect] : names;
    this.#details = Object.fromEntries(Object.entries(this.#details).filter(([name]) => !dropped.includes(name)));
    return dropped;
  }

  /**
   * Returns the next request, and the details that it was made from.
   * @param {boolean} isAwaited whether a start waits for the answer
   */
  beginRequest(isAwaited) {
    const { latest, take, takeAnyway, undo, ...details } = this.#details;
    // Nobody's article is taken over after the editor has stopped waiting for that.
    const wantsTakeover = take || takeAnyway || undo;
    const takeover = wantsTakeover && isAwaited && { confirmed: true, undo, offline: takeAnyway || undefined };
    [this.#isForced, this.#seen.hasChanged] = [false, false];
    const body = { ...details, ...takeover, resume: this.#resume };
    return { verb: takeover ? "take" : "claim", body, latest, given: this.#details };
  }

  /**
   * @param {Answer & {lock: Lock}} answer
   * @param {ClaimDetails} given from `beginRequest`
   * @param {number} interruptions the link's count when the request began
   */
  noteGrant(answer, given, interruptions) {
    [this.grant, this.id, this.interruptions] = [answer, answer.lock.claim, interruptions];
    this.#resume = answer.lock.claim;
    if (given === this.#details) this.#details = lastingDetails(given);
  }

  /**
   * @param {boolean} isLost
   * @param {boolean} isStillShown whether the app still shows the article, and so may start it again
   */
  end(isLost, isStillShown) {
    [this.grant, this.#details] = [null, isStillShown ? lastingDetails(this.#details) : {}];
    this.#resume = undefined;
    // A save that was made elsewhere can still be recorded under a lost claim.
    if (!isLost) this.id = null;
  }
}
