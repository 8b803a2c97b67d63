// Finds the color of each pod on a tile, from the one-letter hash of its workload that the lab sends.

import { appColor } from "../../cluster/color.ts";
import { isOverloaded } from "../../cluster/failures.ts";
import type { Tables } from "../../core/rows.ts";

export const NEUTRAL = "app-system";
export const BUSY = "waiting";
const MARKS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

/** The same hash as `workload_mark` in simulation/projection/tiles.py. */
const markOf = (key: string): string =>
  MARKS[[...key].reduce((hash, each) => (hash * 31 + each.charCodeAt(0)) % 9973, 0) % MARKS.length];

/** Return the color token of each mark. Workloads that share a mark are gray, so that no pod gets another app's color. */
export function colorsByMark(store: Tables): Record<string, string> {
  const colors: Record<string, string> = {};
  for (const [key, { ns, name, system }] of Object.entries(store.table("workload"))) {
    const mark = markOf(key);
    const color = isOverloaded(store, key) ? BUSY : appColor(store, { ns, app: name }).slice("var(--".length, -1);
    if (!system) colors[mark] = mark in colors ? NEUTRAL : color;
  }
  return colors;
}
