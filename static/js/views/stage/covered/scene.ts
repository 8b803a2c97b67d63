// Describes the covered picture as plain data. Only the customers and the parts' buttons read the whole lab.

import { machineFault, recordedStatus } from "../../../cluster/status.ts";
import type { PodRow, Tables, WorkloadRow } from "../../../core/rows.ts";
import { many, t } from "../../../words.js";
import { blockMaker, byAge, imageTag, shorten } from "../model/pods.ts";
import {
  type Block,
  type Customers,
  type Hop,
  present,
  type Row,
  type Span,
  type Thing,
  type Workload,
} from "../model/scene.ts";
import { customersOf, ratesByService, totalOf } from "../model/traffic.ts";
import { isMemberName } from "../model/workers.ts";
import { slotsOf } from "../model/workloads.ts";
import type { Covered, View } from "../view.ts";
import { appOf, knowledgeOf } from "./facts.ts";
import { knownStore } from "./known.ts";
import { buildParts, type Part, type PartKey } from "./parts.ts";
import { colorOf, type Knows, type Link, Wiring } from "./wiring.ts";

export interface CoveredScene {
  parts: Record<PartKey, Part>;
  customers: Customers;
  ingresses: Hop[];
  services: Hop[];
  workers: Row[];
  /** The control plane's nodes. */
  members: Row[];
  /** The pods that have no node. */
  waiting: Block[];
  /** Those in trouble come first, because their list scrolls. */
  system: Block[];
  workloads: Workload[];
  wires: Link[];
}

/** A reboot restarts every pod on its machine once. */
const USUAL_RESTARTS = 1;
const DISK_PRESSURE = "node.kubernetes.io/disk-pressure:NoSchedule";

