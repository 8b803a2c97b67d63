// Pods as blocks, and the scheduler's queue of those that have no node yet.

import { appColor } from "../../../cluster/color.ts";
import { waitingPods } from "../../../cluster/fleet.ts";
import { isProxy, isStuck, namesOf as inventory, queuedPods } from "../../../cluster/inventory.ts";
import { selectedPods } from "../../../cluster/selected-pods.ts";
import { describePod, nameSuffix, type PodStatus } from "../../../cluster/status.ts";
import type { PodRow, Rows, Tables } from "../../../core/rows.ts";
import { namesOf } from "../../../state/names.js";
import { whyNotScheduled } from "../../../cluster/scheduling.js";
import { many, t } from "../../../words.js";
import { has, namesComponents, type View } from "../view.ts";
import { amount } from "./amounts.ts";
import { leaseHolder } from "./members.ts";
import { type Block, present, type Queue, type Resource, type Span } from "./scene.ts";
import { describeStall, stallMaker } from "./stalls.ts";

/** A pod that's this young and not ready yet is just starting. */
const STARTUP_MS = 45_000;
/** A longer name keeps only its start, and its last part if that's short. */
const NAME_LENGTH_MAX = 12;

export const podKey = ({ ns, name }: PodRow): string => `${ns}/${name}`;
export const imageTag = (image: string): string =>
  image.replace(/@.*/, "").split("/").at(-1)!.split(":")[1] ?? "latest";
type Aged = Pick<PodRow, "created" | "name">;
export const byAge = (a: Aged, b: Aged): number => a.created - b.created || a.name.localeCompare(b.name);
export const isFinished = ({ phase }: PodRow): boolean => phase === "Succeeded" || phase === "Failed";

/** Return whether a pod is on its way to being ready. A known problem keeps it from getting there. */
export function isStarting(store: Tables & { readAt?: number }, pod: PodRow, knowsProblems = true): boolean {
  const isYoung = !pod.restarts && (store.readAt ?? 0) - pod.created < STARTUP_MS;
  const isBlocked = knowsProblems && problemOfApp(store, pod.workload);
  return (
    !isBlocked && !store.table("lost")[pod.node] && (pod.state === "start" || (pod.state === "unready" && isYoung))
  );
}

/** Return what keeps a workload's pods from being created, placed or ready. */
export const problemOfApp = (store: Tables, key: string): Rows["problem"] | undefined =>
  Object.values(store.table("problem")).find(
    ({ app, at, level }) => app === key && level === "bad" && !["source", "service", "policy"].includes(at),
  );

/** Return the oldest waiting pod that no worker has room for, with the resource that's short and the largest gap. */
export function findShortage(
  store: Tables,
  queued = queuedPods(store),
): { pod: PodRow; resource: Resource; gap: number } | undefined {
  const pods = queued.filter(({ unfit }) => unfit).sort(byAge);
  if (!pods.length) return undefined;
  const nodes = inventory(store)
    .workers.map((name) => store.table("node")[name])
    .filter((node) => node?.ready === "True" && !node.unschedulable);
  if (!nodes.length) return undefined;
  const gaps = (["cpu", "memory"] as const).map((resource) => ({
    resource,
    gap: Math.max(...nodes.map((node) => node[`allocatable_${resource}`] - node[`requested_${resource}`])),
  }));
  return pods
    .flatMap((pod) => gaps.map((each) => ({ pod, ...each })))
    .find(({ pod, resource, gap }) => gap < pod[resource]);
}

/** Return the only zone that has no Ready worker, if a spread rule keeps all of some pods out of the others. */
export function awaitedZone(store: Tables, pods: PodRow[]): string | undefined {
  if (!pods.length || !pods.every((pod) => store.table("protection")[podKey(pod)]?.spread)) return undefined;
  const byZone = Object.groupBy(inventory(store).workers, (name) => store.table("machine")[name].zone);
  const zones = Object.keys(byZone);
  const down = zones.filter((zone) => byZone[zone]!.every((name) => store.table("node")[name]?.ready !== "True"));
  return down.length === 1 && zones.length > 1 ? down[0] : undefined;
}

/** Return whether a table has another row with the same name, so that only a namespace tells them apart. */
export const hasNamesake = (table: Record<string, { name: string }>, key: string): boolean =>
  Object.entries(table).some(([other, { name }]) => other !== key && name === table[key]?.name);

