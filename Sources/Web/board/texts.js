// The dialogs that show a document's words: a merge, and earlier versions. The words stay text.

import { onDocument } from "./api.js";
import { Sheet, button, paragraph } from "./controls.js";
import { make } from "./dom.js";
import { avatar, colourOf } from "./people.js";
import { say } from "./toast.js";
import * as words from "./words.js";

/** @import { Action } from "./controls.js" */
/** @import { Row } from "./rows.js" */
/** @import { Board } from "./state.js" */
/** @typedef {{change: string, text: string, joined: boolean}} Run */
/** @typedef {{paragraphs: {part: string, runs: Run[]}[], otherDifferences: string[]}} Changes */
/** @typedef {{revision: string, at: string, reason: string}} Version */

/** Unchanged words that are shown on each side of a change. */
const context = 15;

/** @type {Record<string, string>} */
const reasons = {
  opened: "as you opened it",
  saved: "as you saved it",
  replaced: "before it was replaced or deleted",
  unsaved: "your unsaved text",
  conflicting: "written over the holder's text",
};

/** @param {Run} run */
function runView({ change, text }) {
  if (change !== "same") return make(change === "added" ? "ins" : "del", { text });
  const all = text.split(" ");
  return all.length <= 3 * context ? text : [...all.slice(0, context), "[…]", ...all.slice(-context)].join(" ");
}

/**
 * @param {Changes} changes
 * @param {string} unchanged what to say if no word differs
 */
const changesView = ({ paragraphs, otherDifferences }, unchanged) => [
  ...paragraphs.map(({ runs }) =>
    make("p", { dir: "auto" }, ...runs.flatMap((run) => [run.joined ? "" : " ", runView(run)])),
  ),
  ...(paragraphs.length ? [] : [paragraph(unchanged, "faint")]),
  ...(otherDifferences.length ? [paragraph(`Other differences: ${otherDifferences.join(", ")}.`, "faint")] : []),
];

/**
 * One author's changes, in that author's colour.
 * @param {Changes & {label: string}} side
 * @param {Board} board
 */
function sideView(side, { members, self }) {
  const author = side.label.startsWith("your ")
    ? self
    : members.find(({ editor, device }) => side.label.includes(`of ${editor} on ${device}`));
  const time = side.label.match(/ \([^(]*\)$/)?.[0] ?? "";
  const title = author
    ? `${author.self ? "Your" : `${words.holder(author)}'s`} changes${time}`
    : words.plain(side.label).slice(0, -1);
  return make(
    "section",
    { class: "changes", "data-colour": author && String(colourOf(author.editor)) },
    make("h3", {}, author ? avatar(author.editor) : "", title),
    ...changesView(side, "No words changed."),
  );
}

/**
 * @param {Row} row
 * @param {Board} board
 */
export function openMerge({ article, name }, board) {
  const sheet = new Sheet(`Merge ${name}`, { article, isWide: true });
  return sheet.load("Comparing the texts…", async () => {
    const { mergeable, changes, overlaps, reason, holder, text, revision } = await onDocument(article, "merge");
    /** @type {Action} */
    const compare = {
      label: "Compare",
      async run() {
        await onDocument(article, "compare", {});
        say("Decide each difference in LibreOffice, and then press “Use this text” there.");
      },
    };
    /** @type {Action} */
    const accept = {
      label: "Use this text",
      async run() {
        const result = await onDocument(article, "merge", { text, revision });
        if (!result.merged) throw new Error(`the texts cannot be merged, because ${result.reason}`);
        say(`${name} has both sets of changes. Byline has kept the earlier texts.`);
      },
    };
    /** @type {Action} */
    const resolve = {
      label: "Mark as resolved",
      style: "quiet",
      async run() {
        sheet.fill(
          [paragraph(`${name} stays as it is, without the changes of the other text. No file is deleted.`)],
          [{ label: "Mark as resolved", run: () => onDocument(article, "resolve", { text }) }],
        );
        return true;
      },
    };
    const verdict = mergeable
      ? "The changes do not overlap, so the article can have all of them."
      : overlaps.length
        ? `Both texts changed ${words.list(overlaps.map((/** @type {string} */ passage) => words.quoted(passage.replace(/\.$/, ""))))}. Choose between them in LibreOffice.`
        : `${words.plain(`Byline cannot merge them, because ${reason}`)} Compare them in LibreOffice.`;
    sheet.fill(
      [
        paragraph(verdict),
        ...changes.map((/** @type {any} */ side) => sideView(side, board)),
        holder && paragraph(`${words.capital(words.holder(holder))} has it now, so you can only look.`, "finding"),
      ],
      holder ? [compare] : mergeable ? [resolve, compare, accept] : [resolve, compare],
    );
  });
}

/** @param {Row} row */
export function openVersions(row) {
  const { article, name } = row;
  const sheet = new Sheet(`Earlier versions of ${name}`, { article, isWide: true });
  const restore = async (/** @type {Version} */ { revision }) => {
    const { path } = await onDocument(article, "restore", { revision });
    say(`The version is beside the article, as ${words.shortName(path)}. The article has not changed.`);
  };
  const show = (/** @type {Version} */ version) =>
    sheet.load("Comparing the texts…", async () => {
      const changes = await onDocument(article, "diff", { revision: version.revision });
      sheet.fill(
        [
          paragraph(`Changes since ${words.time(version.at)}: new words are underlined, and removed ones struck out.`),
          make("section", { class: "changes" }, ...changesView(changes, "The words are the same.")),
        ],
        [
          { label: "Back", run: () => list().then(() => true) },
          { label: "Restore as a copy", run: () => restore(version) },
        ],
      );
    });
  const list = () =>
    sheet.load("Loading…", async () => {
      /** @type {Version[]} */
      const versions = await onDocument(article, "versions");
      // A text is listed once, with the occasion on which it was first kept.
      const texts = versions.filter(
        ({ revision }, index) => index === versions.findIndex((one) => one.revision === revision),
      );
      const items = texts.toReversed().map((version) => {
        const when = words.capital(words.time(version.at));
        return make(
          "li",
          { "data-revision": version.revision },
          make("p", {}, when, make("small", { text: reasons[version.reason] ?? "" })),
          button("Differences", () => show(version), {
            class: "quiet",
            "data-verb": "diff",
            "aria-label": `Differences since ${when}`,
          }),
          button("Restore", () => sheet.run(() => restore(version)), {
            "data-verb": "restore",
            "aria-label": `Restore ${when}`,
          }),
        );
      });
      sheet.fill(
        items.length
          ? [
              paragraph("Restoring writes a copy beside the article, and changes nothing else.", "faint"),
              make("ul", { class: "list" }, ...items),
            ]
          : [paragraph("There are none yet. Byline keeps a version whenever you open or save this article.")],
      );
    });
  return list();
}
