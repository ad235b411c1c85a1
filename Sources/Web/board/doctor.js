// The doctor's findings: a sentence for the editor, with the cause and the fix folded away.

import { request } from "./api.js";
import { Sheet, paragraph, technicalDetails } from "./controls.js";
import { make } from "./dom.js";
import { t } from "./language.js";
import * as words from "./words.js";

/** @typedef {{code: string, cause: string, fix: string, commands: string[], editorText?: string}} Finding */

export const examining = t("Examining this machine and its network, for up to 10 seconds…");

/** @returns {Promise<Finding[]>} */
export const examine = async () => (await request("/v1/machine/doctor")).findings;

/** @type {(finding: Finding) => HTMLElement} */
export function findingView({ code, cause, fix, commands, editorText }) {
  return make(
    "div",
    { class: "finding", "data-code": code },
    paragraph(words.sentence(editorText ?? cause)),
    technicalDetails(
      paragraph(words.clean(cause)),
      paragraph(words.clean(fix)),
      make("pre", { text: commands.join("\n") }),
      paragraph(`Code: ${code}`, "faint"),
    ),
  );
}

/** @param {() => Promise<unknown>} rejoin opens the set-up page */
export function openDoctor(rejoin) {
  const sheet = new Sheet(t("What Byline found"));
  sheet.load(examining, async () => {
    const findings = await examine();
    const isElsewhere = findings.some(({ code }) => code === "other-newsroom");
    sheet.fill(
      findings.length ? findings.map(findingView) : [paragraph(t("No problems found."))],
      isElsewhere ? [{ label: t("Join another newsroom"), run: rejoin }] : [],
    );
  });
}
