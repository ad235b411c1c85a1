// The example CMS's server. `scripts/demo --stay` starts it for Ada and Grace. In a copy, run `npm start`.
/// <reference path="node.d.ts" />

import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, readdirSync, renameSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { dirname, extname } from "node:path";
import process from "node:process";
import { fileURLToPath } from "node:url";

const usage = `usage: node server.mjs STORE PORT[=DAEMON]...

Keeps articles in the directory STORE, and serves the CMS on each PORT of 127.0.0.1; 0 picks a free one.
DAEMON is the address of that port's daemon, by default http://127.0.0.1:7948. A browser keeps one sign-in for
each origin, so two editors in one browser need two ports. For guests, set GATEWAY to their gateway's address.`;

const headlines = new Map([
  ["budget", "Council passes the budget"],
  ["mayor", "The mayor will not run again"],
  ["ferry", "Night ferry returns in May"],
  ["weather", "A wet weekend ahead"],
]);
const maxBodyLength = 1_000_000;
/** @type {Record<string, string>} */
const mediaTypes = { ".html": "text/html", ".css": "text/css", ".js": "text/javascript" };

const [store, ...sites] = process.argv.slice(2);
const here = dirname(fileURLToPath(import.meta.url));
const redux = findInPackage("redux", "dist/redux.js", "/usr/share/nodejs/redux")
  ?? quit("Redux 4 is missing: run npm install, or install Debian's node-redux.");
const bylineRedux = findInPackage("byline-redux", "byline-redux.js", `${here}/../redux`)
  ?? quit(`byline-redux is missing: copy byline-redux.tgz into ${here}, and run npm install there.`);
const files = new Map([
  ["/", `${here}/index.html`],
  ["/redux.js", redux],
  ...filesIn(here, "/"),
  // A guest has no daemon to import the module from, so the CMS serves a copy.
  ...filesIn(dirname(bylineRedux), "/redux/"),
  ...filesBelow(`${dirname(bylineRedux)}/src`, "/redux/src/"),
]);

/** @type {(message: string) => never} */
function quit(message) {
  console.error(message);
  throw process.exit(1);
}

/** @type {(folder: string, prefix: string) => [path: string, file: string][]} */
function filesIn(folder, prefix) {
  /** @type {string[]} */
  const names = readdirSync(folder);
  return names.filter((name) => extname(name) in mediaTypes).map((name) => [prefix + name, `${folder}/${name}`]);
}

/** @type {typeof filesIn} */
function filesBelow(folder, prefix) {
  /** @type {{name: string, isDirectory(): boolean}[]} */
  const entries = readdirSync(folder, { withFileTypes: true });
  const inner = entries.filter((entry) => entry.isDirectory())
    .flatMap(({ name }) => filesBelow(`${folder}/${name}`, `${prefix}${name}/`));
  return [...filesIn(folder, prefix), ...inner];
}

/**
 * Looks for a package's file wherever Node would, and then in the folder `fallback`.
 * @type {(name: string, file: string, fallback: string) => string | undefined}
 */
function findInPackage(name, file, fallback) {
  /** @type {string[]} */
  const roots = createRequire(import.meta.url).resolve.paths(name);
  return [...roots.map((root) => `${root}/${name}/${file}`), `${fallback}/${file}`].find(existsSync);
}

/** @type {(status: number, message: string) => Error} */
const refusal = (status, message) => Object.assign(new Error(message), { status });

// The store's functions await nothing, so no request comes between a read and its write. With several server
// processes, use a database's transaction instead.

/** @type {(name: string, initial: object) => any} */
function read(name, initial) {
  const file = `${store}/${name}.json`;
  return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : initial;
}

/** @type {(name: string, value: object) => void} */
function write(name, value) {
  writeFileSync(`${store}/${name}.new`, JSON.stringify(value), { flush: true });
  renameSync(`${store}/${name}.new`, `${store}/${name}.json`);
}

/**
 * The server's check of the manual's integrator/ServerCheck.md.
 * @type {(stored: any, save: any) => boolean}
 */
function mayStore(stored, { revision, form, sequence }) {
  const hasSequences = [sequence, stored.sequence].every((one) => /^\d{1,15}$/.test(one));
  const isSameForm = typeof form === "string" && form !== "" && form === stored.form;
  const isLastWriter = isSameForm && String(stored.formRevision) === String(stored.revision);
  if (isLastWriter && hasSequences) return Number(sequence) > Number(stored.sequence);
  return revision === String(stored.revision);
}

/** @param {string} id */
const loadArticle = (id) => ({ title: headlines.get(id), text: "", revision: 0, ...read(id, {}) });

/**
 * Trims the title, so it answers with what it has stored. A save without a title keeps the old one.
 * @type {(id: string, save: any) => object}
 */
