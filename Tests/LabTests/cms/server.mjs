// The example CMS's server: node server.mjs PORT SITE STORE [GATEWAY]
// It serves the files in SITE, and keeps articles in STORE, a directory that all its machines share.
// GATEWAY is the address of the guests' seats.

import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { fileURLToPath } from "node:url";

const [port, site, store, gateway] = process.argv.slice(2);

/** A guest has no daemon to import the module from, so the CMS serves a copy. */
const library = fileURLToPath(new URL("../../../Sources/Web/redux", import.meta.url));

/** The rule of GuardACMS.md. */
function mayStore(stored, { revision, form, sequence }) {
  const hasSequences = [sequence, stored.sequence].every((one) => /^\d{1,15}$/.test(one));
  const isSameForm = typeof form === "string" && form !== "" && form === stored.form;
  const isLastWriter = isSameForm && String(stored.formRevision) === String(stored.revision);
  if (isLastWriter && hasSequences) return Number(sequence) > Number(stored.sequence);
  return revision === String(stored.revision);
}

async function article(request, id) {
  const path = `${store}/${id}.json`;
  const save = request.method === "PUT" && await json(request);
  // Nothing is awaited from here on, so that no other request comes between the comparison and the write.
  const stored = existsSync(path) ? JSON.parse(readFileSync(path)) : { text: "", revision: 0 };
  if (!save) return [200, JSON.stringify(stored)];
  if (!mayStore(stored, save)) return [409, "{}"];
  const revision = stored.revision + 1;
  const saved = JSON.stringify({ text: save.text, revision, form: save.form, sequence: save.sequence, formRevision: revision });
  writeFileSync(`${path}.new`, saved);
  renameSync(`${path}.new`, path);
  return [200, saved];
}

function answer(request, [name, ...rest]) {
  if (name === "articles") return article(request, rest[0]);
  if (name === "settings") return [200, JSON.stringify({ gateway })];
  const file = name === "byline" ? [library, ...rest].join("/") : `${site}/${name || "index.html"}`;
  return existsSync(file) ? [200, readFileSync(file)] : [404, ""];
}

createServer(async (request, response) => {
  const { pathname } = new URL(request.url, "http://site");
  const [status, body] = await answer(request, pathname.split("/").slice(1));
  response.writeHead(status, { "Content-Type": pathname.endsWith(".js") ? "text/javascript" : "text/html" }).end(body);
}).listen(Number(port), "127.0.0.1");
