// The questions that learners ask after a fault, with answers that are too long for the caption.

import type { FaultRow, Tables } from "../../core/rows.ts";
import { quorumOf } from "../../core/quorum.ts";
import { between, span, t } from "../../words.js";

type Question = [question: string, answer: string];

export function commonQuestions(store: Tables): Question[] {
  const { fault } = store.table("clocks");
  const { has, ...counts } = quorumOf(store);
  if (!fault || !counts.all) return [];
  if (has) return [...aboutDetection(fault), ...aboutAftermath(store, fault)];
  return [
    [
      t("Why is the shop still up?"),
      t(
        "Running pods don’t need a quorum. Each kubelet keeps its pods running, and kube-proxy keeps using the last endpoints it saw. You only need the control plane to make changes.",
      ),
    ],
    [
      t("Why can’t I change anything?"),
      t(
        "A write is committed once {quorum} of the {all} members have it in their logs. Right now, too few members can reach each other. If separate groups accepted writes, their data would conflict, so none of them does.",
        counts,
      ),
    ],
  ];
}

/** The time from a fault to NotReady is rarely the timeout itself. */
function aboutDetection(fault: FaultRow): Question[] {
  const { heartbeat_at: heartbeatAt, not_ready_at: noticedAt, limit_s: limit, looks_s: looks } = fault;
  if (noticedAt === null || heartbeatAt === null || fault.over_at !== null || fault.process === "container-runtime")
    return [];
  const params = { limit, looks, before: span(between(heartbeatAt, fault.fault_at)) };
  const wasRestarted = between(heartbeatAt, noticedAt) / 1000 > limit + 2 * looks + 1;
  const answer = wasRestarted
    ? t(
        "The last heartbeat arrived {before} before the failure. Another controller manager then took over and restarted the {limit} s timeout.",
        params,
      )
    : t(
        "The last heartbeat arrived {before} before the failure. The node controller checks every {looks} s, so its {limit} s timeout can start up to {looks} s late. It marks the node NotReady at the first check after the timeout.",
        params,
      );
  return [[t("Why did it take {span} to notice?", { span: span(between(fault.fault_at, noticedAt)) }), answer]];
}

function aboutAftermath(store: Tables, fault: FaultRow): Question[] {
  const name = fault.machine;
  const pods = Object.values(store.table("pod")).filter((pod) => pod.node === name && !pod.system);
  const terminating = pods.filter((pod) => pod.deleting !== null);
  const wereEvicted = fault.evicted_at !== null;
  const bare = wereEvicted && terminating.find((pod) => !pod.workload);
  // A large lab has a tile for each worker instead of rows for its pods.
  const isEmpty = !pods.length && !store.table("tile")[name];
  const questions: Question[] = [];
  if (terminating.length && store.table("lost")[name]) {
    questions.push([
      t("Why are the old pods still Terminating?"),
      t(
        "Only the kubelet on {name} can confirm that they’ve stopped, and it isn’t responding. The pods stay listed until the node comes back or is deleted.",
        { name },
      ),
    ]);
  }
  if (wereEvicted && isEmpty && fault.well && store.table("node")[name]?.ready === "True") {
    questions.push([
      t("Why is {name} still empty?", { name }),
      t(
        "Kubernetes never moves a running pod. The pods on {name} were evicted and replaced elsewhere, so only new pods can be scheduled here.",
        { name },
      ),
    ]);
  }
  if (bare) {
    questions.push([
      t("Why doesn’t {name} come back?", { name: bare.name }),
      t(
        "It’s a bare pod. No controller manages it, so nothing creates a replacement. That’s what Deployments are for.",
      ),
    ]);
  }
  if (fault.role === "control-plane" && fault.over_at !== null && fault.well) {
    questions.push([
      t("Was any data lost while {name} was down?", { name }),
      t(
        "No committed write was lost. The node kept its etcd log on disk, and the leader sent it the entries that it missed.",
      ),
    ]);
  }
  return questions;
}
