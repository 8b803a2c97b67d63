// What the caption says about customers' requests.

import type { Tables } from "../../../core/rows.ts";
import { RATE_MIN } from "../../../words.js";
import { sum } from "../model/scene.ts";
import { percent } from "../model/traffic.ts";
import { type Claim, claim, type Report } from "./claims.ts";
import { mayCustomersFail } from "./guesses.ts";

const NAMED_MAX = 3;

export const nameOf = (key: string): string => key.split("/")[1] ?? "";

/** Add up rates in thousandths, and return requests per second. */
export const perSecond = (rates: number[]): number => sum(rates) / 1000;

export const failingRate = (store: Tables): number =>
  perSecond(Object.values(store.table("route")).flatMap(({ failed }) => Object.values(failed)));

/** Say how many requests fail: those to some routes' Services, or else all of them. */
export function failingRequests(store: Tables, hurt: string[] = [], needs = ""): Claim {
  const all = store.table("route");
  const services = [...new Set(hurt.map((name) => all[name].service))];
  const isNamed = services.length > 0 && services.length <= NAMED_MAX && services.every(Boolean);
  const routes = Object.values(all).filter(({ service }) => !isNamed || services.includes(service));
  const errors = perSecond(routes.flatMap(({ failed }) => Object.values(failed)));
  const n = percent(errors, perSecond(routes.map(({ rps }) => rps)));
  return claim("requests-fail", { n, needs, names: isNamed ? services.map(nameOf) : [] });
}

/** Name the slow Services. With `nodes`, only name those whose requests are retried because of these nodes. */
export function slowRequests(store: Tables, nodes?: string[]): Report | undefined {
  // A large lab has no rows for these pods.
  const isThere = (key: string) => !store.table("pod")[key] || nodes!.includes(store.table("pod")[key].node);
  const isCaused = (name: string) =>
    !nodes || Object.values(store.table("obstacle")).some(({ route, pods }) => route === name && pods.some(isThere));
  const services = Object.entries(store.table("route"))
    .filter(([name, { slow, service }]) => service && slow / 1000 >= RATE_MIN && isCaused(name))
    .map(([, { service }]) => nameOf(service));
  return services.length
    ? { level: "warn", happened: [claim("requests-slow", { names: [...new Set(services)] })] }
    : undefined;
}

/** Say that customers are fine, if there are any and they are. */
export function reassurance(store: Tables, isTrouble: boolean): Claim[] {
  const routes = Object.values(store.table("route"));
  const harmed = failingRate(store) + perSecond(routes.map(({ slow }) => slow));
  const isFine = harmed < RATE_MIN && !mayCustomersFail(store);
  return routes.some(({ rps }) => rps) && isFine ? [claim(isTrouble ? "unaffected" : "all-served")] : [];
}
