// Real time as signals: a tick for clocks, and deadlines for things that expire without an event.

import { Revision } from "./signals.ts";

const TICK_MS = 1_000;

const deadlines = new Map<number, Revision>();
const wallClock = new Revision();
let wallTimer = 0;

/** Set a timer for the next tick. All clocks share one rhythm, so their seconds are even and they change together. */
export const atNextTick = (callback: () => void): number =>
  setTimeout(callback, Math.ceil(TICK_MS - (performance.now() % TICK_MS)));

/** Round a duration down to whole seconds, as `seconds()` does in a lesson's text. */
export const wholeSeconds = (ms: number): number => ms - (ms % 1_000);

/** Whether less than `ms` have passed since a reading of `performance.now()`. The caller is redrawn when the time is up. */
export function isWithin(since: number, ms: number): boolean {
  const deadline = since + ms;
  const left = deadline - performance.now();
  if (!(left > 0)) return false;
  if (!deadlines.has(deadline)) {
    const expiry = new Revision();
    deadlines.set(deadline, expiry);
    setTimeout(() => {
      deadlines.delete(deadline);
      expiry.bump();
    }, Math.ceil(left));
  }
  deadlines.get(deadline)!.watch();
  return true;
}

/** Return `Date.now()`. The caller is redrawn at the next tick, even if the lab is paused. */
export function wallTime(): number {
  wallTimer ||= atNextTick(() => {
    wallTimer = 0;
    wallClock.bump();
  });
  wallClock.watch();
  return Date.now();
}

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
