// How the stage shows a step of Why?, in a lab or in a replay.

import type { ElectionBeat } from "../../core/beats.ts";
import { timersOf } from "../../core/elections.ts";
import type { Moment } from "../../core/past.ts";
import type { State } from "../../core/rows.ts";
import type { Setup, View } from "../../views/stage/view.ts";

const BALLOT_MS = 1_200;
const ELECTION: Setup = { layers: ["caption", "control-plane", "members", "leaders", "election"] };

export interface StepPicture {
  light: string[];
  election: Omit<ElectionBeat, "id" | "ms" | "timers"> | null;
}

export const viewOf = ({ light, election }: StepPicture): Partial<Pick<View, "light" | "hasSpotlight" | "setup">> => ({
  light,
  hasSpotlight: !election,
  ...(election && { setup: ELECTION }),
});

/** The election timers run down from the time of the previous step, `since`. */
export function momentOf({ election }: StepPicture, index: number, state: State, since: number, at: number): Moment {
  const timers = timersOf(Object.entries(state.member ?? {}), since, at);
  return { at, state, beat: election && { ...election, timers, id: -1 - index, ms: BALLOT_MS } };
}
