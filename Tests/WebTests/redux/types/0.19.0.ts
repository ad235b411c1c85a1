// Code that compiles against the types of 0.19.0, and so must go on compiling.

import type { HolderAttributes, LockAttributes } from "byline-redux";

export const holder: HolderAttributes = { article: 7, class: "badge" };
export const lock: LockAttributes = { ...holder, article: "budget" };
// @ts-expect-error An article's id is no Boolean.
export const wrong: HolderAttributes = { article: true };
