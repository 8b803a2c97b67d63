// What the caption says about pods and workloads.

import { waitingPods } from "../../../cluster/fleet.ts";
import { namesOf, queuedPods, scalableWorkloads } from "../../../cluster/inventory.ts";
import { isMany } from "../../../cluster/size.ts";
import { type Beat, isElection } from "../../../core/beats.ts";
import type { PodRow, Rows, Tables, WorkloadRow } from "../../../core/rows.ts";
import { whyNotScheduled } from "../../../cluster/scheduling.js";
import { amount } from "../model/amounts.ts";
import { awaitedZone, findShortage, imageTag, isStarting, podKey, problemOfApp } from "../model/pods.ts";
import { present } from "../model/scene.ts";
import { type Claim, claim, type Report } from "./claims.ts";

const ROLLOUT_NEWS_MS = 600_000;
const NAMED_APPS_MAX = 3;

const appPods = (store: Tables): PodRow[] =>
  Object.values(store.table("pod")).filter((pod) => !pod.system && pod.deleting === null);
const workloads = (store: Tables): WorkloadRow[] => Object.values(store.table("workload")).filter((row) => !row.system);

/** Say what the new pods of some workloads are doing, if they're making progress. */
export function newPods(store: Tables & { beat?: Beat | null }, apps: string[]): Claim[] {
  const pods = appPods(store).filter(({ workload }) => apps.includes(workload));
  const isQueued = pods.some(({ node, unfit }) => !node && !unfit);
  if (isQueued && whyNotScheduled(store)) return [claim("no-scheduler")];
  if (isQueued || (store.beat && !isElection(store.beat))) return [claim("scheduling")];
  return store.table("census").pods?.s || pods.some((pod) => isStarting(store, pod)) ? [claim("starting")] : [];
}

/** Say why some workloads are still short of pods: what blocks them, or else how far their new pods are. */
export function replacements(store: Tables, apps: string[]): Claim[] {
  const unfit = queuedPods(store).filter((pod) => pod.unfit && apps.includes(pod.workload));
  if (findShortage(store, unfit)) return [claim("do-not-fit", { n: store.table("census").pods?.u ?? unfit.length })];
  const zone = awaitedZone(store, unfit);
  if (zone) return [claim("awaits-zone", { zone, n: unfit.length })];
  const [problem] = apps.flatMap((app) => problemOfApp(store, app) ?? []);
  const held = Object.values(store.table("pod")).find(
    ({ workload, owner, node, deleting }) =>
      apps.includes(workload) && owner.startsWith("StatefulSet/") && deleting !== null && store.table("lost")[node],
  );
  if (held) return [claim("not-replaced", { name: held.name, node: held.node })];
  return problem ? problemReport(problem).happened : newPods(store, apps);
}

/** Report what's wrong with an app, although no customer notices. */
export function trouble(store: Tables, suggests: boolean): Report | undefined {
  const pod = appPods(store).find(
    ({ state, phase, status }) => state === "bad" && phase !== "Failed" && status !== "Running",
  );
  // The Pending pods speak for themselves, and they're fresher than the scheduler's last verdict.
  const problem = Object.values(store.table("problem")).find(
    ({ level, object, symptom }) => level === "bad" && object.kind !== "Node" && symptom.params.status !== "Pending",
  );
  return (
    (pod && failingPod(store, pod, suggests)) ??
    pendingPods(store, queuedPods(store)) ??
    (problem && problemReport(problem)) ??
    blockedDrain(store)
  );
}

function blockedDrain(store: Tables): Report | undefined {
  const [key] = Object.entries(store.table("protection")).find(([, { budget }]) => budget) ?? [];
  const pod = key && store.table("pod")[key];
  return pod
    ? { level: "warn", happened: [claim("drain-blocked", { name: pod.node })], subject: { kind: "Pod", key } }
    : undefined;
}

export const problemReport = ({ reason, service, object, app }: Rows["problem"]): Report => ({
  level: "warn",
  happened: [claim("problem", { reason, service, name: (app || object.key).split("/").at(-1)! })],
  subject: object,
});

