// The language of the labels and the elements. Its messages come from the daemon, so the module has only English.

import { signals } from "../store/actions.js";

/** @import { HTTPClient } from "../connection/http.js" */
/** @import { StoreBridge } from "../store/store.js" */

/** @typedef {(message: string, values?: Record<string, unknown>) => string} Formatter */

/** @type {Record<string, unknown>} */
let translations = {};
/**
 * The language of `translations`; undefined for English, whose dates follow the browser's settings.
 * @type {string | undefined}
 */
let locale;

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

/** @param {string} text */
export const asSentence = (text) =>
  `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.?…]$/.test(text) ? "" : "."}`.replace(/\p{Bidi_Control}/gu, "");

/** @param {unknown[]} sentences */
export const joinSentences = (...sentences) => sentences.filter(Boolean).join(" ");

/**
 * It always has the day, so that the text is still true after midnight.
 * @param {string | number} moment
 */
export const dateAndTime = (moment) =>
  new Date(moment).toLocaleString(locale, { day: "numeric", month: "short", hour: "numeric", minute: "2-digit" });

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
 * @param {AbortSignal} signal
 */
export function followLanguage(root, { http, store }, signal) {
  let wasLive = store.state.connection.status === "live";
  async function load() {
    const tag = root.lang;
    if (tag === store.state.language) return;
    const fetched = await fetchTranslations(http, tag).catch(() => null);
    if (!fetched || tag !== root.lang) return;
    translations = fetched;
    locale = Object.keys(fetched).length > 0 ? tag.split(/[-_]/)[0] : undefined;
    store.update(signals.languageChanged(tag));
  }
  const observer = new MutationObserver(load);
  observer.observe(root, { attributeFilter: ["lang"] });
  const unwatch = store.watch(() => {
    const isLive = store.state.connection.status === "live";
    if (isLive && !wasLive) load();
    wasLive = isLive;
  });
  signal.addEventListener("abort", () => {
    observer.disconnect();
    unwatch();
  });
  load();
}
