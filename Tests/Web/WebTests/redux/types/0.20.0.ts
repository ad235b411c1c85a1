// Code that compiles against the types of 0.20.0, and so must go on compiling.

import type { Daemon, EditingDetails } from "byline-redux";

export const isCutOff = (daemon: Daemon): boolean => daemon.cutOff || daemon.connectivity === "cutOff";
export const details: EditingDetails = { takeAnyway: true };
// @ts-expect-error It takes a Boolean.
export const wrong: EditingDetails = { takeAnyway: "yes" };
