// Code that compiles against the types of 0.18.0, and so must go on compiling.

import type { NewsroomEvent } from "byline-redux";

export const alertNumber = (event: NewsroomEvent): number | undefined => event.alert;
export const isKept = (event: NewsroomEvent): boolean => event.keptVersion ?? false;
// @ts-expect-error An alert's number is no string.
export const alertName = (event: NewsroomEvent): string | undefined => event.alert;
