// Runs the last release's JavaScript tests on this tree's module: node last-release.mjs [COMMIT]
// Tests/Releases/README.md describes it.

import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, readdirSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename } from "node:path";
import { run } from "node:test";
import { fileURLToPath } from "node:url";
import { adaptations, excuses, reasons } from "./last-release-excuses.mjs";

const root = fileURLToPath(new URL("../../../..", import.meta.url));
const library = "Sources/Web/redux";

/** Milliseconds after which a test file counts as hanging. */
const fileTimeout = 900_000;

const git = (...words) => execFileSync("git", words, { cwd: root, encoding: "utf8", stdio: "pipe" }).trim();

/** A release is the parent of the commit that added its frozen files. */
function lastReleaseCommit() {
  const [folder] = git("ls-tree", "--name-only", "HEAD", "Tests/Releases/").split("\n")
    .filter((path) => /\/\d+\.\d+\.\d+$/.test(path)).sort((one, other) => other.localeCompare(one, "en", { numeric: true }));
  const freeze = git("log", "--diff-filter=A", "--format=%H", "--", folder).split("\n").at(-1);
  return git("rev-parse", "--verify", `${freeze}^`);
}

/** Returns how many tests have passed, and the errors of the others by "FILE: NAME". */
async function runTests(folder) {
  // A busy machine can fail the tests that this enables.
  delete process.env.BYLINE_TIMED_TESTS;
  const files = readdirSync(folder).filter((name) => name.endsWith(".test.mjs")).map((name) => `${folder}/${name}`);
  const result = { passes: 0, failures: new Map() };
  for (const file of files) {
    let output = "";
    for await (const { type, data } of run({ files: [file], timeout: fileTimeout })) {
      if (type === "test:stderr") output += data.message;
      if (type === "test:pass" && !data.skip) result.passes += 1;
      if (type !== "test:fail") continue;
      // A file that cannot be loaded fails under its own name.
      const name = data.name.endsWith(basename(file)) ? basename(file) : `${basename(file)}: ${data.name}`;
      const { error } = data.details;
      result.failures.set(name, `${error.cause?.stack ?? error.message}\n${output}`);
    }
  }
  return result;
}

/** Prints the verdict, and returns whether the module has passed. */
function judge(release, { passes, failures }) {
  const excused = excuses[release] ?? {};
  const problems = [...failures].filter(([name]) => !excused[name]).map(([name, error]) => `${name}\n${error}`);
  for (const [name, reason] of Object.entries(excused)) {
    if (!Object.values(reasons).includes(reason)) problems.push(`${name} has no valid reason; choose one of \`reasons\``);
    else if (!failures.has(name)) problems.push(`${name} is excused, but has not failed; remove the excuse`);
    else console.log(`excused, because ${reason}: ${name}`);
  }
  if (passes === 0) problems.push("no test has passed");
  for (const problem of problems) console.log(`FAIL: ${problem}`);
  console.log(`tests of ${release}: ${passes} passed, ${problems.length} failed, ${Object.keys(excused).length} excused`);
  return problems.length === 0;
}

/** Makes a release's helpers follow the changelog's steps, so that their tests still run. */
function adaptHelpers(release, folder) {
  for (const [file, old, replacement] of adaptations[release] ?? []) {
    writeFileSync(`${folder}/${file}`, readFileSync(`${folder}/${file}`, "utf8").replace(old, replacement));
  }
}

/** Points a release's imports from `src` to the folders that have those files now. */
function mapSourcePaths(folder) {
  const sources = readdirSync(`${root}/${library}/src`, { recursive: true });
  const paths = new Map(sources.map((path) => [basename(path), path]));
  const currentPath = (path) => paths.get(basename(path)) ?? path;
  for (const name of readdirSync(folder).filter((name) => name.endsWith(".mjs"))) {
    const text = readFileSync(`${folder}/${name}`, "utf8");
    writeFileSync(`${folder}/${name}`, text.replace(/(?<=redux\/src\/)[\w/-]+\.js/g, currentPath));
  }
}

async function testWith(commit) {
  const tree = realpathSync(mkdtempSync(`${tmpdir()}/byline-release-`));
  try {
    git("archive", `--output=${tree}/tree.tar`, commit);
    execFileSync("tar", ["-xf", "tree.tar"], { cwd: tree });
    const { version } = JSON.parse(readFileSync(`${tree}/${library}/package.json`));
    rmSync(`${tree}/${library}`, { recursive: true });
    cpSync(`${root}/${library}`, `${tree}/${library}`, { recursive: true });
    const folders = ["Tests/Web/WebTests/redux", "Tests/WebTests/redux"].map((path) => `${tree}/${path}`);
    const folder = folders.find(existsSync);
    adaptHelpers(version, folder);
    mapSourcePaths(folder);
    return judge(version, await runTests(folder));
  } finally {
    rmSync(tree, { recursive: true });
  }
}

let commit = process.argv[2];
try {
  commit ??= lastReleaseCommit();
} catch (error) {
  const cause = (error.stderr || error.message).split("\n")[0];
  const reason = `git lacks the commit of the last release (${cause}); use a clone with the whole history`;
  const isRequired = process.env.CI === "true";
  // scripts/test recognizes a skip by this form.
  console.log(isRequired ? `FAIL: ${reason}` : `the last release's JavaScript tests ... skipped '${reason}'`);
  process.exit(isRequired ? 1 : 0);
}
process.exitCode = await testWith(commit) ? 0 : 1;
