// Runs a file of tests for node-tests, and writes the name of each starting test to a file descriptor:
// node announce-tests.mjs DESCRIPTOR FILE

// @ts-nocheck: this file only calls Node's modules, for which scripts/lint has no types.
import { writeSync } from "node:fs";
import { argv } from "node:process";
import { beforeEach } from "node:test";
import { pathToFileURL } from "node:url";

const [descriptor, file] = argv.slice(2);

// A reporter would not do: it learns nothing while a test keeps the event loop busy.
beforeEach(({ name }) => { writeSync(Number(descriptor), `${name}\n`); });

await import(pathToFileURL(file).href);
