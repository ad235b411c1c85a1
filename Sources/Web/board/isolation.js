// Keeps other people's words from breaking or reordering the sentence that they stand in.

// Control characters, line separators, and what reorders a line (UAX #9). Names and notes are other
// people's words, and stand in the middle of our sentences.
export const harmful = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu;

/** Programs put these into right-to-left text unasked. An isolate does their work. */
const directionMarks = /[\u061c\u200e\u200f]/g;

/** The blocks of the scripts that run from right to left. */
const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/** Captures the text of a closed isolate, which cannot reorder anything around it. */
const isolateOrHarmful = new RegExp(`\u2068([^\u2066-\u2069]+)\u2069|${harmful.source}`, "gu");

/**
 * Drops direction marks, and replaces the other harmful characters, but keeps the isolates that `isolated` has added.
 * @type {(text: unknown) => string}
 */
export const clean = (text) =>
  String(text)
    .replace(directionMarks, "")
    .replace(isolateOrHarmful, (match, inner = "") =>
      rightToLeft.test(inner) ? `\u2068${clean(inner)}\u2069` : match.replace(harmful, "\ufffd"),
    );

/**
 * Prepares a name or a note for a sentence. Two Hebrew names with a comma between them would swap places.
 * @param {string} text
 */
export function isolated(text) {
  const cleaned = clean(text);
  return rightToLeft.test(cleaned) && !cleaned.includes("\u2068") ? `\u2068${cleaned}\u2069` : cleaned;
}
