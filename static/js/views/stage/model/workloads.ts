// What the control plane believes about each Deployment or other workload, and about the autoscaler that scales it.

import { appColor } from "../../../cluster/color.ts";
import { isProxy, scalableWorkloads, stalePods } from "../../../cluster/inventory.ts";
import type { AutoscalerRow, PodRow, WorkloadRow } from "../../../core/rows.ts";
import { quorumOf } from "../../../core/quorum.ts";
import { many, number, t } from "../../../words.js";
import { has, type View } from "../view.ts";
import { leaseHolder } from "./members.ts";
import { hasNamesake, isFinished } from "./pods.ts";
import { type Card, present, type Span, type Workload } from "./scene.ts";
import { sharedProtections } from "./stalls.ts";

export function buildWorkloads(view: View): { heading: Span[]; workloads: Workload[]; vacancies: Card[] } {
  const {
    store,
    setup: { apps = [], subject },
  } = view;
  const names = subject && has(view, "replicas", "template") ? [subject] : apps;
  const rows = scalableWorkloads(store).filter(([, row]) => !names.length || names.includes(row.name));
  const vacancy = !rows.length &&
    subject && {
      key: subject,
      names: [`deployment/${subject}`],
      look: "vacant" as const,
      lines: [[{ text: t("The {name} Deployment doesn’t exist yet", { name: subject }) }]],
    };
  const title: Span = rows.every(([, { kind }]) => kind === "Deployment")
    ? { text: t("Deployments"), term: "deployment" }
    : { text: t("Workloads"), term: "workload" };
  const heading =
    has(view, "control-plane") && !has(view, "basics")
      ? present(title, leaseHolder(view, "kube-controller-manager"))
      : [];
  return { heading, workloads: rows.map(([key, row]) => workloadOf(view, key, row)), vacancies: present(vacancy) };
}

/** Return an app's card, for a page that shows it away from the stage. */
export function describeDeployment(store: View["store"], name: string): Workload | undefined {
  const key = `default/Deployment/${name}`;
  const row = store.table("workload")[key];
  return row && workloadOf({ store, setup: { layers: [] }, explains: true }, key, row);
}

function workloadOf(view: View, key: string, row: WorkloadRow): Workload {
  const { store } = view;
  const { kind, ns, name } = row;
  const pods = Object.values(store.table("pod")).filter(
    (pod) => pod.workload === key && pod.deleting === null && !isFinished(pod),
  );
  const counts = countsOf(view, key, row, pods);
  const template: Span[] = [
    { text: t("Pod template"), term: "pod-template", names: ["template"] },
    ...row.images.map((text): Span => ({ text, look: "code", names: ["template"] })),
  ];
  return {
    key,
    row,
    names: [`${kind.toLowerCase()}/${name}`],
    target: { kind, key: `${ns}/${name}` },
    label: `${kind} ${ns}/${name}, ${t("{ready} of {wanted} ready", { ready: number(row.ready), wanted: number(row.wanted) })}`,
    color: appColor(store, { ns, app: name, system: row.system }),
    slots: slotsOf(row, counts),
    protections: sharedProtections(view, key),
    autoscalers: has(view, "autoscalers")
      ? Object.values(store.table("autoscaler"))
          .filter(({ workload }) => workload === key)
          .map((each) => autoscalerCard(view, each))
      : [],
    lines: present(
      present<Span>(
        {
          text: isProxy(store, key)
            ? "envoy"
            : ns !== "default" && hasNamesake(store.table("workload"), key)
              ? `${ns}/${name}`
              : name,
          look: "title",
        },
        kind !== "Deployment" && { text: kind, term: kind.toLowerCase() },
        statusOf(view, row, counts),
      ),
      has(view, "template") && template,
    ),
  };
}

type Counts = ReturnType<typeof countsOf>;

