// The essentials of one object, short enough for the back row. They come from the lab's tables, which hold no Secret's values.

import { h } from "preact";
import { problemsOf, withCode } from "../cluster/problems.js";
import { linkWords, roleWord, noteOf, readyWord } from "../cluster/wording.ts";
import { podStatus, statusWord } from "../cluster/status.ts";
import { lookOfContainer, stateWord } from "../state/servers.js";
import { splitKey } from "../state/commands.js";
import { isApiObject } from "../core/detail.js";
import { because, many, number, quantity, t } from "../words.js";

const LIST_MAX = 3;
const TONES = { ok: "ok", bad: "bad", ghost: "bad", pend: "warn", orphan: "warn", start: "warn", unready: "warn" };

const list = (items) => [...items.slice(0, LIST_MAX), ...(items.length > LIST_MAX ? [t("+{n} more", { n: items.length - LIST_MAX })] : [])].join(", ");
const shortImage = (image) => image.replace(/@.*/, "").replace(/.*\//, "");

function pod(store, { key }) {
  const row = store.table("pod")[key];
  if (!row) return null;
  const phase = podStatus(row, store);
  return {
    status: [...new Set([statusWord(phase), row.status])].join(" · "), tone: TONES[phase],
    facts: [[t("Node"), row.node || t("no node")], [t("Image"), shortImage(row.image)], ["IP", row.ip], [t("Restarts"), row.restarts > 0 && number(row.restarts)]],
  };
}

function node(store, { key }) {
  const [row, machine, member, server] = ["node", "machine", "member", "server"].map((table) => store.table(table)[key]);
  if (!row && !machine) return null;
  const notes = noteOf(row, machine, store.now());
  const isServer = store.settings.kind === "servers";
  return {
    label: isServer ? t("Server") : member ? t("Control plane") : t("Worker node"),
    status: [...(isServer ? [] : [readyWord(row)]), ...notes].join(" · ") || t("on"), tone: row && row.ready !== "True" ? "bad" : notes.length ? "warn" : "ok",
    facts: isServer ? [[t("Memory"), quantity(machine.memory)], [t("Free memory"), server && quantity(server.free)]] : [
      ["etcd", member && `${roleWord(member.role)} · ${t("term")} ${member.term}`],
      [t("Requested"), row && `${row.requested_cpu}m / ${row.allocatable_cpu}m CPU`],
      [t("Zone"), machine?.zone],
    ],
  };
}

function workload(store, { kind, key }) {
  const id = key.replace("/", `/${kind}/`);
  const row = store.table("workload")[id] ?? store.table("app")[id];
  if (!row?.images.length) return null;
  const count = { ready: number(row.ready), wanted: number(row.wanted) };
  return {
    status: kind === "CronJob" ? row.schedule : kind === "Job" ? t("{ready}/{wanted} completed", count) : t("{ready}/{wanted} pods ready", count),
    tone: row.ready < row.wanted ? "warn" : "ok",
    facts: [[t("Image"), list(row.images.map(shortImage))], [t("Revision"), kind === "Deployment" && number(row.revision)]],
  };
}

function replicaSet(store, target) {
  const [ns, name] = splitKey(target.key);
  const pods = Object.values(store.table("pod")).filter((each) => each.ns === ns && each.owner === `ReplicaSet/${name}` && each.deleting === null);
  if (!pods.length) return workload(store, target);
  const ready = pods.filter((each) => each.ready).length;
  return { status: t("{ready}/{wanted} pods ready", { ready, wanted: pods.length }), tone: ready < pods.length ? "warn" : "ok", facts: [[t("Image"), shortImage(pods[0].image)]] };
}

function service(store, { key }) {
  const row = store.table("service")[key];
  if (!row) return null;
  const count = row.listed ?? row.endpoints.length;
  return {
    status: count ? many("{n} pod", "{n} pods", count) : t("no ready pods"), tone: count ? "ok" : "bad",
    facts: [
      [t("Type"), row.type], [t("Selector"), list(Object.entries(row.selector).map((pair) => pair.join("=")))],
      ["IP", row.cluster_ip], [t("Ports"), list(row.ports.map((port, i) => `${port} → ${row.target_ports[i]}`))],
    ],
  };
}

function ingress(store, { key }) {
  const rules = store.table("ingress")[key]?.rules;
  return rules && { facts: [[t("Rules"), list(rules.map((rule) => `${rule.host || "*"}${rule.path} → ${rule.service}`))]] };
}

function container(store, { key }) {
  const row = store.table("container")[key];
  return row && {
    label: t("Container"), name: row.name, status: stateWord(row), tone: TONES[lookOfContainer(row)],
    facts: [[t("Server"), row.server], [t("Image"), row.image], [t("Ports"), list(row.ports.map(([outer, inner]) => `${outer} → ${inner}`))]],
  };
}

function cable(store, { key }) {
  const link = store.table("link")[key];
  return { label: t("Network"), name: key.replace("|", " ↔ "), status: linkWords(link), tone: link ? "bad" : "ok" };
}

/** A ConfigMap, a Secret, a claim or any other object that workloads refer to. */
function used(store, { kind, key }) {
  const [ns, name] = splitKey(key);
  const isUse = (each) => each.kind === kind && each.name === name;
  const users = Object.values(store.table("app")).filter((row) => row.is_workload && row.ns === ns && row.uses.some(isUse));
  return users.some((row) => !row.uses.find(isUse).exists) ? null : { facts: [[t("Used by"), list(users.map((row) => row.name))]] };
}

const READERS = {
  Cable: cable, Container: container, CronJob: workload, DaemonSet: workload, Deployment: workload, Ingress: ingress, Job: workload,
  Machine: node, Node: node, Pod: pod, ReplicaSet: replicaSet, Service: service, StatefulSet: workload,
};
/** The tables list every object of these kinds, except for a large lab's healthy pods. */
const LISTED = ["Container", "DaemonSet", "Deployment", "Ingress", "Machine", "Node", "Pod", "Service", "StatefulSet"];

/**
 * Return an object's essentials, or null if it has been deleted or isn't an object, such as a form.
 * @param {import("./following.js").Target} target
 * @param {boolean} explains whether a problem's cause may be given away
 */
export function essentials(store, target, explains) {
  const { kind, key } = target;
  const read = Object.hasOwn(READERS, kind) ? READERS[kind] : isApiObject(kind) && used;
  if (!read) return null;
  const [ns, name] = splitKey(key);
  const found = read(store, target);
  if (!found && (read === used || LISTED.includes(kind)) && !(kind === "Pod" && store.table("census").pods)) return null;
  const row = kind === "Pod" && store.table("pod")[key];
  // A problem that several pods have is listed once, for their workload.
  const shared = row && ["bad", "pend"].includes(podStatus(row, store)) ? Object.values(store.table("problem")).filter((each) => each.at === "workload" && each.app === row.workload) : [];
  const problems = [...problemsOf(store, target), ...shared];
  const problem = problems.find((each) => each.level === "bad") ?? problems[0];
  return {
    label: kind, name, status: "", tone: "", ...found,
    facts: [[t("Namespace"), kind !== "Container" && ns !== "default" && ns], ...found?.facts ?? []].filter(([, value]) => value),
    problem: problem ? because(explains ? problem.reason : problem.symptom) : "",
  };
}

/** Draw what `essentials` returned. */
export function objectCard({ label, name, status, tone, facts, problem }) {
  return h("div", { class: "object-card" },
    h("p", { class: "object-title" }, h("small", null, label), " ", h("b", null, name), " ", status && h("span", { class: `object-status ${tone ?? ""}` }, status)),
    facts.length > 0 && h("dl", null, facts.map(([term, value]) => h("div", null, h("dt", null, term), h("dd", null, value)))),
    problem && h("p", { class: "object-problem" }, withCode(problem)));
}
