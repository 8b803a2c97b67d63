// Why nothing is being scheduled, if nothing is: the scheduler decides, and etcd has to write it. And
// why single pods are not: what they request is more than any node has left.

import { t } from "../words.js";
import { quorumOf } from "../core/quorum.ts";
import { shortage } from "../state/room.js";

/**
 * Return what holds the scheduler up: a word for the picture, and a sentence; null if nothing does.
 * @returns {{word: string, sentence: string} | null}
 */
export function whyNotScheduled(state) {
  const q = quorumOf(state);
  if (!q.has) {
    const params = { up: q.up, all: q.all, quorum: q.quorum };
    return {
      word: t("no quorum"),
      sentence: q.up >= q.quorum
        ? t("etcd has no quorum: {up} of {all} members are up, but fewer than {quorum} can reach each other. Binding a pod to a node is a write, so no pods can be scheduled.", params)
        : t("etcd has no quorum: {up} of {all} members are up, and it needs {quorum}. Binding a pod to a node is a write, so no pods can be scheduled.", params),
    };
  }
  const lease = state.table("office")["kube-scheduler"];
  if (lease && (!lease.holder || lease.lost)) {
    return {
      word: t("no scheduler"),
      sentence: t("No scheduler is active. The lease expires 15 s after its last renewal. Then another scheduler takes over and works through the queue."),
    };
  }
  return null;
}

/**
 * Return what is full for the first pod that waits, by its requests alone: what it needs, and what the
 * node has left that has most; null if nothing waits or some node has room.
 */
export function whatIsFull(state) {
  const [first] = Object.values(state.table("pod"))
    .filter((pod) => !pod.node && !pod.scheduler && pod.deleting === null && pod.phase === "Pending")
    .sort((a, b) => a.created - b.created);
  const nodes = Object.entries(state.table("node")).filter(([name, node]) =>
    node.ready === "True" && !node.unschedulable && !["control-plane", "entry"].includes(state.table("machine")[name]?.role));
  if (!first || !nodes.length) return null;
  for (const [what, resource, asked] of [
    ["CPU", "cpu", first.cpu],
    ["MEM", "memory", first.memory],
  ]) {
    const free = Math.max(...nodes.map(([, node]) => node[`allocatable_${resource}`] - node[`requested_${resource}`]));
    if (free >= asked) continue;
    const size = Math.max(...nodes.map(([name]) => state.table("machine")[name]?.[resource] ?? 0));
    const word = shortage(what, { asked, free, size });
    return {
      what,
      word,
      sentence: t("No node has room: {shortage}. The scheduler goes by resource requests, not by actual usage or empty space in the diagram.", { shortage: word }),
    };
  }
  return null;
}
