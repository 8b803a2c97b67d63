// Most redraws only move the clocks. These hooks let the rest of the picture skip them.

import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { quorumOf } from "../../state/quorum.js";
import type { PodSize } from "./layout.ts";
import type { Scene, ViewOptions } from "./scene.ts";

/** A frame replaces the tables that it changes, so comparing their identities is enough. */
const TABLES = ["pod", "service", "node", "machine", "link", "route", "ingress", "problem"] as const;

/** Return a value that changes with everything but the time, etcd's members, workloads and unconfirmed commands. */
export function useRevision({ store, size, shows, names, light, select }: ViewOptions, podSize: PodSize): object {
  const options = JSON.stringify([size, podSize, shows, names, light, Boolean(select), store.selection, store.showSystem, store.follow, quorumOf(store).has]);
  return useMemo(() => ({}), [store, options, ...TABLES.map((name) => store.table(name))]);
}

/** Keep a child as it is until the scene's revision or `also` changes. */
export function Unchanged({ scene, also, children }: { scene: Scene; also?: string; children: VNode }): VNode {
  return useMemo(() => children, [scene.revision, also]);
}
