// Articles that nobody has: the journal knows those that somebody had before.

import { byID, make, reconcile, setText } from "./dom.js";
import { History } from "./history.js";
import * as words from "./words.js";

/** So many are shown; whoever wants another one types more of its name. */
const shown = 20;
/** What was asked of the journal is good for so long. */
const lasting = 30_000;

export class FreeArticles {
  #rows = new Map();
  /** The last time that each article was held, the latest first. */
  #last = { tenures: [], at: 0 };
  #held = new Set();
  #wanted = null;
  #ask;
  #onClaim;

  /**
   * @param ask gives what the daemon answers to a GET
   * @param onClaim is called with what the last claim said of an article, and the button
   */
  constructor(ask, onClaim) {
    this.#ask = ask;
    this.#onClaim = onClaim;
  }

  /** Shows those that `wanted` picks; none where it is null. */
  async find(wanted, held) {
    this.#wanted = wanted;
    // How that article was left is not known here.
    if ([...this.#held].some((article) => !held.has(article))) this.#last.at = 0;
    this.#held = held;
    if (wanted && Date.now() - this.#last.at > lasting) {
      this.#last.at = Date.now();
      await this.#learn();
    }
    this.#render();
  }

  /** Without a journal there are none to be found; the daemon's warnings say why. */
  async #learn() {
    const { tenures } = await this.#ask("/v1/history").catch(() => ({ tenures: [] }));
    const last = new Map();
    for (const past of tenures) last.set(past.article, past);
    this.#last.tenures = [...last.values()].reverse();
  }

  #render() {
    const free = this.#wanted
      ? this.#last.tenures.filter((past) => !this.#held.has(past.article) && this.#wanted(past)) : [];
    reconcile(byID("free-articles"), this.#rows, free.slice(0, shown), (past) => past.article,
      (past) => this.#row(past));
    byID("free").hidden = free.length === 0;
    const more = free.length - shown;
    setText(byID("more-free"), more > 0 ? `${more} more. Type more of the name to narrow the list.` : "");
  }

  #row(past) {
    const history = new History(past.article, this.#ask);
    history.button.addEventListener("click", () => history.toggle());
    const claim = make("button", { type: "button", text: "Claim", "data-verb": "claim",
      "aria-label": `Claim ${words.clean(past.article)}` });
    claim.addEventListener("click", () => this.#onClaim(past, claim));
    const text = make("span", { class: "faint" });
    return {
      element: make("li", { "data-key": past.article }, history.button,
        make("span", { class: "title", dir: "auto", text: words.clean(past.title ?? "") }),
        text, claim, history.element),
      update: (now) => setText(text, words.capital(now.text)),
    };
  }
}
