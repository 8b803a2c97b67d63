// The caption: what happened, who is hurt, and what comes next. The most serious thing that's true now wins.

import { namesOf, queuedPods } from "../../../cluster/inventory.ts";
import { nodeStatus, podStatus } from "../../../cluster/status.ts";
import { wholeSeconds } from "../../../core/clock.ts";
import type { PodRow, Tables, WorkloadRow } from "../../../core/rows.ts";
import { causeWord } from "../../../state/causes.js";
import { quorumOf } from "../../../state/quorum.js";
import { whyNotScheduled } from "../../../state/scheduling.js";
import { because, between, lasting, listed, many, number, RATE_MIN, span, t } from "../../../words.js";
import { amount } from "./amounts.ts";
import { findShortage, imageTag } from "./pods.ts";
import type { Caption } from "./scene.ts";
import { timersOf, tolerationMs, wereReplaced } from "./timers.ts";
import { percent, ratesByService, totalOf } from "./traffic.ts";

type Finding = Pick<Caption, "level" | "happened"> & Partial<Caption>;

/** How long a recovery stays news once its node is back, in lab time. */
const NEWS_MS = 120_000;
const ROLLOUT_NEWS_MS = 600_000;

const appPods = (store: Tables): PodRow[] => Object.values(store.table("pod")).filter((pod) => !pod.system && pod.deleting === null);
const workloads = (store: Tables): WorkloadRow[] => Object.values(store.table("workload")).filter((row) => !row.system);

/** `foretells` is false in lessons whose next question may be what comes next. Their own text reports a rollout. */
export function captionOf(store: Tables, now: number, foretells = true): Caption {
  const finding = lostQuorum(store) ?? outage(store) ?? waiting(store) ?? failingPods(store) ?? problem(store) ?? rollout(store) ?? scaling(store)
    ?? trafficTrouble(store) ?? weakenedPlane(store) ?? (foretells ? finishedRollout(store, now) : undefined) ?? recovery(store, now) ?? calm(store);
  return { hurt: whoIsHurt(store, finding.level), next: "", ...finding, ...!foretells && { next: "" } };
}

function whoIsHurt(store: Tables, level: Caption["level"]): string {
  const all = Object.entries(ratesByService(store));
  const nameOf = ([key]: (typeof all)[number]) => key.split("/")[1];
  const failing = all.filter(([, rates]) => rates.errors >= RATE_MIN);
  const slow = all.filter(([key, rates]) => key && rates.slow >= RATE_MIN && rates.errors < RATE_MIN);
  if (failing.length) {
    const isNamed = failing.every(nameOf);
    const { errors, rps } = totalOf((isNamed ? failing : all).map(([, rates]) => rates));
    const params = { n: percent(errors, rps), names: listed(failing.map(nameOf)) };
    if (!isNamed) return t("{n}% of requests fail.", params);
    const pods = appPods(store).filter((pod) => pod.services.includes(failing[0][0]) || `${pod.ns}/${pod.app}` === failing[0][0]);
    const wasOnlyPod = failing.length === 1 && pods.length === 1 && (pods[0].ghost || pods[0].orphan);
    const failures = params.n < 100 ? t("{n}% of requests to {names} fail.", params)
      : wasOnlyPod ? t("The only {names} pod is down, so all its requests fail.", params) : t("Every request to {names} fails.", params);
    return slow.length ? `${failures} ${t("Some others are slow.")}` : failures;
  }
  if (slow.length) return t("Some requests to {names} are slow.", { names: listed(slow.map(nameOf)) });
  if (!all.some(([, rates]) => rates.rps > 0)) return "";
  return level === "bad" || level === "warn" ? t("Customers aren’t affected right now.") : t("Every customer is served.");
}

function lostQuorum(store: Tables): Finding | undefined {
  const { has, ...counts } = quorumOf(store);
  if (has || !counts.all) return undefined;
  const happened = !counts.up ? t("The control plane is down.")
    : counts.up < counts.quorum ? t("Only {up} of {all} control plane nodes can vote, and a change needs {quorum}.", counts)
      : t("The control plane is split, and no side has {quorum} nodes.", counts);
  const off = namesOf(store).members.filter((name) => store.table("machine")[name].power === "off");
  const missing = { n: counts.quorum - counts.up, names: off.join(", ") };
  const fix = missing.n > 0 && off.length >= missing.n ? t("Nothing can change until you power on {n} of these: {names}.", missing) : t("Nothing can change until a majority is back.");
  return { level: "bad", happened, next: fix };
}

/** Return the workers that the control plane doesn't hear from. The latest failure comes first. */
function silentWorkers(store: Tables): string[] {
  const latest = store.table("clocks").fault?.machine;
  return namesOf(store).workers.filter((name) => store.table("node")[name] && nodeStatus(store, name).real?.level === "bad")
    .sort((a, b) => Number(b === latest) - Number(a === latest));
}

