// The tests of a release that today's module cannot pass. See last-release.mjs.

/** No other reason excuses a test. */
export const reasons = {
  corrected: "it expects a wrong result that is now corrected",
  unexported: "it tests something unexported",
  noFields: "its model has no fields",
};

/** By release, and then by "FILE: NAME", or by the name of a file that cannot be loaded. */
export const excuses = {
  "0.15.0": {
    "form-model.test.mjs: F1 fails if the server ignores the sequence": reasons.noFields,
    "form-model.test.mjs: F2 holds with the manual's rule": reasons.noFields,
    "server-check.test.mjs: she can save after Back to the revision that her form has reported": reasons.noFields,
  },
};
