// The words and colors for the status of a pod or a node.

import { quorumOf } from "../core/quorum.ts";
import { t } from "../words.js";
import type { PodRow, Tables } from "../core/rows.ts";

export type PodStatus = PodRow["state"];

/** The color token of each status. */
export const STATUS_TOKEN: Record<PodStatus, string> = {
  ok: "ok",
  start: "ok",
  unready: "warn",
  pend: "warn",
  bad: "bad",
  gone: "gone",
  ghost: "gone",
  orphan: "warn",
  done: "gone",
};

/** A large lab sends one letter per pod instead of a row, and the same one for all pods that aren't ready. See simulation/projection/tiles.py. */
export const STATUS_OF_LETTER: Record<string, PodStatus> = {
  r: "ok",
  s: "unready",
  t: "gone",
  g: "ghost",
  o: "orphan",
  c: "done",
  f: "bad",
  w: "pend",
  u: "pend",
};

function isControlPlaneDown(store: Tables): boolean {
  const { all, has } = quorumOf(store);
  return all > 0 && !has;
}

const WORDS: Record<PodStatus, () => string> = {
  ok: () => t("Ready"),
  start: () => t("Starting"),
  unready: () => t("Not ready"),
  pend: () => t("Pending"),
  bad: () => t("Failing"),
  gone: () => t("Terminating"),
  ghost: () => t("Ghost"),
  orphan: () => t("Unreachable"),
  done: () => t("Completed"),
};

export const statusWord = (status: PodStatus): string => WORDS[status]();

/** Describe a pod for screen readers. */
export function describePod(pod: Pick<PodRow, "name" | "status" | "node">, status: PodStatus): string {
  return [pod.name, ...new Set([statusWord(status), pod.status]), pod.node].filter(Boolean).join(", ");
}

/** Leave out the part of a generated name that all replicas share. */
export const shortName = (name: string): string => name.replace(/-\w{8,10}-(\w{5})$/, "-…-$1");

/** Kubernetes generates suffixes without vowels, so that they don't spell words. */
const GENERATED_SUFFIX = /-[^aeiouy013-]{5}$/;

/** Return the end of a pod's name, which tells it apart from the other replicas. A bare pod is its own `app`, and a name that someone chose has no suffix. */
export function nameSuffix(name: string, app = ""): string {
  if (name === app && !GENERATED_SUFFIX.test(name)) return "";
  return name.includes("-") ? name.slice(name.lastIndexOf("-") + 1).slice(-5) : "";
}

export interface Badge {
  level: "ok" | "warn" | "bad" | "";
  text: string;
  /** The glossary entry that explains it. */
  term?: string;
}

export interface NodeStatus {
  look: "ok" | "off" | "broken" | "cordoned" | "spare";
  /** What's really wrong with the machine. */
  real: Badge | null;
  /** What the cluster has recorded. */
  recorded: Badge | null;
}

export function nodeStatus(store: Tables, name: string): NodeStatus {
  const node = store.table("node")[name];
  const fault = machineFault(store, name);
  const real: Badge | null =
    fault ?? (node?.unschedulable ? { level: "warn", text: t("cordoned"), term: "cordon" } : null);
  const recorded = recordedStatus(store, name, Boolean(fault));
  if (store.table("machine")[name]?.power === "off") return { look: "off", real, recorded };
  if (fault?.level === "bad" || recorded?.level === "bad") return { look: "broken", real, recorded };
  return { look: node?.unschedulable ? "cordoned" : "ok", real, recorded };
}

export function recordedStatus(store: Tables, name: string, hasFault: boolean): Badge | null {
  const node = store.table("node")[name];
  if (!node) return hasFault ? null : { level: "", text: t("not registered") };
  // A node that reports this status itself has usually just joined.
  if (node.ready !== "True")
    return { level: node.ready === "False" ? "warn" : "bad", text: "NotReady", term: "notready" };
  if (!hasFault) return { level: "ok", text: "Ready" };
  return isControlPlaneDown(store) ? null : { level: "warn", text: t("listed as Ready"), term: "silent" };
}

export function machineFault(store: Tables, name: string): Badge | null {
  const machine = store.table("machine")[name];
  if (!machine || machine.power === "off") return { level: "bad", text: t("powered off") };
  if (machine.power === "booting") return { level: "warn", text: t("Booting") };
  if (machine.cut || store.table("lost")[name]?.fault === "cut") return { level: "bad", text: t("network cut") };
  if (machine.joining && !store.table("lost")[name]) return { level: "warn", text: t("Joining") };
  return machine.stopped?.length
    ? { level: "bad", text: t("{process} stopped", { process: machine.stopped.join(", ") }) }
    : null;
}
