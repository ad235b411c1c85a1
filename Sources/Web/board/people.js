// The people of the newsroom: an initial and a colour each, and their machines.

import { request } from "./api.js";
import { Sheet, button, element, field } from "./controls.js";
import { make, reconcile } from "./dom.js";
import { assignFaces, editorID, editorsOf, preferredFace } from "./editors.js";
import { openInvite } from "./invite.js";
import { t, tc } from "./language.js";
import { mayRemove, openChange, openRename } from "./member-changes.js";
import { say } from "./toast.js";
import * as words from "./words.js";

/** @import { Face } from "./editors.js" */
/** @import { Board, Person } from "./state.js" */
/** @typedef {{editor: string, member?: string}} Who */

/** People who have a button in the masthead. */
const shownPeople = 7;

/** @type {Map<string, Face>} */
let faces = new Map();

/** @type {(who: Who) => Face} */
export const faceOf = ({ editor, member = "" }) => faces.get(member) ?? preferredFace(editor);

/** @type {(who: Who) => HTMLElement} */
export function avatar(who) {
  const { initials, colour } = faceOf(who);
  const letters = make([...initials].length > 1 ? "small" : "span", { text: initials });
  return make("span", { class: "avatar", "data-colour": String(colour), "aria-hidden": "true" }, letters);
}

/**
 * A machine that has fallen silent may be switched off or only unreachable.
 * @param {Person} one
 * @param {Board["daemon"]} daemon
 */
export function whereabouts({ self, host, state, away, activity, lastActive, lastHeard }, { cutOff }) {
  if (away) return t("away: “{note}”", { note: away.note });
  if (self) return host ? tc("label", "you") : t("this machine");
  if (state === "gone" || cutOff)
    return lastHeard ? t("last seen {when}", { when: words.at(lastHeard) }) : t("not seen yet");
  return activity === "idle" && lastActive ? t("in, idle since {time}", { time: words.time(lastActive) }) : t("in now");
}

/** @param {Person | undefined} host */
function guestText(host) {
  if (!host) return tc("label", "guest");
  return host.self ? t("guest on this machine") : t("guest on {device}", { device: host.device });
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
  render({ daemon, members, self }) {
    if (members === this.#members) return;
    this.#members = members;
    const editors = editorsOf(members);
    faces = assignFaces(editors);
    const shown = editors.toSorted((a, b) => Number(b.isHere) - Number(a.isHere)).slice(0, shownPeople);
    const items = editors
      .filter((editor) => shown.includes(editor))
      .map(({ machines, label, ...editor }) => ({
        ...editor,
        face: avatar(machines[0]),
        isHere: daemon.cutOff ? editor.isSelf : editor.isHere,
        isAway: hasAwayNote(machines),
        label: `${label}, ${machines.map((one) => whereabouts(one, daemon)).join("; ")}`,
      }));
    if (editors.length > shown.length) {
      const face = make("span", { class: "avatar", text: `+${editors.length - shown.length}` });
      items.push({ id: "", name: "", face, isHere: false, isSelf: false, isAway: false, label: t("Everybody") });
    }
    /** @typedef {typeof items[number]} Item */
    reconcile(
      element("people"),
      this.#views,
      items,
      (/** @type {Item} */ { id }) => id,
      (/** @type {Item} */ { id }) => {
        const opener = button("", () => this.#open(id));
        return {
          element: make("li", {}, opener),
          /** @param {Item} item */
          update({ name, face, label, isHere, isSelf, isAway }) {
            if (!face.isEqualNode(opener.firstChild)) opener.replaceChildren(face);
            Object.assign(opener, { title: label, ariaLabel: label });
            const ownCaption = isSelf ? tc("label", "you") : "";
            const caption = isAway ? tc("label", "away") : ownCaption;
            Object.assign(opener.dataset, { editor: name, here: isHere, self: isSelf, away: isAway, caption });
          },
        };
      },
    );
    element("team").hidden = false;
    element("invite").hidden = self?.role !== "admin";
  }

  /** @param {string} id an editor's; empty for everybody */
  #open(id) {
    const sheet = new Sheet(editorsOf(this.#members).find((editor) => editor.id === id)?.label ?? t("Everybody"));
    sheet.load(t("Loading…"), () => this.#fill(sheet, id));
  }

  /**
   * @param {Sheet} sheet
   * @param {string} id
   */
  async #fill(sheet, id) {
    const { members, self } = this.#board();
    const listed = members.filter((one) => !id || editorID(one) === id);
    const views = await Promise.all(listed.map((one) => machineView(one, this.#board, !id)));
    const list = make("ul", { class: "list" }, ...views);
    if (!id || !listed.some((one) => one.self)) return sheet.fill([list]);
    const setNote = async (/** @type {string | undefined} */ note) => {
      await request("/v1/presence/away", { note });
      say(note ? t("Colleagues see your note until you next claim an article.") : t("You are back."));
    };
    return sheet.fill(
      [
        list,
        field(t("Away note"), "note", { value: self.away?.note, placeholder: t("back at 14:00"), required: true }),
      ],
      [
        ...(self.away ? [{ label: t("I am back"), run: () => setNote(undefined) }] : []),
        { label: t("Set note"), run: ({ note }) => setNote(note) },
      ],
    );
  }
}

/**
 * @param {Person} one
 * @param {() => Board} board returns the current state
 * @param {boolean} isNamed
 */
async function machineView(one, board, isNamed) {
  const { daemon, members, self } = board();
  const mayChange = self.role === "admin" && !one.self;
  const isRemovable = mayChange && (await mayRemove(one));
  const host = members.find(({ member }) => member === one.host);
  const facts = [
    one.host && guestText(host),
    one.role === "admin" && (mayChange && !isRemovable ? t("admin, senior to you") : tc("label", "admin")),
    one.kind === "agent" && tc("label", "agent"),
    one.own && t("your linked device"),
    one.editing.length > 0 && t("has {articles}", { articles: words.someArticles(one.editing) }),
    one.viewing.length > 0 && t("reads {articles}", { articles: words.someArticles(one.viewing) }),
  ];
  const machine = isNamed ? words.machine(one) : words.isolated(one.device);
  const label = one.host ? words.isolated(one.editor) : machine;
  /** @type {(verb: string, text: string, run: () => void) => HTMLElement} */
  const act = (verb, text, run) => button(text, run, { class: "quiet", "data-verb": verb });
  const isPromotable = mayChange && one.role !== "admin" && !one.host;
  const acts = [
    one.self && !one.host && act("rename", t("Change name…"), () => openRename(one, members)),
    isPromotable && act("promote", t("Make admin…"), () => openChange(one, "promote", board)),
    isRemovable && act("remove", t("Remove…"), () => openChange(one, "remove", board)),
  ];
  return make(
    "li",
    {},
    make("p", {}, `${label}: ${whereabouts(one, daemon)}`, make("small", { text: facts.filter(Boolean).join(", ") })),
    ...acts.filter(Boolean),
  );
}