/** The API's count can be wrong: it includes pods on a dead node, and it's frozen without a quorum. A large lab has no pod rows. */
function countsOf({ store, explains }: View, key: string, row: WorkloadRow, pods: PodRow[]) {
  const isLarge = Object.keys(store.table("tile")).length > 0;
  const listed = isLarge ? [] : pods.filter((pod) => pod.ready);
  const [all, ready] = isLarge ? [row.replicas, row.ready] : [pods.length, listed.length];
  // A control plane with no power gives nothing away.
  const isFrozen = (explains || !quorumOf(store).up) && !quorumOf(store).has;
  const stale = isFrozen ? ready : explains ? Math.min(stalePods(store, key), ready) : 0;
  const old = isFrozen
    ? 0
    : listed.filter((pod) => !(explains && pod.state === "ghost") && !row.images.includes(pod.image)).length;
  const isBlocked = pods.some(({ image, state }) => state === "bad" && row.images.includes(image));
  return { all, ready, stale, old, isFrozen, isBlocked };
}

export function slotsOf(
  { wanted }: WorkloadRow,
  { all, ready, stale, old }: Omit<Counts, "isFrozen" | "isBlocked">,
): Workload["slots"] {
  const surge = Math.min(all - ready, Math.max(0, all - wanted));
  const slots: Workload["slots"] = [
    ["up", ready - stale - old],
    ["old", old],
    ["stale", stale],
    ["starting", all - ready - surge],
    ["empty", wanted - all],
    ["surge", surge],
  ];
  return slots.filter(([, count]) => count > 0);
}

function statusOf(
  view: View,
  { wanted, updated, ready }: WorkloadRow,
  { all, stale, old, isFrozen, isBlocked }: Counts,
): Span | undefined {
  const params = { ready: number(ready), wanted: number(wanted) };
  if (isFrozen)
    return has(view, "recovery")
      ? undefined
      : { text: t("last seen: {count}", { count: `${params.ready}/${params.wanted}` }), term: "quorum" };
  if (stale) return { text: t("thinks {ready} ready", params), level: "warn", term: "phase-ghost" };
  // kubectl counts a failing pod as updated, which reads like progress.
  if (old && !isBlocked && !has(view, "template"))
    return {
      text: t("{fresh} of {wanted} updated", { ...params, fresh: number(Math.min(updated, wanted)) }),
      level: ready < wanted ? "warn" : "",
      term: "rollout",
    };
  const level = ready >= wanted ? "" : ready ? "warn" : "bad";
  // Below the control plane's nodes, room is short, and the scale buttons already say how many it wants.
  if (view.controls && has(view, "members") && !has(view, "replicas", "template"))
    return level ? { text: t("{ready} of {wanted} ready", params), level, term: "replicas" } : undefined;
  const text = all > ready ? t("Want {wanted}, have {ready} ready", params) : t("Want {wanted}, have {ready}", params);
  return { text, level, term: "replicas" };
}

function autoscalerCard(view: View, { ns, name, min, max, sums: [sum] }: AutoscalerRow): Card {
  const reading: Span | undefined = sum?.trouble
    ? { text: t("no metrics"), level: "warn" }
    : !sum?.percent
      ? undefined
      : {
          text: t("{metric} {used}%, target {target}%", {
            used: sum.measured,
            target: sum.target,
            metric: sum.metric === "cpu" ? "CPU" : t("memory"),
          }),
        };
  // Pods without usable metrics count as idle, which can keep the autoscaler from adding any.
  const idle = sum?.percent && sum.kept && sum.used < sum.measured ? sum.missing + sum.unready : 0;
  return {
    key: `autoscaler ${ns}/${name}`,
    target: { kind: "HorizontalPodAutoscaler", key: `${ns}/${name}` },
    term: "autoscaler",
    look: "bare",
    lines: present<Span[]>(
      present<Span>({ text: `${t("Autoscaler")} ${min}–${max}` }, reading),
      idle > 0 &&
        has(view, "details") && [
          { text: many("No metrics: {n} pod counts as 0%", "No metrics: {n} pods count as 0%", idle), level: "warn" },
        ],
    ),
  };
}
