// A tab's claim of one article: when it must be requested again, and with which details.

/** @import { Answer, EditingDetails, Lock } from "../byline-redux.js" */
/** @typedef {EditingDetails & {context?: unknown}} ClaimDetails */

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
  /** The store's claim id, and whether it has changed since the last request. */
  #seen = { claim: "", hasChanged: false };

  get isInStore() { return this.#seen.claim === this.id; }

  /** @param {string} claim the id that the store has for the article; empty if it has none */
  observe(claim) {
    if (claim !== this.#seen.claim) this.#seen = { claim, hasChanged: true };
  }

  /** Makes a request necessary, even if the claim seems to be granted. */
  forceRequest() { this.#isForced = true; }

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

  /** Drops details that the daemon has rejected as invalid. */
  discardDetails() {
    [this.#details, this.#seen.hasChanged] = [{}, true];
  }

  /**
   * Returns the next request, and the details that it was made from.
   * @param {boolean} isAwaited whether a start waits for the answer
   */
  beginRequest(isAwaited) {
    const { latest, take, undo, ...details } = this.#details;
    // Nobody's article is taken over after the editor has stopped waiting for that.
    const takeover = (take || undo) && isAwaited && { confirmed: true, undo };
    // A reconnection must not replace the context that another tab has attached since.
    if (!isAwaited && this.grant && this.isInStore) delete details.context;
    [this.#isForced, this.#seen.hasChanged] = [false, false];
    const body = { ...details, ...takeover, resume: this.grant?.lock.claim };
    return { verb: takeover ? "take" : "claim", body, latest, given: this.#details };
  }

  /**
   * @param {Answer & {lock: Lock}} answer
   * @param {ClaimDetails} given from `beginRequest`
   * @param {number} interruptions the link's count when the request began
   */
  noteGrant(answer, given, interruptions) {
    [this.grant, this.id, this.interruptions] = [answer, answer.lock.claim, interruptions];
    // The other details hold for one request, not for every reconnection.
    if (given === this.#details) this.#details = { title: given.title, desk: given.desk, context: given.context };
  }

  /** @param {boolean} isLost */
  end(isLost) {
    [this.grant, this.#details] = [null, {}];
    // A save that was made elsewhere can still be recorded under a lost claim.
    if (!isLost) this.id = null;
  }
}
