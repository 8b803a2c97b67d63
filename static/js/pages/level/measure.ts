// The measure that explains a run: what one app's pods can serve, against what its customers ask for.

import type { Moment } from "../../core/past.ts";
import { sum } from "../../views/stage/model/scene.ts";

/** The rates are in requests per second. */
export interface Sample {
  /** Counted from the start of the run. */
  atMs: number;
  demand: number;
  failing: number;
  /** The pods that get customers and serve them. */
  serving: { zone: string; capacity: number }[];
  /** How many pods get customers although they're starting, stopping or without power. */
  closed: number;
}

export const capacityOf = ({ serving }: Sample, zones?: string[]): number =>
  sum(serving.filter(({ zone }) => zones?.includes(zone) ?? true).map(({ capacity }) => capacity));

/** Measure the app behind a Service, such as "default/web", at each moment of a run. */
export function measure(moments: Moment[], service: string): Sample[] {
  return moments.map(({ at, state }) => {
    const routes = Object.values(state.route ?? {}).filter((each) => each.service === service);
    const endpoints = state.service?.[service]?.endpoints ?? [];
    const serving = endpoints
      .filter((pod) => state.door?.[pod]?.is_open)
      .map((pod) => ({
        zone: state.machine?.[state.pod?.[pod]?.node ?? ""]?.zone ?? "",
        capacity: state.door![pod].capacity / 1_000,
      }));
    return {
      atMs: at - moments[0].at,
      demand: sum(routes.map(({ rps }) => rps)) / 1_000,
      failing: sum(routes.flatMap(({ failed }) => Object.values(failed))) / 1_000,
      serving,
      closed: endpoints.length - serving.length,
    };
  });
}
