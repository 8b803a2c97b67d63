import { wholeSeconds } from "../../core/clock.ts";

/** Return each phase's length in whole seconds. Rounding their ends, and not the lengths, makes them add up. */
export function phaseLengths(phases: { since: number; until: number }[]): number[] {
  const elapsed = (at: number) => wholeSeconds(at - phases[0].since);
  return phases.map(({ since, until }) => elapsed(until) - elapsed(since));
}
