// The names by which a lesson's `light` refers to objects, such as `worker-3`, `service/pay` and `pod/pay`.

/** Return all names of an object. */
export function namesOf(store, kind, key) {
  if (kind === "Node" || kind === "Machine") return [key];
  if (kind === "Cluster") return ["control-plane"];
  if (kind === "Users") return ["users"];
  const name = key.split("/").at(-1);
  if (kind === "Container") return [`pod/${name}`];
  const names = [`${kind.toLowerCase()}/${name}`];
  if (kind === "Ingress") names.push("ingress");
  const pod = kind === "Pod" && store.table("pod")[key];
  if (pod) names.push(`pod/${pod.app}`);
  if (pod && pod.deleting === null && pod.created > store.clocks?.fault_at) names.push("new-pods");
  return names;
}
