// Asks the daemon for the window's actions again, for `replayWindow`.

import { Waiters, retryPause, sleep } from "../support/async.js";
import { causeOf, isPermanent, notDone } from "../support/errors.js";

/** @import { EmittedAction, ExplainedAnswer } from "../../byline-redux.js" */
/** @import { HTTPClient } from "../connection/http.js" */
/** @import { Link } from "../connection/link.js" */

export class WindowReplay {
  /** @type {Waiters<ExplainedAnswer>} */
  #callers = new Waiters();
  #isWanted = false;
  #isRunning = false;
  #parts;

  /** @param {{http: HTTPClient, link: Link, deliver: (actions: EmittedAction[]) => void}} parts */
  constructor(parts) { this.#parts = parts; }

  request() {
    const text = "The daemon has not sent the recent actions yet; they follow when it is back";
    const answer = this.#callers.add(this.#parts.http.timeout, () => notDone("failed", text));
    this.#isWanted = true;
    this.resume();
    return answer;
  }

  /** Tries for as long as the daemon is there. */
  async resume() {
    if (this.#isRunning) return;
    this.#isRunning = true;
    for (let failures = 0; this.#isWanted && this.#parts.link.isLive;) {
      try {
        await this.#fetch();
      } catch (error) {
        this.#isWanted = !isPermanent(error);
        if (this.#isWanted) await sleep(retryPause(failures++));
        else this.#callers.resolve(notDone("refused", causeOf(error)));
      }
    }
    this.#isRunning = false;
  }

  /** Ends all waiting, because the client was stopped. The request stays. */
  expire() { this.#callers.expire(); }

  async #fetch() {
    this.#isWanted = false;
    const actions = await this.#parts.http.request("GET", "/v1/actions");
    // A slice that was reset during the request needs the actions that came meanwhile, too.
    if (this.#isWanted) return;
    this.#parts.deliver(actions);
    // A subscriber may have asked again.
    if (!this.#isWanted) this.#callers.resolve({ isDone: true, outcome: "replayed", text: "The slices are current" });
  }
}
