// Code that compiles against the types of 0.17.0, and so must go on compiling.

import type { BylineElements, LockAttributes, NewsroomEvent } from "byline-redux";

export const inline: LockAttributes = { article: "budget", inline: true };
export const fromMarkup: BylineElements["byline-lock"] = { article: 7, inline: "", fields: "" };
// @ts-expect-error A framework would write `inline="false"`, which still counts as set.
export const floating: LockAttributes = { inline: false };

// An event's unknown fields can be read.
export const detail = (event: NewsroomEvent): string => event.addedLater;
