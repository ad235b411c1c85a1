// Serves desk.html, and appends each submitted form to a file: node desk.mjs PORT FILE
// The cookie `revision` stands for the stored revision.

import { appendFileSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";

const [port, submissions] = process.argv.slice(2);

const desk = (revision) =>
  readFileSync(new URL("desk.html", import.meta.url), "utf8").replace('revision="1"', `revision="${revision}"`);

async function answer(request, path) {
  if (path === "/") return desk(request.headers.cookie?.match(/revision=(\d+)/)?.[1] ?? 1);
  if (path === "/slow") await sleep(2000);
  if (request.method === "POST") appendFileSync(submissions, `${await text(request)}\n`);
  if (!path.endsWith(".js")) return "<!doctype html><h1>Done</h1>";
  return readFileSync(new URL(`../../../../Sources/Web/redux${path}`, import.meta.url));
}

createServer(async (request, response) => {
  const { pathname } = new URL(request.url, "http://site");
  const type = pathname.endsWith(".js") ? "text/javascript" : "text/html";
  response.writeHead(200, { "Content-Type": type, "Cache-Control": "no-store" }).end(await answer(request, pathname));
}).listen(Number(port), "127.0.0.1");
