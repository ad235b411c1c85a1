// Groups the members into editors. Linked machines are one editor, and equal names alone are not.

import * as words from "./words.js";

/** @import { Person } from "./state.js" */
/**
 * @typedef {object} Editor
 * @property {string} id
 * @property {string} name
 * @property {string} label the name, with a machine if a colleague has the same name
 * @property {Person[]} machines
 * @property {boolean} isSelf
 * @property {boolean} isHere
 */
/** @typedef {{initials: string, colour: number}} Face */

const colourCount = 8;

/** @type {(one: Person) => string} */
export const editorID = ({ person, member }) => person ?? member;

/** @type {(members: Person[]) => Editor[]} */
export const editorsOf = (members) =>
  [...new Set(members.map(editorID))].map((id) => {
    const machines = members.filter((one) => editorID(one) === id);
    const main = machines.find(({ member }) => member === id) ?? machines[0];
    const hasNamesake = members.some((one) => one.editor === main.editor && editorID(one) !== id);
    return {
      id,
      name: main.editor,
      label: hasNamesake ? words.machine(main) : words.clean(main.editor),
      machines,
      isSelf: machines.some(({ self }) => self),
      isHere: machines.some(({ state }) => state !== "gone"),
    };
  });

/**
 * The face that a name has if no colleague's is like it.
 * @type {(name: string) => Face}
 */
export const preferredFace = (name) => ({
  initials: words.capital([...words.clean(name)][0] ?? ""),
  colour: [...name].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 997, 0) % colourCount,
});

/**
 * The candidates for a second letter: the initials of the later words, surname first, and then the other letters.
 * @param {string} name
 */
function secondLetters(name) {
  const letters = name.split(/\s+/).map((word) => word.match(/[\p{L}\p{N}]/gu) ?? []);
  const initials = letters.slice(1).flatMap((word) => word.slice(0, 1));
  return [...initials.reverse(), ...letters.flat().slice(1), ""];
}

/**
 * Gives each editor the same face on every board, with her own colour and initials while there are enough.
 * @param {Editor[]} editors
 * @returns {Map<string, Face>} by member
 */
export function assignFaces(editors) {
  /** @type {Map<string, Face>} */
  const faces = new Map();
  const firstLetters = editors.map(({ name }) => preferredFace(name).initials);
  const order = (/** @type {Editor} */ { name, id }) => `${name}\n${id}`;
  for (const { name, machines } of editors.toSorted((a, b) => (order(a) < order(b) ? -1 : 1))) {
    const { initials: first, colour } = preferredFace(name);
    const isShared = firstLetters.indexOf(first) !== firstLetters.lastIndexOf(first);
    const texts = isShared ? secondLetters(name).map((second) => first + second) : [first];
    const colours = [...Array(colourCount).keys()].map((step) => (colour + step) % colourCount);
    const taken = [...faces.values()];
    const face = {
      initials: texts.find((text) => taken.every((other) => other.initials !== text)) ?? texts[0],
      colour: colours.find((one) => taken.every((other) => other.colour !== one)) ?? colour,
    };
    for (const { member } of machines) faces.set(member, face);
  }
  return faces;
}
