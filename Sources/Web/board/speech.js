// Tells a screen reader what is new, once. A modal dialog makes the page inert, so it has its own live regions.

import { make } from "./dom.js";

/**
 * Milliseconds for which a region is empty before a message, so that a repeated message is a change, and a
 * dialog that is closing has gone.
 */
const pause = 150;
/** Milliseconds for which a message stays before the next one, and if none follows. */
const [shortest, longest] = [400, 10_000];

/** @type {(milliseconds: number) => Promise<void>} */
const wait = (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds));

class Voice {
  #role;
  /** @type {string[]} */
  #queue = [];
  /** @type {Element | null} */
  #region = null;
  #isBusy = false;
  #timer = 0;

  /** @param {"alert" | "status"} role */
  constructor(role) {
    this.#role = role;
  }

  /** @param {string} text */
  async speak(text) {
    this.#queue.push(text);
    if (this.#isBusy) return;
    this.#isBusy = true;
    while (this.#queue.length > 0) {
      this.#clear();
      await wait(pause);
      const top = document.querySelector("dialog[open]") ?? document.body;
      this.#region = top.querySelector(`:scope > .spoken[role=${this.#role}]`);
      this.#region?.append(this.#queue.join(" "));
      this.#queue = [];
      await wait(shortest);
    }
    this.#isBusy = false;
    this.#timer = setTimeout(() => this.#clear(), longest);
  }

  /**
   * Empties the page's region too, because a screen reader would repeat it when the dialog closes.
   * @param {HTMLDialogElement} dialog
   */
  enter(dialog) {
    this.#clear();
    dialog.append(make("p", { class: "spoken", role: this.#role }));
  }

  #clear() {
    clearTimeout(this.#timer);
    this.#region?.replaceChildren();
  }
}

/** Interrupts the screen reader. */
export const urgently = new Voice("alert");
export const politely = new Voice("status");
