// The control plane's cards for Deployments and other workloads, and for the autoscalers that scale them.

import { appColor } from "../../../cluster/color.ts";
import { scalableWorkloads } from "../../../cluster/inventory.ts";
import type { AutoscalerRow, WorkloadRow } from "../../../core/rows.ts";
import { quorumOf } from "../../../state/quorum.js";
import { many, number, t } from "../../../words.js";
import { has, type View } from "../view.ts";
import { type Card, type Level, present, type Span } from "./scene.ts";

export function buildWorkloads(view: View): Card[] {
  const { store, setup: { apps = [], subject } } = view;
  const names = subject && has(view, "template") ? [subject] : apps;
  const rows = scalableWorkloads(store).filter(([, row]) => !names.length || names.includes(row.name));
  if (!rows.length && subject) {
    return [{ key: subject, names: [`deployment/${subject}`], look: "vacant", width: 20, lines: [[{ text: t("The {name} Deployment doesn’t exist yet", { name: subject }) }], [{ text: "\u00a0" }]] }];
  }
  const autoscalers = has(view, "autoscalers") ? Object.values(store.table("autoscaler")) : [];
  return rows.flatMap(([key, row]) => [workloadCard(view, key, row), ...autoscalers.filter(({ workload }) => workload === key).map(autoscalerCard)]);
}

function workloadCard(view: View, key: string, row: WorkloadRow): Card {
  const { store } = view;
  const { kind, ns, name } = row;
  const hasProblem = view.explains && Object.values(store.table("problem")).some(({ app, level }) => level === "bad" && app === key);
  const counts = countsOf(view, key, row);
  const template: Span[] = [{ text: t("Pod template"), term: "pod-template", names: ["template"] }, ...row.images.map((text): Span => ({ text, look: "code", names: ["template"] }))];
  return {
    key,
    names: [`${kind.toLowerCase()}/${name}`],
    target: { kind, key: `${ns}/${name}` },
    label: `${kind} ${ns}/${name}`,
    color: appColor(store, { ns, app: name }),
    level: hasProblem ? (row.ready ? "warn" : "bad") : "",
    workload: view.controls ? row : undefined,
    width: has(view, "template") ? 21 : view.controls ? 13 : 10.6,
    lines: has(view, "template")
      ? [[{ text: kind, term: "deployment" }, { text: name, look: "title" }, ...counts], template]
      : [present<Span>(!has(view, "basics") && { text: kind, isOptional: true, term: kind.toLowerCase() }, { text: ns === "default" ? name : `${ns}/${name}`, look: "title" }), counts],
  };
}

/** The API's count can be wrong: it includes pods on a dead node, and it's frozen without a quorum. */
function countsOf(view: View, key: string, { ready, wanted, images }: WorkloadRow): Span[] {
  const { store } = view;
  const params = { ready: number(ready), wanted: number(wanted) };
  const brief = `${params.ready}/${params.wanted}`;
  const pods = Object.values(store.table("pod")).filter((pod) => pod.workload === key && pod.deleting === null);
  const down = pods.some((pod) => pod.ghost) ? Math.max(0, ready - pods.filter((pod) => pod.ready && !pod.ghost).length) : 0;
  // A control plane with no power gives nothing away.
  if ((view.explains || !quorumOf(store).up) && !quorumOf(store).has) return [{ text: t("last seen: {count}", { count: brief }), brief, term: "quorum" }, { text: "", brief: t("last seen") }];
  if (view.explains && down) {
    const really = { text: t("{n} really up", { n: number(ready - down) }), brief: t("{n} down", { n: down }), term: "phase-ghost" };
    return [{ text: t("{ready} listed,", params), brief }, { ...really, level: down === ready ? "bad" : "warn" }];
  }
  const [fresh, old] = [true, false].map((isNew) => pods.filter((pod) => images.includes(pod.image) === isNew));
  if (old.length && !has(view, "template")) {
    const readyOf = (some: typeof pods) => some.filter((pod) => pod.ready).length;
    const counts = { old: readyOf(old), ready: readyOf(fresh), all: wanted };
    return [{ text: t("Ready: {old} old,", counts), brief: t("{old} old", counts), term: "rollout" }, { text: t("{ready} of {all} new", counts), brief: t("{ready}/{all} new", counts), term: "rollout" }];
  }
  const level: Level = ready >= wanted ? "" : ready ? "warn" : "bad";
  const text = has(view, "template", "basics") ? t("wants {wanted}, has {count} ready", { ...params, count: params.ready }) : t("{ready} of {wanted} ready", params);
  return [{ text, brief, level, term: "replicas" }];
}

function autoscalerCard({ ns, name, min, max, sums: [sum] }: AutoscalerRow): Card {
  const title: Span = { text: t("Autoscaler"), look: "title" };
  const reading: Span = sum?.trouble ? { text: t("no metrics"), level: "warn" } : !sum?.percent ? { text: `${min}–${max}` } : {
    text: t("{metric} {used}%, target {target}%", { used: sum.measured, target: sum.target, metric: sum.metric === "cpu" ? "CPU" : t("memory") }),
    brief: `${sum.measured}% / ${sum.target}%`,
  };
  // Pods without usable metrics count as idle, which can keep the autoscaler from adding any.
  const idle = sum?.percent && sum.kept && sum.used < sum.measured ? sum.missing + sum.unready : 0;
  return {
    key: `autoscaler ${ns}/${name}`, target: { kind: "HorizontalPodAutoscaler", key: `${ns}/${name}` }, term: "autoscaler", width: 11,
    lines: idle
      ? [[title, reading], [{ text: many("No metrics: {n} pod counts as 0%", "No metrics: {n} pods count as 0%", idle), level: "warn" }]]
      : [[title, { text: `${name} ${min}–${max}`, isOptional: true }], [reading]],
  };
}
