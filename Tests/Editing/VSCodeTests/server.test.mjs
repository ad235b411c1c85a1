// The extension with the real `byline lsp`, and no daemon.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import test from "node:test";
import { setTimeout } from "node:timers/promises";
import { STORY } from "./states.mjs";
import { Window } from "./window.mjs";

const programs = process.env.BYLINE_BIN;
const withPrograms = { skip: !programs && "needs BYLINE_BIN", timeout: 60_000 };

async function withServer(context, text) {
  const window = new Window(context);
  const env = { PATH: programs, HOME: window.home, BYLINE_HOME: window.path("state"), LANG: "C" };
  Object.assign(window.environment, env);
  const story = window.open(STORY, text);
  let child, ended;
  await window.activate((program, words, options) => {
    child = spawn(program, words, { ...options, env });
    context.after(() => child.kill());
    ended = once(child, "close");
    return child;
  });
  const byline = (...words) => execFileSync(`${programs}/byline`, words, { env, cwd: window.path("Articles") });
  const sees = async (part) => {
    const isShown = () => window.status.isShown && window.status.tooltip?.includes(part);
    while (!isShown()) await setTimeout(50, null, { signal: context.signal });
  };
  /** Ends the server, and returns the unsaved versions that it has kept. */
  const end = async () => {
    await window.extension.deactivate();
    await ended;
    return JSON.parse(byline("versions", "story.md", "--json")).filter(({ reason }) => reason === "unsaved");
  };
  await sees("not running");
  return { window, story, byline, sees, end, input: child.stdin };
}

test("the real server follows the text, and keeps it at the end", withPrograms, async (context) => {
  const { window, story, byline, end } = await withServer(context, "🖋 First\ndraft.\n");
  window.type(story, "é\n", 0, 2);
  window.type(story, "last ", 2, 0);
  const [version] = await end();
  byline("restore", "story.md", version.revision);
  const copy = fs.readdirSync(window.path("Articles")).find((name) => name.includes("restored"));
  assert.equal(fs.readFileSync(window.path(`Articles/${copy}`), "utf8"), "🖋é\n First\nlast draft.\n");
});

test("the real server takes no reload for an edit, although the file is ahead", withPrograms, async (context) => {
  const { window, story, end } = await withServer(context);
  window.write(STORY, "The third draft.\n");
  window.setText(story, "Second draft.\n");
  window.closeTab(story);
  assert.deepEqual(await end(), []);
});

test("the real server sends a state for every opening", withPrograms, async (context) => {
  const { window, story, sees, end, input } = await withServer(context);
  for (let opening = 0; opening < 30; opening += 1) {
    // One write brings both, so that the server often has no pass between them.
    input.cork();
    window.closeTab(story);
    window.addTab(story);
    input.uncork();
    await sees("not running");
  }
  assert.equal(window.status.text, "Byline: Not protected");
  await end();
});
