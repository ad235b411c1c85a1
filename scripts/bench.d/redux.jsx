// The page of `scripts/bench redux`: the manual's list and form, a count of drafts, and two textareas without Byline.

import { createByline, setUpByline } from "../../Sources/Web/redux/byline-redux.js";
import { useArticle, useDrafts, useStatus } from "../../Sources/Web/redux/react.js";
import { rebase } from "../../Sources/Web/redux/src/open/text-state.js";
import { createElement, useEffect, useState } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";

const byline = await setUpByline();
const ids = Array.from({ length: 1000 }, (_, number) => `story-${number}`);
const textOf = (length) => `${"The council voted on the budget. ".repeat(15)}\n`.repeat(length / 496 + 1).slice(0, length);
const cms = { user: "bench", warnOnLeave: false, load: async (length) => ({ text: textOf(length), revision: 1 }) };

/** A document as rich-text editors report it: about `length` bytes of JSON, in blocks of 250. */
function blocksOf(length, ending) {
  const block = (_, number) =>
    ({ key: `b${number}`, type: "paragraph", text: textOf(150), styles: [{ offset: 4, length: 7, style: "BOLD" }] });
  return { title: "Budget", blocks: [...Array.from({ length: length / 250 }, block), { key: "last", text: ending }] };
}
const bench = globalThis.bench = { renders: 0, keys: [] };

function Row({ id }) {
  bench.renders += 1;
  return <li>{id} {useStatus(byline, id).label}</li>;
}

const Bare = ({ length }) => <textarea ref={(field) => { if (field) field.value = textOf(length); }} />;

function Plain({ length }) {
  const [text, setText] = useState(() => textOf(length));
  return <textarea value={text} onChange={(event) => setText(event.target.value)} />;
}

function Form({ length }) {
  const { text = "", mayType, setText } = useArticle(byline, length, cms);
  return <textarea value={text} readOnly={!mayType} onChange={(event) => setText(event.target.value)} />;
}

const [form, list] = [...document.querySelectorAll("div")].map((element) => createRoot(element));
list.render(ids.map((id) => <Row key={id} id={id} />));

bench.show = (name, length) => flushSync(() => form.render(createElement({ Bare, Plain, Form }[name], { length })));

/** A browser's clock is coarse, so each time is the mean of ten calls. */
bench.timeSetText = async (kind, length) => {
  // Texts of equal length that differ only at their end are the slowest to compare. No part is shared between two.
  const make = (ending) => structuredClone(kind === "string" ? textOf(length - 1) + ending : blocksOf(length, ending));
  const article = byline.open(`${kind} ${length}`, { ...cms, load: async () => ({ text: make("."), revision: 1 }) });
  await new Promise((resolve) => { article.subscribe(({ mayType }) => mayType && resolve()); });
  const times = [];
  for (let round = 0; round < 50; round += 1) {
    const texts = [..."0123456789"].map(make);
    const start = performance.now();
    texts.forEach(article.setText);
    times.push((performance.now() - start) / texts.length);
    await new Promise((resolve) => { setTimeout(resolve, 20); });
  }
  article.revert();
  article.close();
  return times;
};

/** Each side changes one paragraph. Every round has new objects, so that no key of an item is cached. */
bench.timeMerge = (kind, length) => Array.from({ length: 11 }, () => {
  const [base, mine, theirs] = [-1, 1, length / 250 - 2].map((changed) => {
    const blocks = blocksOf(length, ".").blocks.map((block, number) =>
      ({ ...block, text: `${number} ${number === changed ? "Changed. " : ""}${textOf(kind === "Markdown" ? 240 : 150)}` }));
    return structuredClone({ body: kind === "Markdown" ? blocks.map(({ text }) => text).join("\n\n") : { blocks } });
  });
  const start = performance.now();
  const { conflicts } = rebase({ base: { text: base, revision: "1" }, mine }, { text: theirs, revision: "2" }, { mergeInside: ["body"] });
  if (conflicts.length > 0) throw new Error("the benchmark's changes conflict");
  return performance.now() - start;
});

// Another user than the form's, whose typing also leaves drafts.
const drafter = "drafter";

function Drafts({ client, onList }) {
  const drafts = useDrafts(client, drafter);
  useEffect(() => { onList(drafts); }, [drafts]);
  return <p>{drafts.length} drafts</p>;
}

/** Writes the drafts from `first` to before `end` as another tab would, each with two texts of 5 kB. */
async function writeDrafts(first, end) {
  const request = indexedDB.open("byline-drafts");
  await new Promise((resolve) => { request.onsuccess = resolve; });
  const transaction = request.result.transaction("drafts", "readwrite");
  const store = transaction.objectStore("drafts");
  if (first === 0) store.clear();
  for (let number = first; number < end; number += 1) {
    const id = `story-${number}`;
    const texts = { base: { text: textOf(5000), revision: "1" }, mine: `${number} ${textOf(5000)}` };
    store.put({ key: `tab ${number}`, owner: JSON.stringify([drafter, id]), id, title: id, at: Date.now(), texts });
  }
  await new Promise((resolve) => { transaction.oncomplete = resolve; });
  request.result.close();
}

/** Returns the times until `useDrafts` has rendered them all, and until it has rendered one more. */
bench.timeDrafts = async (count) => {
  // This makes the module create its database.
  byline.drafts(drafter).subscribe(() => {})();
  await writeDrafts(0, count);
  let onList;
  const time = (length, cause) => new Promise((resolve) => {
    const start = performance.now();
    onList = (drafts) => {
      const titles = new Set(drafts.map(({ title }) => title));
      if (titles.size === length && titles.has(`story-${length - 1}`)) resolve(performance.now() - start);
    };
    cause();
  });
  // A new client has read nothing yet.
  const list = <Drafts client={createByline()} onList={(drafts) => onList(drafts)} />;
  const first = await time(count, () => form.render(list));
  await writeDrafts(count, count + 1);
  const channel = new BroadcastChannel("byline-drafts");
  const next = await time(count + 1, () => channel.postMessage("changed"));
  channel.close();
  flushSync(() => form.render(null));
  return [first, next];
};

addEventListener("keydown", ({ timeStamp }) => {
  requestAnimationFrame(() => setTimeout(() => bench.keys.push(performance.now() - timeStamp)));
});
