// Plays a lab's past forward, one moment after another, until it reaches the present.

import { sleep } from "../../core/clock.ts";
import type { Store } from "../../core/lab.ts";
import { RESOLUTION_MS } from "../../core/past.ts";

/** A worker rebuilds each moment, so they come slowly. */
const MOMENT_MS = 500;
/** At Auto speed, each moment covers this share of the way to the next event. */
const AUTO_SHARE = 1 / 3;

/** Counts presses, so that only the latest one keeps playing. */
let presses = 0;

function nextMoment(store: Store, at: number): number {
  if (store.pace?.mode === "manual") return at + Math.max(RESOLUTION_MS, store.pace.speed * MOMENT_MS);
  const event = store.history.marks.find((mark: { at: number }) => mark.at > at)?.at ?? store.liveNow() + 6 * MOMENT_MS;
  return at + Math.max(MOMENT_MS, AUTO_SHARE * (event - at));
}

export async function togglePastPlayback(store: Store): Promise<void> {
  const { past } = store;
  const press = ++presses;
  past.isPlaying = !past.isPlaying;
  while (past.isPlaying && press === presses) {
    const at = nextMoment(store, past.at!);
    if (at >= store.liveNow()) past.leave();
    else await Promise.all([document.hidden || past.look(at), sleep(MOMENT_MS)]);
  }
}
