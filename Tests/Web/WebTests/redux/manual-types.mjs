// Compiles every JavaScript example of the manual as strict TypeScript, against the package as it is installed.
// So it does with the programs in types/.
// It needs the compiler of scripts/lint, so scripts/test runs it after that.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("../../../..", import.meta.url));
const project = mkdtempSync(`${tmpdir()}/byline-manual-`);
after(() => rmSync(project, { recursive: true }));

const library = `${root}/Sources/Web/redux`;
for (const file of ["package.json", ...JSON.parse(readFileSync(`${library}/package.json`)).files]) {
  cpSync(`${library}/${file}`, `${project}/node_modules/byline-redux/${file}`, { recursive: true });
}
for (const file of ["manual.d.ts", "packages.d.ts", "elements.tsx", "types"]) {
  cpSync(new URL(file, import.meta.url), `${project}/${file}`, { recursive: true });
}
writeFileSync(`${project}/cms.d.ts`, "export const cms: Cms;");

const pages = `${execFileSync("find", [`${root}/Sources/Documentation`, `${root}/README.md`, "-name", "*.md"])}`;
// Blank lines before an example give an error the line number of its page.
const examples = pages.trim().split("\n").flatMap((page) => {
  const text = readFileSync(page, "utf8");
  return [...text.matchAll(/^```(?:js|jsx|ts|javascript)\n(.*?)^```/gms)].map(({ 1: code, index }) => {
    const line = text.slice(0, index).split("\n").length;
    const file = `${basename(page)}-${line}.tsx`;
    writeFileSync(`${project}/${file}`, `${"\n".repeat(line)}${code}`);
    return file;
  });
});

const declaration = examples.find((file) => readFileSync(`${project}/${file}`, "utf8").includes("BylineElements"));

/** Fails with the compiler's report unless the project's files compile. */
function compile(options, ...files) {
  const all = `--noEmit --strict --target es2022 --module es2022 --moduleDetection force --skipDefaultLibCheck ${options}`;
  const compiler = `${root}/.build/lint/node/lib/node_modules/typescript/bin/tsc`;
  const { status, stdout, stderr } = spawnSync(process.execPath,
    [compiler, ...all.split(" "), ...files], { cwd: project, encoding: "utf8" });
  assert.equal(status, 0, stdout + stderr);
}

// node10 is what older projects use. It reads `main` and `types`, but not `exports`.
for (const resolution of ["bundler", "node10"]) {
  test(`the manual's examples compile with moduleResolution ${resolution}`, () => {
    assert.ok(examples.length > 15);
    // The examples are JavaScript, so their own parameters have no types.
    compile(`--noImplicitAny false --jsx preserve --moduleResolution ${resolution}`, "manual.d.ts", "packages.d.ts",
      ...examples.filter((file) => file !== declaration));
  });
}

test("the programs in types/ compile, also without the DOM's types", () => {
  const programs = readdirSync(`${project}/types`).map((file) => `types/${file}`);
  compile("--moduleResolution bundler --lib es2022,webworker", ...programs);
});

const reactTypes = "/usr/share/nodejs/@types/react";
const needsReact = { skip: !existsSync(reactTypes) && "needs Debian's node-react" };

// React 19 has moved the namespace JSX from the global scope into its module. So does this, with Debian's types.
for (const [version, scope, opening] of [["18.0", "global", "global"], ["19", "namespace React", 'module "react"']]) {
  test(`the manual's declaration gives the elements their types in React ${version}`, needsReact, () => {
    const types = `${project}/node_modules/react/index.d.ts`;
    cpSync(reactTypes, dirname(types), { recursive: true, dereference: true });
    writeFileSync(types, readFileSync(types, "utf8").replace(/^declare global/m, `declare ${scope}`));
    const text = readFileSync(`${project}/${declaration}`, "utf8");
    assert.match(text, /^declare module "react"/m);
    writeFileSync(`${project}/declaration.ts`, text.replace('module "react"', opening));
    compile("--moduleResolution bundler --jsx preserve --skipLibCheck", "declaration.ts", "elements.tsx");
  });
}
