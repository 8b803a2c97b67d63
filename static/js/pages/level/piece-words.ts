// What each piece and each position of its dial is called.

import { t } from "../../words.js";
import type { DialValue, PieceName } from "./types.ts";

interface Words {
  name: string;
  dial: string;
  stop(value: number | string): string;
}

const seconds = (n: number | string) => t("{n} s", { n });

export function wordsFor(piece: PieceName): Words {
  const places: Record<string, string> = {
    "kubernetes.io/hostname": t("Each worker"),
    "topology.kubernetes.io/zone": t("Each zone"),
  };
  return {
    replicas: { name: t("Replicas"), dial: t("How many pods?"), stop: String },
    spread: { name: t("Spread"), dial: t("Even out the pods in"), stop: (key: number | string) => places[key] ?? key },
    autoscaler: { name: t("Autoscaler"), dial: t("Keep CPU use near"), stop: (n: number | string) => `${n}%` },
    probe: { name: t("Readiness probe"), dial: t("Ask the pod every"), stop: seconds },
    budget: { name: t("Disruption budget"), dial: t("Pods that may be down at once"), stop: String },
    "pre-stop": { name: t("preStop hook"), dial: t("Keep serving for"), stop: seconds },
    priority: {
      name: t("Priority"),
      dial: t("This app’s priority"),
      stop: (n: number | string) => (Number(n) < 0 ? t("Low") : Number(n) > 0 ? t("High") : "0"),
    },
  }[piece];
}

export const describeStop = (piece: PieceName, value: DialValue): string =>
  value === null
    ? piece === "priority"
      ? t("Normal")
      : t("Not set")
    : value === "custom"
      ? t("Custom")
      : wordsFor(piece).stop(value);