export function pendingPods(store: Tables, queued: PodRow[]): Report | undefined {
  const blocked = whyNotScheduled(store);
  const pods = queued.filter((pod) => pod.unfit || blocked);
  if (!pods.length) return undefined;
  const n = (blocked ? waitingPods(store) : store.table("census").pods?.u) || pods.length;
  const shortage = findShortage(store, pods);
  const report = { level: "warn" as const, subject: { kind: "Pod", key: podKey(shortage?.pod ?? pods[0]) } };
  const zone = !blocked && !shortage && awaitedZone(store, pods);
  if (zone) return { ...report, happened: [claim("awaits-zone", { zone, n })] };
  if (blocked || !shortage)
    return {
      ...report,
      happened: [claim("pending", { n })],
      next: [claim(blocked ? "no-scheduler" : "select-pending")],
    };
  const { pod, resource } = shortage;
  const [{ workers }, machines] = [namesOf(store), store.table("machine")];
  const off = workers.find((name) => machines[name].power === "off");
  const cordoned = workers.find((name) => store.table("node")[name]?.unschedulable && !store.table("lost")[name]);
  const [advice] = present(
    workers.every((name) => machines[name][resource] < pod[resource]) && claim("too-big"),
    workers.some((name) => machines[name].power === "booting") && claim("worker-booting"),
    cordoned && claim("uncordon", { name: cordoned }),
    off && claim("power-on-worker", { name: off }),
    claim("add-worker"),
  );
  return { ...report, happened: [claim("no-room", { n, amount: amount(resource, pod[resource]) })], next: [advice] };
}

export function failingPod(store: Tables, pod: PodRow, suggests = false): Report {
  const [workload, { app: name, image, status }] = [store.table("workload")[pod.workload], pod];
  const isRollout = workload && workload.replicas > workload.updated && workload.images.includes(image);
  const flag = pod.ns === "default" ? "" : ` -n ${pod.ns}`;
  // Helm also calls a broken revision deployed, so the one before the latest may be no better.
  const undo = workload?.release
    ? claim("undo-release", { command: `helm history ${workload.release}${flag}` })
    : claim("undo", { command: `kubectl rollout undo ${workload?.kind.toLowerCase()}/${name}${flag}` });
  const stuck = suggests ? undo : claim("old-pods-stay");
  // Between restarts, the pod's status only says that the kubelet is waiting.
  const isOutOfMemory =
    /CrashLoopBackOff|OOMKilled/.test(status) &&
    Object.values(store.table("problem")).some(
      ({ app, object, symptom }) =>
        symptom.params.status === "OOMKilled" && (workload ? app === pod.workload : object.key === podKey(pod)),
    );
  const crash = isOutOfMemory ? claim("out-of-memory", { name }) : claim("keeps-failing", { name, status });
  // A StatefulSet waits for a broken pod to become ready, even after its template is fixed.
  const isLeftBehind = workload?.kind === "StatefulSet" && !workload.images.includes(image);
  const waiting = isLeftBehind ? claim("delete-to-replace", { name: pod.name }) : claim("kubelet-retries");
  return {
    level: "warn",
    subject: { kind: "Pod", key: podKey(pod) },
    happened: [/Image/.test(status) ? claim("pull-fails", { name, image }) : crash],
    next: present(isRollout ? stuck : !store.table("lost")[pod.node] && waiting),
  };
}

/** Report a rollout, or a workload that's short of pods. If an autoscaler has just asked for those, that's the news. */
export function change(store: Tables, scaled?: Report): Report | undefined {
  const rolling = workloads(store).find(({ replicas, updated }) => replicas > updated);
  if (rolling) return rollout(store, rolling);
  const short = workloads(store).find(({ ready, wanted }) => ready < wanted);
  if (short && scaled?.subject?.key === `${short.ns}/${short.name}`) return scaled;
  const happened = short && [claim("pods-ready", { name: short.name, n: short.ready, all: short.wanted })];
  return happened && { level: "", happened, next: newPods(store, [`${short.ns}/${short.kind}/${short.name}`]) };
}

