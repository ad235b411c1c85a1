// Translates the extension's own sentences, and keeps colleagues' text from becoming markup.
/// <reference path="types.d.ts" />

const fs = require("node:fs");
const path = require("node:path");

let language = "en";
/** @type {Record<string, unknown>} */
let translations = {};

/**
 * A language without data is English.
 * @param {string} tag such as `de`, `pt_BR` or `pt-br`
 */
function setLanguage(tag) {
  if (tag === language) return;
  language = tag;
  const [base, region = ""] = tag.split(/[-_]/);
  const file = [`${base}_${region.toUpperCase()}`, base]
    .map((code) => path.join(__dirname, "languages", `${code}.json`))
    .find(fs.existsSync);
  translations = file ? JSON.parse(fs.readFileSync(file, "utf8")).messages : {};
}

/**
 * A name in Arabic or Hebrew must not reverse the sentence around it.
 * @param {string} name
 */
function isolated(name) {
  const text = name.replace(/\p{Bidi_Control}/gu, "");
  return /[\u0590-\u08ff]/.test(text) ? `\u2068${text}\u2069` : text;
}

/** @type {(message: string, values?: Record<string, string>) => string} */
function t(message, values = {}) {
  return String(translations[message] ?? message).replace(/\{(\w+)\}/g, (_, name) => isolated(values[name]));
}

/**
 * VS Code makes `[label](command:id)` a link, and `$(name)` an icon. Notifications have no escape for
 * that, so a zero-width space breaks both.
 * @param {string} text
 */
const plain = (text) => text.replace(/([\]$])\(/g, "$1\u200b(");

module.exports = { setLanguage, isolated, t, plain };
