// The elements in React, with the declaration of GuardACMS.md.

import type { LockElement } from "byline-redux";

declare const lock: React.RefObject<LockElement>;

export const form = <byline-lock article={7} headline="Budget" revision={3} ref={lock} inline><textarea /></byline-lock>;
export const row = <li><byline-holder key="budget" article="budget" class="holder" /></li>;
// @ts-expect-error The attribute is misspelled.
export const misspelled = <byline-lock artikel="budget" />;
// @ts-expect-error An article is named by its id.
export const record = <byline-holder article={{ id: 7 }} />;
