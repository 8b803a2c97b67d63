// The labels on a worker: its heartbeats, its cables and disks, and what decides which pods it gets.

import { linkWords } from "../../../cluster/wording.ts";
import type { PodRow, Rows, Tables } from "../../../core/rows.ts";
import { describeRejection, withoutEffect } from "../../../cluster/rejection-wording.ts";
import { between, many, span, stopwatch, t } from "../../../words.js";
import { has, type View } from "../view.ts";
import { podKey } from "./pods.ts";
import { present, type Tag } from "./scene.ts";
import { beatsOf } from "./timers.ts";

/** How much of the past a heartbeat line shows. */
const PULSE_MS = 70_000;
/** The row already shows these taints as a cordon, NotReady or the autoscaler's note. */
const OBVIOUS_TAINT = /^(\w+ClusterAutoscaler|node\.kubernetes\.io\/(unschedulable|unreachable|not-ready)):/;
const REASONS_MAX = 2;
const CRASHES = ["container-killed", "container-crashes"];

export const timeLeft = (due: number, now: number): string => stopwatch(between(now, due));

export function tagsOf(view: View, name: string, pods: PodRow[]): Tag[] {
  return present<Tag>(
    has(view, "timers") && pulseTag(view, name),
    has(view, "kubelets") &&
      view.explains &&
      view.store.table("machine")[name].power === "on" &&
      kubeletTag(view.store, name, pods),
    ...cableTags(
      view,
      (ends) => ends.find((end) => view.store.table("machine")[end]?.role === "worker") === name,
      name,
    ),
    ...(has(view, "taints") ? taintTags(view.store, name) : []),
    ...rejectionTags(view, name),
    ...(has(view, "zones") ? diskTags(view, name, pods) : []),
    scalingTag(view, name),
  );
}

function pulseTag({ store }: View, name: string): Tag | undefined {
  const node = store.table("node")[name];
  if (!node) return undefined;
  const everyMs = store.table("settings").lab.heartbeat_s * 1000;
  const share = (at: number, now: number) => Math.max(0, 1 - (now - at) / PULSE_MS);
  const { heartbeat: last } = node;
  return {
    key: "pulse",
    look: "plain",
    names: ["heartbeats"],
    term: last === null ? "heartbeat" : "silent",
    level: last === null ? "ok" : "bad",
    text: last === null ? t("heartbeat") : t("no heartbeat"),
    pulse: (now) => ({
      beats: beatsOf(node, everyMs, now, PULSE_MS).map((at) => share(at, now)),
      end: last === null ? 1 : share(last, now),
    }),
  };
}

/** Restart counts are only reported through the control plane, so this goes by the lab's events. */
function kubeletTag(store: Tables, name: string, pods: PodRow[]): Tag {
  const { stopped } = store.table("machine")[name];
  const crashed = Object.values(store.table("story"))
    .filter(({ reason }) => CRASHES.includes(reason.key))
    .map(({ subject }) => subject);
  const restarted = pods.find((pod) => pod.runs && crashed.includes(`Pod/${podKey(pod)}`));
  if (stopped.includes("kubelet"))
    return { key: "kubelet", term: "kubelet", level: "bad", text: t("{process} stopped", { process: "kubelet" }) };
  if (restarted)
    return {
      key: "kubelet",
      term: "kubelet",
      level: "ok",
      names: ["kubelet"],
      text: t("kubelet restarted {name}", { name: restarted.app }),
    };
  return { key: "kubelet", term: "kubelet", text: "kubelet" };
}

/** Describe the faulty cables whose two ends pass a test. `own` is the machine that they're drawn on. */
export function cableTags({ store }: View, test: (ends: string[]) => boolean, own = ""): Tag[] {
  return Object.entries(store.table("link"))
    .filter(([key]) => test(key.split("|")))
    .map(([key, link]) => {
      const others = key.split("|").filter((end) => end !== own && end !== "*");
      const ends = own && others.length ? `↔ ${others[0]}` : others.join(" ↔ ") || t("Network");
      return {
        key: `cable ${key}`,
        target: { kind: "Cable", key },
        term: "cable",
        level: link.cut ? "bad" : "warn",
        text: `${ends}: ${linkWords(link)}`,
      };
    });
}

export const visibleTaints = (store: Tables, name: string): string[] =>
  (store.table("node")[name]?.taints ?? []).filter((taint) => !OBVIOUS_TAINT.test(taint));

