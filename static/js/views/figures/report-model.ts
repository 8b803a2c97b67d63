// What the `report` figure says, computed from the lab's tables.

import type { AutoscalerRow, Rows, Tables } from "../../core/rows.ts";
import { causeWord } from "../../state/causes.js";
import { many, t } from "../../words.js";
import { sum } from "../stage/model/scene.ts";
import { scalingOf } from "../close-ups/scaling-model.ts";

/** Count the requests since the lab opened. `causes` holds pairs of a cause and a count, the largest first. `rps` is the current rate. */
export function countRequests(store: Tables, now: number) {
  const { at = now, ok = 0, slow = 0, failed = {} } = store.table("totals").users ?? {};
  const routes = Object.values(store.table("route"));
  // The counters stop at the last change in traffic. Rates are in thousandths per second, and time is in ms.
  const since = (rateOf: (route: Rows["route"]) => number) =>
    Math.floor((sum(routes.map(rateOf)) * Math.max(0, now - at)) / 1e6);
  const causes = [...new Set([failed, ...routes.map((route) => route.failed)].flatMap(Object.keys))]
    .map((cause): [string, number] => [cause, (failed[cause] ?? 0) + since((route) => route.failed[cause] ?? 0)])
    .filter(([, count]) => count > 0)
    .sort(([, a], [, b]) => b - a);
  const counts = {
    ok: ok + since((route) => route.ok),
    slow: slow + since((route) => route.slow),
    lost: sum(causes.map(([, count]) => count)),
  };
  return {
    ...counts,
    total: counts.ok + counts.slow + counts.lost,
    causes,
    rps: sum(routes.map((route) => route.rps)) / 1000,
  };
}

/** Explain why requests were lost. */
export function explainCause(cause: string): string {
  return (
    {
      "connect-timeout": t("Sent to a dead node before the cluster noticed"),
      "gave-up": t("Timed out after trying several pods on a dead node"),
      "no-endpoints": t("The Service had no ready pods left"),
      overloaded: t("More traffic than the remaining pods could handle"),
    }[cause] ?? causeWord(cause)
  );
}

/** Describe a Deployment's replicas, their spread and its autoscaler, each with advice if it led to lost requests. */
export function reviewSetup(store: Tables, name: string, { causes }: { causes: [string, number][] }) {
  const { autoscaler, pods } = scalingOf(store, `default/Deployment/${name}`);
  const wanted = store.table("workload")[`default/Deployment/${name}`]?.wanted ?? 0;
  const nodes = new Set(pods.map(([, pod]) => pod.node).filter(Boolean)).size;
  const had = (...names: string[]) => causes.some(([cause]) => names.includes(cause));
  const wasDown = had("connect-timeout", "no-endpoints");
  const wasOverloaded = had("overloaded");
  const replicas = autoscaler?.min ?? wanted;
  return [
    {
      title: t("Replicas"),
      value: many("{n} pod", "{n} pods", wanted),
      advice:
        (wasDown && replicas < 2 && t("Run more than one, so that a pod survives.")) ||
        (wasOverloaded && !autoscaler && t("Run enough pods to handle the peak with one worker down.")),
    },
    {
      title: t("Spread"),
      value: many("on {n} worker", "on {n} workers", nodes),
      advice:
        wasDown &&
        (replicas < 2
          ? t("The scheduler spreads extra pods for you.")
          : t("Spread the pods with topologySpreadConstraints.")),
    },
    {
      title: t("Autoscaler"),
      value: autoscaler ? t("{min} to {max} pods", { min: autoscaler.min, max: autoscaler.max }) : t("none"),
      advice: wasOverloaded && autoscalerAdvice(autoscaler, wanted),
    },
  ];
}

function autoscalerAdvice(autoscaler: AutoscalerRow | null, wanted: number): string {
  if (!autoscaler) return t("Add one, so that pods follow the traffic.");
  return wanted >= autoscaler.max
    ? t("It reached its maximum. Raise that.")
    : t("It needs time to react. Raise its minimum or lower its target.");
}
