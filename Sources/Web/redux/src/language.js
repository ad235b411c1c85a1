// The language of the custom elements. Its messages come from the daemon, so the module has only English.

/** @import { HTTPClient } from "./http.js" */
/** @import { StoreBridge } from "./store.js" */

/** @typedef {(message: string, values?: Record<string, unknown>) => string} Formatter */

/** @type {Record<string, unknown>} */
let translations = {};

/**
 * The elements to render again when the language changes.
 * @type {Set<() => void>}
 */
export const languageWatchers = new Set();

const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/**
 * A colleague's text must not reverse the sentence around it.
 * @param {unknown} value
 */
function isolated(value) {
  const text = String(value).replace(/\p{Bidi_Control}/gu, "");
  return rightToLeft.test(text) ? `\u2068${text}\u2069` : text;
}

/** @type {Formatter} */
export const untranslated = (message, values = {}) =>
  message.replace(/\{(\w+)\}/g, (placeholder, name) => isolated(values[name] ?? placeholder));

/** @type {Formatter} */
export function t(message, values) {
  const translation = translations[message];
  return untranslated(typeof translation === "string" ? translation : message, values);
}

/** @type {(http: HTTPClient, tag: string) => Promise<Record<string, unknown>>} */
async function fetchTranslations(http, tag) {
  const [language, ...subtags] = tag.toLowerCase().split(/[-_]/);
  if (language === "" || language === "en") return {};
  /** @type {{code: string}[]} */
  const offered = await http.publicFile("/languages/index.json");
  const wanted = [...subtags.map((region) => `${language}_${region.toUpperCase()}`), language];
  const code = wanted.find((one) => offered.some(({ code }) => code === one));
  return code ? { ...(await http.publicFile(`/languages/${code}.json`)).messages } : {};
}

/**
 * Follows the attribute `lang` of `root`. After a failure, it tries again at the next connection.
 * @param {HTMLElement} root
 * @param {{http: HTTPClient, store: StoreBridge}} parts
 */
export function followLanguage(root, { http, store }) {
  let loadedTag = "";
  let wasLive = store.state.connection.status === "live";
  async function load() {
    const tag = root.lang;
    if (tag === loadedTag) return;
    const fetched = await fetchTranslations(http, tag).catch(() => null);
    if (!fetched || tag !== root.lang) return;
    loadedTag = tag;
    translations = fetched;
    languageWatchers.forEach((render) => render());
  }
  new MutationObserver(load).observe(root, { attributeFilter: ["lang"] });
  store.watch(() => {
    const isLive = store.state.connection.status === "live";
    if (isLive && !wasLive) load();
    wasLive = isLive;
  });
  load();
}
