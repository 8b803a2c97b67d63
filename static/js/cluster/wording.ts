// Short descriptions of nodes, etcd and cables, shared by pictures and panels.

import { EVERYTHING } from "../state/links.js";
import { quorumOf } from "../core/quorum.ts";
import { between, span, t } from "../words.js";
import type { LinkRow, MachineRow, NodeRow, Tables } from "../core/rows.ts";

export function roleWord(role: string): string {
  return (
    {
      learner: t("Learner (non-voting)"),
      leader: t("Leader"),
      follower: t("Follower"),
      candidate: t("Candidate"),
      "pre-candidate": t("Pre-candidate"),
      down: t("Down"),
    }[role] ?? role
  );
}

export function quorumSentence(store: Tables): string {
  const { has, ...counts } = quorumOf(store);
  if (has) return t("{up}/{all} members up · quorum {quorum} · can lose {spare}", { ...counts, up: counts.connected });
  if (counts.up >= counts.quorum && counts.connected < counts.quorum)
    return t("{up}/{all} members up, fewer than {quorum} connected · writes blocked", counts);
  return t("{up}/{all} members up · quorum {quorum} · writes blocked", counts);
}

export function linkWords(link: LinkRow | null): string {
  if (!link) return t("healthy");
  const [from, to] = (link.one_way || "").split(">").map((name) => (name === EVERYTHING ? t("other machines") : name));
  return [
    link.one_way ? t("blocked from {from} to {to}", { from, to }) : link.cut && t("cut"),
    link.delay_ms > 0 && t("{n} ms delay", { n: link.delay_ms }),
    link.loss > 0 && t("{n}% loss", { n: link.loss }),
    link.held && t("on hold"),
  ]
    .filter(Boolean)
    .join(" · ");
}

/** Return the STATUS column of `kubectl get nodes`. */
export function readyWord(node?: NodeRow): string {
  if (!node) return t("not registered");
  return node.ready === "True" ? "Ready" : "NotReady";
}

/** Say how long ago a node's last heartbeat was. Without a quorum, nobody is counting. */
export function silence(node: NodeRow, now: number): string {
  return node.noticed === null
    ? t("no heartbeat")
    : t("silent for {span}", { span: span(between(node.heartbeat, now)) });
}

/** List what's wrong with a worker, how long it has been silent, and when its pods will be evicted. */
export function noteOf(
  node: NodeRow | undefined,
  machine: MachineRow | undefined,
  now: number,
  formatTimeLeft = span,
): string[] {
  const parts = [];
  if (machine?.power === "off") parts.push(t("off"));
  else if (machine?.cut) parts.push(t("network cut"));
  else if (machine?.power === "booting") parts.push(t("starting"));
  if (machine?.power === "on")
    parts.push(...(machine.stopped ?? []).map((process) => t("{process} stopped", { process })));
  if (node?.unschedulable) parts.push(t("cordoned"));
  if (typeof node?.heartbeat === "number") parts.push(silence(node, now));
  if (node?.evicts_at && node.ready !== "True" && node.evicts_at > now)
    parts.push(t("eviction in {span}", { span: formatTimeLeft(between(now, node.evicts_at)) }));
  return parts;
}
