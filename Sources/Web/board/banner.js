// Repeats an urgent card at the top of the window until the card itself has been in view.

import { element } from "./controls.js";
import { setText } from "./dom.js";
import { t } from "./language.js";
import { settle } from "./pointer.js";

/** @import { Card } from "./attention.js" */
/** @typedef {{card: Card, item: HTMLElement}} ShownCard */

/** The most urgent first. */
const urgentKinds = ["yield", "alarm", "request", "warning"];

/** @type {(shown: ShownCard) => string} */
const signature = ({ card }) => [card.key, card.headline, card.until].join("\n");

/** @param {ShownCard} shown */
function isInView({ item }) {
  const top = item.querySelector(".headline")?.getBoundingClientRect().top ?? 0;
  return top >= 0 && top < 0.9 * innerHeight;
}

export class Banner {
  /** @type {ShownCard[]} */
  #unseen = [];
  /** @type {Set<string>} */
  #seen = new Set();

  constructor() {
    addEventListener("scroll", () => this.#show(this.#unseen));
    element("banner-show").addEventListener("click", () => {
      const [{ item }] = this.#unseen;
      for (const shown of this.#unseen) this.#seen.add(signature(shown));
      this.#show([]);
      element("strip").scrollIntoView();
      item.focus();
      // A double click must not answer the request that is now under the pointer.
      settle(element("strip"));
    });
  }

  /** @param {ShownCard[]} cards */
  render(cards) {
    const urgent = urgentKinds.flatMap((kind) => cards.filter(({ card }) => card.kind === kind));
    this.#seen = new Set(urgent.map(signature).filter((one) => this.#seen.has(one)));
    this.#show(urgent);
  }

  /** @param {ShownCard[]} cards */
  #show(cards) {
    for (const shown of cards.filter(isInView)) this.#seen.add(signature(shown));
    this.#unseen = cards.filter((shown) => !this.#seen.has(signature(shown)));
    const [first, ...others] = this.#unseen;
    element("banner").hidden = !first;
    if (!first) return;
    element("banner").dataset.kind = first.card.kind;
    setText(element("banner-text"), first.card.headline);
    setText(element("banner-show"), others.length ? t("Show all {count}", { count: this.#unseen.length }) : t("Show"));
  }
}