function saveArticle(id, save) {
  const stored = loadArticle(id);
  const { title = stored.title, text, revision, form = "", sequence = 0, intent } = save;
  const isValid = [title, text, revision, form].every((field) => typeof field === "string") && Number.isInteger(sequence);
  if (!isValid) throw refusal(400, "send title, text, revision and form as strings, and sequence as an integer");
  if (!mayStore(stored, { revision, form, sequence })) {
    throw refusal(409, "the CMS has a newer text");
  }
  const next = stored.revision + 1;
  const fields = { title: title.trim(), text };
  const published = intent === "publish" ? fields : stored.published;
  write(id, { ...fields, published, revision: next, form, sequence, formRevision: next });
  return { ...fields, revision: next };
}

/** @returns {{revision: number, ids: string[]}} */
function loadIDs() {
  const { revision, ids } = read("order", { revision: 0, ids: [] });
  return { revision, ids: [...new Set([...ids, ...headlines.keys()])] };
}

/** @param {any} save */
function createArticle(save) {
  if (typeof save.title !== "string" || save.title.trim() === "") throw refusal(400, "a new article needs a title");
  const { revision, ids } = loadIDs();
  const id = `story-${randomUUID().slice(0, 8)}`;
  const stored = saveArticle(id, { ...save, revision: "0" });
  write("order", { revision: revision + 1, ids: [...ids, id] });
  return { ...stored, id };
}

/** @returns {{revision: number, articles: {id: string, headline: string, isPublished: boolean}[]}} */
function loadOrder() {
  const { revision, ids } = loadIDs();
  const articles = ids.map((id) => {
    const { title, published } = loadArticle(id);
    return { id, headline: title, isPublished: published !== undefined };
  });
  return { revision, articles };
}

/** @param {{article: string, before: string | null}} move */
function moveArticle({ article, before }) {
  const { revision, ids: all } = loadIDs();
  const ids = all.filter((id) => id !== article);
  const place = before === null ? ids.length : ids.indexOf(before);
  if (!all.includes(article) || place < 0) {
    throw refusal(400, "send an article's id as article, and another id or null as before");
  }
  ids.splice(place, 0, article);
  write("order", { revision: revision + 1, ids });
  return loadOrder();
}

/** @type {(request: any) => Promise<any>} */
async function readBody(request) {
  let text = "";
  for await (const chunk of request.setEncoding("utf8")) {
    if (text.length <= maxBodyLength) text += chunk;
  }
  if (text.length > maxBodyLength) throw refusal(413, `the request has over ${maxBodyLength} characters; shorten it`);
  try {
    return { ...JSON.parse(text) };
  } catch {
    throw refusal(400, "send the body as JSON");
  }
}

/** @type {(request: any, settings: object) => Promise<[type: string, body: string]>} */
async function answer(request, settings) {
  // Another site could point its own name at 127.0.0.1.
  if (!/^(127\.0\.0\.1|localhost)(:\d+)?$/.test(request.headers.host)) throw refusal(403, "use the address 127.0.0.1");
  // A form on another site can send a POST without the browser asking this server first.
  const { origin = `http://${request.headers.host}` } = request.headers;
  if (request.method === "POST" && origin !== `http://${request.headers.host}`) throw refusal(403, "use the CMS's own page");
  const [path] = request.url.split("?");
  if (request.method === "GET" && files.has(path)) {
    return [mediaTypes[extname(files.get(path))], readFileSync(files.get(path), "utf8")];
  }
  /** @type {Record<string, () => object>} */
  const routes = {
    "GET /settings": () => settings,
    "GET /order": loadOrder,
    "PATCH /order": async () => moveArticle(await readBody(request)),
    "POST /articles": async () => createArticle(await readBody(request)),
  };
  for (const id of loadIDs().ids) {
    routes[`GET /articles/${id}`] = () => loadArticle(id);
    routes[`PUT /articles/${id}`] = async () => saveArticle(id, await readBody(request));
  }
  const route = routes[`${request.method} ${path}`];
  if (!route) throw refusal(404, `there is no ${request.method} ${path}`);
  return ["application/json", JSON.stringify(await route())];
}

/** @param {string} site PORT[=DAEMON] */
function serve(site) {
  const [port, daemon] = site.split("=");
  const settings = { daemon, gateway: process.env.GATEWAY, isDemo: process.env.BYLINE_DEMO === "true" };
  const server = createServer(async (/** @type {any} */ request, /** @type {any} */ response) => {
    response.setHeader("Cache-Control", "no-store");
    try {
      const [type, body] = await answer(request, settings);
      response.writeHead(200, { "Content-Type": `${type}; charset=utf-8` }).end(body);
    } catch (/** @type {any} */ error) {
      if (!error.status) console.error(error);
      const reason = error.status ? error.message : "the CMS's server has failed; see its log";
      response.writeHead(error.status ?? 500, { "Content-Type": "text/plain; charset=utf-8" }).end(reason);
    }
  });
  server.on("error", (/** @type {Error} */ error) => quit(`${error.message}; choose another port.`));
  server.listen(Number(port), "127.0.0.1", () => console.log(`http://127.0.0.1:${server.address().port}`));
}

const isSite = (/** @type {string} */ site) => /^\d+(=http.+)?$/.test(site) && parseInt(site) < 65536;
if (sites.length === 0 || !sites.every(isSite)) quit(usage);
mkdirSync(store, { recursive: true });
sites.forEach(serve);
