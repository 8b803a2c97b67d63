// The essentials of one object, short enough for the back row. They come from the lab's tables, which hold no Secret's values.

import { problemsOf } from "../../cluster/problems.js";
import { linkWords, roleWord, noteOf, readyWord } from "../../cluster/wording.ts";
import { statusWord } from "../../cluster/status.ts";
import { lookOfContainer, stateWord } from "../../state/servers.js";
import { splitKey } from "../../state/commands.js";
import { isApiObject } from "../../core/detail.js";
import type { Selection, Store } from "../../core/lab.ts";
import { because, many, number, quantity, t } from "../../words.js";

export interface Summary {
  label: string;
  name: string;
  status: string;
  tone?: string;
  facts: [term: string, value: string | false | undefined][];
  problem: string;
}

type Details = Partial<Summary> | null;

const LIST_MAX = 3;
const TONES: Record<string, string> = {
  ok: "ok",
  bad: "bad",
  ghost: "bad",
  pend: "warn",
  orphan: "warn",
  start: "warn",
  unready: "warn",
};

const list = (items: string[]) =>
  [
    ...items.slice(0, LIST_MAX),
    ...(items.length > LIST_MAX ? [t("+{n} more", { n: items.length - LIST_MAX })] : []),
  ].join(", ");
const shortImage = (image: string) => image.replace(/@.*/, "").replace(/.*\//, "");

function pod(store: Store, { key }: Selection): Details {
  const row = store.table("pod")[key];
  if (!row) return null;
  const phase = row.state;
  return {
    status: [...new Set([statusWord(phase), row.status])].join(" · "),
    tone: TONES[phase],
    facts: [
      [t("Node"), row.node || t("no node")],
      [t("Image"), shortImage(row.image)],
      ["IP", row.ip],
      [t("Restarts"), row.restarts > 0 && number(row.restarts)],
    ],
  };
}

function node(store: Store, { key }: Selection): Details {
  const [row, machine, member, server] = [
    store.table("node")[key],
    store.table("machine")[key],
    store.table("member")[key],
    store.table("server")[key],
  ];
  if (!row && !machine) return null;
  const notes = noteOf(row, machine, store.now());
  const isServer = store.settings.kind === "servers";
  return {
    label: isServer ? t("Server") : member ? t("Control plane") : t("Worker node"),
    status: [...(isServer ? [] : [readyWord(row)]), ...notes].join(" · ") || t("on"),
    tone: row && row.ready !== "True" ? "bad" : notes.length ? "warn" : "ok",
    facts: isServer
      ? [
          [t("Memory"), quantity(machine.memory)],
          [t("Free memory"), server && quantity(server.free)],
        ]
      : [
          ["etcd", member && `${roleWord(member.role)} · ${t("term")} ${member.term}`],
          [t("Requested"), row && `${row.requested_cpu}m / ${row.allocatable_cpu}m CPU`],
          [t("Zone"), machine?.zone],
        ],
  };
}

function workload(store: Store, { kind, key }: Selection): Details {
  const id = key.replace("/", `/${kind}/`);
  const row = store.table("workload")[id] ?? store.table("app")[id];
  if (!row?.images.length) return null;
  const count = { ready: number(row.ready), wanted: number(row.wanted) };
  return {
    status:
      kind === "CronJob"
        ? row.schedule
        : kind === "Job"
          ? t("{ready}/{wanted} completed", count)
          : t("{ready}/{wanted} pods ready", count),
    tone: row.ready < row.wanted ? "warn" : "ok",
    facts: [
      [t("Image"), list(row.images.map(shortImage))],
      [t("Revision"), kind === "Deployment" && number(row.revision)],
    ],
  };
}

function replicaSet(store: Store, target: Selection): Details {
  const [ns, name] = splitKey(target.key);
  const pods = Object.values(store.table("pod")).filter(
    (each) => each.ns === ns && each.owner === `ReplicaSet/${name}` && each.deleting === null,
  );
  if (!pods.length) return workload(store, target);
  const ready = pods.filter((each) => each.ready).length;
  return {
    status: t("{ready}/{wanted} pods ready", { ready, wanted: pods.length }),
    tone: ready < pods.length ? "warn" : "ok",
    facts: [[t("Image"), shortImage(pods[0].image)]],
  };
}

function service(store: Store, { key }: Selection): Details {
  const row = store.table("service")[key];
  if (!row) return null;
  const count = row.listed ?? row.endpoints?.length;
  return {
    status: count ? many("{n} pod", "{n} pods", count) : t("no ready pods"),
    tone: count ? "ok" : "bad",
    facts: [
      [t("Type"), row.type],
      [t("Selector"), list(Object.entries(row.selector).map((pair) => pair.join("=")))],
      ["IP", row.cluster_ip],
      [t("Ports"), list(row.ports.map((port, i) => `${port} → ${row.target_ports[i]}`))],
    ],
  };
}

function ingress(store: Store, { key }: Selection): Details {
  const rules = store.table("ingress")[key]?.rules;
  return (
    rules && { facts: [[t("Rules"), list(rules.map((rule) => `${rule.host || "*"}${rule.path} → ${rule.service}`))]] }
  );
}

function container(store: Store, { key }: Selection): Details {
  const row = store.table("container")[key];
  return (
    row && {
      label: t("Container"),
      name: row.name,
      status: stateWord(row),
      tone: TONES[lookOfContainer(row)],
      facts: [
        [t("Server"), row.server],
        [t("Image"), row.image],
        [t("Ports"), list(row.ports.map(([outer, inner]) => `${outer} → ${inner}`))],
      ],
    }
  );
}

function cable(store: Store, { key }: Selection): Details {
  const link = store.table("link")[key];
  return { label: t("Network"), name: key.replace("|", " ↔ "), status: linkWords(link), tone: link ? "bad" : "ok" };
}

/** A ConfigMap, a Secret, a claim or any other object that workloads refer to. */
function used(store: Store, { kind, key }: Selection): Details {
  const [ns, name] = splitKey(key);
  const isUse = (each: { kind: string; name: string }) => each.kind === kind && each.name === name;
  const users = Object.values(store.table("app")).filter(
    (row) => row.is_workload && row.ns === ns && row.uses.some(isUse),
  );
  return users.some((row) => !row.uses.find(isUse)!.exists)
    ? null
    : { facts: [[t("Used by"), list(users.map((row) => row.name))]] };
}

const READERS: Record<string, (store: Store, target: Selection) => Details> = {
  Cable: cable,
  Container: container,
  CronJob: workload,
  DaemonSet: workload,
  Deployment: workload,
  Ingress: ingress,
  Job: workload,
  Machine: node,
  Node: node,
  Pod: pod,
  ReplicaSet: replicaSet,
  Service: service,
  StatefulSet: workload,
};
/** The tables list every object of these kinds, except for a large lab's healthy pods. */
const LISTED = ["Container", "DaemonSet", "Deployment", "Ingress", "Machine", "Node", "Pod", "Service", "StatefulSet"];

/**
 * Return an object's essentials, or null if it has been deleted or isn't an object, such as a form.
 * A problem only has its cause if the picture `explains`.
 */
export function summarize(store: Store, target: Selection, explains: boolean): Summary | null {
  const { kind, key } = target;
  const read = Object.hasOwn(READERS, kind) ? READERS[kind] : isApiObject(kind) && used;
  if (!read) return null;
  const [ns, name] = splitKey(key);
  const found = read(store, target);
  if (!found && (read === used || LISTED.includes(kind)) && !(kind === "Pod" && store.table("census").pods))
    return null;
  const row = kind === "Pod" && store.table("pod")[key];
  // A problem that several pods have is listed once, for their workload.
  const shared =
    row && ["bad", "pend"].includes(row.state)
      ? Object.values(store.table("problem")).filter((each) => each.at === "workload" && each.app === row.workload)
      : [];
  const problems = [...problemsOf(store, target), ...shared];
  const problem = problems.find((each) => each.level === "bad") ?? problems[0];
  const facts: Summary["facts"] = [
    [t("Namespace"), kind !== "Container" && ns !== "default" && ns],
    ...(found?.facts ?? []),
  ];
  return {
    label: kind,
    name,
    status: "",
    tone: "",
    ...found,
    facts: facts.filter(([, value]) => value),
    problem: problem ? because(explains ? problem.reason : problem.symptom) : "",
  };
}
