// Turns sightings into the lab's kind of rows, for close-ups, cards and tab completion. What no line has shown is empty.

import { laneOfName } from "../../../cluster/color.ts";
import type { PodRow, ServiceRow, State, WorkloadRow } from "../../../core/rows.ts";
import { chosenLabels, labelsOf } from "../../../workspace/inspector/card-facts.tsx";
import type { Sight, Sighting } from "./sight.ts";

const STARTING = /^(Pending|ContainerCreating|PodInitializing|Init:\d)/;

export const isSystem = ({ ns }: { ns: string }): boolean => /^(kube-|ingress-nginx$|.*-system$)/.test(ns);
export const appOf = ({ workload, name }: Sighting): string => workload?.split("/")[1] ?? name;

/** Return what the columns of `kubectl get pods` say, if they were printed. */
export function stateOf({ status, node, ready, wanted }: Sighting): PodRow["state"] | undefined {
  if (!status) return undefined;
  if (status === "Terminating") return "gone";
  if (status === "Completed") return "done";
  if (status === "Pending" && !node) return "pend";
  if (status === "Running") return ready === undefined ? undefined : ready === wanted ? "ok" : "unready";
  return STARTING.test(status) ? "start" : "bad";
}

function podRow(pod: Sighting): PodRow {
  const { name, ns, workload, node = "", ip = "", status = "", restarts = 0, containers = [], ports = [] } = pod;
  const state = stateOf(pod) ?? "start";
  const started = state === "ok" || state === "unready" ? 0 : null;
  const labels = chosenLabels(labelsOf(pod.labels ?? {})).map((label) => label.split("="));
  return {
    ...{ name, ns, node, ip, status, restarts, state, started },
    ...{ slot: 0, created: 0, cpu: 0, memory: 0, used_cpu: 0, cpu_now: 0, services: [], owner: "", phase: "" },
    app: appOf(pod),
    workload: workload ? `${ns}/${workload}` : "",
    ready: state === "ok",
    runs: started !== null,
    deleting: state === "gone" ? 0 : null,
    unfit: state === "pend",
    system: isSystem(pod),
    ports: ports.map(Number),
    image: containers[0]?.[1] ?? "",
    labels: Object.fromEntries(labels),
    containers:
      containers.length > 1
        ? containers.map(([each]) => ({ name: each, ready: state === "ok", started, restarts: 0 }))
        : [],
  };
}

/** Return the pods at a Service's endpoints, if each of those has been printed and can be matched with a pod. */
export function endpointsOf(sight: Sight, { addresses = [], endpoints }: Sighting): string[] | undefined {
  const pods = sight.all("Pod").filter(({ ip }) => ip && addresses.includes(ip));
  return pods.length === endpoints ? pods.map(({ key }) => key) : undefined;
}

function serviceRow(sight: Sight, service: Sighting): ServiceRow {
  const { name, ns, ip = "", labels = {}, ports = [], endpoints } = service;
  const pods = endpointsOf(sight, service);
  return {
    ...{ name, ns, type: "", external_ip: "", ports: ports.map(() => 0), node_ports: [], lane: laneOfName(name) },
    ...(pods ? { endpoints: pods } : { listed: endpoints }),
    cluster_ip: ip,
    target_ports: ports,
    selector: labels,
    system: isSystem(service),
  };
}

export function workloadRow(workload: Sighting): WorkloadRow {
  const { kind, ns, name, wanted = 0, ready = 0, containers = [] } = workload;
  const images = containers.map(([, image]) => image);
  return { kind, ns, name, wanted, ready, images, replicas: ready, updated: wanted, system: isSystem(workload) };
}

export const workloadKey = ({ ns, kind, name }: Sighting): string => `${ns}/${kind}/${name}`;

export function tablesOf(sight: Sight): State {
  const table = <Row>(kinds: string[], rowOf: (each: Sighting) => Row, keyOf = ({ key }: Sighting) => key) =>
    Object.fromEntries(sight.all(...kinds).map((each) => [keyOf(each), rowOf(each)]));
  return {
    pod: table(["Pod"], podRow),
    service: table(["Service"], (each) => serviceRow(sight, each)),
    workload: table(["Deployment", "StatefulSet"], workloadRow, workloadKey),
  };
}

/** Return a table with at least the names of the objects that were shown. */
export function namesIn(sight: Sight, table: string): object | undefined {
  const kinds = { node: ["Node"], machine: ["Node", "Machine"], ingress: ["Ingress"] }[table];
  return kinds
    ? Object.fromEntries(sight.all(...kinds).map(({ key }) => [key, {}]))
    : Reflect.get(tablesOf(sight), table);
}
