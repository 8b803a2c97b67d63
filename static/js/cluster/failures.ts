// Counts failed requests for a picture, exactly as `failed()` does for a lesson's text.

import type { Tables } from "../core/rows.ts";

const PARTS = 1_000_000;

/** Return the failed requests since the lab opened, in millionths, without those that have the `ignored` cause. */
export function failedParts(store: Tables, now: number, ignored = ""): number {
  const totals = store.table("totals").users;
  if (!totals) return 0;
  const rates = Object.values(store.table("route")).flatMap((route) => Object.entries(route.failed));
  const rate = rates.reduce((sum, [cause, each]) => sum + (cause === ignored ? 0 : each), 0);
  // The totals stop at the last change in traffic. Rates are in thousandths per second, and time is in ms.
  return totals.failed_parts - (totals.failed[ignored] ?? 0) * PARTS + rate * Math.max(0, now - totals.at);
}

/** Return the failed requests of the current step or test, or else of the whole lab. */
export function countFailures(store: Tables, now: number): number {
  const before = store.failedBefore;
  // A new lab is unreachable until its ingress controllers have started, which is before anyone sees it.
  const parts = before === undefined ? failedParts(store, now, "unreachable") : failedParts(store, now) - before;
  return parts > 0 ? Math.floor(parts / PARTS) : 0;
}

/** Return whether requests fail because a workload's pods can't keep up. */
export const isOverloaded = (store: Tables, workload: string): boolean =>
  Object.values(store.table("obstacle")).some(({ cause, apps }) => cause === "overloaded" && apps?.includes(workload));
