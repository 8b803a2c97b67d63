// A node's recent heartbeats, and the two timers that a lesson draws for it.

import type { NodeRow, PodRow, Rows, Tables } from "../../../core/rows.ts";

/** Return the instants of a node's heartbeats during the last `windowMs`, oldest first. */
export function beatsOf(node: NodeRow, everyMs: number, now: number, windowMs: number): number[] {
  const last = node.heartbeat ?? now - ((now - (node.beats_from ?? 0)) % everyMs);
  const first = Math.max(now - windowMs, node.beats_from ?? -Infinity);
  const beats = [];
  for (let at = last; at >= first; at -= everyMs) beats.unshift(at);
  return beats;
}

/** A timer that's "waiting" hasn't started. `LostRow.stalled` says why. */
export type Timer = { stage: "idle" | "waiting" | "done" } | { stage: "running"; due: number; totalMs: number };

export type FollowedPod = PodRow & Partial<Rows["heartbeats"]>;

/** Return how much of a timer has passed. */
export function progress(timer: Timer, now: number): number {
  return timer.stage === "running"
    ? Math.min(1, Math.max(0, 1 - (timer.due - now) / timer.totalMs))
    : Number(timer.stage === "done");
}

/** Choose among pods, oldest first: the newest one on a silent node, or else the newest that has a node. */
export function followedPod(store: Tables, candidates: PodRow[]): FollowedPod | undefined {
  const nodes = store.table("node");
  const pods = candidates
    .filter((pod) => nodes[pod.node])
    .map((pod) => ({ ...pod, ...store.table("heartbeats")[`${pod.ns}/${pod.name}`] }));
  return pods.findLast((pod) => nodes[pod.node].heartbeat !== null) ?? pods.at(-1);
}

export const tolerationMs = (store: Tables, pod?: FollowedPod): number =>
  (pod?.toleration_s ?? store.table("settings").lab.toleration_s) * 1000;

/** Return the timer until a node is marked NotReady, and the timer until `pod`, or any pod, is evicted. */
export function timersOf(store: Tables, name: string, pod?: FollowedPod): [Timer, Timer] {
  const lost = store.table("lost")[name];
  if (!lost) return [{ stage: store.table("node")[name].ready === "True" ? "idle" : "done" }, { stage: "idle" }];
  const timer = (due: number | null | undefined, totalMs: number): Timer =>
    due ? { stage: "running", due, totalMs: totalMs || 1 } : { stage: "waiting" };
  if (lost.phase === "unnoticed")
    return [timer(lost.due, lost.due! - store.table("node")[name].heartbeat!), { stage: "idle" }];
  if (pod ? pod.deleting !== null : lost.phase !== "waiting") return [{ stage: "done" }, { stage: "done" }];
  return [
    { stage: "done" },
    pod ? timer(pod.evicts_at, tolerationMs(store, pod)) : timer(lost.due, lost.toleration ?? 0),
  ];
}
