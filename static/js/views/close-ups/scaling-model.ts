// What an autoscaler's close-up says, computed from a workload's pods and autoscaler.

import { entrancesOf, ingressCommand } from "../../cluster/entrances.ts";
import { quorumOf } from "../../core/quorum.ts";
import type { AutoscalerRow, MetricSum, PodRow, Rows, Tables } from "../../core/rows.ts";
import { lasting, many, number, quantity, t } from "../../words.js";
import type { Level } from "../figures/kit/view.ts";

const REQUEST_METRICS = ["http_requests_per_second", "requests-per-second"];
/** The autoscaler ignores usage that is this close to its target. */
export const TOLERANCE = 0.1;

/** What the switch creates. A small app may grow to `max` pods, and a larger one may double. */
const NEW_AUTOSCALER = { cpu: 70, memory: 50, min: 2, max: 10 };

export interface Scaling {
  /** The workload's "namespace/Kind/name". */
  key: string;
  wanted: number;
  ready: number;
  /** What the autoscaler would ask for now, within its range. */
  needed: number;
  /** The key of the Service that its customers come through, or "". */
  service: string;
  autoscaler: AutoscalerRow | null;
  pods: [key: string, pod: PodRow][];
  route: string;
  rate: Rows["route"] | null;
}

export interface Metric {
  sum?: MetricSum;
  target: number;
  /** How a sentence names it. */
  name: string;
  label: string;
  isPercent: boolean;
  /** The usage that fills a gauge: the request, or twice the target. */
  full: number;
  caption: string;
  usageOf(key: string, pod: PodRow): number | null;
  fromSum(value: number): number;
  format(usage: number): string;
  formatSum?(usage: number): string;
}

/** Return the workload that an autoscaler scales. Without one of that name, it's the Deployment's. */
export const workloadOf = (store: Tables, { key }: { key: string }): string =>
  store.table("autoscaler")[key]?.workload ?? key.replace("/", "/Deployment/");

/** Its pods are in the order in which they came. */
export function scalingOf(store: Tables, key: string): Scaling {
  const [ns, , name] = key.split("/");
  const pods = Object.entries(store.table("pod"))
    .filter(([, pod]) => pod.workload === key && pod.deleting === null)
    .sort(([a, one], [b, other]) => one.created - other.created || (a < b ? -1 : 1));
  const services = [...pods.flatMap(([, pod]) => pod.services), `${ns}/${name}`];
  const [route = "", service = services.find((each) => store.table("service")[each]) ?? ""] =
    entrancesOf(store).find(([, each]) => services.includes(each)) ?? [];
  const autoscaler = Object.values(store.table("autoscaler")).find(({ workload }) => workload === key) ?? null;
  const { wanted = 0, ready = 0 } = store.table("workload")[key] ?? {};
  const asked = (autoscaler?.live ?? []).flatMap(({ trouble, replicas }) => (trouble ? [] : [replicas]));
  const needed = asked.length ? Math.min(autoscaler!.max, Math.max(autoscaler!.min, ...asked)) : wanted;
  return { key, wanted, ready, needed, service, autoscaler, pods, route, rate: store.table("route")[route] ?? null };
}

type Params = Record<"metric" | "usage" | "name", string> & Record<"n" | "limit", number>;

const SENTENCES = {
  off: ({ name, n }: Params) =>
    many("With no autoscaler, {name} stays at {n} pod.", "With no autoscaler, {name} stays at {n} pods.", n, { name }),
  blocked: () => t("The control plane can’t save changes, so the autoscaler can’t act."),
  "no-request": () => t("Without a request to compare usage against, the autoscaler can’t act."),
  unmeasured: () => t("The autoscaler has no measurement, so it changes nothing."),
  above: (params: Params) => t("{metric} is {usage}, above the target, so {name} needs {n} pods.", params),
  "above-only": (params: Params) => t("{metric} is {usage}, above the target.", params),
  "at-max": (params: Params) => t("{metric} is {usage}, so {name} needs {n} pods, but the maximum is {limit}.", params),
  waiting: (params: Params) =>
    t("{metric} is {usage}, above the target, but some pods have no measurement yet.", params),
  close: ({ n, ...params }: Params) =>
    many(
      "{metric} is {usage}, close to the target, so {name} stays at {n} pod.",
      "{metric} is {usage}, close to the target, so {name} stays at {n} pods.",
      n,
      params,
    ),
  below: ({ n, ...params }: Params) =>
    many(
      "{metric} is {usage}, below the target, so {n} pod is enough.",
      "{metric} is {usage}, below the target, so {n} pods are enough.",
      n,
      params,
    ),
  "at-min": (params: Params) => t("{metric} is {usage}, so fewer pods would do, but the minimum is {limit}.", params),
  stays: (params: Params) => t("{metric} is {usage}, below the target, but too high to remove a pod.", params),
  asks: ({ n, ...params }: Params) =>
    many(
      "{metric} is {usage}, and the autoscaler asks for {n} pod.",
      "{metric} is {usage}, and the autoscaler asks for {n} pods.",
      n,
      params,
    ),
};

