// The faults that the "Break something" menu offers. Each one picks its target from the lab, and turns into its repair while that's broken.

import type { Action } from "../../cluster/action.ts";
import { namesOf, scalableWorkloads } from "../../cluster/inventory.ts";
import { isMany } from "../../cluster/size.ts";
import type { MachineRow, Tables, WorkloadRow } from "../../core/rows.ts";
import { connectedVoters, quorumOf } from "../../core/quorum.ts";
import { listed, number, t } from "../../words.js";

/** The large scenario's pool of cheap nodes. */
const POOL = "spot";
const BROKEN_TAG = ":broken";
/** How many pods are left Pending when the workers are full. */
const PENDING_PODS = 3;
/** Filling the workers with more pods than this would only clutter the picture. */
const ADDED_PODS_MAX = 40;

/** A Deployment that the menu scaled up. The lab doesn't record its earlier size. */
export interface ScaleUp {
  workload: string;
  from: number;
  to: number;
}

export interface Fault {
  label: string;
  commands: Action["body"][];
  isRepair?: boolean;
  scaleUp?: ScaleUp;
}

const FAULTS = { power, network, kubelet, zone, pool, leader, quorum, rollout, capacity };
export type FaultName = keyof typeof FAULTS;

export function faultsFor(lab: Tables, scaleUp: ScaleUp | null): (Fault & { name: FaultName })[] {
  return namesFor(lab).flatMap((name) => {
    const found = FAULTS[name](lab, scaleUp);
    return found ? { ...found, name } : [];
  });
}

function namesFor(lab: Tables): FaultName[] {
  if (lab.table("settings").lab.kind === "servers") return ["power"];
  if (isMany(lab)) return ["zone", "pool", "leader", "quorum", "capacity"];
  return ["power", "network", "kubelet", "leader", "quorum", "rollout", "capacity"];
}

const fault = (label: string, ...commands: Fault["commands"]): Fault => ({ label, commands });
const repair = (label: string, ...commands: Fault["commands"]): Fault => ({ label, commands, isRepair: true });
const kubectl = (...args: string[]) => ({ do: "kubectl", argv: ["kubectl", ...args] });
const powerOff = (node: string) => ({ do: "power-off", node });
const powerOn = (node: string) => ({ do: "power-on", node });
const deployments = (lab: Tables) =>
  scalableWorkloads(lab).filter(([, { kind, wanted }]) => kind === "Deployment" && wanted > 0);
const members = (lab: Tables, state: MachineRow["power"]) =>
  namesOf(lab).members.filter((name) => lab.table("machine")[name].power === state);

function workers(lab: Tables, matches: (machine: MachineRow) => boolean): string[] {
  return Object.entries(lab.table("machine"))
    .flatMap(([name, machine]) => (machine.role === "worker" && matches(machine) ? name : []))
    .sort();
}

/** Return the healthy worker that runs the most pods, or the server that runs the most containers. */
function busiestWorker(lab: Tables): string | undefined {
  const pods = Object.values(lab.table("pod")).filter((pod) => !pod.system && pod.deleting === null);
  const hosts = [...pods.map(({ node }) => node), ...Object.values(lab.table("container")).map(({ server }) => server)];
  const load = (name: string) => hosts.filter((host) => host === name).length;
  return workers(lab, (machine) => machine.power === "on" && !machine.cut && !machine.stopped?.length).sort(
    (a, b) => load(b) - load(a),
  )[0];
}

function power(lab: Tables): Fault | null {
  const [off] = workers(lab, (machine) => machine.power === "off");
  if (off) return repair(t("Power {name} back on", { name: off }), powerOn(off));
  const name = busiestWorker(lab);
  return name ? fault(t("Power off {name}", { name }), powerOff(name)) : null;
}

function network(lab: Tables): Fault | null {
  const [cut] = workers(lab, (machine) => machine.cut);
  if (cut) return repair(t("Reconnect {name}", { name: cut }), { do: "heal", a: cut, b: "" });
  const name = busiestWorker(lab);
  return name ? fault(t("Disconnect {name}", { name }), { do: "cut", a: name, b: "" }) : null;
}

function kubelet(lab: Tables): Fault | null {
  const process = "kubelet";
  const [killed] = workers(lab, (machine) => machine.power === "on" && machine.stopped?.includes(process));
  if (killed)
    return repair(t("Restart the kubelet on {name}", { name: killed }), { do: "start-process", node: killed, process });
  const name = busiestWorker(lab);
  return name ? fault(t("Kill the kubelet on {name}", { name }), { do: "kill-process", node: name, process }) : null;
}

