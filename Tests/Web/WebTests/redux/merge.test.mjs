// The pure parts of `byline.open`: copying, comparing and rebasing a text.

import assert from "node:assert/strict";
import { test } from "node:test";
import { isEqualJSON, jsonCopy } from "../../../../Sources/Web/redux/src/merge.js";
import { rebase } from "../../../../Sources/Web/redux/src/text-state.js";

test("a copy equals the value's round trip through JSON, whatever the previous copy was", () => {
  const values = [
    null, 0, "", false, NaN, [], {}, [undefined, () => {}, Infinity], { a: undefined, b: Symbol("b") }, { a: null }, new Date(0),
    { at: new Date(0), list: [[1], { 0: 1 }] }, new Map([[1, 2]]), JSON.parse('{"__proto__": {"a": 1}}'), { constructor: 1 },
    { toJSON: "data" }, { length: 0 }, [1], { 0: 1 },
  ];
  for (const value of values) {
    const expected = JSON.parse(JSON.stringify(value));
    for (const previous of values.map((one) => jsonCopy(one))) {
      assert.deepEqual(jsonCopy(value, previous), expected);
      const isSame = JSON.stringify(previous) === JSON.stringify(value);
      assert.deepEqual([jsonCopy(value, previous) === previous, isEqualJSON(expected, previous)], [isSame, isSame]);
    }
  }
});

test("a copy shares its unchanged parts with the previous copy, and none with the value", () => {
  const value = { blocks: [{ text: "A" }, { text: "B" }], seo: {} };
  const first = jsonCopy(value);
  value.blocks[1].text = "C";
  const second = jsonCopy(value, first);
  assert.ok(second.seo === first.seo && second.blocks[0] === first.blocks[0]);
  assert.deepEqual([first.blocks[1].text, second.blocks[1].text], ["B", "C"]);
});

/** Returns the form's text, or the paths of the conflicts. */
function rebased({ base, normalized, sent, mine, theirs, revision = "2" }, rule) {
  const texts = { base: { text: base, normalized, revision: "1" }, sent, mine };
  const { state, conflicts } = rebase(texts, { text: theirs, revision }, rule);
  return conflicts.length > 0 ? { conflicts } : state.mine;
}

const cases = {
  "each side's field": [{ base: { a: 1, b: 1 }, mine: { a: 2, b: 1 }, theirs: { a: 1, b: 2 } }, { a: 2, b: 2 }],
  "nested, added and deleted fields": [
    { base: { seo: { a: 1, b: 1 } }, mine: { seo: { b: 1, c: 1 } }, theirs: { seo: { a: 1, b: 2 }, d: null } },
    { seo: { b: 2, c: 1 }, d: null }],
  "the same change on both sides": [{ base: "a", mine: "b", theirs: "b" }, "b"],
  "strings": [{ base: "a", mine: "b", theirs: "c" }, { conflicts: [""] }],
  "arrays": [{ base: { tags: [] }, mine: { tags: [1] }, theirs: { tags: [2] } }, { conflicts: ["tags"] }],
  "a deleted field that the other side has changed": [{ base: { a: { b: 1 } }, mine: {}, theirs: { a: { b: 2 } } }, { conflicts: ["a"] }],
  "a save that has arrived": [{ base: "a", sent: "b", mine: "c", theirs: "b" }, "c"],
  "a save that has arrived, and that the user has undone": [{ base: "a", sent: "b", mine: "a", theirs: "b" }, "a"],
  "a save that has not arrived": [{ base: { a: 1, b: 1 }, sent: { a: 2, b: 1 }, mine: { a: 2, b: 1 }, theirs: { a: 1, b: 2 } }, { a: 2, b: 2 }],
  "a save that a colleague may have overwritten": [{ base: "a", sent: "b", mine: "b", theirs: "c" }, { conflicts: [""] }],
  "an unchanged revision": [{ base: { a: 1, b: 1 }, mine: { a: 2, b: 1 }, theirs: { a: 3, b: 3 }, revision: "1" }, { a: 2, b: 3 }],
  "a field that the server has trimmed": [
    { base: { a: "x ", b: 1 }, normalized: { a: "x", b: 1 }, mine: { a: "x y", b: 1 }, theirs: { a: "x", b: 2 } }, { a: "x y", b: 2 }],
};
for (const [name, [versions, expected]] of Object.entries(cases)) {
  test(`rebasing: ${name}`, () => assert.deepEqual(rebased(versions), expected));
}

test("the app's rule gets each value that both sides have changed, and may merge it, pass or throw", () => {
  const versions = { base: { n: 0, seo: { tags: [] } }, mine: { n: 1, seo: { tags: [1] } }, theirs: { n: 0, seo: { tags: [2] } } };
  const paths = [];
  function joinTags(base, mine, theirs, path) {
    paths.push(path);
    if (path === "seo.tags") return [...theirs, ...mine];
    delete mine.n;
  }
  assert.deepEqual([rebased(versions, joinTags), paths], [{ n: 1, seo: { tags: [2, 1] } }, ["", "seo", "seo.tags"]]);
  assert.deepEqual(rebased(versions, (base, mine, theirs, path) => (path === "seo" ? assert.fail() : undefined)), { conflicts: ["seo"] });
  assert.deepEqual(rebased(versions, async () => "merged"), { conflicts: [""] });
});
