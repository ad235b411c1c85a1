// Shows a seat's sign-in link, as a QR code and as text.

import { copyAction, paragraph } from "./controls.js";
import { draw, make } from "./dom.js";
import { t } from "./language.js";
import * as words from "./words.js";

/** @import { Sheet } from "./controls.js" */
/** @typedef {{url: string, expires: string, qrCode: string[], fingerprint?: string, warnings?: string[]}} SeatLink */

export const hostWarning = t("This machine has a problem that can affect guests. Tell your administrator.");

/** The light modules that a scanner needs around the code (ISO/IEC 18004). */
const quietZone = 4;

/** @param {string[]} rows of modules, in which 1 is dark */
function qrView(rows) {
  const size = rows.length + 2 * quietZone;
  const squares = rows.flatMap((row, y) => [...row].map((module, x) => (module === "1" ? `M${x} ${y}h1v1h-1z` : "")));
  const viewBox = `-${quietZone} -${quietZone} ${size} ${size}`;
  return draw(
    "svg",
    { class: "qr", role: "img", "aria-label": t("QR code of the link"), viewBox },
    draw("path", { d: squares.join("") }),
  );
}

/**
 * @param {Sheet} sheet
 * @param {SeatLink} link
 * @param {string} lead what to do with it
 */
export function showLink(sheet, { url, expires, qrCode, fingerprint, warnings = [] }, lead) {
  const address = make("input", { readonly: true, "aria-label": t("Link"), value: url });
  const status = make("p", {
    class: "faint",
    role: "status",
    text: t("It works once, until {time}.", { time: words.time(expires) }),
  });
  sheet.fill(
    [
      paragraph(lead),
      ...warnings.map((warning) => paragraph(words.withSummary(hostWarning, warning), "finding")),
      qrView(qrCode),
      address,
      status,
      fingerprint &&
        make(
          "p",
          { class: "faint" },
          t("If the browser warns of the certificate, continue only if it shows this SHA-256 fingerprint:"),
          " ",
          make("code", { class: "fingerprint", text: fingerprint }),
        ),
    ],
    [copyAction(t("Copy link"), address, status, `${t("Copied.")} ${status.textContent}`)],
    t("Close"),
  );
}