function rollout(store: Tables, { ns, kind, name, images, stuck, paused, replicas, updated }: WorkloadRow): Report {
  if (paused) return { level: "", happened: [claim("rollout-paused", { name })] };
  if (stuck)
    return { level: "warn", happened: [claim("rollout-stuck", { name })], subject: { kind, key: `${ns}/${name}` } };
  const old = appPods(store).find((pod) => pod.workload === `${ns}/${kind}/${name}` && !images.includes(pod.image));
  const happened = old
    ? claim("new-version", { name, old: imageTag(old.image), version: imageTag(images[0]) })
    : claim("rolling-out", { name, old: replicas - updated });
  return { level: "", happened: [happened], next: [claim("old-pods-wait")] };
}

/** It stays news until the next command or failure. */
export function finishedRollout(store: Tables, now: number): Report | undefined {
  const story = Object.values(store.table("story"));
  const latest = story.findLast(({ reason, action }) => action || reason.key === "rollout-finished");
  const since = Math.max(store.table("settings").lab.opened, now - ROLLOUT_NEWS_MS);
  const row =
    latest?.reason.key === "rollout-finished" &&
    latest.at > since &&
    workloads(store).find(({ name }) => name === latest.reason.params.deployment);
  if (!row) return undefined;
  const { name } = row;
  const hasReplaced = story.some(
    ({ at, reason }) =>
      at > since && reason.key === "replicaset-deletes" && reason.params.replicaset.startsWith(`${name}-`),
  );
  const happened = hasReplaced
    ? claim("rolled-out", { name, version: imageTag(row.images[0]) })
    : claim("running-in", { name, n: row.ready });
  return { level: "ok", happened: [happened] };
}

/** It stays news until the next command or failure, too, or until an outage ends. */
export function autoscaled(store: Tables, now: number): Report | undefined {
  const latest = Object.values(store.table("story")).findLast(
    ({ reason, action }) => action || reason.params?.autoscaler,
  );
  const recoveredAt = Object.values(store.table("outage")).at(-1)?.end ?? 0;
  const since = Math.max(store.table("settings").lab.opened, now - ROLLOUT_NEWS_MS, recoveredAt);
  const row = workloads(store).find(({ kind, ns, name }) => latest?.subject === `${kind}/${ns}/${name}`);
  if (!latest || latest.at <= since || !row || row.wanted !== Number(latest.reason.params.new)) return undefined;
  const subject = { kind: row.kind, key: `${row.ns}/${row.name}` };
  const { metric, used, goal: target } = latest.reason.params;
  return {
    level: row.ready < row.wanted ? "" : "ok",
    subject,
    happened: [claim("autoscaled", { name: row.name, n: row.wanted })],
    next: metric ? [claim("autoscaler-saw", { metric, used, target })] : [],
  };
}

export function calm(store: Tables, mayAct: boolean): Report {
  // No workload counts a Job's pods or bare ones.
  const unhealthy = appPods(store).find(
    ({ state, workload }) => state !== "ok" && state !== "done" && !store.table("workload")[workload],
  );
  if (unhealthy) {
    const { name, status, state } = unhealthy;
    const happened = status === "Running" ? claim("unready", { name }) : claim("pod-status", { name, status });
    return {
      level: state === "bad" ? "warn" : "",
      happened: [happened],
      subject: { kind: "Pod", key: podKey(unhealthy) },
    };
  }
  const rows = scalableWorkloads(store).filter(([, { ready, system }]) => ready && !system);
  const pods = appPods(store).filter(({ ready }) => ready);
  const tiles = Object.values(store.table("tile")).filter((tile) => tile.pods.includes("r"));
  if (!pods.length && !tiles.length) return { level: "", happened: [claim("no-apps")] };
  const hosts = new Set(pods.filter((pod) => rows.some(([key]) => key === pod.workload)).map(({ node }) => node));
  const [n, names] = [tiles.length || hosts.size, rows.map(([, { name }]) => name)];
  const happened =
    n && names.length && names.length <= NAMED_APPS_MAX ? claim("workers-run", { n, names }) : claim("healthy");
  const intro = isMany(store) ? mayAct && claim("select-worker") : claim(mayAct ? "try-power-off" : "cubes");
  const hasActed = Object.values(store.table("story")).some(({ action }) => action);
  return { level: "", happened: [happened], next: present(!hasActed && intro), otherwise: [] };
}