export function shorten(name: string): string {
  if (name.length <= NAME_LENGTH_MAX) return name;
  const end = /[-/]([^-/]{1,8})$/.exec(name)?.[1] ?? "";
  return `${name.slice(0, Math.max(5, NAME_LENGTH_MAX - 1 - end.length))}…${end}`;
}

/** A badge says what Kubernetes believes. A dead worker already says what became of its pods, and the scheduler's tray says that a pod is passing through. */
function statusBadge(store: Tables, pod: PodRow, status: PodStatus): string {
  return {
    ok: "",
    start: store.table("lost")[pod.node] ? pod.status : t("starting"),
    unready: t("not ready"),
    pend: pod.unfit ? "Pending" : "",
    // Without a control plane, a crash is never reported.
    bad: pod.status === "Running" ? t("crashed") : pod.status,
    gone: store.table("lost")[pod.node] ? "" : pod.status,
    ghost: "",
    orphan: pod.deleting !== null ? "Terminating" : pod.ready ? "" : t("not ready"),
    done: pod.status,
  }[status];
}

function detailOf(view: View, pod: PodRow, resource: Resource): string | undefined {
  const ready = pod.containers.filter((each) => each.ready).length;
  return present(
    has(view, "addresses") && pod.ip,
    has(view, "labels") && Object.entries(pod.labels)[0]?.join("="),
    has(view, "containers") &&
      pod.containers.length > 1 &&
      t("{ready}/{all} containers", { ready, all: pod.containers.length }),
    has(view, "requests") && pod[resource] > 0 && amount(resource, pod[resource]),
    has(view, "details") && !pod.owner && t("no owner"),
    has(view, "suffixes") && pod.owner && !isNumbered(pod) && nameSuffix(pod.name),
  )[0];
}

/** Return the time from which pods count as new. Usually, that's the user's latest action. */
function newSinceOf(view: View): number {
  const opened = Math.max(view.store.table("settings").lab.opened, view.newSince ?? 0);
  if (has(view, "replicas", "template")) return opened;
  const action = Object.values(view.store.table("story")).findLast((each) => each.action);
  if (action) return Math.max(opened, action.at);
  // A task's setup creates pods after the lab opens, but before the learner arrives.
  return view.setup.isLesson ? opened : Infinity;
}

/** A StatefulSet's pod has a short, stable name. */
const isNumbered = (pod: PodRow): boolean => pod.owner.startsWith("StatefulSet/");

/** A pod that was started by hand belongs to the app whose label it has. */
function isInFocus({ setup: { apps = [] } }: View, pod: PodRow): boolean {
  return !apps.length || apps.includes(pod.app) || apps.includes(pod.labels.app);
}

export const isLeftOut = (view: View, pod: PodRow): boolean => has(view, "alone", "basics") && !isInFocus(view, pod);

/** Return a function that describes pods. It first finds what they have in common. */
export function blockMaker(view: View, resource: Resource): (pod: PodRow) => Block {
  const { store } = view;
  const pods = Object.values(store.table("pod"));
  const isOld = (pod: PodRow) => store.table("workload")[pod.workload]?.images.includes(pod.image) === false;
  const rollingOut = new Set(pods.filter(isOld).map((pod) => pod.workload));
  const newSince = newSinceOf(view);
  const related = selectedPods(store);
  const stallOf = stallMaker(view);
  const namespaces = (app: string) => new Set(pods.filter((pod) => pod.app === app).map((pod) => pod.ns));
  const ambiguous = [...new Set(pods.map((pod) => pod.app))].filter((app) => namespaces(app).size > 1);
  return (pod) => {
    const key = podKey(pod);
    const listed = pod.state;
    const status = listed === "unready" && isStarting(store, pod, view.explains) ? "start" : listed;
    const names: string[] = namesOf(store, "Pod", key);
    const isFocused = isInFocus(view, pod) || names.some((name) => view.light?.includes(name));
    const isNew = status === "ok" && isFocused && pod.created >= newSince;
    const stall = stallOf(key, pod);
    const isBusy = status === "ok" && (stall.load === "busy" || stall.load === "overloaded");
    // The drawing shows that a pod is busy, so only Details adds a word.
    const busy =
      isBusy &&
      has(view, "details") &&
      pod.cpu > 0 &&
      t("busy: {n}%", { n: Math.round((100 * pod.used_cpu) / pod.cpu) });
    const version =
      rollingOut.has(pod.workload) || (has(view, "versions") && isFocused)
        ? shorten(imageTag(pod.image).replace(/^\d+$/, "v$&"))
        : undefined;
    const name = isNumbered(pod)
      ? pod.name
      : isProxy(store, pod.workload)
        ? "envoy"
        : pod.app.replace(/^kube-/, "").replace(/^ingress-nginx-controller$/, "ingress");
    return {
      key,
      names,
      status,
      version,
      stall,
      target: { kind: "Pod", key },
      name: shorten(ambiguous.includes(pod.app) && pod.ns !== "default" ? `${pod.ns}/${name}` : name),
      label: present(describePod(pod, listed), !pod.owner && t("no owner"), ...describeStall(stall)).join(", "),
      color: appColor(store, pod),
      size: isFinished(pod) ? 0 : pod[resource],
      badge: statusBadge(store, pod, status) || busy || (isNew && !version ? t("new") : undefined),
      detail: isFocused ? detailOf(view, pod, resource) : undefined,
      origin: pod.workload,
      marks: present<Block["marks"][number]>(
        !isFocused && status === "ok" && "muted",
        isNew && "new",
        rollingOut.has(pod.workload) && !isOld(pod) && "updated",
        pod.runs && status !== "ok" && "alive",
        isBusy && "busy",
        /\bpause\b/.test(pod.image) && "placeholder",
        related.includes(key) && "related",
      ),
    };
  };
}

