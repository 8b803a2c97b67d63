// Chooses the panel for the selection.

import type { FunctionComponent, VNode } from "preact";
import { isMany } from "../../cluster/size.ts";
import { isApiObject } from "../../core/detail.js";
import type { Selection, Store } from "../../core/lab.ts";
import { splitKey } from "../../state/commands.js";
import { because, t } from "../../words.js";
import { CablePanel } from "./cable.tsx";
import { InspectorContext, type InspectorOptions, type Target, useInspector } from "./context.ts";
import { EntryPanel } from "./etcd.tsx";
import { GroupPanel } from "./group.tsx";
import { PolicyPanel } from "./network/policy.tsx";
import { RequestPanel } from "./network/request.tsx";
import { GatewayPanel, IngressPanel, RoutePanel } from "./network/routes.tsx";
import { ServicePanel } from "./network/service.tsx";
import { CustomersPanel } from "./network/traffic.tsx";
import { NewAppPanel } from "./new-app.tsx";
import { NodePanel } from "./node.tsx";
import { ObjectPanel } from "./objects/object.tsx";
import { SubjectPanel } from "./objects/permissions.tsx";
import { Overview } from "./overview.tsx";
import { Panel } from "./panel.tsx";
import { Note } from "./parts.tsx";
import { PodPanel } from "./pod/pod.tsx";
import { QueuePanel } from "./queue.tsx";
import { ReleasePanel } from "./release.tsx";
import { ContainerPanel, ServerPanel } from "./servers.tsx";
import { WorkloadPanel } from "./workload/workload.tsx";

/** Any other kind gets `ObjectPanel`. */
const PANELS: Record<string, FunctionComponent<Target>> = {
  Cable: CablePanel,
  Container: ContainerPanel,
  CronJob: WorkloadPanel,
  DaemonSet: WorkloadPanel,
  Deployment: WorkloadPanel,
  Entry: EntryPanel,
  Gateway: GatewayPanel,
  Group: GroupPanel,
  Helm: ReleasePanel,
  HTTPRoute: RoutePanel,
  Ingress: IngressPanel,
  Job: WorkloadPanel,
  Machine: ServerPanel,
  NetworkPolicy: PolicyPanel,
  NewApp: NewAppPanel,
  Node: NodePanel,
  Pod: PodPanel,
  Queue: QueuePanel,
  ReplicaSet: WorkloadPanel,
  ReplicationController: WorkloadPanel,
  Request: RequestPanel,
  Service: ServicePanel,
  StatefulSet: WorkloadPanel,
  User: SubjectPanel,
  UserGroup: SubjectPanel,
  Users: CustomersPanel,
};

/** These panels change their own key, and the button that did it keeps the focus. */
const PAGED_KINDS = ["Entry", "Request"];

export function InspectorContent(options: InspectorOptions): VNode {
  const { store } = options;
  // The control plane opens its close-up, so "Cluster" has no panel.
  const { kind = "Cluster", key = "" } = store.selection ?? {};
  const Shown =
    kind === "Cluster" ? Overview : isGone(store, { kind, key }) ? GonePanel : (PANELS[kind] ?? ObjectPanel);
  return (
    <InspectorContext.Provider value={options}>
      <Shown key={PAGED_KINDS.includes(kind) ? kind : `${kind} ${key}`} kind={kind} id={key} />
    </InspectorContext.Provider>
  );
}

/** Whether there's nothing left to show. A missing Service or ConfigMap still has a panel, because other objects refer to it. */
export function isGone(store: Store, { kind, key }: Selection): boolean {
  const machines = store.table("machine");
  switch (kind) {
    case "Cable":
      return key.split("|").some((name) => !machines[name]);
    case "Container":
      return !store.table("container")[key];
    case "Ingress":
      return !store.table("ingress")[key];
    case "Machine":
    case "Node":
      return !machines[key] && !store.table("node")[key];
    // A large lab's frames leave out healthy pods, so only the query can tell that one is gone.
    case "Pod":
      return !store.table("pod")[key] && (!isMany(store) || store.isPast || Boolean(store.detailRefused));
    case "Service":
      return false;
    default:
      return kind in PANELS && isApiObject(kind) && !store.isPast && Boolean(store.detailRefused);
  }
}

function GonePanel({ id }: Target): VNode {
  const { store } = useInspector();
  const name = splitKey(id)[1];
  return (
    <Panel
      title={name}
      cause={
        <Note>{store.detailRefused ? because(store.detailRefused) : t("{name} no longer exists.", { name })}</Note>
      }
    />
  );
}
