// The dialog about one person: each machine, an admin's actions, and the user's away note.

import { request } from "./api.js";
import { Sheet, button, field } from "./controls.js";
import { make } from "./dom.js";
import { editorsOf } from "./editors.js";
import { t, tc } from "./language.js";
import { mayRemove, openChange, openRename } from "./member-changes.js";
import { stateText } from "./presence.js";
import { say } from "./toast.js";
import * as words from "./words.js";

/** @import { Board, Person } from "./state.js" */

/**
 * @param {string} id an editor's
 * @param {() => Board} board returns the current state
 */
export function openPerson(id, board) {
  const { members, self } = board();
  const editor = editorsOf(members).find((one) => one.id === id);
  if (!editor) return;
  const sheet = new Sheet(editor.label);
  sheet.load(t("Loading…"), async () => {
    const views = await Promise.all(editor.machines.map((one) => machineView(one, board)));
    const list = make("ul", { class: "list" }, ...views);
    if (!editor.isSelf) return sheet.fill([list]);
    const entry = { value: self.away?.note, placeholder: t("back at 14:00"), required: true };
    return sheet.fill(
      [list, field(t("Away note"), "note", entry)],
      [
        ...(self.away ? [{ label: t("I am back"), run: () => setNote(undefined) }] : []),
        { label: t("Set note"), run: ({ note }) => setNote(note) },
      ],
    );
  });
}

/** @param {string | undefined} note */
async function setNote(note) {
  await request("/v1/presence/away", { note });
  if (note) say(t("Colleagues see your note until you next claim an article or wait for one."));
  else say(t("Colleagues no longer see your away note."));
}

/** @param {Person | undefined} host */
function guestText(host) {
  if (!host) return tc("label", "guest");
  return host.self ? t("guest on this machine") : t("guest on {device}", { device: host.device });
}

/**
 * @param {Person} one
 * @param {() => Board} board returns the current state
 */
async function machineView(one, board) {
  const { daemon, members, self } = board();
  // A machine that was removed is not among the members.
  const mayChange = self?.role === "admin" && !one.self;
  const isRemovable = mayChange && (await mayRemove(one));
  const isSenior = mayChange && !isRemovable;
  const host = members.find(({ member }) => member === one.host);
  const facts = [
    one.host ? guestText(host) : one.self && t("this machine"),
    one.role === "admin" && (isSenior ? t("admin, senior to you") : tc("label", "admin")),
    one.kind === "agent" && tc("label", "agent"),
    one.own && t("your linked device"),
    one.editing.length > 0 && t("holds {articles}", { articles: words.someArticles(one.editing) }),
    one.viewing.length > 0 && t("reads {articles}", { articles: words.someArticles(one.viewing) }),
  ];
  /** @type {(verb: string, text: string, run: () => void) => HTMLElement} */
  const act = (verb, text, run) => button(text, run, { class: "quiet", "data-verb": verb });
  const isPromotable = mayChange && one.role !== "admin" && !one.host;
  const acts = [
    one.self && !one.host && act("rename", t("Change name…"), () => openRename(one, members)),
    isPromotable && act("promote", t("Make admin…"), () => openChange(one, "promote", board)),
    isRemovable && act("remove", t("Remove…"), () => openChange(one, "remove", board)),
  ];
  const label = words.isolated(one.host ? one.editor : one.device);
  const state = [stateText(one, daemon), one.away && words.quoted(one.away.note)];
  const summary = `${label}: ${state.filter(Boolean).join(", ")}`;
  const details = make("small", { text: facts.filter(Boolean).join(", ") });
  return make("li", {}, make("p", {}, summary, details), ...acts.filter(Boolean));
}
