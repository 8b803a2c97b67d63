// Pods as blocks, and the scheduler's queue of those that have no node yet.

import { appColor } from "../../../cluster/color.ts";
import { isStuck, namesOf as inventory, queuedPods } from "../../../cluster/inventory.ts";
import { describePod, nameSuffix, podStatus, type PodStatus } from "../../../cluster/status.ts";
import type { PodRow, Tables } from "../../../core/rows.ts";
import { namesOf } from "../../../state/names.js";
import { quorumOf } from "../../../state/quorum.js";
import { whyNotScheduled } from "../../../state/scheduling.js";
import { many, t } from "../../../words.js";
import { has, type View } from "../view.ts";
import { amount, units } from "./amounts.ts";
import { type Block, present, type Queue, type Resource, type Span } from "./scene.ts";

/** A pod that uses this much more than it requests says so. */
const BURSTING = 1.15;
/** A pod that's this young and not ready yet is just starting. */
const STARTUP_MS = 45_000;
const BINDING_SHOWN_MS = 15_000;

export const podKey = ({ ns, name }: PodRow): string => `${ns}/${name}`;
export const imageTag = (image: string): string => image.replace(/@.*/, "").split("/").at(-1)!.split(":")[1] ?? "latest";
export const byAge = (a: PodRow, b: PodRow): number => a.created - b.created || a.name.localeCompare(b.name);
export const isFinished = ({ phase }: PodRow): boolean => phase === "Succeeded" || phase === "Failed";

/** Return the oldest waiting pod that no worker has room for, with the resource that's short and the largest gap. */
export function findShortage(store: Tables): { pod: PodRow; resource: Resource; gap: number } | undefined {
  const nodes = inventory(store).workers.map((name) => store.table("node")[name]).filter((node) => node?.ready === "True" && !node.unschedulable);
  for (const pod of nodes.length ? queuedPods(store).filter(({ unfit }) => unfit).sort(byAge) : []) {
    for (const resource of ["cpu", "memory"] as const) {
      const gap = Math.max(...nodes.map((node) => node[`allocatable_${resource}`] - node[`requested_${resource}`]));
      if (gap < pod[resource]) return { pod, resource, gap };
    }
  }
  return undefined;
}

/** Return words for a status that isn't Ready, longest first. */
function statusWords(pod: PodRow, status: PodStatus): string[] {
  const failure = /Image/.test(pod.status) ? t("no image") : /CrashLoop|^Error/.test(pod.status) ? t("crashing") : t("failing");
  return {
    ok: [],
    start: [t("starting")],
    unready: [t("not ready")],
    pend: ["Pending"],
    // Without a control plane, a crash is never reported.
    bad: pod.status === "Running" ? [t("crashed")] : [pod.status, failure],
    gone: [pod.ghost ? t("evicted") : t("stopping")],
    ghost: [t("down")],
    orphan: pod.deleting === null ? [t("still running"), t("running")] : [t("evicted, still running"), t("still running"), t("running")],
    done: [pod.status],
  }[status];
}

const isBursting = (view: View, pod: PodRow): boolean => has(view, "usage") && pod.cpu > 0 && pod.used_cpu > BURSTING * pod.cpu;

function detailsOf(view: View, pod: PodRow, status: PodStatus, resource: Resource): string[] {
  const words = statusWords(pod, status);
  const request = pod[resource] > 0 && amount(resource, pod[resource]);
  if (status === "pend") return present(request && `Pending · ${request}`, ...words);
  if (words.length) return words;
  const ready = pod.containers.filter((each) => each.ready).length;
  return present(
    has(view, "addresses") && pod.ip,
    has(view, "labels") && Object.entries(pod.labels)[0]?.join("="),
    has(view, "containers") && pod.containers.length > 1 && t("{ready}/{all} containers", { ready, all: pod.containers.length }),
    isBursting(view, pod) && t("busy: {n}%", { n: Math.round((100 * pod.used_cpu) / pod.cpu) }),
    ...has(view, "requests") && request ? [request, resource === "cpu" && String(units(resource, pod.cpu, Math.ceil))] : [],
    isBursting(view, pod) && t("busy"),
    !pod.owner && has(view, "recovery") && t("no owner"),
    has(view, "suffixes") && pod.owner && !isNumbered(pod) && nameSuffix(pod.name),
  );
}

/** A StatefulSet's pod has a short, stable name. */
const isNumbered = (pod: PodRow): boolean => pod.owner.startsWith("StatefulSet/");

