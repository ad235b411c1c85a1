// The tests of a release that today's module cannot pass. See last-release.mjs.

/** No other reason excuses a test. */
export const reasons = {
  corrected: "it expects a wrong result that is now corrected",
  unexported: "it tests something unexported",
  noFields: "its model has no fields",
};

/** These expect the filter of credentials, which also deleted ordinary data. */
const filterTests = [
  ...["a start", "an emitted action", "an optimistic action"].flatMap((way) => [
    "loses each credential, and the warnings name them without their values",
    "loses whole arrays and objects, also in its meta and its other fields",
    "keeps numbers, and keys that only contain such a word",
    "loses the credentials in a toJSON, an error, a repeated object and __proto__",
  ].map((result) => `credentials.test.mjs: ${way} ${result}`)),
  "credentials.test.mjs: a long token does not count towards the size of a start",
  "credentials.test.mjs: a start whose other fields have a cycle keeps its payload, without the credential",
  "credentials.test.mjs: the report of a failed action has no credential",
  "socket-client.test.mjs: a credential is left out of any event and of the result of share, with one warning",
];

/** By release, and then by "FILE: NAME", or by the name of a file that cannot be loaded. */
export const excuses = {
  "0.21.0": {
    ...Object.fromEntries(filterTests.map((name) => [name, reasons.corrected])),
  },
};
