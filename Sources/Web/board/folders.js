// Choosing, awaiting, declining and removing a folder of articles.

import { request } from "./api.js";
import { Sheet, button, paragraph, valuesOf } from "./controls.js";
import { make } from "./dom.js";
import { FolderBrowser } from "./folder-browser.js";
import { t } from "./language.js";
import { placeView } from "./place-view.js";
import { addition, completed, countText, offerKey, selectOffer } from "./places.js";
import { say } from "./toast.js";
import * as words from "./words.js";

/** @import { Card } from "./attention.js" */
/** @import { Place, Suggestions } from "./places.js" */
/** @import { Board, Dispatch, Folder } from "./state.js" */

const extensionAdvice = t(
  "LibreOffice lacks Byline's extension. With it, LibreOffice shows who holds an article, saves " +
    "for you at a hand-over, and reloads when a colleague saves. Ask your administrator to install the package " +
    "byline-libreoffice.",
);

/**
 * @param {Place} place
 * @param {Record<string, string>} answers
 * @param {Board} board
 * @param {Dispatch} dispatch
 */
async function addFolder(place, answers, { folders }, dispatch) {
  await request("/v1/machine/folders/add", addition(place, answers));
  dispatch("board/suggested", null);
  if (folders?.length) say(t("Byline now uses {path}.", { path: place.path }));
  else dispatch("board/toured", true);
}

/**
 * @param {string} name
 * @param {boolean} declined
 * @param {Dispatch} dispatch
 */
export async function setDeclined(name, declined, dispatch) {
  dispatch("board/foldersLoaded", await request("/v1/folders/declined", { name, declined }));
  if (declined)
    say(t("Byline does not protect {folder} on this machine. You can undo that under Details.", { folder: name }));
  else say(t("Byline will ask you where {folder} is.", { folder: name }));
}

export class FolderChooser {
  #sheet = new Sheet(t("Your folder of articles"));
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
    return this.#sheet.load(t("Looking for it…"), async () => this.#show(await request("/v1/machine/suggestions")));
  }

  /** @param {Suggestions} suggestions */
  #show({ wanted, candidates, lacksExtension }) {
    const { dismissed } = this.#board;
    const folders = this.#board.folders ?? [];
    const lost = folders.filter(({ state, unnamed }) => state === "unavailable" && !unnamed);
    const missing = wanted.filter((name) => !lost.some((folder) => folder.name === name));
    const isAwaited = wanted.length > 0 && candidates.length === 0;
    const lead = [
      ...lost.map(({ path }) => t("Your folder is no longer at {path}.", { path })),
      missing.length > 0 && t("Your colleagues work in {folders}.", { folders: words.list(missing) }),
      wanted.length === 0 && t("Choose the folder in which your newsroom keeps its articles."),
      isAwaited && t("Byline has not found it here. If it has not been synced or mounted yet, wait for it."),
    ];
    const browse = {
      label: candidates.length ? t("Choose another…") : t("Choose a folder…"),
      verb: "browse",
      style: candidates.length || isAwaited ? "" : "primary",
      run: () => new FolderBrowser(this.#sheet, wanted, folders, this.#add).open(),
    };
    const wait = {
      label: t("Wait for it"),
      verb: "wait",
      style: isAwaited ? "primary" : "",
      run: () => this.#wait(candidates),
    };
    const isPassedOver = (/** @type {Place} */ place) => Number(dismissed.includes(offerKey(place)));
    const offers = candidates.toSorted((a, b) => isPassedOver(a) - isPassedOver(b));
    const exits = [...missing.map((name) => this.#declineButton(name, wanted.length > 1)), ...lost.map(removalButton)];
    this.#sheet.fill(
      [
        paragraph(lead.filter(Boolean).join(" ")),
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
    form.append(button(t("Use this folder"), use, { class: isBest && "primary", "data-verb": "use" }));
    return form;
  }

  /**
   * @param {string} name
   * @param {boolean} isNamed
   */
  #declineButton(name, isNamed) {
    const decline = () => this.#sheet.run(() => setDeclined(name, true, this.#dispatch));
    const label = isNamed ? t("I don't use {folder}", { folder: name }) : t("I don't use this folder");
    return button(label, decline, { class: "quiet", "data-verb": "decline" });
  }

  /**
   * The board searches for as long as a folder is missing, so waiting only sets these places aside.
   * @param {Place[]} candidates
   */
  #wait(candidates) {
    for (const place of candidates) this.#dispatch("board/dismissed", offerKey(place));
    say(t("When the folder appears on this machine, you can choose it here. Until then, its articles are not protected."));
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
  const folder = place.name ?? words.shortName(place.path);
  const found = `${words.isolated(place.path)}: ${countText(place)}.`;
  const main = isMove
    ? { label: t("Use the new place"), verb: "adopt", run: () => addFolder(place, {}, board, dispatch) }
    : { label: t("Choose…"), verb: "choose", run: () => new FolderChooser(board, dispatch).suggest() };
  return [
    {
      key,
      kind: "note",
      headline: isMove ? t("Has {folder} moved here?", { folder }) : t("Byline has found {folder}.", { folder }),
      advice: isMove ? `${found} ${t("Do not use it if it is only a backup.")}` : found,
      choices: [
        { ...main, style: "primary" },
        { label: t("Not this one"), verb: "seen", run: () => dispatch("board/dismissed", key) },
      ],
    },
  ];
}

/** @type {(folder: Folder) => HTMLElement} */
const removalButton = (folder) =>
  button(t("Stop using {folder}…", { folder: words.shortName(folder.path) }), () => openRemoval(folder), {
    class: "quiet",
  });

/** @param {Folder} folder */
export function openRemoval({ name, path }) {
  new Sheet(t("Remove {name}", { name: name || words.shortName(path) })).fill(
    [paragraph(t("Byline stops protecting its articles on this machine. No document or kept version is deleted."))],
    [
      {
        label: t("Remove"),
        style: "danger",
        run: () =>
          request("/v1/machine/folders/remove", { path }).then(() => say(t("Byline no longer protects this folder."))),
      },
    ],
  );
}
