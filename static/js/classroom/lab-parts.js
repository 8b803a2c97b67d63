// Which parts the Nodes view has when it shows the whole lab, as opposed to what a lesson has taught so far. Pure.

import { isStuck, queuedPods } from "../cluster/inventory.ts";

export const hasWaitingPods = (store, now) => queuedPods(store).some((pod) => isStuck(pod, now));

export function labParts(store, hasQueue) {
  const has = (table, test = Boolean) => Object.values(store.table(table)).some(test);
  return [
    "members", "zones", has("server") && "disk", hasQueue && "queue", has("route") && "users", has("ingress") && "ingress",
    has("service", (each) => !each.system) && "services",
  ].filter(Boolean);
}
