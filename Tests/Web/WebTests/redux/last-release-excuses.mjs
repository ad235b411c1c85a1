// The tests of a release that today's module cannot pass. See last-release.mjs.

/** No other reason excuses a test. */
export const reasons = {
  corrected: "it expects a wrong result that is now corrected",
  unexported: "it tests something unexported",
  noFields: "its model has no fields",
};

/** By release, and then by "FILE: NAME", or by the name of a file that cannot be loaded. */
export const excuses = {};
