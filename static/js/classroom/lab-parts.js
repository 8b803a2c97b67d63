// Which parts the Nodes view has when it shows the whole lab, as opposed to what a lesson has taught so far. Pure.

/** A pod that has waited this long for a node isn't only passing through the queue. */
const WAITING_MS = 3_000;

/** The ways to draw the control plane and the pods, from the most detailed to the smallest. */
const DETAILS = [
  { shows: ["members"], names: ["all"] },
  { shows: ["nodes-of-control-plane", "leader"], names: ["all"] },
  { shows: ["nodes-of-control-plane", "leader"], names: [] },
  { shows: ["control-plane"], names: [] },
];

/** Return whether a pod is stuck in the scheduling queue. */
export const hasWaitingPods = (store, now) =>
  Object.values(store.table("pod")).some((pod) => !pod.node && pod.deleting === null && pod.phase === "Pending" && (pod.unfit || now - pod.created > WAITING_MS));

/**
 * Return the most detailed choice of parts that fits.
 * @param {{hasQueue: boolean, node: string}} needs `node` is the name of a node that's being pointed at
 * @param {(parts: {shows: string[], names: string[]}) => boolean} fits
 */
export function labParts(store, { hasQueue, node }, fits) {
  const has = (table, test = Boolean) => Object.values(store.table(table)).some(test);
  const zones = new Set(Object.values(store.table("machine")).filter((each) => each.role === "worker").map((each) => each.zone));
  const common = [
    "faults", zones.size > 1 && "zones", hasQueue && "queue", has("route") && "users", has("ingress") && "ingress",
    has("service", (each) => !each.system) && "services",
  ].filter(Boolean);
  // The last choice has no control plane nodes for a cable or a pointer to lead to.
  const needsMachines = has("link") || node in store.table("member");
  const choices = DETAILS.slice(0, needsMachines ? -1 : undefined).map(({ shows, names }) => ({ shows: [...common, ...shows], names }));
  return choices.find(fits) ?? choices.at(-1);
}
