// What a pod's drawing says beyond its status: its shutter, how hard it's working, and its protections.

import { nameColor, serviceColor } from "../../../cluster/color.ts";
import type { Protection } from "../../../core/fact-rows.ts";
import { quorumOf } from "../../../core/quorum.ts";
import type { PodRow, Tables } from "../../../core/rows.ts";
import { number, t } from "../../../words.js";
import { has, type View } from "../view.ts";
import { type Block, present, type Resource, type Stall } from "./scene.ts";

/** A pod that uses this much more than it requests is busy. */
const BURSTING = 1.15;

/** The glossary's term for each protection. */
export const PROTECTION_TERMS: Record<Protection, string> = {
  probe: "readiness-probe",
  "pre-stop": "prestop",
  spread: "topology-spread",
  budget: "budget",
  autoscaler: "autoscaler",
  "high-priority": "priority-class",
  "low-priority": "priority-class",
};

/** These concern all of a workload's pods together, so a pod only shows them while they act on it. */
const SHARED: Protection[] = ["spread", "budget"];

const entriesOf = (store: Tables, key: string) =>
  Object.entries(store.table("protection")[key] ?? {}) as [Protection, boolean][];

/** Return a function that describes pods. It first finds which pods get requests. */
export function stallMaker(view: View): (key: string, pod: PodRow) => Stall {
  const { store, explains } = view;
  const served = new Map<string, number>();
  for (const [key, rate] of Object.values(store.table("route")).flatMap(({ pods }) => pods))
    served.set(key, (served.get(key) ?? 0) + rate);
  const overloaded = Object.values(store.table("obstacle")).flatMap(({ cause, pods }) =>
    cause === "overloaded" && explains ? pods : [],
  );
  return (key, pod) => {
    const door = has(view, "shutters") && explains ? store.table("door")[key] : undefined;
    const isBusy = pod.state === "ok" && has(view, "usage") && pod.cpu > 0 && pod.used_cpu > BURSTING * pod.cpu;
    const rate = served.get(key) ?? 0;
    return {
      shutter: !door || !pod.runs ? undefined : !door.is_open ? "down" : door.is_closing ? "closing" : undefined,
      isMissed: Boolean(door?.missed_by.length),
      load: overloaded.includes(key) ? "overloaded" : isBusy ? "busy" : rate ? "serving" : "idle",
      // A neighbor can take CPU from a pod just before its rate is updated.
      rates: door && rate && rate <= door.capacity ? [rate / 1000, door.capacity / 1000] : undefined,
      protections: has(view, "protections")
        ? entriesOf(store, key)
            .map(([kind, isActing]) => ({ kind, isActing: isActing && explains }))
            .filter(({ kind, isActing }) => isActing || !SHARED.includes(kind))
        : [],
    };
  };
}

/** Return the protections that a workload's pods share. */
export function sharedProtections(view: View, workload: string): Stall["protections"] {
  const { store } = view;
  if (!has(view, "protections")) return [];
  const all = Object.keys(store.table("protection"))
    .filter((key) => store.table("pod")[key]?.workload === workload)
    .flatMap((key) => entriesOf(store, key));
  const shared = SHARED.filter((kind) => all.some(([each]) => each === kind)).map((kind) => ({
    kind,
    isActing: view.explains && all.some(([each, isActing]) => each === kind && isActing),
  }));
  const autoscaler = Object.values(store.table("autoscaler")).find((each) => each.workload === workload);
  // It acts from a decision that changes the count until its next decision.
  const isScaling = Boolean(autoscaler?.wanted) && autoscaler!.wanted !== autoscaler!.pods && quorumOf(store).has;
  return present(...shared, autoscaler && { kind: "autoscaler" as const, isActing: view.explains && isScaling });
}

export const describeProtection = ({ kind, isActing }: Stall["protections"][number]): string =>
  ({
    probe: isActing ? t("its readiness probe keeps requests away") : t("has a readiness probe"),
    "pre-stop": isActing ? t("still serving while it stops") : t("has a preStop hook"),
    spread: isActing ? t("a spread rule keeps it waiting") : t("has a spread rule"),
    budget: isActing ? t("a disruption budget refuses its eviction") : t("has a disruption budget"),
    autoscaler: t("has an autoscaler"),
    "high-priority": isActing ? t("part of a preemption") : t("has a high priority"),
    "low-priority": isActing ? t("part of a preemption") : t("has a low priority"),
  })[kind];

/** Say in words what the drawing shows. Protections that aren't acting have their own tooltips. */
export const describeStall = ({ shutter, isMissed, load, rates, protections }: Stall): string[] =>
  present(
    shutter === "down" && t("not listening"),
    isMissed && t("its Service calls a port that it doesn’t listen on"),
    load === "overloaded" ? t("overloaded") : load === "busy" && t("busy"),
    rates && t("serving {n} of at most {max} requests per second", { n: number(rates[0]), max: number(rates[1]) }),
    ...protections.filter(({ isActing }) => isActing).map(describeProtection),
  );

/** Return the pods that have left a worker and the API, while requests are still sent to them. */
export function departedBlocks(view: View, node: string, resource: Resource): (Block & { created: number })[] {
  const { store } = view;
  // A large lab has no rows for most pods, and a pod that was deleted by force may still be running.
  if (!has(view, "shutters") || !view.explains || store.table("tile")[node]) return [];
  const { strays = {} } = store.table("lost")[node] ?? {};
  const piles = Object.values(store.table("pile")).filter(
    (pile) => pile.node === node && pile.rate > 0 && !store.table("pod")[pile.pod] && !(pile.pod in strays),
  );
  return [...new Map(piles.map((pile) => [pile.pod, pile])).values()].map(({ pod, service, created }) => {
    const [row, name] = [store.table("service")[service], service.split("/")[1]];
    // Where pods are as wide as their requests, it leaves a gap like one of its Service's other pods.
    const sibling = has(view, "widths") && row?.endpoints?.[0];
    return {
      key: pod,
      created,
      name,
      label: `${pod.split("/")[1]}, ${t("stopped, but still gets requests")}`,
      badge: t("stopped"),
      status: "gone",
      size: (sibling && store.table("pod")[sibling]?.[resource]) || 0,
      marks: ["departed"],
      color: row ? serviceColor(row) : nameColor(name),
    };
  });
}