const nameOf = (key: string): string => key.replace(/^default\//, "");
const byNumber = new Intl.Collator("en", { numeric: true }).compare;
/** The shop's apps have the first colors, and the system has the last. */
const byColor = (a: Thing, b: Thing): number => byNumber(`${a.color} ${a.key}`, `${b.color} ${b.key}`);

/** Return the view that the picture's components get, which has only what the viewer knows. */
export const knownView = ({ store, covered, select, light, powerButton }: View & { covered: Covered }): View => {
  const known = knownStore(store, covered.shown);
  return {
    store: known,
    setup: { layers: [] },
    explains: false,
    select,
    light,
    powerButton: (name) => known.table("machine")[name] && powerButton?.(name),
  };
};

export function buildCoveredScene(whole: View & { covered: Covered }): CoveredScene {
  const view = knownView(whole);
  const { store } = view;
  const knows = knowledgeOf(whole.store, whole.covered.shown);
  const wiring = new Wiring(whole.store, store, knows);

  const pods = Object.values(store.table("pod")).sort(byAge);
  const apps = pods.filter(({ system }) => !system);
  const toBlock = believedBlockMaker(view, knows, wiring);
  const blocksOn = (name: string) => apps.filter(({ node }) => node === name).map(toBlock);
  const listed = [
    ...Object.keys(store.table("node")),
    ...Object.keys(whole.store.table("machine")).filter((name) => knows(`Machine/${name}`)),
  ];
  const machines = [
    // The awning stands for the entry nodes.
    ...listed.filter((name) => !name.startsWith("entry-")),
    ...apps.flatMap(({ node }) => node || []),
  ];
  const rows = [...new Set(machines)].sort(byNumber).map((name) => rowOf(store, knows, name, blocksOn(name)));

  return {
    parts: buildParts(whole.store, whole.covered.shown),
    customers: customersOf({ ...whole, setup: view.setup }, totalOf(Object.values(ratesByService(whole.store)))),
    ingresses: [
      ...Object.keys(store.table("ingress")).map((key) => ({
        ...hopOf("Ingress", key, nameOf(key)),
        key: `ingress ${key}`,
      })),
      ...Object.keys(store.table("proxy")).map((key) => ({
        ...hopOf("Gateway", key, `Gateway ${nameOf(key)}`),
        key: `gateway ${key}`,
        label: `Gateway ${nameOf(key)}`,
      })),
    ],
    services: Object.keys(store.table("service"))
      .map((key) => ({ ...hopOf("Service", key, nameOf(key)), ...wiring.describeService(key) }))
      .sort(byColor),
    workers: rows.filter(({ isMember }) => !isMember),
    members: rows.filter(({ isMember }) => isMember),
    waiting: blocksOn(""),
    system: pods
      .filter(({ system }) => system)
      .map(toBlock)
      .sort((a, b) => Number(!a.badge) - Number(!b.badge) || byNumber(a.name, b.name)),
    workloads: Object.entries(store.table("workload"))

      .map(([key, row]) => workloadOf(key, row, row.system ? row.name : nameOf(`${row.ns}/${row.name}`)))
      .sort(byColor),
    wires: wiring.links,
  };
}

function badgeOf({ state, status, restarts }: PodRow): string | undefined {
  if (state === "bad" && status === "CrashLoopBackOff") return t("Keeps exiting");
  const words = { Error: t("Error"), Terminating: t("Terminating") }[status];
  if (state !== "ok") return state === "unready" ? t("not ready") : (words ?? status);
  return restarts > USUAL_RESTARTS ? many("{n} restart", "{n} restarts", restarts) : undefined;
}

function believedBlockMaker(view: View, knows: Knows, wiring: Wiring): (pod: PodRow) => Block {
  const toBlock = blockMaker(view, "cpu");
  const pods = Object.values(view.store.table("pod"));
  // A version only matters while an app has two, or crashes.
  const hasVersion = (pod: PodRow) =>
    !pod.system &&
    knows(`image/${appOf(pod)}`) &&
    pods.some((each) => appOf(each) === appOf(pod) && (each.image !== pod.image || each.state === "bad"));
  return (pod) => ({
    ...toBlock(pod),
    ...(hasVersion(pod) && { version: imageTag(pod.image) }),
    ...wiring.describePod(pod),
    // A static pod belongs to its node, and ends in its name.
    ...(pod.owner.startsWith("Node/") && { name: pod.name.replace(/^kube-/, "").replace(`-${pod.node}`, "") }),
    status: pod.state,
    label: present(...new Set([pod.name, pod.status, badgeOf(pod), pod.node, wiring.describeMiss(pod)])).join(", "),
    color: colorOf({ name: pod.app, system: pod.system }),
    badge: badgeOf(pod) ?? (wiring.describeMiss(pod) ? t("wrong port") : undefined),
  });
}

const hopOf = (kind: "Gateway" | "Ingress" | "Service", key: string, name: string): Hop => ({
  key,
  name: shorten(name),
  target: { kind, key },
  term: kind.toLowerCase(),
  label: `${kind} ${name}`,
  details: [],
});

/** A node that's only known from its pods has a name, but no status. */
function rowOf(store: Tables, knows: Knows, name: string, blocks: Block[]): Row {
  const [machine, node] = [store.table("machine")[name], store.table("node")[name]];
  const fault: Span | false | null = machine
    ? machineFault(store, name)
    : knows(`Machine/${name}`) && { level: "bad", text: t("unreachable") };
  const recorded = node && recordedStatus(store, name, Boolean(fault));
  const notes = present<Span>(
    fault,
    recorded?.level !== "ok" && recorded,
    knows(`disk/${name}`) && node?.taints.includes(DISK_PRESSURE) && { level: "warn", text: "DiskPressure" },
    node?.unschedulable && { level: "warn", text: t("cordoned"), term: "cordon" },
  );
  const look = notes.some(({ level }) => level === "bad") ? "broken" : notes.length ? "cordoned" : "ok";
  return {
    key: name,
    names: [name],
    target: { kind: "Node", key: name },
    label: present(name, ...notes.map(({ text }) => text), recorded?.level === "ok" && recorded.text).join(", "),
    look: machine?.power === "off" ? "off" : fault && !machine ? "unreachable" : machine || node ? look : "unlisted",
    isMember: isMemberName(name),
    notes,
    blocks,
    zone: "",
    capacity: 0,
    system: { size: 0, text: "" },
    figures: [],
    tags: [],
  };
}

function workloadOf(key: string, row: WorkloadRow, name: string): Workload {
  const { kind, ready, wanted, replicas, updated } = row;
  const count = t("{ready} of {wanted} ready", { ready, wanted });
  const status: Span | false =
    ready < wanted
      ? { text: count, level: ready ? "warn" : "bad", term: "replicas" }
      : updated < wanted && { text: t("{fresh} of {wanted} updated", { fresh: updated, wanted }), term: "rollout" };
  return {
    key,
    row,
    target: { kind, key: `${row.ns}/${row.name}` },
    label: `${kind} ${name}, ${count}`,
    color: colorOf(row),
    slots: slotsOf(row, { all: replicas, ready, stale: 0, old: 0 }),
    autoscalers: [],
    protections: [],
    lines: [present<Span>({ text: shorten(name), look: "title" }, status)],
  };
}