/** Say how usage compares with the target, and what follows. What holds the autoscaler back is only named if the picture `explains`. */
export function claimOf(
  store: Tables,
  { key, autoscaler, wanted, ready, pods }: Scaling,
  { sum, name: metric, fromSum, format, formatSum = format }: Metric,
  explains: boolean,
): { key: keyof typeof SENTENCES; params: Params; text: string; level: Level } {
  const state = (claim: keyof typeof SENTENCES, level: Level = "", limit = 0) => {
    const usage = sum && !sum.trouble ? formatSum(fromSum(sum.measured)) : "";
    const params = { metric, usage, name: key.split("/")[2], n: sum?.replicas ?? wanted, limit };
    return { key: claim, params, level, text: SENTENCES[claim](params) };
  };
  if (!autoscaler) return state("off");
  if (!quorumOf(store).has) return state("blocked", "bad");
  if (!sum || sum.trouble) {
    const lacksRequest = sum?.percent && pods.some(([, pod]) => !(sum.metric === "memory" ? pod.memory : pod.cpu));
    return explains && lacksRequest ? state("no-request", "warn") : state("unmeasured");
  }
  const { replicas, measured, target, kept } = sum;
  const offset = measured / target - 1;
  if (replicas > autoscaler.max && offset > 0)
    return explains ? state("at-max", "warn", autoscaler.max) : state("above-only");
  if (replicas < autoscaler.min) return state("at-min", "", autoscaler.min);
  if (kept && offset > 0 && sum.used !== measured) return state("waiting");
  if (kept && Math.abs(measured - target) <= TOLERANCE * target) return state("close");
  if (offset > 0 && replicas >= wanted && replicas > Math.min(wanted, ready)) return state("above");
  if (offset > 0 && sum.unready + sum.missing > 0) return state("waiting");
  if (offset >= 0 || replicas > wanted) return state("asks");
  return state(replicas < wanted ? "below" : sum.unready + sum.missing > 0 || wanted === 1 ? "asks" : "stays");
}

/** Return the commands that switch the autoscaler off, or to a metric. A new metric keeps the range. */
export function switchLines({ key, autoscaler, wanted }: Scaling): Record<"off" | "cpu" | "memory", string> {
  const [ns, kind, name] = key.split("/");
  const flag = ns === "default" ? "" : ` -n ${ns}`;
  const off = autoscaler ? `kubectl delete hpa ${autoscaler.name}${flag}` : "";
  const { min, max } = autoscaler ?? {
    min: Math.max(1, Math.min(wanted, NEW_AUTOSCALER.min)),
    max: wanted < NEW_AUTOSCALER.max ? NEW_AUTOSCALER.max : 2 * wanted,
  };
  const create = (metric: "cpu" | "memory") =>
    `${off}\nkubectl autoscale ${kind.toLowerCase()} ${name} --${metric}=${NEW_AUTOSCALER[metric]}% --min=${min} --max=${max}${flag}`.trim();
  return { off, cpu: create("cpu"), memory: create("memory") };
}

/** Return the command that lets customers reach a Service, if they can't yet. */
export function entranceLine(store: Tables, { route, service }: Pick<Scaling, "route" | "service">): string {
  const row = store.table("service")[service];
  return route || !row?.ports.length
    ? ""
    : ingressCommand(row)
        .join(" ")
        .replace(/--rule=(\S+)/, "--rule='$1'");
}

/** Format thousandths with up to two decimals. */
export const decimal = (milli: number): string => String(Math.round(milli / 10) / 100);

