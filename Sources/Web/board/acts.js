// What an editor does with an article's lock. The page shows only what the daemon says afterwards.

import { onDocument, onLock, request } from "./api.js";
import { Sheet, field, paragraph, select } from "./controls.js";
import { make } from "./dom.js";
import { changesField, isGuestFile, withChanges } from "./guest-files.js";
import { History } from "./history.js";
import { isWorkingOn } from "./state.js";
import { openMerge } from "./merge.js";
import { answerText } from "./messages.js";
import { openVersions } from "./texts.js";
import { attempt, say } from "./toast.js";
import * as words from "./words.js";

/** @import { Row } from "./rows.js" */
/** @import { Board, Dispatch, ListedLock } from "./state.js" */

/** @type {Record<string, string>} */
export const labels = {
  open: "Open",
  merge: "Merge…",
  claim: "Claim",
  note: "Claim with a note…",
  confirm: "Confirm…",
  release: "Release",
  leaveNote: "Release with a note…",
  withdraw: "Withdraw",
  give: "Give…",
  ask: "Ask…",
  wait: "Wait in line",
  unwait: "Stop waiting",
  take: "Take over…",
  versions: "Earlier versions…",
  history: "History…",
};

const answerTimes = [
  ["60", "1 minute"],
  ["120", "2 minutes"],
  ["300", "5 minutes"],
  ["900", "15 minutes"],
  ["3600", "1 hour"],
];

/**
 * Sends a request about a lock, and says what became of it.
 * @param {string} article
 * @param {string} verb
 * @param {object} [body]
 * @throws if it is refused; the error's `cause` is the daemon's word for that
 */
export async function send(article, verb, body) {
  const answer = await onLock(article, verb, body);
  const text = answerText(answer, article);
  if (!answer.isDone) throw new Error(text, { cause: answer.refusal });
  say(text, answer.warning ? "bad" : "good");
}

export class Acts {
  #board;
  #dispatch;

  /**
   * @param {() => Board} board returns the current state
   * @param {Dispatch} dispatch
   */
  constructor(board, dispatch) {
    this.#board = board;
    this.#dispatch = dispatch;
  }

