// Whether a tab's text of an article has unsaved changes, and what the daemon knows of that.

/** Milliseconds beyond a yield's deadline after which the lock is taken to stay. */
const yieldMargin = 2000;

export class UnsavedChanges {
  /**
   * Undefined unless the app reports changes.
   * @type {"unsaved" | "unchanged" | undefined}
   */
  state;
  /** Counts the reported changes and the presses in the form, to notice those that happen during a save. */
  edits = 0;
  /** That count at the last permit. */
  permittedEdits = 0;
  /** That count at the last reported change. */
  #lastChange = 0;
  /** That count when the text was last known to be saved. */
  #savedEdits = 0;
  #sequence = 0;
  #cannotSave = false;
  /** The state and scope of the last report that the daemon has taken. */
  #reported = "";
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #yieldEnd;

  get isYielding() { return this.#yieldEnd !== undefined; }

  /** Whether a key or a click may have changed the text since its last load or save, even if no change was noticed. */
  get mayBeUnsaved() { return this.state !== "unchanged" || this.edits > this.#savedEdits; }

  notePress() { this.edits += 1; }

  /** @param {number} edits an earlier count */
  hasChangeSince(edits) { return this.#lastChange > edits; }

  /**
   * @param {boolean} isUnsaved
   * @returns {boolean} whether the state has changed
   */
  set(isUnsaved) {
    const before = this.state;
    if (isUnsaved) this.#lastChange = ++this.edits;
    else this.#savedEdits = this.edits;
    this.state = isUnsaved ? "unsaved" : "unchanged";
    return this.state !== before;
  }

  /** @param {number} edits their count when the save began */
  noteSave(edits) {
    this.#savedEdits = Math.max(this.#savedEdits, edits);
    if (this.state && !this.hasChangeSince(edits)) this.state = "unchanged";
  }

  /** Lets the yield end without waiting for this tab. */
  giveUpSaving() {
    if (this.state === "unsaved") [this.#cannotSave, this.#reported] = [true, ""];
  }

  /**
   * @param {number} seconds
   * @param {() => void} onEnd called if the tab still has the article afterwards
   */
  beginYield(seconds, onEnd) {
    this.endYield();
    this.#yieldEnd = setTimeout(() => {
      this.endYield();
      onEnd();
    }, seconds * 1000 + yieldMargin);
  }

  endYield() {
    clearTimeout(this.#yieldEnd);
    this.#yieldEnd = undefined;
  }

  /** Makes the next report necessary, because the daemon did not take the last one. */
  forgetReport() { this.#reported = ""; }

  /** @param {string} scope changes whenever the daemon may have forgotten the last report */
  needsReport(scope) { return this.state !== undefined && this.#reported !== `${this.state} ${scope}`; }

  /**
   * Sends the state with a request.
   * @template Answer
   * @param {string} scope
   * @param {(report: {changes?: string, cannotSave: boolean, sequence: number}) => Promise<Answer>} send
   */
  async report(scope, send) {
    const [state, cannotSave] = [this.state, this.#cannotSave];
    const answer = await send({ changes: state, cannotSave, sequence: ++this.#sequence });
    if (cannotSave === this.#cannotSave) [this.#cannotSave, this.#reported] = [false, `${state} ${scope}`];
    return answer;
  }
}
