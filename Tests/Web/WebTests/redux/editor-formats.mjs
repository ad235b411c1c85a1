// The formats that the manual recommends for `mergeInside`, each with the means to edit a document.
//
// `create` makes a document from the texts of its paragraphs, and each edit returns a new document. `write` gives the
// JSON that a form would hold, and `read` turns that back into the paragraphs with their links.

import { existsSync, readFileSync, readdirSync } from "node:fs";
import Module, { createRequire } from "node:module";
import { createContext, runInContext } from "node:vm";

const packages = "/usr/share/nodejs";
const wagtail = new URL("../../../../.build/draft-js/lib/", import.meta.url);

const spliced = (items, place, count, ...added) => [...items.slice(0, place), ...added, ...items.slice(place + count)];

const lineFormat = (write, link) => () => ({
  create: (texts) => texts,
  texts: (lines) => lines,
  append: (lines, place, word) => spliced(lines, place, 1, `${lines[place]} ${word}`),
  link: (lines, place, address) => spliced(lines, place, 1, `${lines[place]} ${link(address)}`),
  insert: (lines, place, text) => spliced(lines, place + 1, 0, text),
  remove: (lines, place) => spliced(lines, place, 1),
  swap: (lines, place) => spliced(lines, place, 2, lines[place + 1], lines[place]),
  write,
  read: (text) => text,
});

function proseMirror() {
  // Only Debian's own Node looks there for the packages that these require.
  process.env.NODE_PATH = packages;
  Module._initPaths();
  const [{ schema }, { Transform }] = ["prosemirror-schema-basic", "prosemirror-transform"].map(createRequire(import.meta.url));
  const paragraph = (text) => schema.node("paragraph", null, schema.text(text));
  const start = (doc, place) => doc.resolve(0).posAtIndex(place);
  const remove = (doc, place) => new Transform(doc).delete(start(doc, place), start(doc, place + 1));
  return {
    create: (texts) => schema.node("doc", null, texts.map(paragraph)),
    texts: (doc) => Array.from({ length: doc.childCount }, (_, place) => doc.child(place).textContent),
    append: (doc, place, word) => new Transform(doc).insert(start(doc, place + 1) - 1, schema.text(` ${word}`)).doc,
    link: (doc, place, href) =>
      new Transform(doc).addMark(start(doc, place) + 1, start(doc, place) + 3, schema.mark("link", { href })).doc,
    insert: (doc, place, text) => new Transform(doc).insert(start(doc, place + 1), paragraph(text)).doc,
    remove: (doc, place) => remove(doc, place).doc,
    swap: (doc, place) => remove(doc, place + 1).insert(start(doc, place), doc.child(place + 1)).doc,
    write: (doc) => doc.toJSON(),
    read(json) {
      const doc = schema.nodeFromJSON(json);
      doc.check();
      return JSON.stringify(doc);
    },
  };
}

/** Debian has no Draft.js, so this takes it from the bundle of Wagtail's editor. */
function loadDraftJS() {
  const folder = new URL(`${readdirSync(wagtail)[0]}/site-packages/wagtail/admin/static/wagtailadmin/js/`, wagtail);
  const page = createContext({ setTimeout, clearTimeout });
  runInContext(readFileSync(new URL("vendor.js", folder), "utf8"), page);
  try {
    runInContext(readFileSync(new URL("draftail.js", folder), "utf8"), page);
  } catch (error) {
    // The rest of the bundle needs a browser.
    if (!page.DraftJS) throw error;
  }
  return page.DraftJS;
}

function draftJS() {
  const { ContentState, Modifier, SelectionState, convertFromRaw, convertToRaw } = loadDraftJS();
  const range = (content, place, anchorOffset, focusOffset = anchorOffset) => {
    const block = content.getBlocksAsArray()[place];
    const offsets = { anchorOffset: anchorOffset ?? block.getLength(), focusOffset: focusOffset ?? block.getLength() };
    return SelectionState.createEmpty(block.getKey()).merge(offsets);
  };
  const withBlocks = (content, change) => ContentState.createFromBlockArray(change(content.getBlocksAsArray()));
  return {
    hasSharedLinks: true,
    create: (texts) => ContentState.createFromText(texts.join("\n")),
    texts: (content) => content.getBlocksAsArray().map((block) => block.getText()),
    append: (content, place, word) => Modifier.insertText(content, range(content, place), ` ${word}`),
    link: (content, place, url) =>
      Modifier.applyEntity(content, range(content, place, 0, 2), content.createEntity("LINK", "MUTABLE", { url }).getLastCreatedEntityKey()),
    insert(content, place, text) {
      const split = Modifier.splitBlock(content, range(content, place));
      return Modifier.insertText(split, split.getSelectionAfter(), text);
    },
    remove: (content, place) => withBlocks(content, (blocks) => spliced(blocks, place, 1)),
    swap: (content, place) => withBlocks(content, (blocks) => spliced(blocks, place, 2, blocks[place + 1], blocks[place])),
    write: convertToRaw,
    // A new block gets a random key.
    read: (raw) => JSON.stringify(convertToRaw(convertFromRaw(raw)), (name, value) => (name === "key" && typeof value === "string" ? "" : value)),
  };
}

/** By name: a function that loads the format, and the options of its test. */
export const formats = {
  "Markdown": [lineFormat((lines) => `${lines.join("\n\n")}\n`, (address) => `[more](${address})`)],
  "HTML with one block on each line": [
    lineFormat((lines) => lines.map((line) => `<p>${line}</p>`).join("\n"), (address) => `<a href="${address}">more</a>`)],
  "ProseMirror": [proseMirror, {
    skip: !["schema-basic", "transform"].every((name) => existsSync(`${packages}/prosemirror-${name}`))
      && "needs Debian's node-prosemirror-schema-basic and node-prosemirror-transform",
  }],
  "Draft.js": [draftJS, { skip: !existsSync(new URL("../packages", wagtail)) && "needs Draft.js, which scripts/test installs" }],
};
