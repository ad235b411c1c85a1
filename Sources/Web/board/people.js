// The people of the newsroom: an initial and a colour each, and what an admin does about them.

import { request } from "./api.js";
import { Sheet, button, element, field, paragraph } from "./controls.js";
import { make, reconcile } from "./dom.js";
import { openInvite } from "./invite.js";
import { say } from "./toast.js";
import * as words from "./words.js";

/** @import { Board, Person } from "./state.js" */

const colourCount = 8;
/** People who have a button in the masthead. */
const shownPeople = 7;

/** @type {Map<string, number>} */
let colours = new Map();

/** @type {(editor: string) => number} */
const preferredColour = (editor) =>
  [...editor].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 997, 0) % colourCount;

/** @type {(editor: string) => number} */
export const colourOf = (editor) => colours.get(editor) ?? preferredColour(editor);

/** @type {(editor: string) => HTMLElement} */
export const avatar = (editor) =>
  make("span", {
    class: "avatar",
    "data-colour": String(colourOf(editor)),
    "aria-hidden": "true",
    text: words.capital([...words.clean(editor)][0]),
  });

/**
 * Gives each editor the same colour on every board, and one of their own while there are enough.
 * @param {string[]} editors
 */
function assignColours(editors) {
  colours = new Map();
  for (const editor of editors.toSorted()) {
    const steps = [...Array(colourCount).keys()].map((step) => (preferredColour(editor) + step) % colourCount);
    const taken = new Set(colours.values());
    colours.set(editor, steps.find((colour) => !taken.has(colour)) ?? steps[0]);
  }
}

/** @param {Person} one */
function whereabouts({ self, host, state, away, activity, lastActive, lastHeard }) {
  if (away) return `away: ${words.quoted(away.note)}`;
  if (self) return host ? "you" : "this machine";
  if (state === "gone") return lastHeard ? `left ${words.at(lastHeard)}` : "not seen yet";
  return activity === "idle" && lastActive ? `in, idle since ${words.time(lastActive)}` : "in now";
}

/**
 * A note on a machine that is off does not count while its editor is on another.
 * @param {Person[]} machines one editor's
 */
function hasAwayNote(machines) {
  const running = machines.filter(({ state }) => state !== "gone");
  return (running.length > 0 ? running : machines).some(({ away }) => away);
}

export class People {
  #views = new Map();
  #board;
  /** @type {Person[]} */
  #members = [];

  /** @param {() => Board} board returns the current state */
  constructor(board) {
    this.#board = board;
    element("invite").addEventListener("click", openInvite);
  }

