// What Ada's daemon reports in each situation, while Grace has an article. DaemonTests records snapshots.json.

import { readFileSync } from "node:fs";
import { events, reducer } from "../../../Sources/Web/redux/byline-redux.js";

export const article = "Articles/budget.md";

/** The first event of the stream, by situation. */
export const snapshots = JSON.parse(readFileSync(new URL("snapshots.json", import.meta.url), "utf8"));

export const ada = snapshots.allIsWell.presence.find(({ self }) => self);

/** Byline's slice of a live store that has received a situation's snapshot, and then these events. */
export const sliceIn = (situation, ...later) => [
  events.connectionChanged({ status: "live", cause: null }),
  events.synced(snapshots[situation]),
  ...later.map((payload) => ({ type: `byline/${payload.event}`, payload })),
].reduce(reducer, undefined);

/** Grace's lock in a situation. */
const lockIn = (situation) => snapshots[situation].locks.find((lock) => lock.article === article);

/** The event that changes some fields of Grace's lock. */
export const lockChange = (situation, fields) => ({ event: "refreshed", locks: [{ ...lockIn(situation), ...fields }] });

/** The event that reports Ada's pending claim of the article. */
export const pendingClaim = (situation) =>
  ({ event: "pending", article, lock: { ...lockIn(situation), state: "pending", holder: ada } });

/** The event that shows Grace as here. */
export function arrival(situation) {
  const grace = snapshots[situation].presence.find(({ member }) => member === lockIn(situation).holder.member);
  return { event: "memberHere", presence: [{ ...grace, state: "here" }] };
}
