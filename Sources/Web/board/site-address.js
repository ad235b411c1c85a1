// Reads the address that an editor types to allow a site.

import { t } from "./language.js";

const loopbackHost = /^(127\.[\d.]+|\[::1\]|(.+\.)?localhost)$/;

/**
 * A server on this machine rarely has a certificate.
 * @param {string} address
 */
function withScheme(address) {
  if (address.includes("://")) return address;
  return `${loopbackHost.test(new URL(`https://${address}`).hostname) ? "http" : "https"}://${address}`;
}

/**
 * The origin of an address as people type or paste it: "cms.example/articles" gives "https://cms.example".
 * @param {string} address
 */
export function originOf(address) {
  try {
    const { protocol, origin } = new URL(withScheme(address));
    if (/^https?:$/.test(protocol)) return origin;
  } catch {
    // The error below says more.
  }
  throw new Error(t("This is not a site's address; type one such as https://cms.example."));
}
