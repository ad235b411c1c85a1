import assert from "node:assert/strict";
import { test } from "node:test";
import { board, folder, load } from "./support.mjs";

const { addition, countText, needsReview, offerKey, selectOffer } = await load("places.js");

const place = (fields) => ({ path: "/new/Articles", name: "Articles", rulesFiles: [], articles: 2, ...fields });
const moved = place({ replaces: "/old" });
const old = (fields) => [folder([], { path: "/old", mode: "copy", state: "unavailable", ...fields })];
const offer = (candidates, fields, wanted = ["Articles"]) =>
  selectOffer(board({ suggestions: { wanted, candidates }, dismissed: [], ...fields }));

test("one press adopts a moved copy, and writes no rules", () => {
  const { isMove, place } = offer([moved], { folders: old() });
  assert.equal(isMove, true);
  assert.deepEqual(
    addition(place, {}), { path: moved.path, name: "Articles", mode: "copy", writeIgnores: false, replace: true });
});

test("a doubtful successor leads to the dialog", () => {
  for (const [why, candidates, fields] of [
    ["a share has dropped, and this is local", [moved], { mode: "share" }],
    ["the old folder is still there", [moved], { state: "partial" }],
    ["there are two", [moved, { ...moved, path: "/backup" }]],
    ["it has no name file", [{ ...moved, name: undefined }]],
    ["a file would be deleted", [{ ...moved, leftover: "/new/.byline" }]],
  ]) assert.equal(offer(candidates, { folders: old(fields) }).isMove, false, why);
});

test("a place that she has passed over is offered again only once it has been filled", () => {
  const empty = place({ name: undefined, articles: 0 });
  const dismissed = [offerKey(empty)];
  assert.equal(offer([empty], { dismissed }), null);
  assert.equal(offer([place()], { dismissed }).place.path, empty.path);
});

test("if no folder is missing, only a replacement is offered", () => {
  assert.equal(offer([place()], {}, []), null);
  assert.equal(offer([place(), moved], {}, []).place.replaces, "/old");
});

test("a typed place is added at once only if there is nothing to ask or to announce", () => {
  const review = (fields) => needsReview(place({ mode: "copy", ...fields }), ["Articles"]);
  assert.equal(review(), false);
  for (const fields of [{ name: undefined }, { mode: undefined }, { rulesFiles: ["a"] }, { replaces: "/" }, { leftover: "/" }])
    assert.equal(review(fields), true, Object.keys(fields)[0]);
});

test("a count says whether it was cut short", () => {
  assert.deepEqual(
    [{ articles: 0 }, { articles: 1 }, { articles: 1000, hasMore: true }].map(countText),
    ["no articles", "1 article", "at least 1,000 articles"]);
});
