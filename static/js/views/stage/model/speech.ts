// The one line that a control plane component says about the decision that matters now.
//
// A component only speaks of what it reads in the API, so its line may be wrong about the machines. That gap is the
// point. Each line has a key and parameters, so tests/narration can check it in any language.

import type { PodRow, Tables, WorkloadRow } from "../../../core/rows.ts";
import { quorumOf } from "../../../core/quorum.ts";
import { listed, many, number, t } from "../../../words.js";
import { namesComponents, type View } from "../view.ts";
import { recentDecision } from "./deployment-history.ts";
import { isFinished } from "./pods.ts";
import type { Speech } from "./scene.ts";

type App = { app: string };
type Counts = App & { wanted: number; counted: number };

/** A ReplicaSet's decision stays news for this long. */
const DECISION_NEWS_MS = 20_000;

const SPEAKERS = {
  api: { name: () => t("API server"), term: "api" },
  node: { name: () => t("Node controller"), term: "notready" },
  replicaset: { name: () => t("ReplicaSet controller"), term: "replicaset" },
  endpoints: { name: () => t("EndpointSlice controller"), term: "endpoint" },
  autoscaler: { name: () => t("Autoscaler"), term: "autoscaler" },
};

const asked = ({ app, wanted }: Counts): string =>
  many("You asked for {n} {app} pod.", "You asked for {n} {app} pods.", wanted, { app });

const LINES = {
  "refuses-eviction": (params: App) =>
    t("Removing this {app} pod would break its disruption budget, so I refuse.", params),
  "no-heartbeat": (params: { node: string }) => t("{node} has gone quiet. I still list it as Ready.", params),
  "counts-lost-pods": (params: Counts & { nodes: string[] }) =>
    `${asked(params)} ${t("I still count the ones on {nodes}, so I add none.", { nodes: listed(params.nodes) })}`,
  "has-enough": (params: Counts) => `${asked(params)} ${many("There is {n}.", "There are {n}.", params.counted)}`,
  created: (params: Counts & { n: number }) =>
    `${asked(params)} ${t("I counted {counted}, so I created {n}.", params)}`,
  deleted: (params: Counts & { n: number }) =>
    `${asked(params)} ${t("I counted {counted}, so I deleted {n}.", params)}`,
  "wants-pods": ({ app, n }: App & { n: number }) =>
    many("By my last reading, {app} needs {n} pod.", "By my last reading, {app} needs {n} pods.", n, { app }),
  "at-maximum": ({ app, n }: App & { n: number }) =>
    t("I’d add more {app} pods, but my maximum is {n}.", { app, n: number(n) }),
  "lists-ready": (params: App) => t("That {app} pod is Ready, so it stays on my list for requests.", params),
  "leaves-out": (params: App) => t("I leave each {app} pod off the list until it’s Ready.", params),
  "has-removed": (params: App) => t("I no longer list that {app} pod as ready.", params),
  "lists-port": (params: App & { port: number }) =>
    t("I list port {port} for {app}, because its Service tells me to.", params),
  "finds-none": (params: App & { selector: string }) =>
    t("No pod is labeled {selector}, so my list for {app} is empty.", params),
};

type Lines = typeof LINES;

function quote<Key extends keyof Lines>(
  speaker: keyof typeof SPEAKERS,
  key: Key,
  params: Parameters<Lines[Key]>[0],
): Speech {
  const { name, term } = SPEAKERS[speaker];
  return { speaker: name(), term, key, params, text: (LINES[key] as (params: object) => string)(params) };
}

const nameOf = (key: string): string => key.split("/").at(-1)!;
const podsOf = (store: Tables): [string, PodRow][] => Object.entries(store.table("pod"));

const autoscalerOf = (store: Tables, workload: string) =>
  Object.values(store.table("autoscaler")).find((each) => each.workload === workload);

/** Return what a ReplicaSet counts, if a Deployment has only one that has pods, and the user sets their number. */
function countsOf(store: Tables, workload: string): (Counts & { pods: PodRow[] }) | undefined {
  const row: WorkloadRow | undefined = store.table("workload")[workload];
  const pods = Object.values(store.table("pod")).filter(
    (pod) => pod.workload === workload && pod.deleting === null && !isFinished(pod),
  );
  const isSettled = row?.kind === "Deployment" && new Set(pods.map(({ owner }) => owner)).size === 1;
  return isSettled && pods.length === row.wanted && !autoscalerOf(store, workload)?.wanted
    ? { app: row.name, wanted: row.wanted, counted: pods.length, pods }
    : undefined;
}

function refusedEviction(store: Tables): Speech | undefined {
  const [, pod] = podsOf(store).find(([key]) => store.table("protection")[key]?.budget) ?? [];
  return pod && quote("api", "refuses-eviction", { app: pod.app });
}