export function buildQueue(view: View, toBlock: (pod: PodRow) => Block): Queue | undefined {
  const {
    store,
    setup: { apps = [] },
  } = view;
  const pods = queuedPods(store)
    .filter((pod) => (!pod.system || store.showSystem || pod.unfit) && !isLeftOut(view, pod))
    .sort(byAge);
  // The director keeps pods here that the scheduler has already placed.
  const isBusy =
    pods.some((pod) => (store.beat ? pod.unfit : isStuck(pod, store.readAt))) ||
    (pods.length > 0 && Boolean(whyNotScheduled(store)));
  const isScheduler = has(view, "scheduler");
  // Outside the control plane, a tray that came and went would move the workers.
  if (!has(view, "scheduler", "queue") && !isBusy && !(pods.length && has(view, "control-plane"))) return undefined;
  const isNamed = namesComponents(view) || whyNotScheduled(store);
  const title: Span = {
    text: !isScheduler ? t("Not placed") : isNamed ? t("Scheduler") : t("New pods"),
    term: isScheduler ? "scheduler" : "queue",
  };
  // A lesson's scale buttons find their Deployment here.
  const standsIn = has(view, "deployments") ? [] : apps.map((app) => `deployment/${app}`);
  // A large lab only has rows for the first few waiting pods.
  const total = view.setup.isFleet ? waitingPods(store) : 0;
  const count: Span | false = total > pods.length && {
    text: many("{n} pod waiting", "{n} pods waiting", total),
    level: "warn",
  };
  return {
    blocks: (count ? [] : pods).map((pod) => ({ ...toBlock(pod), ...(isBusy && !store.beat && { badge: "Pending" }) })),
    card: {
      key: "queue",
      names: ["queue", "scheduler", ...standsIn],
      target: { kind: "Queue", key: "pods" },
      look: "bare",
      lines: [
        present<Span>(
          title,
          count,
          (view.explains && queueReason(view, pods, isBusy)) || leaseHolder(view, "kube-scheduler"),
        ),
      ],
    },
  };
}

function queueReason({ store }: View, pods: PodRow[], isBusy: boolean): Span | undefined {
  if (whyNotScheduled(store)) return { text: t("stopped"), level: "bad" };
  if (!isBusy) return undefined;
  const scheduler = pods.find((pod) => pod.scheduler)?.scheduler;
  if (scheduler) return { text: t("needs {scheduler}", { scheduler }), level: "warn" };
  const shortage = findShortage(store);
  const zone = !shortage && awaitedZone(store, pods);
  if (zone) return { text: t("waiting for zone {zone}", { zone }), level: "warn", term: "topology-spread" };
  // One size would be wrong for some of the pods.
  if (shortage && new Set(pods.map((pod) => pod[shortage.resource])).size > 1) return undefined;
  const text = shortage
    ? t("{amount} per pod", { amount: amount(shortage.resource, shortage.pod[shortage.resource]) })
    : t("no worker is suitable");
  return { text, level: "warn" };
}
