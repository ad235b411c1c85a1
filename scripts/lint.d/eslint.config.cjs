// Both modules come with ESLint. scripts/lint finds them through NODE_PATH, which tsc does not read.
// @ts-expect-error
const js = require("@eslint/js");
// @ts-expect-error
const globals = require("globals");

module.exports = [
  {
    // scripts/lint chooses the files, including those without an extension.
    files: [() => true],
    languageOptions: { globals: { ...globals.browser, ...globals.node } },
    rules: { ...js.configs.recommended.rules, eqeqeq: ["error", "smart"], "no-var": "error" },
  },
];
