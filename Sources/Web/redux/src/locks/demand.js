// Whether the app wants an article open, from its starts and stops.

export class Demand {
  /** Starts without an owner that have not been stopped. */
  #count = 0;
  /** @type {Set<string>} */
  #owners = new Set();
  /** After a refusal or loss, the owners count again only with the next start. */
  #isSuspended = false;
  #wasStopped = false;

  get isOpen() { return this.#count > 0 || this.#owners.size > 0 && !this.#isSuspended; }

  /** Whether the app still shows an article that it was refused or has lost. */
  get isSuspended() { return this.#isSuspended && (this.#owners.size > 0 || !this.#wasStopped); }

  /** @param {string | undefined} owner */
  start(owner) {
    if (owner === undefined) this.#count += 1;
    else this.#owners.add(owner);
    [this.#isSuspended, this.#wasStopped] = [false, false];
  }

  /** @param {string | undefined} owner */
  stop(owner) {
    if (owner === undefined) this.#count = Math.max(0, this.#count - 1);
    else this.#owners.delete(owner);
    this.#wasStopped = true;
  }

  /** Apps need not stop a start that was refused, so starts without an owner are forgotten. */
  suspend() {
    [this.#wasStopped, this.#isSuspended, this.#count] = [!this.isOpen, true, 0];
  }
}
