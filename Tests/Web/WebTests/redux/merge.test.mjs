// The pure parts of `byline.open`: copying, comparing and rebasing a text.

import assert from "node:assert/strict";
import { test } from "node:test";
import { isEqualJSON, jsonCopy } from "../../../../Sources/Web/redux/src/support/json.js";
import { outgoingText, rebase } from "../../../../Sources/Web/redux/src/open/text-state.js";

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

/** Returns the form's text, or the fields that conflict. */
function rebased({ base, normalized, sent, mine, theirs, revision = "2" }, rules) {
  const texts = { base: { text: base, normalized, revision: "1" }, sent, mine };
  const { state, conflicts } = rebase(texts, { text: theirs, revision }, rules);
  return conflicts.length > 0 ? { conflicts } : state.mine;
}

const conflict = { conflicts: [""] };

const cases = {
  "each side's field": [{ base: { a: 1, b: 1 }, mine: { a: 2, b: 1 }, theirs: { a: 1, b: 2 } }, { a: 2, b: 2 }],
  "added and deleted fields": [{ base: { a: 1, b: 1 }, mine: { b: 1, c: 1 }, theirs: { a: 1, b: 2, d: null } }, { b: 2, c: 1, d: null }],
  "a caption and another picture": [
    { base: { picture: { file: "a" } }, mine: { picture: { file: "a", caption: "A" } }, theirs: { picture: { file: "b" } } },
    { conflicts: ["picture"] }],
  "a root of Draft.js": [
    { base: { blocks: [1], entityMap: {} }, mine: { blocks: [2], entityMap: {} }, theirs: { blocks: [1], entityMap: { 0: 1 } } }, conflict],
  "the same change on both sides": [{ base: "a", mine: "b", theirs: "b" }, "b"],
  "strings": [{ base: "a\nb\nc", mine: "A\nb\nc", theirs: "a\nb\nC" }, conflict],
  "arrays": [{ base: { tags: [] }, mine: { tags: [1] }, theirs: { tags: [2] } }, { conflicts: ["tags"] }],
  "a deleted field that the other side has changed": [{ base: { a: { b: 1 } }, mine: {}, theirs: { a: { b: 2 } } }, { conflicts: ["a"] }],
  "a save that has arrived": [{ base: "a", sent: "b", mine: "c", theirs: "b" }, "c"],
  "a save that has arrived, and that the user has undone": [{ base: "a", sent: "b", mine: "a", theirs: "b" }, "a"],
  "a save that has not arrived": [{ base: { a: 1, b: 1 }, sent: { a: 2, b: 1 }, mine: { a: 2, b: 1 }, theirs: { a: 1, b: 2 } }, { a: 2, b: 2 }],
  "a save that a colleague may have overwritten": [{ base: "a", sent: "b", mine: "b", theirs: "c" }, conflict],
  "an unchanged revision": [{ base: { a: 1, b: 1 }, mine: { a: 2, b: 1 }, theirs: { a: 3, b: 3 }, revision: "1" }, { a: 2, b: 3 }],
  "a field that the server has trimmed": [
    { base: { a: "x ", b: 1 }, normalized: { a: "x", b: 1 }, mine: { a: "x y", b: 1 }, theirs: { a: "x", b: 2 } }, { a: "x y", b: 2 }],
};
for (const [name, [versions, expected]] of Object.entries(cases)) {
  test(`rebasing: ${name}`, () => assert.deepEqual(rebased(versions), expected));
}