function whatFailed(store: Tables, names: string[]): string {
  const machines = store.table("machine");
  const [name] = names;
  const { power, zone, stopped } = machines[name];
  const isZone = namesOf(store).workers.every((each) => (machines[each].zone === zone) === (machines[each].power === "off"));
  if (names.length > 1) return isZone ? t("Zone {zone} lost power.", { zone }) : t("{n} workers have failed.", { n: number(names.length) });
  if (power === "off") return t("{name} lost power.", { name });
  return stopped.length ? t("{process} stopped on {name}.", { name, process: listed(stopped) }) : t("{name} is cut off, but still running.", { name });
}

function outage(store: Tables): Finding | undefined {
  const silent = silentWorkers(store);
  const hasPods = (name: string) => Boolean(store.table("tile")[name]) || Object.values(store.table("pod")).some((pod) => pod.node === name && !pod.system);
  const name = silent.find((each) => {
    const [detection, eviction] = timersOf(store, each);
    return detection.stage !== "done" || (hasPods(each) && !(eviction.stage === "done" && wereReplaced(store, each)));
  });
  if (!name) return undefined;
  const [detection, eviction] = timersOf(store, name);
  const left = (due: number, now: number) => ({ span: span(between(now, due)) });
  const finding = { level: "bad" as const, happened: whatFailed(store, silent) };
  if (detection.stage === "idle") return finding;
  if (detection.stage === "running") return { ...finding, next: (now) => t("Kubernetes notices in {span}, and replaces the pods {wait} later.", { ...left(detection.due, now), wait: lasting(tolerationMs(store)) }) };
  if (detection.stage === "waiting") return { ...finding, next: t("No controller is running to notice.") };
  if (eviction.stage === "running") return { ...finding, next: (now) => t("Kubernetes waits another {span} before it replaces the pods.", left(eviction.due, now)) };
  if (eviction.stage !== "done") return { ...finding, next: t("Kubernetes has noticed, and replaces the pods in about {wait}.", { wait: lasting(tolerationMs(store)) }) };
  const stuck = queuedPods(store).filter((pod) => pod.unfit).length;
  if (stuck) return { ...finding, next: many("{n} new pod doesn’t fit on any worker.", "{n} new pods don’t fit on any worker.", stuck) };
  if (Object.values(store.table("disk")).some(({ node }) => node === name)) return { ...finding, next: t("A new pod can’t start while its disk is attached to {name}.", { name }) };
  const isStarting = appPods(store).some((pod) => !pod.ready && pod.node !== name && ["start", "unready", "pend"].includes(podStatus(pod, store)));
  return { ...finding, next: isStarting ? t("Replacement pods are starting on other workers.") : t("The pods were evicted, but some have no replacement yet.") };
}

function waiting(store: Tables): Finding | undefined {
  const blocked = whyNotScheduled(store);
  const pods = queuedPods(store).filter((pod) => pod.unfit || blocked);
  if (!pods.length) return undefined;
  const happened = many("{n} pod is Pending.", "{n} pods are Pending.", pods.length);
  if (blocked) return { level: "warn", happened, next: t("No scheduler is running to place pods.") };
  const shortage = findShortage(store);
  const isGrowing = namesOf(store).workers.some((name) => store.table("machine")[name].power === "booting");
  if (!shortage) return { level: "warn", happened, next: t("Select a waiting pod to see why each worker rejects it.") };
  const { pod, resource, gap } = shortage;
  const why = t("A {app} pod needs {needed}, but the biggest gap is {gap}.", { app: pod.app, needed: amount(resource, pod[resource]), gap: amount(resource, gap, Math.floor) });
  const isTooBig = namesOf(store).workers.every((name) => store.table("machine")[name][resource] < pod[resource]);
  if (isTooBig) return { level: "warn", happened: `${happened} ${why}`, next: t("It’s bigger than any worker, so more workers won’t help.") };
  return { level: "warn", happened: `${happened} ${why}`, next: isGrowing ? t("A new worker is booting.") : t("Only reservations count, so add a worker or scale down.") };
}

function failingPods(store: Tables): Finding | undefined {
  // A pod is briefly Unknown after its node reboots, which isn't the app's fault.
  const pod = appPods(store).find((each) => each.phase !== "Failed" && each.status !== "Unknown" && podStatus(each, store) === "bad");
  if (!pod) return undefined;
  const workload = store.table("workload")[pod.workload];
  const params = { name: pod.app, image: pod.image, status: pod.status };
  const happened = /Image/.test(pod.status) ? t("{name} can’t download the image {image}.", params) : t("{name} keeps failing with {status}.", params);
  const isRollout = workload && workload.replicas > workload.updated;
  return { level: "bad", happened, next: isRollout ? t("The rollout is stuck, so the remaining old pods stay.") : t("The kubelet keeps retrying, with longer and longer pauses.") };
}

