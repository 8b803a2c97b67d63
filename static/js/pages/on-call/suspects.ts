import type { Selection } from "../../core/lab.ts";
import { t } from "../../words.js";

const CLUSTER_KINDS = ["Node", "Namespace", "ClusterRole", "ClusterRoleBinding", "PersistentVolume", "StorageClass"];

/** The other close-ups draw what no command prints, such as a machine's processes. */
export const WITH_CLOSE_UP = ["Deployment", "Pod", "Service"];

/** Return a kind's name as its card shows it. */
export const kindName = (kind: string): string =>
  ({
    Deployment: t("Deployment"),
    Helm: t("Helm release"),
    Ingress: t("Ingress"),
    NetworkPolicy: t("NetworkPolicy"),
    Node: t("Node"),
    Pod: t("Pod"),
    Service: t("Service"),
    StatefulSet: t("StatefulSet"),
  })[kind] ?? kind;

/** Turn `Kind/name` or `Kind/namespace/name` into "Kind name". */
export const objectName = (id: string): string => `${kindName(id.split("/")[0])} ${id.split("/").at(-1)}`;

/** Return the object that `Kind/name` or `Kind/namespace/name` stands for. */
export function selectionOf(id: string): Selection {
  const [kind, ...path] = id.split("/");
  return { kind, key: (CLUSTER_KINDS.includes(kind) || path.length > 1 ? path : ["default", ...path]).join("/") };
}
