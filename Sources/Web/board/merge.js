// The dialog that shows the merged text of a conflict, or why there is none.

import { onDocument } from "./api.js";
import { avatar, colourOf } from "./avatar.js";
import { Sheet, button, paragraph } from "./controls.js";
import { make, setText } from "./dom.js";
import { t, tc } from "./language.js";
import { changesView } from "./texts.js";
import { say } from "./toast.js";
import * as words from "./words.js";

/** @import { Action } from "./controls.js" */
/** @import { Board } from "./state.js" */
/** @import { Changes, Run } from "./texts.js" */
/** @typedef {{author?: string | null, editor?: string | null, own?: boolean, at?: string | null}} Author */
/** @typedef {{part: string, runs: (Run & {sides: number[]})[], excerpt: boolean, close: boolean}} Paragraph */
/** @typedef {{name: string, title: string, dismissal: string}} SideTexts */
/** @typedef {SideTexts & {colour: string, heading: HTMLElement}} Side */

/** @type {Record<string, string>} */
const partNames = {
  Text: t("Text"),
  "Footnotes and endnotes": t("Footnotes and endnotes"),
  Headers: t("Headers"),
  Footers: t("Footers"),
  Comments: t("Comments"),
};

/** @type {SideTexts} */
const ownSide = {
  name: tc("label", "you"),
  title: t("Your changes"),
  dismissal: t("To keep the file as it is, without your changes:"),
};

/** @type {(side: number) => SideTexts} */
const unnamedSide = (side) => ({
  name: side === 0 ? tc("label", "the file") : tc("label", "the other version"),
  title: side === 0 ? t("The file's changes") : t("The other version's changes"),
  dismissal: t("To keep the file as it is, without the other version's changes:"),
});

/** @type {(name: string) => SideTexts} */
const namedSide = (name) => ({
  name: words.isolated(name),
  title: t("{name}'s changes", { name }),
  dismissal: t("To keep the file as it is, without {name}'s changes:", { name }),
});

/**
 * Names and colours the file's side and the other one. They differ even if one editor wrote both.
 * @param {Author[]} authors
 * @param {Board} board
 * @returns {Side[]}
 */
function sidesOf(authors, { self }) {
  const editors = [0, 1].map((side) => authors[side]?.editor ?? (authors[side]?.own ? self?.editor : null));
  const colours = editors.map((editor, side) => (editor ? colourOf(editor) : side));
  if (colours[0] === colours[1]) colours[editors[0] ? 1 : 0] = colours[0] === 0 ? 1 : 0;
  return editors.map((editor, side) => {
    const { author, own, at } = authors[side] ?? {};
    let texts = unnamedSide(side);
    const isKnown = editor && authors[0]?.author !== authors[1]?.author;
    if (isKnown) texts = namedSide(editors[0] === editors[1] ? (author ?? editor) : editor);
    if (own && !authors[1 - side]?.own) texts = ownSide;
    const { title } = texts;
    const face = editor ? avatar({ editor }) : "";
    return {
      ...texts,
      colour: String(colours[side]),
      heading: make("h3", {}, face, at ? `${title} (${words.timeLabel(at)})` : title),
    };
  });
}

/** @type {(side: Side, content: HTMLElement[]) => HTMLElement} */
const sideView = ({ colour, heading }, content) =>
  make("section", { class: "changes", "data-colour": colour }, heading, ...content);

/**
 * A label with the author of a change. Its brackets are for screen readers and for copied text.
 * @type {(name: string, colour: string) => HTMLElement}
 */
const authorLabel = (name, colour) =>
  make("small", { "data-colour": colour }, make("span", { text: " [" }), name, make("span", { text: "]" }));

/**
 * A name follows each change, so that colour is not the only sign of its author.
 * @param {Paragraph} paragraph
 * @param {Side[]} sides
 */
function paragraphView({ runs, excerpt, close }, sides) {
  const content = runs.flatMap((run, index) => {
    const space = run.joined ? "" : " ";
    if (run.change === "same") return [space, run.text];
    const { name, colour } =
      run.sides.length === 1 ? sides[run.sides[0]] : { name: tc("label", "both"), colour: "both" };
    const isContinued = String(runs[index + 1]?.sides) === String(run.sides);
    return [
      space,
      make(run.change === "added" ? "ins" : "del", { text: run.text, "data-colour": colour }),
      isContinued ? "" : authorLabel(name, colour),
    ];
  });
  const view = make("p", { dir: "auto" }, ...content);
  view.classList.toggle("close", close);
  view.classList.toggle("distant", !excerpt);
  return view;
}

