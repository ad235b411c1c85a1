// Choosing, awaiting, declining and removing a folder of articles.

import { request } from "./api.js";
import { Sheet, button, paragraph, valuesOf } from "./controls.js";
import { make } from "./dom.js";
import { FolderBrowser } from "./folder-browser.js";
import { placeView } from "./place-view.js";
import { addition, completed, countText, offerKey, selectOffer } from "./places.js";
import { say } from "./toast.js";
import * as words from "./words.js";

/** @import { Card } from "./attention.js" */
/** @import { Place, Suggestions } from "./places.js" */
/** @import { Board, Dispatch, Folder } from "./state.js" */

const extensionAdvice =
  "LibreOffice lacks Byline's extension. With it, LibreOffice shows who has an article, saves " +
  "for you at a hand-over, and follows a colleague's saves. Ask for the package byline-libreoffice.";

/**
 * @param {Place} place
 * @param {Record<string, string>} answers
 * @param {Board} board
 * @param {Dispatch} dispatch
 */
async function addFolder(place, answers, { folders }, dispatch) {
  await request("/v1/machine/folders/add", addition(place, answers));
  dispatch("board/suggested", null);
  if (folders?.length) say(`Byline now uses ${words.clean(place.path)}.`);
  else dispatch("board/toured", true);
}

/**
 * @param {string} name
 * @param {boolean} declined
 * @param {Dispatch} dispatch
 */
export async function setDeclined(name, declined, dispatch) {
  dispatch("board/foldersLoaded", await request("/v1/folders/declined", { name, declined }));
  if (declined) say(`Byline does not protect ${words.clean(name)} on this machine. You can undo that under Details.`);
  else say(`Byline asks for ${words.clean(name)} again.`);
}

export class FolderChooser {
  #sheet = new Sheet("Your folder of articles");
  #board;
  #dispatch;
  /** @type {(place: Place, answers: Record<string, string>) => Promise<void>} */
  #add = (place, answers) => addFolder(place, answers, this.#board, this.#dispatch);

  /**
   * @param {Board} board
   * @param {Dispatch} dispatch
   */
  constructor(board, dispatch) {
    this.#board = board;
    this.#dispatch = dispatch;
  }

  suggest() {
    return this.#sheet.load("Looking for it…", async () => this.#show(await request("/v1/machine/suggestions")));
  }

  /** @param {Suggestions} suggestions */
  #show({ wanted, candidates, lacksExtension }) {
    const { dismissed } = this.#board;
    const folders = this.#board.folders ?? [];
    const lost = folders.filter(({ state }) => state === "unavailable");
    const missing = wanted.filter((name) => !lost.some((folder) => folder.name === name));
    const isAwaited = wanted.length > 0 && candidates.length === 0;
    const lead = [
      ...lost.map(({ path }) => `Your folder is no longer at ${path}.`),
      missing.length > 0 && `Your colleagues work in ${words.list(missing)}.`,
      wanted.length === 0 && "Choose the folder in which your newsroom keeps its articles.",
      isAwaited && "Byline has not found it here. If it has not been synced or mounted yet, wait for it.",
    ];
    const browse = {
      label: candidates.length ? "Choose another…" : "Choose a folder…",
      verb: "browse",
      style: candidates.length || isAwaited ? "" : "primary",
      run: () => new FolderBrowser(this.#sheet, wanted, folders, this.#add).open(),
    };
    const wait = {
      label: "Wait for it",
      verb: "wait",
      style: isAwaited ? "primary" : "",
      run: () => this.#wait(candidates),
    };
    const isPassedOver = (/** @type {Place} */ place) => Number(dismissed.includes(offerKey(place)));
    const offers = candidates.toSorted((a, b) => isPassedOver(a) - isPassedOver(b));
    const exits = [...missing.map((name) => this.#declineButton(name, wanted.length > 1)), ...lost.map(removalButton)];
    this.#sheet.fill(
      [
        paragraph(words.clean(lead.filter(Boolean).join(" "))),
        ...offers.map((place, index) => this.#offer(completed(place, wanted, folders), wanted, index === 0)),
        lacksExtension && !isAwaited && folders.length === 0 && paragraph(extensionAdvice, "faint"),
        exits.length > 0 && make("div", { class: "exits" }, ...exits),
      ],
      wanted.length ? [browse, wait] : [browse],
    );
  }

  /**
   * @param {Place} place
   * @param {string[]} wanted
   * @param {boolean} isBest
   */
  #offer(place, wanted, isBest) {
    const form = placeView(place, wanted);
    const use = () => form.reportValidity() && this.#sheet.run(() => this.#add(place, valuesOf(form)));
    form.append(button("Use this folder", use, { class: isBest && "primary", "data-verb": "use" }));
    return form;
  }

  /**
   * @param {string} name
   * @param {boolean} isNamed
   */
  #declineButton(name, isNamed) {
    const decline = () => this.#sheet.run(() => setDeclined(name, true, this.#dispatch));
    const label = `I don't use ${isNamed ? words.clean(name) : "this folder"}`;
    return button(label, decline, { class: "quiet", "data-verb": "decline" });
  }

  /**
   * The board searches for as long as a folder is missing, so waiting only sets these places aside.
   * @param {Place[]} candidates
   */
  #wait(candidates) {
    for (const place of candidates) this.#dispatch("board/dismissed", offerKey(place));
    say("This page offers the folder when it arrives. Until then, its articles are not protected.");
  }
}

/**
 * The card for a folder that has arrived or moved.
 * @param {Board} board
 * @param {Dispatch} dispatch
 * @returns {Card[]}
 */
export function offerCards(board, dispatch) {
  const offer = selectOffer(board);
  if (!offer) return [];
  const { key, place, isMove } = offer;
  const name = words.clean(place.name ?? words.shortName(place.path));
  const found = `${words.isolated(place.path)}: ${countText(place)}.`;
  const main = isMove
    ? { label: "Use the new place", verb: "adopt", run: () => addFolder(place, {}, board, dispatch) }
    : { label: "Choose…", verb: "choose", run: () => new FolderChooser(board, dispatch).suggest() };
  return [
    {
      key,
      kind: "note",
      headline: isMove ? `Has ${name} moved here?` : `Byline has found ${name}.`,
      advice: isMove ? `${found} Do not use it if it is only a backup.` : found,
      choices: [
        { ...main, style: "primary" },
        { label: "Not this one", verb: "seen", run: () => dispatch("board/dismissed", key) },
      ],
    },
  ];
}

/** @type {(folder: Folder) => HTMLElement} */
const removalButton = (folder) =>
  button(`Stop using ${words.shortName(folder.path)}…`, () => openRemoval(folder), { class: "quiet" });

/** @param {Folder} folder */
export function openRemoval({ name, path }) {
  new Sheet(`Remove ${words.clean(name) || words.shortName(path)}`).fill(
    [paragraph("Byline stops protecting its articles on this machine. No document or kept version is deleted.")],
    [
      {
        label: "Remove",
        style: "danger",
        run: () => request("/v1/machine/folders/remove", { path }).then(() => say("The folder is no longer watched.")),
      },
    ],
  );
}
