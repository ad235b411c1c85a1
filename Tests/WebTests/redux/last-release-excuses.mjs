// The tests of a release that today's module cannot pass. See last-release.mjs.

/** No other reason excuses a test. */
export const reasons = {
  corrected: "it expects a wrong result that is now corrected",
  unexported: "it tests something unexported",
  noFields: "its model has no fields",
};

/** By release, and then by "FILE: NAME", or by the name of a file that cannot be loaded. */
export const excuses = {
  "0.20.0": {
    "overflow.test.mjs: joining a line is repeated when the stream is back": reasons.unexported,
    // The words about a holder who cannot be reached lacked the time when she was last seen.
    "situations.test.mjs: the elements follow the table: firstIn": reasons.corrected,
    "situations.test.mjs: the elements follow the table: cutOff": reasons.corrected,
    "situations.test.mjs: the elements follow the table: minority": reasons.corrected,
    "situations.test.mjs: a pending take-over in a minority says what it will do, and can be withdrawn": reasons.corrected,
  },
};
