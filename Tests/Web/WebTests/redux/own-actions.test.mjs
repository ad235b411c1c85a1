// Which of an editor's own actions count as old.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { emitAction, matchers } from "../../../../Sources/Web/redux/byline-redux.js";
import { createTestNewsroom } from "../../../../Sources/Web/redux/testing.js";
import { endAll, eventually, openStore } from "./support.mjs";

afterEach(endAll);

const said = (payload) => ({ type: "said", payload });

/** A daemon that has not caught up with its colleagues marks every action as part of the window. */
function beforeCatchingUp(member) {
  const transform = (text, stream) =>
    stream.enqueue(new TextEncoder().encode(new TextDecoder().decode(text).replaceAll('"window":false', '"window":true')));
  return {
    async fetch(path, options) {
      const response = await member.fetch(path, options);
      return path.includes("/events") ? new Response(response.body.pipeThrough(new TransformStream({ transform }))) : response;
    },
  };
}

test("the first editor's new action is not from the window in any of her tabs", async () => {
  const newsroom = createTestNewsroom();
  const [ada, grace] = [newsroom.join("Ada"), newsroom.join("Grace")];
  ada.emit(said("yesterday"));
  const tabs = [await openStore(beforeCatchingUp(ada)), await openStore(beforeCatchingUp(ada))];
  await tabs[0].dispatch(emitAction(said)("today"));
  grace.emit(said("perhaps old"));
  for (const { dispatched } of tabs) {
    await eventually("the tab has all three", () => dispatched.filter(matchers.isEmitted).length === 3);
    assert.deepEqual(dispatched.filter(matchers.isFromWindow).map(({ payload }) => payload), ["yesterday", "perhaps old"]);
  }
});
