// Decides between the Nodes view and the Apps view, for every page.

import { hasServers, type Lab } from "../core/lab.ts";

/**
 * Subscribe to the tables of the wanted view, and return the view to draw. The Apps view's tables take a moment to
 * arrive, also after the lab moves to another host. Until then, return null.
 */
export function chooseView(
  { store, subscription }: Pick<Lab, "store"> & Partial<Lab>,
  wanted: string,
  listsProblems = false,
  moreTables: string[] = [],
): "nodes" | "apps" | null {
  // Servers without Kubernetes have no workloads.
  const isCluster = !hasServers(store);
  if (isCluster && wanted === "apps") {
    subscription?.set(["problems", "apps", ...moreTables]);
    return store.tables.namespace ? "apps" : null;
  }
  subscription?.set([...(isCluster && listsProblems ? ["problems"] : []), ...moreTables]);
  return "nodes";
}
