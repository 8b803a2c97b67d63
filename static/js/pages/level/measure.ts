// The measure that explains a run: what one app's pods can serve, against what its customers ask for.

import type { Moment } from "../../core/past.ts";
import { sum } from "../../views/stage/model/scene.ts";

/** The rates are in requests per second. */
export interface Sample {
  /** Counted from the start of the run. */
  atMs: number;
  demand: number;
  failing: number;
  /** What the pods that get customers can serve. */
  capacity: number;
}

/** Measure the app behind a Service, such as "default/web", at each moment of a run. */
export function measure(moments: Moment[], service: string): Sample[] {
  return moments.map(({ at, state }) => {
    const routes = Object.values(state.route ?? {}).filter((each) => each.service === service);
    const doors = (state.service?.[service]?.endpoints ?? []).map((pod) => state.door?.[pod]);
    return {
      atMs: at - moments[0].at,
      demand: sum(routes.map(({ rps }) => rps)) / 1_000,
      failing: sum(routes.flatMap(({ failed }) => Object.values(failed))) / 1_000,
      capacity: sum(doors.map((door) => (door?.is_open ? door.capacity : 0))) / 1_000,
    };
  });
}
