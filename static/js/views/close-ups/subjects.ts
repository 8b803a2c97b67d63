// Which close-up opens for a thing in the picture.

import type { Selection } from "../../core/lab.ts";
import type { Tables } from "../../core/rows.ts";

/** By the kind of the selection. Each returns a figure's name, or nothing if this object has no close-up. */
const FIGURES: Record<string, (store: Tables, key: string) => string | false | undefined> = {
  Cluster: (store) => "etcd" in store.table("quorum") && "vote",
  Container: () => "layers",
  Deployment: () => "deployment",
  Ingress: () => "ingress",
  HorizontalPodAutoscaler: () => "scaling",
  Image: () => "layers",
  Machine: () => "servers systems",
  Node: (store, key) => ({ worker: "servers systems", "control-plane": "vote" })[store.table("machine")[key]?.role],
  Pod: () => "pod",
  Service: (store, key) => key in store.table("service") && "service",
};

/** Return a thing's close-up, as a row of figures. */
export function closeUpOf(store: Tables, target: Selection | null): string | undefined {
  const name = target && FIGURES[target.kind]?.(store, target.key);
  return name ? `${name} of=${target.kind}:${target.key}` : undefined;
}

/** Return the thing that a close-up was opened for. A lesson names its subject with other arguments. */
export function subjectOf(words: string[]): Selection | undefined {
  const [, kind, key] = words.map((word) => word.match(/^of=(\w+):(.*)/)).find(Boolean) ?? [];
  return kind ? { kind, key } : undefined;
}
