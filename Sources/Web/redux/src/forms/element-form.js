// The form inside a <byline-lock>, as its LockControl sees it.

/** @import { LockElement } from "../../byline-redux.js" */
/** @import { LockedForm } from "./lock-facts.js" */

/** @type {(element: LockElement) => LockedForm} */
export const elementForm = (element) => ({
  initial() {
    // The user may have typed before the element was defined.
    const field = /** @type {HTMLInputElement | null} */ (element.querySelector("input:focus, textarea:focus"));
    return {
      title: element.getAttribute("headline") ?? undefined,
      revision: element.getAttribute("revision") ?? undefined,
      hasInput: field?.value !== field?.defaultValue,
    };
  },
  facts: () => ({ canLoad: Boolean(element.load), mergesLoads: false, savesBySubmission: element.hasAttribute("fields") }),
  load: (article, signal) => element.load?.(article, signal),
});