function lostNode(store: Tables): Speech | undefined {
  for (const [node, { phase, due }] of Object.entries(store.table("lost"))) {
    const wasHeard = store.table("node")[node]?.heartbeat;
    if (phase === "unnoticed" && due !== null && wasHeard) return quote("node", "no-heartbeat", { node });
  }
  const waiting = podsOf(store)
    .map(([, pod]) => pod)
    .filter((pod) => !pod.system && pod.deleting === null && store.table("lost")[pod.node]?.phase === "waiting")
    .flatMap(({ workload }) => {
      const counts = countsOf(store, workload);
      return counts ? [{ ...counts, ready: counts.pods.filter(({ ready }) => ready).length }] : [];
    });
  // The app with the fewest pods left is hurt the most.
  const [worst] = waiting.sort((a, b) => a.ready - b.ready);
  if (!worst) return undefined;
  const { app, wanted, counted, pods } = worst;
  const nodes = [...new Set(pods.map(({ node }) => node))]
    .filter((node) => store.table("lost")[node]?.phase === "waiting")
    .sort();
  return quote("replicaset", "counts-lost-pods", { app, wanted, counted, nodes });
}

/** Explain what a Service lists, where that's why its requests fail. */
function endpoints(store: Tables): Speech | undefined {
  for (const { at, service, pods } of Object.values(store.table("obstacle"))) {
    const [row, app] = [store.table("service")[service], nameOf(service)];
    const labels = Object.entries(row?.selector ?? {});
    // The controller leaves a Service without a selector alone.
    if (!labels.length || !row.endpoints) continue;
    const isSelected = ([, pod]: [string, PodRow]) =>
      pod.ns === row.ns && labels.every(([name, value]) => pod.labels[name] === value);
    if (at === "service" && !podsOf(store).some(isSelected))
      return quote("endpoints", "finds-none", { app, selector: labels.map((label) => label.join("=")).join(",") });
    for (const key of pods) {
      const [pod, door] = [store.table("pod")[key], store.table("door")[key]];
      const [port, ...otherPorts] = door?.missed_by.includes(service) ? row.target_ports : [];
      if (typeof port === "number" && !otherPorts.length) return quote("endpoints", "lists-port", { app, port });
      const isListed = row.endpoints.includes(key);
      if (door && !door.is_open && pod.runs && pod.ready && isListed) return quote("endpoints", "lists-ready", { app });
      if (!isListed && (!pod || pod.deleting !== null)) return quote("endpoints", "has-removed", { app });
    }
  }
  return undefined;
}

function overload(store: Tables): Speech | undefined {
  const [workload] = Object.values(store.table("obstacle")).flatMap(({ apps }) => apps ?? []);
  if (!workload) return undefined;
  const app = nameOf(workload);
  const autoscaler = autoscalerOf(store, workload);
  if (autoscaler?.limited_by === "TooManyReplicas" && autoscaler.wanted === autoscaler.max)
    return quote("autoscaler", "at-maximum", { app, n: autoscaler.max });
  if (autoscaler?.recommended && !autoscaler.trouble)
    return quote("autoscaler", "wants-pods", { app, n: autoscaler.recommended });
  const counts = countsOf(store, workload);
  return counts && quote("replicaset", "has-enough", { app, wanted: counts.wanted, counted: counts.counted });
}

function replicaDecision(store: View["store"]): Speech | undefined {
  const decision = recentDecision(store, store.readAt - DECISION_NEWS_MS);
  const [app, wanted] = [decision?.deployment, Number(decision?.wanted)];
  // During a rollout, it's the Deployment controller that asks each ReplicaSet for its pods.
  const counts = countsOf(store, `default/Deployment/${app}`);
  if (!decision || counts?.wanted !== wanted || !counts.pods[0].owner.endsWith(decision.replicaset)) return undefined;
  const counted = Number(decision.counted);
  return quote("replicaset", decision.verb, { app: app!, wanted, counted, n: Math.abs(wanted - counted) });
}

function unreadyPod(store: Tables): Speech | undefined {
  const isListed = (key: string) =>
    Object.values(store.table("service")).some(({ endpoints }) => endpoints?.includes(key));
  const [, pod] =
    podsOf(store).find(
      ([key]) => store.table("protection")[key]?.probe && store.table("door")[key] && !isListed(key),
    ) ?? [];
  return pod && quote("endpoints", "leaves-out", { app: pod.app });
}

/** Without a quorum or a controller manager, nobody decides anything. A large lab has no rows for its pods. */
function decisiveLine(store: View["store"]): Speech | undefined {
  const isManaged = quorumOf(store).has && store.table("office")["kube-controller-manager"]?.lost === false;
  if (!isManaged || Object.keys(store.table("tile")).length) return undefined;
  return (
    refusedEviction(store) ??
    lostNode(store) ??
    endpoints(store) ??
    overload(store) ??
    replicaDecision(store) ??
    unreadyPod(store)
  );
}

export function speechOf(view: View): Speech | undefined {
  const speech = decisiveLine(view.store);
  return speech && !namesComponents(view) ? { ...speech, speaker: t("Kubernetes"), term: "control-plane" } : speech;
}
