// Where each request goes, and where the failed ones have piled up. Every stopping place comes from the engine.

import { nameColor, serviceColor } from "../../../cluster/color.ts";
import type { ObstacleRow, PileRow } from "../../../core/fact-rows.ts";
import type { Tables } from "../../../core/rows.ts";
import { RATE_MIN } from "../../../words.js";
import { has, type View } from "../view.ts";
import { type Flow, type Pile, type Place, sum } from "./scene.ts";
import type { Rates } from "./traffic.ts";

export const CUSTOMERS = "customers";
/** A large lab doesn't say which worker gets a request. */
export const ANY_WORKER = "any";
const ANYWHERE: Place = { at: "machine", row: ANY_WORKER };
/** With these causes, a request may never have reached its pod's machine. */
const UNANSWERED = ["retried", "connect-timeout", "gave-up"];
/** The engine divides requests among pods in whole thousandths. */
const ROUNDING_ERROR = 0.005;

export const rateOf = (obstacles: ObstacleRow[]): number => sum(obstacles.map(({ rate }) => rate)) / 1000;

/** Return what stops the requests to a Service, including those that never reach it. */
export const obstaclesOf = (store: Tables, key: string, rates?: Rates): ObstacleRow[] =>
  Object.values(store.table("obstacle")).filter(({ service, route }) =>
    service ? service === key : rates?.routes.includes(route),
  );

/** Proxies can go on sending requests to a pod that has left the API. Its pile remembers where it ran. */
const nodeOf = (store: Tables, pod: string): string | undefined =>
  store.table("pod")[pod]?.node || Object.values(store.table("pile")).find((pile) => pile.pod === pod)?.node;

const isServed = (store: Tables, pod: string): boolean =>
  Object.values(store.table("route")).some(({ pods }) => pods.some(([key]) => key === pod));

const isLarge = (store: Tables): boolean => Boolean(store.table("census").pods);

function isUnreachable(store: Tables, node: string): boolean {
  const machine = store.table("machine")[node];
  return !machine || machine.power !== "on" || machine.cut;
}

/** Return where a request ends that was sent to a pod, and wasn't served. */
function placeOfFailure(view: View, service: string, pod: string, isUnanswered: boolean, node?: string): Place {
  const { store } = view;
  if (isLarge(store)) return ANYWHERE;
  const row = node || nodeOf(store, pod);
  if (!row) return { at: "unknown" };
  // A StatefulSet's pod may have come back on another worker.
  if ((store.table("pod")[pod]?.node ?? row) !== row) return { at: "machine", row };
  if (isUnanswered && isUnreachable(store, row)) return { at: "machine", row, pod };
  const isMissed = has(view, "shutters") && view.explains && store.table("door")[pod]?.missed_by.includes(service);
  return { at: isMissed && !isServed(store, pod) ? "wall" : "pod", row, pod };
}

const isAppError = ({ cause }: ObstacleRow): boolean => cause.startsWith("app-");

/** Return a pod's part of an obstacle's rate, as the engine divides it for the piles. */
function rateAt(store: Tables, obstacle: ObstacleRow, pod: string): number {
  const handled = new Map(isAppError(obstacle) ? store.table("route")[obstacle.route]?.pods : []);
  const weightOf = (key: string) => handled.get(key) || 1;
  return (rateOf([obstacle]) * weightOf(pod)) / sum(obstacle.pods.map(weightOf));
}

/** A pod's rate includes the requests that it answers too late or with an error. Return only the successful ones. */
function servedRates(
  store: Tables,
  { pods, rps, errors }: Rates,
  obstacles: ObstacleRow[],
  isLocated: boolean,
): [string, number][] {
  const at = (key: string) => obstacles.filter((each) => each.pods.includes(key));
  const answered = Object.entries(pods).map(([key, rate]) => {
    const appErrors = at(key).filter(isAppError);
    return {
      key,
      rate: rate - sum(appErrors.map((each) => rateAt(store, each, key))),
      mayFail: !isLocated || at(key).some(({ cause }) => cause === "gave-up"),
    };
  });
  // Only the total says how many more of them failed.
  const excess = Math.max(0, sum(answered.map(({ rate }) => rate)) - (rps - errors));
  const share = excess / sum(answered.map(({ rate, mayFail }) => (mayFail ? rate : 0)));
  return answered
    .map(({ key, rate, mayFail }): [string, number] => [key, mayFail ? rate * (1 - share) : rate])
    .filter(([, rate]) => rate > ROUNDING_ERROR);
}

