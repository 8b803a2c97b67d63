// Combines a workload's row, which is always current, with its API object, which the past doesn't have.

import type { WorkloadRow } from "../../../core/rows.ts";
import { splitKey } from "../../../state/commands.js";
import { type ApiObject, type Target, useDetail, useInspector } from "../context.ts";

interface Container {
  name: string;
  image: string;
  ports?: { containerPort: number }[];
  env?: { name: string; value?: string; valueFrom?: { configMapKeyRef?: Source; secretKeyRef?: Source } }[];
  envFrom?: { configMapRef?: Source; secretRef?: Source }[];
}

interface Source {
  name: string;
}

const sourceOf = (configMap?: Source, secret?: Source): string =>
  configMap ? `ConfigMap ${configMap.name}` : secret ? `Secret ${secret.name}` : "";

/** List a container's variables, and the ConfigMaps and Secrets that supply more of them. */
export const settingsOf = ({ env = [], envFrom = [] }: Partial<Container> = {}): string[] => [
  ...envFrom.map(({ configMapRef, secretRef }) => `* ← ${sourceOf(configMapRef, secretRef)}`),
  ...env.flatMap(({ name, value, valueFrom }) => {
    const source = sourceOf(valueFrom?.configMapKeyRef, valueFrom?.secretKeyRef);
    return value ? `${name}=${value}` : source ? `${name} ← ${source}` : [];
  }),
];

interface Spec {
  replicas?: number;
  paused?: boolean;
  suspend?: boolean;
  schedule?: string;
  timeZone?: string;
  completions?: number;
  backoffLimit?: number;
  template?: { spec: { containers: Container[]; initContainers?: Container[] } };
  jobTemplate?: { spec: Spec };
}

interface Detail {
  object: ApiObject<
    Spec,
    { readyReplicas?: number; succeeded?: number; failed?: number; conditions?: { type: string; status: string }[] }
  >;
  /** Newest first. A revision has the first three fields, and a CronJob's Job has the others. */
  history: { revision: number; images: string[]; cause: string; name: string; created: number; conditions: string[] }[];
}

export function useWorkload({ kind, id }: Target) {
  const { store } = useInspector();
  const { object, history = [] } = useDetail<Detail>();
  const [ns, name]: string[] = splitKey(id);
  const rowKey = `${ns}/${kind}/${name}`;
  const row = store.table("workload")[rowKey] as WorkloadRow | undefined;
  const { spec, status = {}, metadata } = object ?? {};
  const { containers = [], initContainers = [] } = (spec?.jobTemplate?.spec ?? spec)?.template?.spec ?? {};
  return {
    kind,
    ns,
    name,
    rowKey,
    row,
    spec,
    status,
    history,
    resource: `${kind.toLowerCase()}/${name}`,
    wanted: row?.wanted ?? spec?.replicas ?? 0,
    ready: row?.ready ?? status.readyReplicas ?? 0,
    images: row?.images ?? containers.map(({ image }) => image),
    containers: [...containers, ...initContainers],
    owner: metadata?.ownerReferences?.find(({ controller }) => controller),
  };
}

export type Workload = ReturnType<typeof useWorkload>;
