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
];

/** By release, and then by "FILE: NAME", or by the name of a file that cannot be loaded. */
export const excuses = {
  "0.23.0": Object.fromEntries(changedTests.map((name) => [name, reasons.changed])),
};