export function serviceFlows(view: View, source: string, rates: Rates | undefined, isSelected: boolean): Flow[] {
  const { store } = view;
  const service = store.table("service")[source];
  const color = service ? serviceColor(service) : "var(--app-system)";
  const flow = (outcome: Flow["outcome"], rate: number, place: Place): Flow => ({
    source,
    color,
    outcome,
    rate,
    ...place,
  });
  const atPod = (pod: string): Place => ({ at: "pod", pod, row: nodeOf(store, pod) });
  const obstacles = obstaclesOf(store, source, rates);
  const stopped = obstacles.flatMap((obstacle): Flow[] => {
    const [{ at, cause, pods }, rate] = [obstacle, rateOf([obstacle])];
    const outcome = cause === "retried" ? cause : "failed";
    if (rate < RATE_MIN) return [];
    if (at !== "pod") return [flow(outcome, rate, { at })];
    if (isLarge(store)) return [flow(outcome, rate, ANYWHERE)];
    return pods.map((pod) =>
      flow(outcome, rateAt(store, obstacle, pod), placeOfFailure(view, source, pod, UNANSWERED.includes(cause))),
    );
  });
  if (!rates?.rps)
    return isSelected && !stopped.length
      ? (service?.endpoints ?? []).map((key) => flow("idle", 0, atPod(key)))
      : stopped;
  // Protected homework isn't told where its requests fail.
  if (rates.errors >= RATE_MIN && !Object.keys(store.table("obstacle")).length)
    stopped.push(flow("failed", rates.errors, { at: "unknown" }));
  const isLocated = stopped.every(({ at }) => at !== "unknown");
  const served = servedRates(store, rates, obstacles, isLocated).map(([key, rate]) => flow("served", rate, atPod(key)));
  if (isLarge(store) && rates.rps - rates.errors >= RATE_MIN)
    served.push(flow("served", rates.rps - rates.errors, ANYWHERE));
  return [...served, ...stopped];
}

export function serverFlows(store: Tables, all: Rates[]): Flow[] {
  const containers = store.table("container");
  const to = (key: string, outcome: Flow["outcome"], rate: number): Flow => ({
    source: CUSTOMERS,
    color: nameColor(containers[key].app),
    outcome,
    rate,
    at: isUnreachable(store, containers[key].server) ? "machine" : "pod",
    row: containers[key].server,
    pod: key,
  });
  const served = all
    .flatMap((rates) => Object.entries(rates.pods))
    .filter(([key, rate]) => rate > 0 && containers[key]?.serves)
    .map(([key, rate]) => to(key, "served", rate));
  const errors = sum(all.map((rates) => rates.errors));
  if (errors < RATE_MIN) return served;
  const culprits = Object.keys(containers).filter((key) => containers[key].ports.length > 0 && !containers[key].serves);
  return [
    ...served,
    ...(culprits.length
      ? culprits.map((key) => to(key, "failed", errors / culprits.length))
      : [{ source: CUSTOMERS, color: nameColor("web"), outcome: "failed", rate: errors, at: "unknown" } as const]),
  ];
}

const countOf = ({ failed, rate, since, until }: PileRow, now: number): number =>
  until !== null && now >= until ? 0 : (failed + (rate * Math.max(0, now - since)) / 1000) / 1000;

/** Return one pile for each place where requests to these Services have recently failed. */
export function buildPiles(view: View, services: string[]): Pile[] {
  const { store } = view;
  const groups = new Map<string, { place: Place; source: string; rows: PileRow[] }>();
  for (const row of Object.values(store.table("pile"))) {
    const { at, service, pod, node, until } = row;
    if ((at !== "ingress" && !services.includes(service)) || (until !== null && until <= store.readAt)) continue;
    const place: Place = at === "pod" ? placeOfFailure(view, service, pod, true, node) : { at };
    const key = [place.at, { service, machine: place.row, pod, wall: pod, ingress: "", unknown: "" }[place.at]]
      .filter(Boolean)
      .join(" ");
    groups.set(key, { place, source: service, rows: [...(groups.get(key)?.rows ?? []), row] });
  }
  return [...groups]
    .filter(([, { place }]) => place.at !== "unknown")
    .map(([key, { place, source, rows }]) => ({
      key,
      source,
      ...place,
      isGrowing: rows.some(({ rate }) => rate > 0),
      count: (now) => sum(rows.map((row) => countOf(row, now))),
    }));
}
