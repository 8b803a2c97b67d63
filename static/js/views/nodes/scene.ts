// What every part of the Nodes view is given.

import type { ComponentChildren } from "preact";
import type { Tables } from "../../cluster/rows.ts";
import { namesOf } from "../../state/names.js";
import type { Layout, PodSize } from "./layout.ts";

export interface Target {
  kind: string;
  key: string;
}

export interface PictureActions {
  select(kind: string | null, key?: string, byKey?: boolean): void;
  command(body: object, place: string, label: string): unknown;
  view?(name: "nodes" | "apps"): void;
}

/** A delta that the picture hasn't animated yet. */
export interface Arrival {
  frame: {
    messages?: [at: number, from: string, to: string, kind: string][];
    d: [table: string, id: string, old: unknown, row: { reason: { key: string; params: Record<string, string> } } | null][];
  };
}

export interface PictureStore extends Tables {
  selection: Target | null;
  showSystem: boolean;
  /** The Service whose traffic stands out. */
  follow: string;
  isPast: boolean;
  mayEver: boolean;
  mayCommand: boolean;
  connection: string;
  pace: { paused: boolean } | null;
  arrivals: Arrival[];
  /** Why each node rejects the selected Pending pod. */
  verdicts?: { key: string; told?: { state: string; rejections: { nodes: string[]; reasons: { key: string; params: object }[] }[] } } | null;
}

/** Requests per second. */
export interface Rates {
  rps: number;
  errors: number;
  slow: number;
  pods: Record<string, number>;
}

export interface ViewOptions {
  store: PictureStore;
  now: number;
  size: { width: number; height: number };
  /** The parts to draw besides workers and pods: a lesson's `shows`, or LAB_PARTS. */
  shows: string[];
  /** The nodes and apps whose pods show their name suffixes, or "all". */
  names?: string[];
  light?: string[];
  /** Left out where nothing can be selected. */
  select?: PictureActions["select"];
  /** Adds the buttons that change the cluster, and cable dragging. */
  controls?: PictureActions | null;
  /** Instead of `controls`, a lesson can give some nodes a power button. */
  powerButton?(node: string): ComponentChildren;
  /** Keeps a place free for a machine that's about to be added. */
  spare?: "worker" | "member" | "";
  /** Draws only this node. */
  only?: string;
  isProjected?: boolean;
  id?: string;
}

export const LAB_PARTS = ["users", "ingress", "services", "members", "quorum", "queue", "usage", "timers", "restrictions", "zones", "legend", "disk"];

export interface Scene extends ViewOptions {
  layout: Layout;
  podSize: PodSize;
  /** See unchanged.ts. */
  revision: object;
  /** By Service. */
  rates: Record<string, Rates | undefined>;
}

/** Return the props that let an object be found, highlighted and selected. */
export function objectProps({ store, light = [], select }: ViewOptions, kind: string, key: string, names: string[] = namesOf(store, kind, key)) {
  return {
    "data-kind": kind,
    "data-key": key,
    "data-name": names.join(" "),
    isLit: names.some((name) => light.includes(name)),
    isSelected: Boolean(select) && store.selection?.kind === kind && store.selection.key === key,
    onSelect: select && ((byKey: boolean) => select(kind, key, byKey)),
  };
}
