// What an editor does with an article's lock. The page shows only what the daemon says afterwards.

import { onDocument, onLock, request } from "./api.js";
import { Sheet, field, paragraph, select } from "./controls.js";
import { make } from "./dom.js";
import { changesField, isGuestFile, withChanges } from "./guest-files.js";
import { History } from "./history.js";
import { t, tc } from "./language.js";
import { hasTyped, isWorkingOn } from "./state.js";
import { openMerge } from "./merge.js";
import { answerText } from "./messages.js";
import { isOffline } from "./newsroom.js";
import { openVersions } from "./texts.js";
import { attempt, say } from "./toast.js";
import * as words from "./words.js";

/** @import { Row } from "./rows.js" */
/** @import { Board, Dispatch, ListedLock } from "./state.js" */

/** @type {Record<string, string>} */
export const labels = {
  open: t("Open"),
  merge: t("Merge…"),
  claim: t("Claim"),
  note: t("Claim with a note…"),
  reserve: t("Reserve"),
  confirm: t("Confirm…"),
  release: t("Release"),
  leaveNote: t("Release with a note…"),
  withdraw: t("Withdraw"),
  give: t("Give…"),
  ask: t("Ask…"),
  wait: t("Wait in line"),
  unwait: t("Stop waiting"),
  take: t("Take over…"),
  takeAnyway: t("Take over anyway…"),
  versions: t("Earlier versions…"),
  history: t("History…"),
};

