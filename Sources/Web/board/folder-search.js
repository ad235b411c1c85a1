// Keeps looking for a folder that is missing or has moved, while the board is in view.

import { request } from "./api.js";

/** @import { Board, Dispatch } from "./state.js" */

/** Milliseconds between two searches. Each reads many directories, so the pause doubles up to the longest. */
const [firstPause, longestPause] = [5000, 40_000];

/** The faults that another directory may mend. */
const codes = ["folderMissing", "folderUnavailable", "folderProblem"];

export class FolderSearch {
  #dispatch;
  #fault = "";
  /**
   * Replaced when the fault changes, which discards an answer that is on its way.
   * @type {{pause: number, dueAt: number} | null}
   */
  #schedule = null;

  /** @param {Dispatch} dispatch */
  constructor(dispatch) {
    this.#dispatch = dispatch;
  }

  /**
   * Searches if that is due.
   * @param {Board} board
   */
  async follow({ connection, daemon }) {
    const protection = connection.status === "live" ? daemon?.protection : undefined;
    const fault = codes.includes(protection?.code ?? "") ? `${protection?.code} ${protection?.folder}` : "";
    if (fault !== this.#fault) {
      this.#fault = fault;
      this.#schedule = fault ? { pause: firstPause, dueAt: 0 } : null;
      this.#dispatch("board/suggested", null);
    }
    const schedule = this.#schedule;
    if (!schedule || document.hidden || performance.now() < schedule.dueAt) return;
    schedule.dueAt = Infinity;
    // The status's button reports why a search fails.
    const suggestions = await request("/v1/machine/suggestions").catch(() => null);
    if (schedule !== this.#schedule) return;
    schedule.dueAt = performance.now() + schedule.pause;
    schedule.pause = Math.min(2 * schedule.pause, longestPause);
    this.#dispatch("board/suggested", suggestions);
  }
}