/**
 * The merged text, and a button that also shows the paragraphs far from any change.
 * @param {Paragraph[]} result
 * @param {Side[]} sides
 */
function resultView(result, sides) {
  const text = make("section", { class: "merged", "aria-label": t("The merged text") });
  const changedParts = new Set(result.filter(({ excerpt }) => excerpt).map(({ part }) => part));
  result.forEach((one, index) => {
    const previous = result[index - 1]?.part === one.part ? result[index - 1] : null;
    const isChangedPart = changedParts.has(one.part);
    if (!previous && index > 0)
      text.append(make("h3", { text: partNames[one.part] ?? one.part, class: !isChangedPart && "distant" }));
    if (isChangedPart && !one.excerpt && (previous?.excerpt ?? true)) text.append(paragraph("[…]", "gap faint"));
    if (one.close && !previous?.close)
      text.append(paragraph(t("Both versions have changes here. Read them together."), "close hint"));
    text.append(paragraphView(one, sides));
  });
  const showAll = t("Show the whole text");
  const toggle = button(showAll, () => setText(toggle, text.classList.toggle("whole") ? t("Show less") : showAll));
  return [result.some(({ excerpt }) => !excerpt) && make("div", {}, toggle), text];
}

/** @type {(differences: string[]) => string} */
const unmarkedText = (differences) =>
  t("Other changes, which are not marked in the text below: {differences}.", { differences: differences.join(", ") });

/**
 * @param {{changes: Changes[], result: Paragraph[]}} report
 * @param {Side[]} sides
 */
function proposalView({ changes, result }, sides) {
  const legend = changes.map(({ otherDifferences: others }, side) =>
    sideView(
      sides[side],
      others.length ? [paragraph(unmarkedText(others), "faint")] : [],
    ),
  );
  return [
    paragraph(t("Byline has combined the changes. Read the result to check that it makes sense.")),
    make("div", { class: "authors" }, ...legend),
    ...resultView(result, sides),
  ];
}

/**
 * @param {{changes: Changes[], overlaps: string[], reason: string}} report
 * @param {Side[]} sides
 */
function refusalView({ changes, overlaps, reason }, sides) {
  const passages = overlaps.map((passage) => words.quoted(passage.replace(/\.$/, "")));
  const verdict = passages.length
    ? t("Both versions changed {passages}. Choose between them in LibreOffice.", { passages: words.list(passages) })
    : `${t("The versions cannot be merged: {reason}.", { reason })} ${t("Compare them in LibreOffice.")}`;
  return [
    paragraph(verdict),
    ...changes.map((one, side) => sideView(sides[side], changesView(one, t("No words changed.")))),
  ];
}

/**
 * @param {{article: string, name: string}} row
 * @param {Board} board
 */
export function openMerge({ article, name }, board) {
  const sheet = new Sheet(t("Merge {article}", { article: name }), { isWide: true });
  return sheet.load(t("Comparing the versions…"), async () => {
    const report = await onDocument(article, "merge");
    const { mergeable, holder, text, revision } = report;
    /** @type {Action} */
    const compare = {
      label: t("Compare"),
      async run() {
        await onDocument(article, "compare", {});
        say(t("Decide each difference in LibreOffice, and then press “Use this text” there."));
      },
    };
    /** @type {Action} */
    const accept = {
      label: t("Use this text"),
      async run() {
        const result = await onDocument(article, "merge", { text, revision });
        if (!result.merged) throw new Error(t("The versions cannot be merged: {reason}.", { reason: result.reason }));
        say(t("{article} has both sets of changes. Byline has kept the earlier versions.", { article: name }));
      },
    };
    const confirmResolution = () =>
      sheet.fill(
        [
          paragraph(
            t("{article} stays as it is, without the changes of the other version. No file is deleted.", {
              article: name,
            }),
          ),
        ],
        [{ label: t("Mark as resolved"), run: () => onDocument(article, "resolve", { text }) }],
      );
    const sides = sidesOf(report.authors ?? [], board);
    const dismissal = make(
      "div",
      { class: "dismissal" },
      paragraph(sides[1].dismissal, "faint"),
      button(t("Mark as resolved"), confirmResolution, { class: "quiet" }),
    );
    sheet.fill(
      [
        ...(mergeable ? proposalView(report, sides) : refusalView(report, sides)),
        holder
          ? paragraph(t("{name} holds it now, so you can only read it.", { name: words.subject(holder) }), "finding")
          : dismissal,
      ],
      mergeable && !holder ? [compare, accept] : [compare],
    );
  });
}
