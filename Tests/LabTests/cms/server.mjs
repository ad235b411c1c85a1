// The example CMS's server: node server.mjs PORT SITE STORE
// It serves the files in SITE, and keeps articles in STORE, a directory that all its machines share.

import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";

const [port, site, store] = process.argv.slice(2);

async function article(request, id) {
  const path = `${store}/${id}.json`;
  const stored = existsSync(path) ? JSON.parse(readFileSync(path)) : { text: "", revision: 0, token: 0 };
  if (request.method !== "PUT") return [200, JSON.stringify(stored)];
  const { text, token, claim } = await json(request);
  // Fencing: see Fencing.md.
  if (token < stored.token || token === stored.token && claim !== stored.claim) return [409, "{}"];
  const saved = JSON.stringify({ text, revision: stored.revision + 1, token, claim });
  writeFileSync(`${path}.new`, saved);
  renameSync(`${path}.new`, path);
  return [200, saved];
}

createServer(async (request, response) => {
  const [, name, id] = new URL(request.url, "http://site").pathname.split("/");
  const file = `${site}/${name || "index.html"}`;
  const [status, body] = name === "articles"
    ? await article(request, id) : existsSync(file) ? [200, readFileSync(file)] : [404, ""];
  response.writeHead(status, { "Content-Type": name.endsWith(".js") ? "text/javascript" : "text/html" }).end(body);
}).listen(Number(port), "127.0.0.1");
