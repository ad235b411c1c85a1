// The tests of a release that today's module cannot pass. See last-release.mjs.

/** No other reason excuses a test. */
export const reasons = {
  corrected: "it expects a wrong result that is now corrected",
  unexported: "it tests something unexported",
  noFields: "its model has no fields",
  changed: "it expects behaviour that was changed on purpose",
};

/** By release: a file, a text in it, and its replacement. They change how the tests use the module, and no assertion. */
export const adaptations = {};

/** By release, and then by "FILE: NAME", or by the name of a file that cannot be loaded. */
export const excuses = {};
