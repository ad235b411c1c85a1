// The tests of a release that today's module cannot pass. See last-release.mjs.

/** No other reason excuses a test. */
export const reasons = {
  corrected: "it expects a wrong result that is now corrected",
  unexported: "it tests something unexported",
  noFields: "its model has no fields",
  changed: "it expects behaviour that was changed on purpose",
};

/** By release: a file, a text in it, and its replacement. They change how the tests use the module, and no assertion. */
export const adaptations = {
  "0.22.0": [
    ["open-office.mjs", "    byline.start();", `    const { open } = byline;
    byline.open = (id, options) => open(id, Object.assign(options, { user: options.user ?? "editor" }));
    byline.start();`],
    // A second discard within a second is ignored, and this loop would never end in simulated time.
    ["open-model.test.mjs", 'await form.press("discard"))', 'await form.press("discard"), await pass(1100))'],
  ],
};

/** @param {string} name */
const inBothModes = (name) => [name, `${name}, with serverChecksBase`];

const changedTests = [
  // The snapshot has `needsReview`.
  ...inBothModes("open.test.mjs: an article is claimed, loaded once, saved and released"),
  // A load follows the failure, so the message also says that there is a newer text.
  ...inBothModes("open.test.mjs: a refused save keeps her text, and a load puts it beside the newer one"),
  // The form goes on without a lock.
  "open.test.mjs: she keeps typing during an outage, and saves after it, with serverChecksBase",
  "open.test.mjs: an article that was opened during an outage is loaded again under its lock, with serverChecksBase",
  // `save` may return `{ revision }`.
  "open.test.mjs: a bad load or save names its cause, and loses nothing",
  // A draft also returns onto a new revision that has the same text.
  "drafts.test.mjs: each of several drafts is shown, and one that equals the text is not",
  // Drafts belong to the user, and not to the member.
  "drafts.test.mjs: another member in that browser gets no draft",
];

const unexportedTests = [
  "drafts.test.mjs: a page that is hidden after its pagehide leaves one draft",
  "drafts.test.mjs: a late draft returns if she has not typed",
  "drafts.test.mjs: a late draft goes beside what she has typed",
  "open-model.test.mjs: the model fails if her text returns onto any revision",
];

/** These expect an array under `tokens` to be sent, which would also send secrets. */
const correctedTests = ["an action", "an optimistic action", "a start"]
  .map((way) => `credentials.test.mjs: ${way} with ordinary data arrives whole, without a warning`);

/** By release, and then by "FILE: NAME", or by the name of a file that cannot be loaded. */
export const excuses = {
  "0.22.0": {
    ...Object.fromEntries(correctedTests.map((name) => [name, reasons.corrected])),
    ...Object.fromEntries(changedTests.map((name) => [name, reasons.changed])),
    ...Object.fromEntries(unexportedTests.map((name) => [name, reasons.unexported])),
  },
};