function problem(store: Tables): Finding | undefined {
  const found = Object.values(store.table("problem")).find(({ level, object }) => level === "bad" && object.kind !== "Node");
  return found && { level: "bad", happened: because(found.reason).replaceAll("`", "") };
}

function rollout(store: Tables): Finding | undefined {
  const row = workloads(store).find(({ replicas, updated }) => replicas > updated);
  if (!row) return undefined;
  const pods = appPods(store).filter((pod) => pod.workload === `${row.ns}/${row.kind}/${row.name}`);
  const ready = pods.filter((pod) => pod.ready);
  const fresh = ready.filter((pod) => row.images.includes(pod.image)).length;
  const params = { name: row.name, version: imageTag(row.images[0]), fresh, old: ready.length - fresh };
  if (row.stuck) return { level: "bad", happened: t("The rollout of {name} is stuck.", params) };
  const happened = pods.every((pod) => row.images.includes(pod.image))
    ? t("{name} is rolling out a change. Old pods left: {old}.", { name: row.name, old: row.replicas - row.updated })
    : t("{name} is rolling out {version}. Ready pods: {old} old, {fresh} new.", params);
  return { level: "", happened, next: t("Pods are replaced a few at a time.") };
}

/** It stays news until the next command or failure. */
function finishedRollout(store: Tables, now: number): Finding | undefined {
  const latest = Object.values(store.table("story")).findLast(({ reason }) => ["asked", "rollout-finished"].includes(reason.key));
  const since = Math.max(store.table("settings").lab.opened, store.table("clocks").fault?.fault_at ?? 0, now - ROLLOUT_NEWS_MS);
  const row = latest?.reason.key === "rollout-finished" && latest.at > since && workloads(store).find(({ name }) => name === latest.reason.params.deployment);
  return row ? { level: "ok", happened: t("The rollout has finished: every {name} pod runs {version}.", { name: row.name, version: imageTag(row.images[0]) }) } : undefined;
}

function scaling(store: Tables): Finding | undefined {
  const row = workloads(store).find(({ ready, wanted }) => ready < wanted);
  if (!row) return undefined;
  const isStarting = appPods(store).some((pod) => pod.app === row.name && ["start", "pend"].includes(podStatus(pod, store)));
  return { level: "", happened: t("{name} has {n} of {all} pods ready.", { name: row.name, n: number(row.ready), all: number(row.wanted) }), next: isStarting ? t("New pods get requests once they’re ready.") : "" };
}

function trafficTrouble(store: Tables): Finding | undefined {
  const rates = Object.values(ratesByService(store));
  const [worst] = rates.flatMap((each) => Object.entries(each.failed)).sort(([, a], [, b]) => b - a);
  if (worst?.[1] >= RATE_MIN) return { level: "bad", happened: t("Requests are failing: {cause}.", { cause: causeWord(worst[0]) }) };
  return totalOf(rates).slow >= RATE_MIN ? { level: "warn", happened: whoIsHurt(store, "warn"), hurt: "" } : undefined;
}

function weakenedPlane(store: Tables): Finding | undefined {
  const { up, all, spare } = quorumOf(store);
  if (up === all) return undefined;
  const happened = t("The control plane works with {up} of {all} nodes.", { up, all });
  return { level: "warn", happened, next: spare ? t("It can lose {spare} more.", { spare }) : t("One more failure would block all changes.") };
}

function recovery(store: Tables, now: number): Finding | undefined {
  const fault = store.table("clocks").fault;
  const silent = silentWorkers(store);
  if (!fault || fault.over_at === null || (!silent.includes(fault.machine) && now - fault.over_at > NEWS_MS)) {
    return silent.length ? { level: "warn", happened: whatFailed(store, silent) } : undefined;
  }
  const params = { name: fault.machine, span: span(wholeSeconds(fault.over_at - fault.fault_at)) };
  const { failed } = fault.users;
  return {
    level: "ok",
    happened: fault.evicted_at === null ? t("The cluster recovered after {span}.", params) : t("The pods from {name} were replaced after {span}.", params),
    hurt: failed ? many("{n} request failed in that time.", "{n} requests failed in that time.", failed) : t("No requests failed."),
    next: silent.includes(fault.machine) ? t("The new pods stay where they are, even if {name} returns.", params) : "",
  };
}

function calm(store: Tables): Finding {
  const running = appPods(store).filter((pod) => pod.ready).length;
  if (!running && !Object.keys(store.table("tile")).length) return { level: "", happened: t("The cluster is ready, but runs no apps yet.") };
  return { level: "", happened: t("All apps are healthy."), next: t("Each colored box is a pod, and the dots are traffic.") };
}
