// The page's language, and the messages of its catalogue. A message without a translation stays English.

import { isolated } from "./isolation.js";
// @ts-expect-error The daemon generates this file.
import { isSeat, language as servedLanguage } from "./version.js";

/** @typedef {Record<string, string | number | null | undefined>} Values */
/** @typedef {{plurals: number[], messages: Record<string, string | string[] | undefined>}} Catalogue */

/** A guest's browser keeps her choice, because the page needs it before she has signed in. */
export function guestsChoice() {
  try {
    return isSeat ? localStorage.getItem("language") : null;
  } catch {
    // site-data.js reports a browser that blocks its storage.
    return null;
  }
}

/** @type {(code: string) => Promise<Catalogue | null>} */
const fetchCatalogue = (code) =>
  fetch(`/languages/${code}.json`)
    .then((response) => (response.ok ? response.json() : null))
    .catch(() => null);

const wanted = guestsChoice() ?? servedLanguage;
const catalogue = wanted === "en" ? null : await fetchCatalogue(wanted);

/** @type {string} gettext's code, such as "de" or "pt_BR" */
export const language = catalogue ? wanted : "en";
export const languageTag = language.replace("_", "-");

/** Byline's English has no comma before "and". */
export const listLocale = language === "en" ? "en-GB" : languageTag;

/** The page's language with the browser's region, such as "de-AT", if the browser has that language. */
const regionalTag = () => (navigator.language.startsWith(`${languageTag}-`) ? navigator.language : languageTag);

/** For dates and times. English keeps the browser's formats, because it also stands in for missing languages. */
export const locale = language === "en" ? undefined : regionalTag();

const numbers = new Intl.NumberFormat(listLocale);

/** @type {(message: string, values: Values) => string} */
const format = (message, values) =>
  message.replace(/\{(\w+)\}/g, (_, name) => {
    const value = values[name] ?? "";
    return typeof value === "number" ? numbers.format(value) : isolated(value);
  });

/** @type {(key: string, form?: number) => string | undefined} */
const lookUp = (key, form = 0) => [catalogue?.messages[key]].flat()[form];

/**
 * Translates a message, and fills in its placeholders. Each value is cleaned, and keeps its own writing direction.
 * The message must be a plain string, so that it can be extracted.
 * @type {(message: string, values?: Values) => string}
 */
export const t = (message, values = {}) => format(lookUp(message) || message, values);

/**
 * For a message whose English has several meanings.
 * @type {(context: string, message: string, values?: Values) => string}
 */
export const tc = (context, message, values = {}) => format(lookUp(`${context}\u0004${message}`) || message, values);

/**
 * @param {string} singular
 * @param {string} plural
 * @param {number} count chooses the form, and fills in the placeholder of that name
 * @param {Values} [values]
 */
export function tn(singular, plural, count, values = {}) {
  const form = catalogue?.plurals[count < 200 ? count : 100 + (count % 100)];
  return format(lookUp(singular, form) || (count === 1 ? singular : plural), { count, ...values });
}

/** Translates the page's HTML, in which each text and label is a message. Call it before anything is added. */
export function translatePage() {
  document.documentElement.lang = languageTag;
  for (const element of document.body.querySelectorAll(":not([translate=no])")) {
    for (const node of element.childNodes) if (node instanceof Text) translateNode(node);
  }
  for (const name of ["aria-label", "placeholder"]) {
    for (const element of document.querySelectorAll(`[${name}]`))
      translateNode(/** @type {Attr} */ (element.getAttributeNode(name)));
  }
}

/** @param {Text | Attr} node keeps the white space around its text */
function translateNode(node) {
  node.nodeValue = (node.nodeValue ?? "").replace(/\S(.*\S)?/s, (text) => t(text.replace(/\s+/g, " ")));
}
