// Shows changes to a document's words, and its earlier versions. The words stay text.

import { onDocument } from "./api.js";
import { Sheet, button, paragraph } from "./controls.js";
import { make } from "./dom.js";
import { t } from "./language.js";
import { versionText } from "./messages.js";
import { say } from "./toast.js";
import * as words from "./words.js";

/** @import { Version } from "./messages.js" */
/** @import { Row } from "./rows.js" */
/** @typedef {{change: string, text: string, joined: boolean}} Run */
/** @typedef {{paragraphs: {part: string, runs: Run[]}[], otherDifferences: string[]}} Changes */

/** Unchanged words that are shown on each side of a change. */
const context = 15;

/** She may save twice in a minute. */
const precision = { withSeconds: true };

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
export const changesView = ({ paragraphs, otherDifferences }, unchanged) => [
  ...paragraphs.map(({ runs }) =>
    make("p", { dir: "auto" }, ...runs.flatMap((run) => [run.joined ? "" : " ", runView(run)])),
  ),
  ...(paragraphs.length ? [] : [paragraph(unchanged, "faint")]),
  ...(otherDifferences.length
    ? [paragraph(t("Other differences: {differences}.", { differences: otherDifferences.join(", ") }), "faint")]
    : []),
];

/**
 * @param {Pick<Row, "article" | "name">} row
 * @param {string} none what to say if it has no versions
 */
export function openVersions(
  { article, name },
  none = t("There are none yet. Byline keeps a version whenever you open or save this article."),
) {
  const sheet = new Sheet(t("Earlier versions of {article}", { article: name }), { isWide: true });
  const restore = async (/** @type {Version} */ { revision }) => {
    const copy = await onDocument(article, "restore", { revision });
    const done = t("The version was restored as {file}. The article has not changed.", { file: copy.path });
    say(copy.private ? `${done} ${t("Only you have permission to read the restored file.")}` : done);
  };
  const deleteAll = async () => {
    await onDocument(article, "deletion", {});
    say(t("The versions are deleted."));
  };
  const askToDelete = () =>
    sheet.load(t("Loading…"), async () => {
      const { editorText } = await onDocument(article, "deletion");
      const label = t("Delete these versions");
      sheet.fill([paragraph(editorText)], [{ label, verb: "delete", style: "danger", run: deleteAll }]);
    });
  const show = (/** @type {Version} */ version) =>
    sheet.load(t("Comparing the versions…"), async () => {
      const changes = await onDocument(article, "diff", { revision: version.revision });
      sheet.fill(
        [
          paragraph(
            t("Changes since {time}: new words are underlined, and removed ones struck out.", {
              time: words.time(version.at, precision),
            }),
          ),
          make("section", { class: "changes" }, ...changesView(changes, t("The words are the same."))),
        ],
        [
          { label: t("Back"), run: () => list().then(() => true) },
          { label: t("Restore as a copy"), run: () => restore(version) },
        ],
      );
    });
  const list = () =>
    sheet.load(t("Loading…"), async () => {
      /** @type {Version[]} */
      const versions = await onDocument(article, "versions");
      // A text is listed once, with the occasion on which it was first kept.
      const texts = versions.filter(
        ({ revision }, index) => index === versions.findIndex((one) => one.revision === revision),
      );
      const items = texts.toReversed().map((version) => {
        const [time, label] = [words.time(version.at, precision), words.timeLabel(version.at, precision)];
        return make(
          "li",
          { "data-revision": version.revision },
          make("p", {}, words.capital(label), make("small", { text: versionText(version) })),
          button(t("Differences"), () => show(version), {
            class: "quiet",
            "data-verb": "diff",
            "aria-label": t("Differences since {time}", { time }),
          }),
          button(t("Restore"), () => sheet.run(() => restore(version)), {
            "data-verb": "restore",
            "aria-label": t("Restore the version of {time}", { time: label }),
          }),
        );
      });
      sheet.fill(
        items.length
          ? [
              paragraph(t("Restoring writes a new file, and does not change the article."), "faint"),
              make("ul", { class: "list" }, ...items),
              make("p", {}, button(t("Delete these versions"), askToDelete, { class: "quiet", "data-verb": "deletion" })),
            ]
          : [paragraph(none)],
      );
    });
  return list();
}