function taintTags(store: Tables, name: string): Tag[] {
  return visibleTaints(store, name).map((taint) => ({
    key: taint,
    level: "warn",
    term: "taint",
    names: ["taint"],
    text: t("Taint: {key}", { key: withoutEffect(taint) }),
  }));
}

/** Say why a node rejects the selected Pending pod. */
function rejectionTags({ store: { isPast, verdicts } }: View, name: string): Tag[] {
  const verdict = isPast ? null : verdicts;
  const rejection =
    verdict?.state === "pending" ? verdict.rejections.find(({ nodes }) => nodes.includes(name)) : undefined;
  return (rejection?.reasons ?? [])
    .map((reason): string => describeRejection(reason)[1])
    .filter(Boolean)
    .slice(0, REASONS_MAX)
    .map((text) => ({ key: `rejects ${text}`, level: "bad", term: "scheduler", text: `✕ ${text}` }));
}

/** Describe a claim's disk, with its orders where a lesson is about them. */
export function diskTag(store: Tables, claim: string, note: (now: number) => string): Tag {
  const name = claim.split("/")[1];
  const volumes = store.table("volumes");
  const contents = volumes[`PersistentVolume/${volumes[`PersistentVolumeClaim/${claim}`]?.volume}`];
  const orders = contents?.is_database && many("{n} order", "{n} orders", contents.order_count ?? 0);
  return {
    key: `disk ${claim}`,
    look: "disk",
    term: "zonal-disk",
    target: { kind: "PersistentVolumeClaim", key: claim },
    names: ["volumes", `disk/${name}`],
    text: (now) => present(t("Disk for {name}", { name }), orders, note(now)).join(" · "),
  };
}

/** A disk stays attached to a dead node until it's detached. Without `now`, there's no countdown. */
export function attachmentStatus(
  store: Tables,
  { node, attached, detaches_at: due }: Rows["disk"],
  now: number | null,
): string {
  if (!attached) return t("attaching");
  if (store.table("node")[node]?.ready === "True") return "";
  return due && now && due > now ? t("detaches in {span}", { span: timeLeft(due, now) }) : t("still attached");
}

function attachedDiskTag({ store, explains, hidesForecasts }: View, disk: Rows["disk"]): Tag {
  const note = (now: number) => attachmentStatus(store, disk, explains && !hidesForecasts ? now : null);
  return { ...diskTag(store, disk.claim, note), level: attachmentStatus(store, disk, null) ? "warn" : "" };
}

function diskTags(view: View, name: string, pods: PodRow[]): Tag[] {
  const { store } = view;
  const disks = has(view, "symptoms") ? [] : Object.values(store.table("disk"));
  const attached = disks.filter((disk) => disk.node === name).map((disk) => attachedDiskTag(view, disk));
  const claims = pods.flatMap((pod) => store.table("volumes")[`Pod/${podKey(pod)}`]?.claims ?? []);
  const holder = disks.find((disk) => disk.node !== name && claims.includes(disk.claim))?.node;
  return present<Tag>(
    ...attached,
    holder && {
      key: "awaits",
      look: "dashed",
      level: "warn",
      text: t("waiting for the disk on {node}", { node: holder }),
    },
  );
}

/** Say what the node autoscaler is doing with a worker: booting it, waiting to remove it, or draining it. */
function scalingTag(view: View, name: string): Tag | undefined {
  const row = view.store.table("scaling")[name];
  const { since, ready_at: readyAt } = view.store.table("machine")[name];
  const isTimed = !view.hidesForecasts && (view.explains || has(view, "cost"));
  const left = (due: number, now: number) => ({ span: span(between(now, due)) });
  if (readyAt && isTimed && has(view, "recovery", "cost")) {
    const text = (now: number) =>
      present(row?.stage === "upcoming" && t("Added by the autoscaler"), t("Boots in {span}", left(readyAt, now))).join(
        " · ",
      );
    return { key: "boot", look: "plain", text, gauge: (now) => (now - since) / (readyAt - since) };
  }
  if (row?.stage === "draining")
    return { key: "scaling", level: "warn", text: t("The autoscaler is draining this node") };
  if (row?.stage !== "unneeded") return undefined;
  const { removes_at: due } = row;
  return {
    key: "scaling",
    level: "warn",
    text: (now) => (due && due > now && isTimed ? t("Unneeded, removal in {span}", left(due, now)) : t("Unneeded")),
  };
}
