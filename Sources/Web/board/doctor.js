// The doctor's findings: the cause for the editor, and the fix for whoever looks after the machine.

import { request } from "./api.js";
import { Sheet, paragraph } from "./controls.js";
import { make } from "./dom.js";
import * as words from "./words.js";

/** @typedef {{code: string, cause: string, fix: string, commands: string[]}} Finding */

export const examining = "Examining this machine and its network, for up to 10 seconds…";

/** @returns {Promise<Finding[]>} */
export const examine = async () => (await request("/v1/machine/doctor")).findings;

/** @type {(finding: Finding) => HTMLElement} */
export function findingView({ code, cause, fix, commands }) {
  const isTechnical = commands.length > 0 || fix.includes("`");
  return make(
    "div",
    { class: "finding", "data-code": code },
    paragraph(words.plain(isTechnical ? cause : `${cause} ${fix}`)),
    make(
      "details",
      {},
      make("summary", { text: "For whoever looks after this machine" }),
      paragraph(words.clean(fix)),
      make("pre", { text: commands.join("\n") }),
      paragraph(`Code: ${code}`, "faint"),
    ),
  );
}

/** @param {() => Promise<unknown>} rejoin opens the set-up page */
export function openDoctor(rejoin) {
  const sheet = new Sheet("What Byline found");
  sheet.load(examining, async () => {
    const findings = await examine();
    const isElsewhere = findings.some(({ code }) => code === "other-newsroom");
    sheet.fill(
      findings.length ? findings.map(findingView) : [paragraph("No problems found.")],
      isElsewhere ? [{ label: "Join another newsroom", run: rejoin }] : [],
    );
  });
}
