// The admin's side of joining by six digits. The door is open for as long as this dialog.

import { follow, request } from "./api.js";
import { Sheet, field, paragraph } from "./controls.js";
import { make } from "./dom.js";
import { t } from "./language.js";
import * as words from "./words.js";

/** @typedef {{stage: string, editor?: string, device?: string, failures: string[], problem?: string}} DoorStatus */

/** @type {(text: string, className?: string) => HTMLElement} */
const news = (text, className = "lead") => make("p", { text, class: className, role: "alert" });

const voidDigits = t(
  "The digits that you typed earlier did not match. Do not type them again. Your colleague gets new digits for " +
    "each try.",
);

/** @param {() => void} useCode opens the dialog for invitations */
export function openDoor(useCode) {
  const sheet = new Sheet(t("Add a colleague"));
  sheet.load(t("Waiting for your colleague…"), async () => {
    let shown = "";
    for await (const status of follow("/v1/door", sheet.whenClosed())) {
      if (JSON.stringify(status) !== shown) show(status, sheet, useCode);
      shown = JSON.stringify(status);
      if (!["waiting", "asking", "accepted"].includes(status.stage)) return;
    }
    show({ stage: "closed", failures: [] }, sheet, useCode);
  });
}

/** @type {(status: DoorStatus, sheet: Sheet, useCode: () => void) => unknown} */
function show(status, sheet, useCode) {
  const names = { name: status.editor, machine: status.device };
  const code = { label: t("Send a code instead"), verb: "code", style: "quiet", run: useCode };
  const isAfterMistake = status.failures.at(-1) === "wrongDigits";
  switch (status.stage) {
    case "waiting":
      return sheet.fill(
        [
          status.failures.length > 0 && news(failureText(status.failures), "problem"),
          isAfterMistake && paragraph(voidDigits),
          paragraph(t("Waiting for your colleague…"), "lead"),
          paragraph(t("Ask your colleague to choose Byline in the application menu, and then this newsroom.")),
          paragraph(
            t(
              "For five minutes, everybody on this network can see your name, this machine's name and the " +
                "newsroom's name.",
            ),
            "faint",
          ),
        ],
        [code],
      );
    case "asking":
      return sheet.fill(
        [
          isAfterMistake && news(voidDigits, "finding"),
          news(t("{name} on {machine} wants to join.", names)),
          namesakeView(status.editor),
          field(t("The six digits that {name} sees now", names), "digits", {
            class: "digits",
            inputmode: "numeric",
            required: true,
          }),
        ],
        [{ label: t("Let in"), verb: "digits", run: enter }],
      );
    case "accepted":
      return sheet.fill(
        [news(t("The digits match.")), paragraph(t("Tell {name}, who must now confirm. Keep this open.", names))],
        [],
        t("Cancel"),
      );
    case "invited":
      return sheet.fill(
        [news(t("{name} is joining the newsroom.", names))],
        [{ label: t("Add another"), verb: "another", run: () => openDoor(useCode) }],
        t("Close"),
      );
    default:
      return sheet.fill(
        [news(endText(status), "problem")],
        [code, { label: t("Try again"), verb: "again", run: () => openDoor(useCode) }],
      );
  }
}

/**
 * After a reinstall, the old machine stays a member, with its key and its locks.
 * @param {string} [editor] the newcomer's name
 */
function namesakeView(editor = "") {
  const machines = words.namesakes(editor).map(words.machine);
  if (machines.length === 0) return null;
  const text = t(
    "This name is already in use: {machines}. If the new machine replaces an old one, remove the old one under " +
      "People afterwards. If a different person is joining, ask them to choose another name.",
    { machines: words.list(machines) },
  );
  return news(text, "finding");
}

/** @param {Record<string, string>} values */
async function enter({ digits = "" }) {
  if (!/^\p{Nd}{6}$/u.test(digits.replace(/[\s-]/g, ""))) throw new Error(t("Type exactly six digits."));
  await request("/v1/door/digits", { digits });
  return true;
}

/** @type {(failures: string[]) => string} */
const failureText = (failures) =>
  failures.at(-1) === "wrongDigits"
    ? t("The digits differ. That was try {number} of 3.", { number: failures.length })
    : t("Somebody began to join, and did not finish. That was try {number} of 3.", { number: failures.length });

/** @param {DoorStatus} status */
function endText({ stage, problem }) {
  if (stage === "expired") return t("Nobody joined within five minutes. A code also works from another network.");
  if (stage === "tooManyTries")
    return t(
      "Three tries have failed. If they were not your colleague's, somebody is interfering. Send a code instead.",
    );
  if (problem) return words.withSummary(t("That did not work."), problem);
  return t(
    "Nobody was added. If you are adding a colleague in another window, continue there. Otherwise Byline may have " +
      "stopped. Choose Byline in the application menu, and try again.",
  );
}
