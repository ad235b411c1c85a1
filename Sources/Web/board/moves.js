// The cards about a move to a new newsroom: who has still to be invited, and a move that a machine announces.

import { request } from "./api.js";
import { t } from "./language.js";
import * as words from "./words.js";

/** @import { Card } from "./attention.js" */
/** @import { Board, Dispatch, Uninvited } from "./state.js" */

/**
 * The daemon gives the list only once, so the browser keeps it until the editor dismisses it.
 * @param {Uninvited | null} list
 * @param {Dispatch} dispatch
 */
function keepUninvited(list, dispatch) {
  localStorage.setItem("uninvited", JSON.stringify(list));
  dispatch("board/uninvitedChanged", list);
}

/**
 * The daemon's run that has been asked for the list. A move starts another.
 * @type {unknown}
 */
let askedInstance = null;

/**
 * A hidden tab does not ask, because its browser may not be the one that she uses.
 * @param {Board} board
 * @param {Dispatch} dispatch
 */
export async function loadUninvited({ connection, daemon }, dispatch) {
  if (document.hidden || connection.status !== "live" || askedInstance === daemon.instance) return;
  askedInstance = daemon.instance;
  const list = await request("/v1/machine/uninvited", {}).catch(() => null);
  if (list?.colleagues.length || list?.guests.length) keepUninvited(list, dispatch);
}

/**
 * It leaves out those who have joined since the move.
 * @param {Board} board
 * @param {Dispatch} dispatch
 * @returns {Card[]}
 */
function uninvitedCards({ uninvited, members }, dispatch) {
  if (!uninvited) return [];
  const arrived = members.map(words.machine);
  const colleagues = uninvited.colleagues.map(words.machine).filter((name) => !arrived.includes(name));
  const guests = uninvited.guests.filter((name) => !members.some(({ editor, host }) => host && editor === name));
  const names = [...colleagues, ...guests.map((name) => t("{name} (guest)", { name }))];
  if (names.length === 0) return [];
  return [
    {
      key: "uninvited",
      kind: "note",
      headline: t("Still to be invited from the old newsroom: {names}.", { names: words.list(names) }),
      advice: t("Until everybody has joined the new newsroom, two people can edit the same article without a warning."),
      choices: [{ label: t("OK"), verb: "seen", run: () => keepUninvited(null, dispatch) }],
    },
  ];
}

/**
 * Only the card is dismissed. The daemon's dismissal would also hide the warning that she gets once she is alone.
 * @param {Board} board
 * @param {Dispatch} dispatch
 * @returns {Card[]}
 */
function announcementCards({ daemon, dismissed }, dispatch) {
  const warning = daemon.warningDetails?.find(({ code }) => code === "moveAnnounced");
  const key = `move\n${daemon.name}`;
  if (!warning || dismissed.includes(key)) return [];
  const choices = [{ label: t("OK"), verb: "seen", run: () => dispatch("board/dismissed", key) }];
  return [{ key, kind: "note", headline: words.sentence(warning.editorText ?? warning.text), choices }];
}

/** @type {(board: Board, dispatch: Dispatch) => Card[]} */
export const moveCards = (board, dispatch) => [
  ...uninvitedCards(board, dispatch),
  ...announcementCards(board, dispatch),
];
