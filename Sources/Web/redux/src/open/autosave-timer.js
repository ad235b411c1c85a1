// Decides when an autosave is due: after a pause in the typing, or after ten such pauses of unbroken typing.

/** Milliseconds up to which the pause grows after failures. */
const longestAutosavePause = 60_000;

/** Unbroken typing is saved after this many times the pause. */
const pausesOfUnbrokenTyping = 10;

export class AutosaveTimer {
  /** It stays true until `stop`, because the save may have to wait for the lock. */
  isDue = false;
  /** Saves in a row that have failed since the last change. */
  #failures = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #pause;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #typingLimit;
  #onDue;

  /** @param {() => void} onDue */
  constructor(onDue) { this.#onDue = onDue; }

  /**
   * Does nothing while it is running.
   * @param {number} pause the option `autosave`
   */
  start(pause) {
    const grown = Math.min(Math.max(pause, 1) * 2 ** this.#failures, longestAutosavePause);
    this.#pause ??= setTimeout(this.#expire, Math.max(pause, grown));
    if (this.#failures === 0) this.#typingLimit ??= setTimeout(this.#expire, pause * pausesOfUnbrokenTyping);
  }

  stop() {
    clearTimeout(this.#pause);
    clearTimeout(this.#typingLimit);
    this.#pause = undefined;
    this.#typingLimit = undefined;
    this.isDue = false;
  }

  /** Makes the next `start` begin the pause again. The change may be what the CMS needs to accept the text. */
  noteChange() {
    clearTimeout(this.#pause);
    this.#pause = undefined;
    this.#failures = 0;
  }

  /** @param {boolean} isSaved */
  noteResult(isSaved) { this.#failures = isSaved ? 0 : this.#failures + 1; }

  #expire = () => {
    this.isDue = true;
    this.#onDue();
  };
}