  /** @param {Board} board */
  render({ members, self }) {
    if (members === this.#members) return;
    this.#members = members;
    const editors = [...new Set(members.map(({ editor }) => editor))];
    assignColours(editors);
    const isHere = (/** @type {string} */ editor) =>
      members.some((one) => one.editor === editor && one.state !== "gone");
    const shown = [...editors.filter(isHere), ...editors.filter((editor) => !isHere(editor))].slice(0, shownPeople);
    const items = editors
      .filter((editor) => shown.includes(editor))
      .map((editor) => ({
        editor,
        face: avatar(editor),
        isHere: isHere(editor),
        isSelf: editor === self?.editor,
        isAway: hasAwayNote(members.filter((one) => one.editor === editor)),
        label: `${words.clean(editor)}, ${members
          .filter((one) => one.editor === editor)
          .map(whereabouts)
          .join("; ")}`,
      }));
    if (editors.length > shown.length) {
      const face = make("span", { class: "avatar", text: `+${editors.length - shown.length}` });
      items.push({ editor: "", face, isHere: false, isSelf: false, isAway: false, label: "Everybody" });
    }
    /** @typedef {typeof items[number]} Item */
    reconcile(
      element("people"),
      this.#views,
      items,
      (/** @type {Item} */ { editor }) => editor,
      (/** @type {Item} */ { editor }) => {
        const opener = button("", () => this.#open(editor), { "data-editor": editor });
        return {
          element: make("li", {}, opener),
          /** @param {Item} item */
          update({ face, label, isHere, isSelf, isAway }) {
            if (!face.isEqualNode(opener.firstChild)) opener.replaceChildren(face);
            Object.assign(opener, { title: label, ariaLabel: label });
            Object.assign(opener.dataset, { here: isHere, self: isSelf, away: isAway });
          },
        };
      },
    );
    element("team").hidden = false;
    element("invite").hidden = self?.role !== "admin";
  }

  /** @param {string} editor empty for everybody */
  #open(editor) {
    const { members, self } = this.#board();
    const listed = members.filter((one) => !editor || one.editor === editor);
    const sheet = new Sheet(editor ? words.clean(editor) : "Everybody");
    const list = make(
      "ul",
      { class: "list" },
      ...listed.map((one) => machineView(one, members, !editor, self.role === "admin")),
    );
    if (editor !== self.editor) return sheet.fill([list]);
    const setNote = async (/** @type {string | undefined} */ note) => {
      await request("/v1/presence/away", { note });
      say(note ? "Colleagues see your note until you next claim an article." : "You are back.");
    };
    return sheet.fill(
      [list, field("Away note", "note", { value: self.away?.note, placeholder: "back at 14:00", required: true })],
      [
        ...(self.away ? [{ label: "I am back", run: () => setNote(undefined) }] : []),
        { label: "Set note", run: ({ note }) => setNote(note) },
      ],
    );
  }
}

/**
 * @param {Person} one
 * @param {Person[]} members
 * @param {boolean} isNamed
 * @param {boolean} mayChange
 */
function machineView(one, members, isNamed, mayChange) {
  const some = (/** @type {string[]} */ articles) =>
    words.list([
      ...articles.slice(0, 5).map(words.shortName),
      ...(articles.length > 5 ? [`${articles.length - 5} more`] : []),
    ]);
  const host = members.find(({ member }) => member === one.host);
  const facts = [
    one.host && `guest${host ? ` on ${host.self ? "this machine" : words.clean(host.device)}` : ""}`,
    one.role === "admin" && "admin",
    one.kind === "agent" && "agent",
    one.own && "your linked device",
    one.editing.length > 0 && `has ${some(one.editing)}`,
    one.viewing.length > 0 && `reads ${some(one.viewing)}`,
  ];
  const [editor, device] = [one.editor, one.device].map(words.isolated);
  const label = one.host ? editor : `${isNamed ? `${editor} on ` : ""}${device}`;
  const verbs = !mayChange || one.self ? [] : one.role === "admin" || one.host ? ["remove"] : ["promote", "remove"];
  return make(
    "li",
    {},
    make(
      "p",
      {},
      `${label}: ${whereabouts(one)}`,
      make("small", { text: facts.filter(Boolean).join(", ") }),
    ),
    ...verbs.map((verb) =>
      button(verb === "remove" ? "Remove…" : "Make admin…", () => openChange(one, verb), {
        class: "quiet",
        "data-verb": verb,
      }),
    ),
  );
}

/**
 * Asks the daemon what a change would mean, and then the admin.
 * @param {Person} one
 * @param {string} verb
 */
function openChange(one, verb) {
  const isRemoval = verb === "remove";
  const sheet = new Sheet(isRemoval ? `Remove ${words.holder(one)}` : `Make ${words.holder(one)} an admin`);
  const change = (/** @type {object} */ body) => request(`/v1/members/${verb}`, { member: one.member, ...body });
  sheet.load("Loading…", async () =>
    sheet.fill(
      [paragraph(words.sentence((await change({})).text)), isRemoval && field("Reason, which all members see", "reason")],
      [
        {
          label: isRemoval ? "Remove permanently" : "Make admin",
          style: "danger",
          run: async (values) => say(words.sentence((await change({ ...values, confirmed: true })).text)),
        },
      ],
    ),
  );
}
