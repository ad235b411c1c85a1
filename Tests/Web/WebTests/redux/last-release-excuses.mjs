// The tests of a release that today's module cannot pass. See last-release.mjs.

/** No other reason excuses a test. */
export const reasons = {
  corrected: "it expects a wrong result that is now corrected",
  unexported: "it tests something unexported",
  noFields: "its model has no fields",
  changed: "it expects behaviour that was changed on purpose",
};

const elementFormImport = 'import { elementForm } from "../../../../Sources/Web/redux/src/element-form.js";';

/** Lists the files in the subfolders too. */
const deepListing = (folder) =>
  `readdirSync(${folder}, { recursive: true }).filter((path) => path.endsWith(".js"))`;

/** By release: a file, a text in it, and its replacement. They change how the tests use the module, and no assertion. */
export const adaptations = {
  "0.23.0": [
    ["merge.test.mjs", "src/merge.js", "src/json.js"],
    ...[["joining.test.mjs", "new URL(folder, sources)"], ["safari.test.mjs", "sources"]]
      .map(([file, folder]) => [file, `readdirSync(${folder})`, deepListing(folder)]),
    ["situations.test.mjs", 'step: "takeAnyway"', 'phase: "confirmsTakeAnyway"'],
    ...["lock-control.test.mjs", "take-anyway.test.mjs"].flatMap((file) => [
      [file, "import { LockControl }", `${elementFormImport}\nimport { LockControl }`],
      [file, 'LockControl("budget", element,', 'LockControl("budget", elementForm(element),'],
    ]),
  ],
};

/** @param {string} name */
const inBothModes = (name) => [name, `${name}, with serverChecksBase`];

/** The changelog has an upgrade step for each. */
const changedTests = [
  // With `share`, no store gets a thunk's argument.
  "credentials.test.mjs: share keeps the meta of an async thunk's action",
  "credentials.test.mjs: a thunk's action without a payload is sent without a call of share",
  "credentials.test.mjs: a credential in an async thunk's argument is not sent despite share",
  // Only top-level fields are merged, and named in a conflict.
  "drafts.test.mjs: a draft with a conflict has its base and its paths, and ends when the CMS has its changes",
  "merge.test.mjs: rebasing: nested, added and deleted fields",
  "merge.test.mjs: the app's rule gets each value that both sides have changed, and may merge it, pass or throw",
  // Save again never publishes.
  ...inBothModes("writer.test.mjs: a failed Publish is repeated only by Save again, and an autosave does not hide it"),
  // The snapshot has `error` and `generations`.
  ...inBothModes("open.test.mjs: an article is claimed, loaded once, saved and released"),
  // The message has one item about the text.
  ...inBothModes("open.test.mjs: a refused save keeps her text, and a load puts it beside the newer one"),
  // The label of a reserved story does not say that its holder is editing.
  "situations.test.mjs: a reservation changes the status only while its holder is known to be offline",
  // Labels and messages use the manual's terms, such as "offline", "hold" and "version".
  "drafts.test.mjs: a draft is merged with a colleague's changes to other fields, and needs a review",
  "example.test.mjs: a page whose daemon is out of touch with the newsroom says so, and lists nobody as here",
  "line.test.mjs: the text of a loss follows the lock",
  "lock-control.test.mjs: after Take back on the board, her page says so, and waits with her text (numbers)",
  "lock-control.test.mjs: after Take back on the board, her page says so, and waits with her text (hashes)",
  "lock-control.test.mjs: the bar asks before the function load replaces her text, and Cancel changes nothing",
  "lock-control.test.mjs: the bar asks before a new page replaces her text, and Cancel changes nothing",
  "lock-control.test.mjs: after she gives the article away, an unread loss of an earlier claim is not named as the cause",
  "lock-view.test.mjs: a row names the holder without directional marks, and says when that may be outdated",
  "messages.test.mjs: an outdated text is explained in the element's words",
  "situations.test.mjs: the elements follow the table: crashed",
  "situations.test.mjs: the elements follow the table: cutOff",
  "situations.test.mjs: the elements follow the table: firstIn",
  "situations.test.mjs: the elements follow the table: minority",
  "situations.test.mjs: without a live connection, no article is free and nothing is offered",
  "situations.test.mjs: after Take over anyway, the bar says that she has taken the article, and when she can save",
  "situations.test.mjs: the warning before Take over anyway mentions unsaved changes",
  "situations.test.mjs: a pending take-over in a minority says what it will do, and can be withdrawn",
  "situations.test.mjs: a daemon that is out of touch with the newsroom vouches for neither a free article nor the editor's own",
  "take-anyway.test.mjs: an outdated Take over leads to the warning, and only the answer to that takes the article",
  ...inBothModes("writer.test.mjs: a colleague's title is merged into changes that a take-over has left unsaved"),
  ...inBothModes("writer.test.mjs: an outdated tab merges the other tab's save in the background"),
  ...inBothModes("writer.test.mjs: after a failed autosave, even a clean merge waits for its button"),
];

/** By release, and then by "FILE: NAME", or by the name of a file that cannot be loaded. */
export const excuses = {
  "0.23.0": Object.fromEntries(changedTests.map((name) => [name, reasons.changed])),
};