/** Return a function that describes pods. It first finds what they have in common. */
export function blockMaker(view: View, resource: Resource): (pod: PodRow) => Block {
  const { store, store: { selection }, setup: { apps = [] } } = view;
  const pods = Object.values(store.table("pod"));
  const isOutdated = (pod: PodRow) => Boolean(store.table("workload")[pod.workload]?.images.includes(pod.image) === false);
  const rollingOut = new Set(pods.filter(isOutdated).map((pod) => pod.workload));
  const shielded = has(view, "drain") ? Object.values(store.table("drain")).flatMap((row) => row.pods ?? []) : [];
  const endpoints = selection?.kind === "Service" ? store.table("service")[selection.key]?.endpoints ?? [] : [];
  const namespaces = (app: string) => new Set(pods.filter((pod) => pod.app === app).map((pod) => pod.ns));
  const ambiguous = [...new Set(pods.map((pod) => pod.app))].filter((app) => namespaces(app).size > 1);
  return (pod) => {
    const key = podKey(pod);
    const listed = podStatus(pod, store);
    const status = listed === "unready" && !pod.restarts && store.readAt - pod.created < STARTUP_MS ? "start" : listed;
    const names: string[] = namesOf(store, "Pod", key);
    const isFocused = !apps.length || apps.includes(pod.app) || names.some((name) => view.light?.includes(name));
    const isNew = has(view, "template") && isFocused && pod.created > store.table("settings").lab.opened;
    const name = isNumbered(pod) ? pod.name : pod.app.replace(/^kube-/, "");
    return {
      key, names, status,
      target: { kind: "Pod", key },
      name: ambiguous.includes(pod.app) && pod.ns !== "default" ? `${pod.ns}/${name}` : name,
      label: [describePod(pod, listed), !pod.owner && t("no owner")].filter(Boolean).join(", "),
      color: appColor(store, pod),
      size: isFinished(pod) ? 0 : pod[resource],
      details: detailsOf(view, pod, status, resource),
      badge: rollingOut.has(pod.workload) || (has(view, "versions") && isFocused) ? imageTag(pod.image) : isNew ? t("new") : undefined,
      origin: pod.workload,
      load: has(view, "usage") && resource === "cpu" && status === "ok" && pod.cpu ? pod.used_cpu / pod.cpu : undefined,
      isBusy: isBursting(view, pod),
      marks: present<Block["marks"][number]>(
        !isFocused && status === "ok" && "muted",
        !pod.owner && "ownerless",
        shielded.includes(key) && "shielded",
        /\bpause\b/.test(pod.image) && "placeholder",
        endpoints.includes(key) && "endpoint",
        isOutdated(pod) && "outdated",
      ),
    };
  };
}

export function buildQueue(view: View, toBlock: (pod: PodRow) => Block): Queue {
  const { store, setup: { apps = [] } } = view;
  const pods = queuedPods(store).filter((pod) => !pod.system || store.showSystem || pod.unfit).sort(byAge);
  const isBusy = pods.some((pod) => isStuck(pod, store.readAt)) || (pods.length > 0 && Boolean(whyNotScheduled(store)));
  const isScheduler = has(view, "scheduler");
  const title: Span = { text: isScheduler ? t("Scheduler") : t("Not placed"), look: "title", term: isScheduler ? "scheduler" : "queue" };
  const count: Span = { text: many("{n} pod waiting", "{n} pods waiting", pods.length), brief: t("{n} waiting", { n: pods.length }), level: "warn" };
  const reason = view.explains && queueReason(view, pods, isBusy);
  // A lesson's scale buttons find their Deployment here.
  const standsIn = has(view, "deployments") ? [] : apps.map((app) => `deployment/${app}`);
  return {
    isBusy,
    blocks: pods.map(toBlock),
    keeps: has(view, "queue") ? "always" : isScheduler ? "roomy" : "never",
    card: {
      key: "queue", names: ["queue", "scheduler", ...standsIn], target: { kind: "Queue", key: "pods" }, width: 7, level: isBusy ? "warn" : "",
      lines: [present<Span>(title, reason ? { ...reason, isOptional: true } : isScheduler && { text: t("picks a worker for each new pod"), isOptional: true }), [isBusy ? count : idleText(view)]],
    },
  };
}

function queueReason({ store }: View, pods: PodRow[], isBusy: boolean): Span | undefined {
  const blocked = whyNotScheduled(store);
  if (blocked) return { text: quorumOf(store).has ? blocked.word : t("can’t place pods, because nothing can be saved"), brief: t("stopped"), level: "bad" };
  if (!isBusy) return undefined;
  const scheduler = pods.find((pod) => pod.scheduler)?.scheduler;
  if (scheduler) return { text: t("needs {scheduler}", { scheduler }), level: "warn" };
  return { text: findShortage(store) ? t("no worker has room") : t("no worker is suitable"), level: "warn" };
}

/** The latest decision stays for a moment. */
function idleText(view: View): Span {
  const latest = Object.values(view.store.table("story")).findLast(({ reason }) => reason.key === "pod-scheduled");
  const idle = t("No pods waiting");
  const isNews = latest && has(view, "scheduler") && latest.at > view.store.table("settings").lab.opened;
  return { text: isNews ? (now) => (now - latest.at < BINDING_SHOWN_MS ? t("Chose {node}", latest.reason.params) : idle) : idle };
}