function zone(lab: Tables): Fault | null {
  const machines = namesOf(lab).workers.map((name) => lab.table("machine")[name]);
  const zones = [...new Set(machines.map((machine) => machine.zone))].sort();
  if (zones.length < 2) return null;
  const off = zones.find((name) => machines.every((machine) => machine.zone !== name || machine.power === "off"));
  const name = off ?? zones.at(-1)!;
  return off
    ? repair(t("Power zone {name} back on", { name }), powerOn(`zone/${name}`))
    : fault(t("Power off zone {name}", { name }), powerOff(`zone/${name}`));
}

function pool(lab: Tables): Fault | null {
  const nodes = Object.values(lab.table("node")).filter((node) => node.pool === POOL);
  if (!nodes.length) return null;
  // A few nodes may be cordoned for other reasons.
  return nodes.filter((node) => node.unschedulable).length > nodes.length / 2
    ? repair(t("Uncordon the {name} pool", { name: POOL }), kubectl("uncordon", "-l", `pool=${POOL}`))
    : fault(t("Drain the {name} pool", { name: POOL }), kubectl("drain", "-l", `pool=${POOL}`, "--ignore-daemonsets"));
}

/** Its repair also restores a lost quorum. */
function leader(lab: Tables): Fault | null {
  const off = members(lab, "off");
  if (off.length) return repair(t("Power {name} back on", { name: listed(off) }), ...off.map(powerOn));
  const name = lab.table("office").etcd?.holder;
  return name ? fault(t("Power off the etcd leader"), powerOff(name)) : null;
}

function quorum(lab: Tables): Fault | null {
  const { has, all, connected, quorum: needed } = quorumOf(lab);
  return has && all > 1
    ? fault(
        t("Lose quorum"),
        ...connectedVoters(lab, members(lab, "on"))
          .slice(0, connected - needed + 1)
          .map(powerOff),
      )
    : null;
}

function rollout(lab: Tables): Fault | null {
  const rows = deployments(lab).map(([, row]) => row);
  const target = ({ ns, name }: WorkloadRow) => [`deployment/${name}`, ...(ns === "default" ? [] : ["-n", ns])];
  const isBroken = ({ images }: WorkloadRow) => images[0].endsWith(BROKEN_TAG);
  const broken = rows.find((row) => isBroken(row) && row.revision! > 1);
  if (broken)
    return repair(t("Roll back {name}", { name: broken.name }), kubectl("rollout", "undo", ...target(broken)));
  const row = rows.find((each) => !isBroken(each));
  if (!row?.containers) return null;
  const image = row.images[0].replace(/@.*$/, "").replace(/:[^/:]*$/, "") + BROKEN_TAG;
  return fault(t("Break a rollout"), kubectl("set", "image", ...target(row), `${row.containers[0]}=${image}`));
}

function capacity(lab: Tables, last: ScaleUp | null): Fault | null {
  const scale = ({ kind, ns, name }: WorkloadRow, replicas: number) => ({
    do: "scale",
    kind,
    key: `${ns}/${name}`,
    replicas,
  });
  const scaled = last && lab.table("workload")[last.workload];
  if (scaled && scaled.wanted === last.to)
    return repair(t("Scale {name} back to {n}", { name: scaled.name, n: number(last.from) }), scale(scaled, last.from));
  const autoscaled = Object.values(lab.table("autoscaler")).map(({ workload }) => workload);
  const found = deployments(lab).find(
    ([key]) => !autoscaled.includes(key) && (isMany(lab) || roomFor(lab, key) <= ADDED_PODS_MAX),
  );
  if (!found) return null;
  const [workload, row] = found;
  const to = row.wanted + (isMany(lab) ? row.wanted : roomFor(lab, workload) + PENDING_PODS);
  const label = isMany(lab) ? t("Scale {name} to {n}", { name: row.name, n: number(to) }) : t("Run out of capacity");
  return { ...fault(label, scale(row, to)), scaleUp: { workload, from: row.wanted, to } };
}

/** Count how many more of a workload's pods the workers have CPU for. */
function roomFor(lab: Tables, workload: string): number {
  const cpu = Object.values(lab.table("pod")).find((pod) => pod.workload === workload)?.cpu;
  if (!cpu) return Infinity;
  const nodes = namesOf(lab)
    .workers.flatMap((name) => lab.table("node")[name] ?? [])
    .filter((node) => node.ready === "True" && !node.unschedulable);
  return nodes.reduce((sum, node) => sum + Math.floor((node.allocatable_cpu - node.requested_cpu) / cpu), 0);
}