/** Describe the metric that decides: its `sum` from the autoscaler, its `target`, and how to read and show a pod's usage. */
export function metricOf({ autoscaler, rate }: Pick<Scaling, "autoscaler" | "rate">): Metric {
  const [sum] = [...(autoscaler?.live ?? [])].sort((a, b) => b.replicas - a.replicas);
  const isPercent = !sum || sum.percent;
  const fromSum = (value: number) => (isPercent ? value : value / 1000);
  const target = sum ? fromSum(sum.target) : 0;
  const relative = (used: number, requested: number) => (requested ? Math.floor((used * 100) / requested) : null);
  const common = {
    sum,
    target,
    fromSum,
    isPercent,
    full: isPercent ? 100 : 2 * target,
    ...(isPercent && { format: (value: number) => `${value}%` }),
  };
  if (!sum || sum.metric === "cpu") {
    return {
      name: "CPU",
      label: t("CPU usage"),
      caption: t("CPU usage of each pod"),
      format: (cores: number) => `${number(cores * 1000)}m`,
      ...common,
      usageOf: (key, pod) => (isPercent ? relative(pod.cpu_now, pod.cpu) : pod.cpu_now / 1000),
    };
  }
  if (sum.metric === "memory") {
    const bytesOf = (key: string) => autoscaler?.memory?.[key] ?? null;
    return {
      name: t("Memory"),
      label: t("Memory usage"),
      caption: t("Memory usage of each pod"),
      format: quantity,
      ...common,
      usageOf: (key, pod) => (isPercent && bytesOf(key) ? relative(bytesOf(key)!, pod.memory) : bytesOf(key)),
    };
  }
  if (sum.type === "Pods" && REQUEST_METRICS.includes(sum.metric)) {
    return {
      name: t("Traffic"),
      label: t("per pod"),
      caption: t("Requests per second to each pod"),
      format: number,
      ...common,
      usageOf: (key) => (rate?.pods.find(([pod]) => pod === key)?.[1] ?? 0) / 1000,
    };
  }
  // Other metrics don't belong to a pod, so the bars have nothing to compare with the target.
  return {
    ...metricOf({ autoscaler: null, rate }),
    sum,
    fromSum,
    name: sum.metric,
    label: sum.metric,
    formatSum: number,
  };
}

/** Return the number that the formula ends in, and why it differs from the exact result, if it does. */
export function resultOf({ exact, replicas, kept }: MetricSum, min: number): { replicas: number; adjustment: string } {
  if (replicas < min) return { replicas: min, adjustment: t("below minimum") };
  return { replicas, adjustment: decimal(exact) === String(replicas) ? "" : kept ? t("close enough") : t("round up") };
}

/** Say in one sentence what the autoscaler will do next. What holds it back is only named if the picture `explains`. */
export function statusOf(
  { autoscaler, pods }: Scaling,
  sum: MetricSum | undefined,
  now: number,
  explains: boolean,
): string {
  if (!autoscaler) return "";
  const { held_until: heldUntil, next_at: nextAt } = autoscaler;
  // The hold dates from the last check, and usage may have risen since.
  if (heldUntil && heldUntil > now && sum && !sum.trouble && Math.max(sum.replicas, autoscaler.min) < pods.length) {
    return t("It won’t scale down for another {span}.", { span: lasting(heldUntil - now) });
  }
  return (
    verdict(autoscaler, sum, pods, explains) ||
    (nextAt === null ? "" : t("Next check in {n} s.", { n: Math.max(0, Math.ceil((nextAt - now) / 1000)) }))
  );
}

function verdict(
  autoscaler: AutoscalerRow,
  sum: MetricSum | undefined,
  pods: Scaling["pods"],
  explains: boolean,
): string | false {
  if (!sum || sum.trouble) {
    if (sum?.metric !== "cpu" || pods.every(([, pod]) => pod.cpu)) return t("No metrics yet.");
    // Waiting won't help here. The symptom is the one that kubectl shows.
    return explains ? t("These pods have no CPU request to compare usage against.") : `${t("CPU usage")}: <unknown>`;
  }
  if (sum.replicas > autoscaler.max) return explains && t("The maximum is {n} pods.", { n: autoscaler.max });
  if (sum.replicas < autoscaler.min) return t("The minimum is {n} pods.", { n: autoscaler.min });
  if (sum.unready)
    return many(
      "{n} new pod counts as idle until it’s ready.",
      "{n} new pods count as idle until they’re ready.",
      sum.unready,
    );
  if (sum.kept && sum.used !== sum.target) {
    if (!sum.percent) return t("Usage is within 10% of the target, so nothing changes.");
    return t("Between {low}% and {high}%, nothing changes.", {
      low: Math.round(sum.target * (1 - TOLERANCE)),
      high: Math.round(sum.target * (1 + TOLERANCE)),
    });
  }
  // The formula shows the current usage, but the pods on screen come from an older measurement.
  const last = autoscaler.sums?.find(({ metric }) => metric === sum.metric);
  if (last?.percent && last.replicas > last.pods && last.replicas === pods.length && sum.replicas > last.replicas) {
    return t("Measurements lag. The last check saw {used}%, and chose {n}.", { used: last.used, n: last.replicas });
  }
  return sum.replicas > 2 * pods.length && t("Only a limited number of pods can be added in one step.");
}
