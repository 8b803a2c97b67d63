import type { Tables } from "../../core/rows.ts";

/** Return a command that lists the pods in the picture. A task's pods are often outside the default namespace. */
export function podsCommand(store: Tables): string {
  const pods = Object.entries(store.table("pod")).filter(([, { system }]) => !system);
  const [first = "default", ...others] = new Set(pods.map(([key]) => key.split("/")[0]));
  if ([first, ...others].includes("default")) return "kubectl get pods";
  return `kubectl get pods ${others.length ? "-A" : `-n ${first}`}`;
}
