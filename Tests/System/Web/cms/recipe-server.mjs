// The server that integrator/Forms.md describes, and the files of a folder: node recipe-server.mjs FOLDER PORT...
// POST /status with a number makes every save fail with that status, and 200 ends that.

import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";

const [folder, ...ports] = process.argv.slice(2);
const manual = readFileSync(new URL("../../../../Sources/Documentation/integrator/ServerCheck.md", import.meta.url), "utf8");
const mayStore = new Function(`return ${manual.match(/^function mayStore.*?^}/ms)[0]}`)();

let stored = { text: { title: "Budget", body: "" }, revision: 1 };
let saveStatus = 200;

/** Returns the status. */
function save({ text: { title, body }, intent, ...permit }) {
  if (saveStatus !== 200) return saveStatus;
  if (!mayStore(stored, permit)) return 409;
  const [text, revision] = [{ title: title.trim(), body }, stored.revision + 1];
  const published = intent === "publish" ? text : stored.published;
  stored = { ...permit, text, revision, published, formRevision: revision };
  return 200;
}

async function answer(request, response) {
  const [path] = request.url.split("?");
  if (path === "/status") saveStatus = await json(request);
  if (path === "/app.js") return response.setHeader("Content-Type", "text/javascript").end(readFileSync(`${folder}/app.js`));
  if (path === "/") return response.setHeader("Content-Type", "text/html").end(readFileSync(`${folder}/index.html`));
  response.statusCode = request.method === "PUT" ? save(await json(request)) : 200;
  response.end(JSON.stringify(stored));
}

for (const port of ports) createServer(answer).listen(Number(port), "127.0.0.1");
