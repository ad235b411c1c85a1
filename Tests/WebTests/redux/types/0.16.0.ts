// Code that compiles against the types of 0.16.0, and so must go on compiling.

import { converge, convergeOptimistically, replayWindow } from "byline-redux";
import type { Action, EmittedAction, StandardAction } from "byline-redux";

const text = (state = "", action: Action): string => state + action.type;
declare function dispatch<Dispatched extends { type: string; [more: string]: unknown }>(action: Dispatched): Dispatched;

// These forms also compile against 0.15.0.
export const slices = [text].map(converge);
export const mock: typeof converge = (reducer) => (_, action) => {
  const present = reducer(undefined, action);
  return { present, base: present, log: [] };
};
export const fields: Record<keyof ReturnType<(typeof slices)[0]>, true> = { present: true, base: true, log: true };

const field = convergeOptimistically(text);
export const present: string = field(undefined, { type: "init" }).present;
export const log: EmittedAction[] = field({ present, base: "", log: [] }, { type: "init" }).log;
export const either = [converge, convergeOptimistically].map((wrap) => wrap(text));
// @ts-expect-error The slice has the reducer's state.
export const count: number = field(undefined, { type: "init" }).present;

export const request: StandardAction = replayWindow();
export const replay = async (): Promise<string> => (await dispatch(replayWindow())).text;
export const later = async () => dispatch(replayWindow());
export const handler: (event: { type: string }) => unknown = replayWindow;
