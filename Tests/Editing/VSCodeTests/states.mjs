// A window with one article, and the states that a scripted server sends it.

import { Window } from "./window.mjs";

export const STORY = "Articles/story.md";

export async function withStory(context) {
  const window = new Window(context);
  await window.activate();
  const story = window.open(STORY);
  window.server.take();
  return { window, story };
}

export const action = (document, title, verb, ...more) =>
  ({ title, command: `byline.${verb}`, arguments: [`${document.uri}`, ...more] });

export function sendState(window, document, fields) {
  const free = { mode: "editable", summary: "Free", bars: [], actions: [], language: "en" };
  return window.server.send({ method: "byline/state", params: { uri: `${document.uri}`, ...free, ...fields } });
}

export function heldBy(name, document, message = `${name} has it.`) {
  const actions = [action(document, "Ask", "ask"), action(document, "Take over", "take", name)];
  const bars = [{ code: "held", severity: 2, message, actions }];
  return { mode: "readOnly", summary: name, since: name, actions, bars };
}

export const withBar = (code, ...actions) => ({ bars: [{ code, severity: 1, message: `It is ${code}.`, actions }] });
export const texts = (window) => window.messages.map(({ text }) => text);