  /**
   * @param {string} verb
   * @param {Row} row
   */
  perform(verb, row) {
    const { article, name, lock, past } = row;
    // An article keeps its desk and title, whoever has it next.
    const names = { desk: (lock ?? past)?.desk ?? undefined, title: (lock ?? past)?.title ?? undefined };
    const mustAsk = isGuestFile(lock, this.#board());
    /** @param {(HTMLElement | false)[]} fields */
    const release = (...fields) =>
      new Sheet(`Release ${name}`).fill(
        [mustAsk && changesField(), ...fields],
        [{ label: "Release", run: (all) => withChanges(lock, all, (values) => send(article, "release", values)) }],
      );
    attempt(async () => {
      switch (verb) {
        case "open":
          say(`Opening ${name}…`);
          return onDocument(article, "open", {}).catch((error) => {
            if (error.reason === "notOpenable") this.#dispatch("board/openRefused", article);
            throw error;
          });
        case "merge":
          return openMerge(row, this.#board());
        case "versions":
          return openVersions(row);
        case "history":
          return this.#history(row);
        case "note":
          return new Sheet(`Claim ${name}`).fill(claimFields(names), [
            { label: "Claim", run: (values) => send(article, "claim", values) },
          ]);
        case "confirm":
          return new Sheet(`Keep ${name}`).fill(
            [
              paragraph(
                "No colleague is in, and one may have taken it after you left. Check that you have the latest text.",
              ),
            ],
            [{ label: "It is the latest", run: () => send(article, "claim") }],
          );
        case "release":
          return mustAsk ? release() : withChanges(lock, {}, () => send(article, "release"));
        case "leaveNote":
          return release(
            field("Note for whoever has it next", "note"),
            !row.isFile && !mustAsk && field("Revision that you saved (optional)", "revision"),
          );
        case "ask":
          return new Sheet(`Ask ${words.holder(lock?.holder)} for ${name}`).fill(
            [field("Message (optional)", "message"), select("Time to answer", "seconds", answerTimes, "120")],
            [
              {
                label: "Ask",
                run: ({ message, seconds }) => send(article, "ask", { message, seconds: Number(seconds) }),
              },
            ],
          );
        case "give":
          return lock && this.#give(new Sheet(`Give ${name}`), lock);
        case "take":
          return lock && this.#take(new Sheet(`Take over ${name}`), lock);
        case "withdraw":
          return send(article, "release");
        default:
          return send(article, verb, ["claim", "wait"].includes(verb) ? names : {});
      }
    });
  }

  /**
   * Claims a name that no file has.
   * @param {string} article
   * @param {() => void} onDone
   */
  reserve(article, onDone) {
    const about = "It has no file, so this protects no document. Colleagues see that the story is yours.";
    new Sheet(`Reserve ${words.quoted(article)}`).fill(
      [paragraph(about), ...claimFields({})],
      [
        {
          label: "Reserve",
          async run(values) {
            await send(article, "claim", values);
            onDone();
          },
        },
      ],
    );
  }

  /**
   * Only a colleague who is in can get an article. Those in line come first.
   * @param {Sheet} sheet
   * @param {ListedLock} lock
   */
  #give(sheet, lock) {
    const line = lock.line.map(({ who }) => who.member);
    const place = (/** @type {{member: string}} */ { member }) => line.indexOf(member) + 1 || line.length + 1;
    const options = this.#board()
      .members.filter((one) => !one.self && one.state === "here")
      .sort((a, b) => place(a) - place(b))
      .map((one) => [one.member, words.subject(one) + (line.includes(one.member) ? " (waiting)" : "")]);
    if (options.length === 0) return sheet.fill([paragraph("No colleague is in. Release it instead.")]);
    return sheet.fill(
      [
        isGuestFile(lock, this.#board())
          ? changesField()
          : words.isUnsaved(lock) && paragraph("Save first: you may have unsaved changes."),
        select("To", "to", options),
        field("Note (optional)", "note"),
      ],
      // The strip must be seen while the holder has time to save.
      [
        {
          label: "Give",
          run: (all) => {
            const { article } = lock;
            attempt(() => withChanges(lock, all, (values) => send(article, "give", values)));
          },
        },
      ],
    );
  }

  /**
   * The dialog names the holder, so pressing its button is the confirmation that the daemon asks for.
   * @param {Sheet} sheet
   * @param {ListedLock} lock
   */
  #take(sheet, lock) {
    const who = words.subject(lock.holder);
    const isHere = lock.state === "held" && !this.#board().daemon.cutOff;
    const about = [
      `${who} has had it since ${words.time(lock.since)}${isWorkingOn(lock, this.#board()) ? ", and is working now" : ""}.`,
      words.isUnsaved(lock) &&
        (isHere ? `${who} gets 5 seconds to save first.` : "Unsaved changes would stay on that machine."),
      `${who} is told ${isHere ? "at once" : "on returning"}.`,
    ];
    const terms = { from: lock.holder.member, confirmed: true, offline: false };
    sheet.fill(
      [paragraph(about.filter(Boolean).join(" ")), field("Reason (optional)", "reason")],
      [
        {
          label: "Take over",
          style: "danger",
          run: ({ reason }) =>
            send(lock.article, "take", { reason, ...terms }).catch((error) => {
              // The refusal explains the risk, and a second press accepts it.
              if (error.cause === "cutOff") terms.offline = true;
              throw error;
            }),
        },
      ],
    );
  }

  /** @param {Row} row */
  #history({ article, name, lock }) {
    const history = new History(article, request);
    const seen = lock?.seenBy && !lock.seenBy.lowerBound && `seen by ${lock.seenBy.count} of ${lock.seenBy.of}`;
    const facts = [
      `Article ${article}`,
      lock && `token ${lock.token}`,
      seen,
      lock?.lastRevision && `last revision ${lock.lastRevision.revision}`,
    ];
    new Sheet(`History of ${name}`, { isWide: true }).fill([
      history.element,
      make(
        "details",
        {},
        make("summary", { text: "Details" }),
        paragraph(words.clean(facts.filter(Boolean).join(", "))),
      ),
    ]);
    return history.load();
  }
}

/** @type {(known: {title?: string, desk?: string}) => HTMLElement[]} */
const claimFields = ({ title, desk }) => [
  field("Note for colleagues (optional)", "note"),
  field("Headline (optional)", "title", { value: title }),
  field("Desk (optional)", "desk", { value: desk, maxlength: 64 }),
];