/** The base, mine, theirs, the result, and a save in doubt. Each letter is a paragraph. */
const paragraphCases = {
  "changes with a paragraph between them": ["abc", "Abc", "abC", "AbC"],
  "additions at both ends": ["a", "xa", "ay", "xay"],
  "a deletion and a change": ["abc", "bc", "abC", "bC"],
  "changes of neighbours": ["abc", "Abc", "aBc", conflict],
  "additions in one place": ["ab", "axb", "ayb", conflict],
  "an equal change beside others": ["abcde", "AbCde", "abCdE", conflict],
  "a paragraph that both have added": ["abc", "xabc", "abcx", conflict],
  "a change of a paragraph that the other side has moved": ["abcd", "bcda", "Abcd", conflict],
  "a move that the other side's change does not touch": ["abcd", "bacd", "abcD", "bacD"],
  "a repeated paragraph between the changes": ["a-b-", "A-b-", "a-B-", conflict],
  "a save in doubt that has not arrived": ["abc", "xabc", "abC", "xabC", "xabc"],
  "a save in doubt that the whole field equals": ["abc", "bC", "bc", "bC", "bc"],
  "a deletion that equals a save in doubt, which the user has undone": ["abcd", "abcd", "bcD", conflict, "bcd"],
};
const paragraphFormats = { lines: (letters) => [...letters].join("\n\n"), items: (letters) => [...letters].map((text) => ({ text })) };
for (const [name, texts] of Object.entries(paragraphCases)) {
  test(`merging inside: ${name}`, () => {
    for (const format of Object.values(paragraphFormats)) {
      const [base, mine, theirs, expected, sent] = texts.map((text) => (text === conflict ? text : format(text)));
      assert.deepEqual(rebased({ base, mine, theirs, sent }, { mergeInside: true }), expected);
    }
  });
}

test("mergeInside applies to the fields that it names, and to objects that differ in one member", () => {
  const rules = { mergeInside: ["body"] };
  const inFields = (base, mine, theirs, ...names) => {
    const form = (value) => Object.fromEntries(names.map((name) => [name, value]));
    return rebased({ base: form(base), mine: form(mine), theirs: form(theirs) }, rules);
  };
  assert.deepEqual(inFields("a\r\nb\r\nc", "A\r\nb\r\nc", "a\r\nb\r\nC\r\n", "body"), { body: "A\r\nb\r\nC\r\n" });
  assert.deepEqual(inFields([1, 2, 3], [0, 2, 3], [1, 2, 4], "body", "crop"), { conflicts: ["crop"] });
  const [base, mine, theirs] = [[1, 2, 3], [0, 2, 3], [1, 2, 4]].map((blocks) => ({ blocks, entityMap: {} }));
  assert.deepEqual(inFields(base, mine, theirs, "body"), { body: { blocks: [0, 2, 4], entityMap: {} } });
  assert.deepEqual(inFields(base, mine, { ...theirs, entityMap: { 0: "link" } }, "body"), { conflicts: ["body"] });
  for (const other of [null, undefined, "1", {}]) assert.deepEqual(inFields(other, [0, 2], [2, 4], "body"), { conflicts: ["body"] });
  const reordered = [{ b: 1, a: 1 }, 4];
  assert.deepEqual(inFields([1, { a: 1, b: 1 }], [0, { a: 1, b: 1 }], [1, ...reordered], "body"), { body: [0, ...reordered] });
});

