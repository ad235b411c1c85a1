// Two sides edit a document at random, and `mergeInside` merges the results. The oracle makes the edits of both sides
// in one document, one after the other. BYLINE_MODEL_SEEDS sets the number of pairs.

import assert from "node:assert/strict";
import { test } from "node:test";
import { jsonCopy } from "../../../../Sources/Web/redux/src/support/json.js";
import { mergeVersions } from "../../../../Sources/Web/redux/src/open/merge.js";
import { formats } from "./editor-formats.mjs";
import { randomFrom } from "./random.mjs";

const pairs = Number(process.env.BYLINE_MODEL_SEEDS ?? 500);
const paragraphs = Array.from({ length: 14 }, (_, number) => `p${number}.`);
const kinds = ["append", "append", "link", "insert", "remove", "swap"];

/** The numbers of the paragraphs that an edit changes. A new paragraph lies between two numbers. */
const placesOf = ({ kind, number }) => ({ insert: [number + 0.5], swap: [number, number + 1] }[kind] ?? [number]);

/** Up to three edits, none of which is next to another. */
function randomEdits(random, side) {
  const edits = Array.from({ length: 1 + random(3) }, (_, count) =>
    ({ kind: kinds[random(kinds.length)], number: random(paragraphs.length - 1), word: `${side}${count}` }));
  return edits.filter((edit, index) => edits.slice(0, index).every(({ number }) => Math.abs(number - edit.number) > 1));
}

const applyEdits = (format, start, edits) => edits.reduce((document, { kind, number, word }) => {
  const place = format.texts(document).findIndex((text) => text.startsWith(paragraphs[number]));
  assert.ok(place >= 0, "the merge has accepted an edit of a paragraph that the other side has deleted");
  return format[kind](document, place, word);
}, start);

/** Whether an unchanged paragraph lies between each edit of one side and each edit of the other. */
function areApart(mine, theirs) {
  const [own, others] = [mine, theirs].map((edits) => edits.flatMap(placesOf));
  const unchanged = [...paragraphs.keys()].filter((number) => !own.includes(number) && !others.includes(number));
  return own.every((one) => others.every((other) => unchanged.some((number) => (number - one) * (number - other) < 0)));
}

for (const [name, [load, options]] of Object.entries(formats)) {
  test(`random edits of ${name} merge correctly, and conflict only if they are close`, options, (context) => {
    const format = load();
    const base = format.link(format.create(paragraphs), 6, "old");
    const json = (document) => jsonCopy(format.write(document));
    let merges = 0;
    for (let seed = 1; seed <= pairs; seed += 1) {
      const random = randomFrom(seed);
      const sides = ["mine", "theirs"].map((side) => randomEdits(random, side));
      const [mine, theirs] = sides.map((edits) => json(applyEdits(format, base, edits)));
      if (format.read(mine) === format.read(theirs)) continue;
      const { text, conflicts } = mergeVersions({ mine, theirs, bases: [json(base)] }, { mergeInside: true });
      const story = `seed ${seed}: ${JSON.stringify(sides)}`;
      const hasOtherLinks = format.hasSharedLinks && JSON.stringify(mine.entityMap) !== JSON.stringify(theirs.entityMap);
      if (areApart(...sides) && !hasOtherLinks) assert.deepEqual(conflicts, [], story);
      if (conflicts.length > 0) continue;
      assert.equal(format.read(text), format.read(json(applyEdits(format, base, sides.flat()))), story);
      merges += 1;
    }
    context.diagnostic(`${merges} of ${pairs} pairs merged`);
    assert.ok(merges > pairs / 5);
  });
}
