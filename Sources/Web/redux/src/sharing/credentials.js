// Recognizes the plain credentials in an action, because colleagues' machines store what they get.
//
// A match stops the action, so the rule leaves out what is often ordinary data, such as an article "state-secret".

import { isObject } from "../locks/details.js";

const credentialKey =
  /(token|secret|password(hash)?|passwd|credential|authorization|cookie|jwt|(api|private|secret|access)key)$/i;

/** Other keys with a hyphen are more often the ids of articles than the names of headers. */
const headerKey = /^(x-.*|(access|api|auth|client|csrf|proxy|refresh|session|set)-[^-]*)$/i;

/** An object or an array counts only under one of these whole keys. Under `secret`, it is often a record. */
const collectionKey = /^(tokens?|credentials?|password|cookies|set-cookie)$/i;

/** A JWT, or the value of an Authorization header. */
const credentialText = /^(eyJ[\w-]+\.[\w-]+\.[\w-]*|[Bb]earer [\w.~+/=-]{20,})$/;

/** @type {(key: string, value: unknown) => boolean} */
function isCredential(key, value) {
  if (isObject(value)) {
    // An HTTP client's error has its whole request.
    const isRequest = "method" in value && "headers" in value;
    return isRequest || collectionKey.test(key);
  }
  if (typeof value !== "string" || value === "") return false;
  const mayNameCredential = !key.includes("-") || headerKey.test(key);
  return credentialText.test(value) || mayNameCredential && credentialKey.test(key.replace(/[-_ ]/g, ""));
}

/**
 * The path of the first plain credential, such as `payload.user.token`.
 * @param {object} json an action as it would be sent
 * @returns {string | undefined}
 */
export function findCredential(json) {
  for (const [key, value] of Object.entries(json)) {
    if (isCredential(key, value)) return key;
    const rest = isObject(value) ? findCredential(value) : undefined;
    if (rest !== undefined) return `${key}.${rest}`;
  }
  return undefined;
}