const answerTimes = [
  ...[1, 2, 5, 15].map((minutes) => [String(60 * minutes), words.duration(minutes, "minute")]),
  ["3600", words.duration(1, "hour")],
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
      new Sheet(t("Release {article}", { article: name })).fill(
        [mustAsk && changesField(), ...fields],
        [{ label: t("Release"), run: (all) => withChanges(lock, all, (values) => send(article, "release", values)) }],
      );
    attempt(async () => {
      switch (verb) {
        case "open":
          say(t("Opening {article}…", { article: name }));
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
          return new Sheet(t("Claim {article}", { article: name })).fill(
            [noteField(), ...detailFields(names)],
            [{ label: t("Claim"), run: (values) => send(article, "claim", values) }],
          );
        case "confirm":
          return new Sheet(t("Keep {article}", { article: name })).fill(
            [
              paragraph(
                t(
                  "A colleague may have claimed this article while you were offline. Byline cannot check that " +
                    "now, because no colleague is online. Before you continue, ask your colleagues whether they have " +
                    "changed it.",
                ),
              ),
            ],
            // Without `untilOpened`, this claim would make the lock last until it is released.
            [{ label: t("It is the latest"), run: () => send(article, "claim", { untilOpened: true }) }],
          );
        case "release":
          return mustAsk ? release() : withChanges(lock, {}, () => send(article, "release"));
        case "leaveNote":
          return release(
            field(t("Note for the next holder"), "note"),
            !row.isFile && !mustAsk && field(t("Revision that you saved (optional)"), "revision"),
          );
        case "ask":
          return new Sheet(t("Ask {name} for {article}", { name: words.holder(lock?.holder), article: name })).fill(
            [field(t("Message (optional)"), "message"), select(t("Time to answer"), "seconds", answerTimes, "120")],
            [
              {
                label: t("Ask"),
                run: ({ message, seconds }) => send(article, "ask", { message, seconds: Number(seconds) }),
              },
            ],
          );
        case "give":
          return lock && this.#give(new Sheet(t("Give {article}", { article: name })), lock);
        case "take":
        case "takeAnyway": {
          const title = t("Take over {article}", { article: name });
          return lock && this.#take(new Sheet(title), lock, verb === "takeAnyway");
        }
        case "reserve":
          return send(article, "claim", { reserve: true });
        case "withdraw":
          return send(article, "release");
        default:
          return send(article, verb, ["claim", "wait"].includes(verb) ? names : {});
      }
    });
  }

  /**
   * Only a colleague who is in can get an article. Those in line come first.
   * @param {Sheet} sheet
   * @param {ListedLock} lock
   */
  #give(sheet, lock) {
    const { daemon, members } = this.#board();
    const line = lock.line.map(({ who }) => who.member);
    const place = (/** @type {{member: string}} */ { member }) => line.indexOf(member) + 1 || line.length + 1;
    const options = members
      .filter((one) => !one.self && one.state === "here" && !daemon.cutOff)
      .sort((a, b) => place(a) - place(b))
      .map((one) => [
        one.member,
        line.includes(one.member) ? t("{name} (waiting)", { name: words.subject(one) }) : words.subject(one),
      ]);
    if (options.length === 0) return sheet.fill([paragraph(t("No colleague is online. Release it instead."))]);
    return sheet.fill(
      [
        isGuestFile(lock, this.#board())
          ? changesField()
          : words.isUnsaved(lock) && paragraph(t("Save first: you may have unsaved changes.")),
        select(tc("recipient", "To"), "to", options),
        field(t("Note (optional)"), "note"),
      ],
      // The strip must be seen while the holder has time to save.
      [
        {
          label: t("Give"),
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
   * @param {boolean} isAnyway whether to warn that the holder cannot be reached, and to take it all the same
   */
  #take(sheet, lock, isAnyway) {
    const values = { name: words.subject(lock.holder), time: words.time(lock.since) };
    const isHere = this.#board().statusOf(lock.article).code === "editing";
    const atWork = hasTyped(lock)
      ? t("{name} has held it since {time}, and is working now.", values)
      : t("{name} has held it since {time}, and has it open now.", values);
    const about = [
      isWorkingOn(lock, this.#board()) ? atWork : t("{name} has held it since {time}.", values),
      lock.reserved && t("{name} has reserved it.", values),
      words.isUnsaved(lock) &&
        (isHere ? t("{name} gets 5 seconds to save first.", values) : t("Unsaved changes would stay on that machine.")),
      isHere
        ? t("{name} gets a notice at once.", values)
        : t("{name} gets a notice when that machine is online again.", values),
    ];
    const reasonField = field(t("Reason (optional)"), "reason");
    /** @type {(reason: string, offline: boolean) => Promise<void>} */
    const take = (reason, offline) =>
      send(lock.article, "take", { reason, from: lock.holder.member, confirmed: true, offline });
    const warn = () => {
      const warning = [
        isOffline(this.#board().daemon)
          ? `${t("You are offline.")} ${t("{name} may still be editing.", values)}`
          : t("{name} is offline, but may still be editing.", values),
        words.isUnsaved(lock) && t("Unsaved changes would stay on that machine."),
        t("Take this article anyway? If you both edit it, there will be a conflict."),
      ];
      sheet.fill(
        [paragraph(warning.filter(Boolean).join(" ")), reasonField],
        [{ label: t("Take over anyway"), style: "danger", run: ({ reason }) => take(reason, true) }],
      );
      return true;
    };
    if (isAnyway) return warn();
    /** @param {Error} error */
    const warnIfCutOff = (error) => (error.cause === "cutOff" ? warn() : Promise.reject(error));
    return sheet.fill(
      [paragraph(about.filter(Boolean).join(" ")), reasonField],
      [{ label: t("Take over"), style: "danger", run: ({ reason }) => take(reason, false).catch(warnIfCutOff) }],
    );
  }

  /** @param {Row} row */
  #history({ article, name, lock }) {
    const history = new History(article, request);
    const seen =
      lock?.seenBy &&
      !lock.seenBy.lowerBound &&
      t("online machines that know of this lock: {count} of {total}", {
        count: lock.seenBy.count,
        total: lock.seenBy.of,
      });
    const facts = [
      t("Article {article}", { article }),
      lock && t("token {token}", { token: String(lock.token) }),
      seen,
      lock?.lastRevision && t("last revision {revision}", { revision: lock.lastRevision.revision }),
    ];
    new Sheet(t("History of {article}", { article: name }), { isWide: true }).fill([
      history.element,
      make("details", {}, make("summary", { text: t("Details") }), paragraph(facts.filter(Boolean).join(", "))),
    ]);
    return history.load();
  }
}

/** @type {(known: {title?: string, desk?: string}) => HTMLElement[]} */
export const detailFields = ({ title, desk }) => [
  field(t("Headline (optional)"), "title", { value: title }),
  field(t("Desk (optional)"), "desk", { value: desk, maxlength: 64 }),
];

export const noteField = () => field(t("Note for colleagues (optional)"), "note");