/** What was saved, what the server has made of it, the form's text, and the text of the next save. */
const serverCases = {
  "nested fields": [{ seo: { a: "x ", b: 1 } }, { seo: { a: "x", b: 2 } }, { seo: { a: "x y", b: 1 } }, { seo: { a: "x y", b: 2 } }],
  "a default that the user has replaced": [{ picture: null }, { picture: { file: "a", credit: "A" } }, ...Array(2).fill({ picture: { file: "b" } })],
  "a row that was changed": [[{ name: "A " }], [{ name: "A", id: 1 }], [{ name: "A B" }], [{ name: "A B", id: 1 }]],
  "rows that were reordered": [[{ n: 1 }, { n: 2 }], [{ n: 1, id: 1 }, { n: 2, id: 2 }], [{ n: 3 }, { n: 2 }, { n: 1 }],
    [{ n: 3 }, { n: 2, id: 2 }, { n: 1, id: 1 }]],
  "equal rows": [[{}, {}], [{ id: 1 }, { id: 2 }], [{}, {}, {}], [{ id: 1 }, { id: 2 }, {}]],
  "a row that the server has dropped": [[{ a: "" }, { id: 5, a: "x " }], [{ id: 5, a: "x" }],
    ...Array(2).fill([{ a: "y" }, { id: 5, a: "x " }])],
  "rows that the server has sorted and renumbered": [
    [{ a: "x", n: 0 }, { id: 5, a: "y", n: 1 }], [{ id: 5, a: "y", n: 0 }, { id: 6, a: "x", n: 1 }],
    [{ a: "xx", n: 0 }, { id: 5, a: "y", n: 1 }], [{ id: 6, a: "xx", n: 0 }, { id: 5, a: "y", n: 1 }]],
  "a new row with the text of an old one": [[{ a: "x " }, { id: 5, a: "x " }], [{ id: 5, a: "x" }, { id: 6, a: "x" }],
    [{ a: "x y" }, { id: 5, a: "x " }], [{ id: 6, a: "x y" }, { id: 5, a: "x " }]],
  "one row that the server has rewritten": [[{ a: "x" }], [{ id: 1, a: "<p>x</p>" }], [{ a: "xy" }], [{ id: 1, a: "xy" }]],
  "rows that cannot be told apart": [[{ a: "x" }, { a: "y" }], [{ id: 1, a: "<p>y</p>" }, { id: 2, a: "<p>x</p>" }],
    ...Array(2).fill([{ a: "xx" }, { a: "y" }])],
  "an id that another row has": [[{ a: "x" }], [{ id: 1, a: "x" }], ...Array(2).fill([{ a: "xy" }, { id: 1, a: "x" }])],
  "a blank row beside one that was continued": [[{ a: "" }, { a: "x" }], [{ id: 1, a: "" }, { id: 2, a: "x" }],
    [{ a: "xy" }, { a: "z" }], [{ id: 2, a: "xy" }, { id: 1, a: "z" }]],
  "a picture that was replaced": [{ picture: { file: "a.jpg" } }, { picture: { file: "a.jpg", url: "/a.jpg" } },
    ...Array(2).fill({ picture: { file: "b.jpg" } })],
  "a replaced picture whose empty address the server had filled in": [
    { picture: { file: "a.jpg", url: "" } }, { picture: { file: "a.jpg", url: "/a.jpg" } },
    ...Array(2).fill({ picture: { file: "b.jpg", url: "" } })],
  "a row that refers to another picture by its number": [[{ picture: 1 }], [{ picture: 1, id: 7, url: "/1.jpg" }],
    ...Array(2).fill([{ picture: 12 }])],
  "a number that is typed beside a sentence": [[{ a: "Sift the plain flour", n: 1 }], [{ a: "Sift the plain flour", n: 1, id: 7 }],
    [{ a: "Sift the plain flour", n: 120 }], [{ a: "Sift the plain flour", n: 120, id: 7 }]],
  "a picture with another alignment": [
    { picture: { file: "a.jpg", align: "left" } }, { picture: { file: "a.jpg", align: "left", id: 1 } },
    { picture: { file: "a.jpg", align: "right" } }, { picture: { file: "a.jpg", align: "right", id: 1 } }],
  "a row with a key, and any other change": [[{ key: "k", a: "Teh", n: 3 }], [{ key: "k", a: "Teh", n: 3, id: 1 }],
    [{ key: "k", a: "The mayor", n: 4 }], [{ key: "k", a: "The mayor", n: 4, id: 1 }]],
  "rows with keys, moved far and renumbered": [false, true].flatMap((isMoved) => [false, true].map((hasID) => {
    const rows = Array.from({ length: 30 }, (_, id) => ({ key: `k${id}`, ...(hasID && { id }) }));
    return (isMoved ? rows.reverse() : rows).map((row, position) => ({ ...row, position }));
  })),
  "a similar row with another key": [[{ key: "k", a: "Sport" }], [{ key: "k", a: "Sport", id: 1 }],
    ...Array(2).fill([{ key: "l", a: "Sports" }])],
  "a sentence that becomes a quote": [[{ kind: "text", a: "We will not resign" }], [{ kind: "text", a: "We will not resign", id: 1 }],
    [{ kind: "quote", a: "We will not resign" }], [{ kind: "quote", a: "We will not resign", id: 1 }]],
  "a list and a counter beside a value that was replaced": [
    { page: { a: "x", n: 1, rows: [{}] } }, { page: { a: "x", n: 2, rows: [{ id: 1 }] }, id: 7 },
    { page: { a: "y", n: 1, rows: [{}] } }, { page: { a: "y", n: 2, rows: [{ id: 1 }] }, id: 7 }],
  "a list in a row": [[{ rows: [{}] }], [{ rows: [{ id: 1 }] }], [{ rows: [{}], n: 1 }], [{ rows: [{ id: 1 }], n: 1 }]],
  "links that the server has renumbered": [
    { blocks: [0], entityMap: { 0: "a" } }, { blocks: [1], entityMap: { 1: "a" } }, ...Array(2).fill({ blocks: [0, 0], entityMap: { 0: "a" } })],
};
for (const [name, [base, normalized, mine, expected]] of Object.entries(serverCases)) {
  test(`the server's own changes: ${name}`, () => {
    assert.deepEqual(outgoingText({ base: { text: base, normalized }, mine }), expected);
  });
}

/** The id with which a row is sent, after the server has given its saved version the id 1. */
function sentID(saved, mine) {
  const [before, after] = [saved, mine].map((value) => ({ kind: "entry", value }));
  return outgoingText({ base: { text: [before], normalized: [{ ...before, id: 1 }] }, mine: [after] })[0].id;
}

test("a row in which the user keeps typing gets its id", () => {
  const paragraph = (...texts) => ({ type: "paragraph", content: texts.map((text) => ({ type: "text", text })) });
  const edits = [
    ["", "Mayor"], [null, "Mayor"], ["M", "Mayor resigns"], ["Mayor resigns", "May"], ["Myor", "Mayor"], ["resigns", "Mayor resigns"],
    ["Mayor resigns", "Mayor Lee resigns"], ["Mayor resings", "Mayor resigns at noon"], ["<p></p>", "<p>Mayor</p>"],
    ["Myor resigns", "Mayor resigns now"], ["The mayor resigns at noon", "A mayor resigned at noon."], ["市長", "市長が辞任"],
    ["https://example.co", "https://example.com/a"], [false, true], [null, 120], ["12", "12 votes"], ["12", "12 "],
    [paragraph(), paragraph("M")],
    [paragraph("Mayor"), paragraph("Mayor ", "resigns")],
  ];
  assert.deepEqual(edits.filter((edit) => sentID(...edit) !== 1), []);
});

test("a row that takes the place of another one inherits nothing", () => {
  const replacements = [
    ["Politics", "Sport"], ["Politics", ""], ["Politics", null], ["Iran", "Iraq"], ["Manchester United", "Manchester City"], [3, 4],
    ["Art", "Agriculture and transport policy"], ["wrong.jpg", "right.jpg"], ["photo.jpg", "photo-2.jpg"], ["/media/1/full", "/media/12/full"],
    ["Screenshot 10 Jan at 10.11.png", "Screenshot 10 Jan at 10.15.png"], ["The mayor resigns at noon", "The ferry returns on Monday"],
    [{ file: "a.jpg", caption: "The mayor" }, { file: "b.jpg", caption: "The mayor" }], [["a.jpg"], ["b.jpg"]],
    [1, 12], [12, 1], [2, 12], ["1", "12"], [[1], [12]],
  ];
  assert.deepEqual(replacements.filter((replacement) => sentID(...replacement) !== undefined), []);
});

test("the app's rule gets each value that both sides have changed, and may merge it, pass or throw", () => {
  const versions = { base: { n: 0, seo: { tags: [] } }, mine: { n: 1, seo: { tags: [1] } }, theirs: { n: 0, seo: { tags: [2] } } };
  const paths = [];
  function merge(base, mine, theirs, path) {
    paths.push(path);
    if (path === "seo.tags") return [...theirs, ...mine];
    delete mine.n;
  }
  assert.deepEqual([rebased(versions, { merge }), paths.splice(0)], [{ conflicts: ["seo"] }, ["", "seo"]]);
  assert.deepEqual([rebased(versions, { merge, mergeInside: ["seo"] }), paths], [{ n: 1, seo: { tags: [2, 1] } }, ["", "seo", "seo.tags"]]);
  assert.deepEqual(rebased(versions, { merge: () => assert.fail() }), conflict);
  assert.deepEqual(rebased(versions, { merge: async () => "merged" }), conflict);
});
