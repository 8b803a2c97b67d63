// The `usage` figure: what pods use against their requests and limits, and how full their workers are.

import { h } from "preact";
import { namesOf } from "../cluster/inventory.ts";
import { Pod } from "../cluster/pod.tsx";
import { podStatus, statusWord } from "../cluster/status.ts";
import { demandOf, healthOf } from "../state/demand.js";
import { nodeCard, podBlock, podTile } from "./objects.tsx";
import { gauge, kindLabel, named, podsOf, state, thing } from "./parts.tsx";
import { many, quantity, t } from "../words.js";
import "../../css/figures/usage.css";

export const topics = ["usage"];

const RESOURCES = {
  cpu: {
    title: () => "CPU",
    amount: (millicores) => `${Math.round(millicores)}m`,
    share: (used, size) => t("{n}% of CPU in use", { n: Math.round((used / size) * 100) }),
  },
  memory: {
    title: () => t("Memory"),
    amount: quantity,
    share: (used, size) => t("{used} of {size} in use", { used: quantity(used), size: quantity(size) }),
  },
};
const OPTIONS = ["history", "qos", "quota"];
const WINDOW_MS = 120_000;
/** More rows wouldn't fit on a phone. */
const ROWS = 3;
/** A scale goes this far past its last line, which leaves room for the line's label. */
const HEADROOM = 1.4;
/** A worker counts as almost full from this share. */
const FULL = 0.9;

const percent = (value, whole) => `${Math.max(0, Math.min(100, (value / whole) * 100)).toFixed(2)}%`;

export function draw(view, resource, ...words) {
  if (!RESOURCES[resource]) return null;
  const names = words.filter((word) => !OPTIONS.includes(word));
  const { store } = view;
  const all = podsOf(view).map((key) => ({ ...store.table("pod")[key], key, usage: store.table("usage")[`Pod/${key}`] }))
    .filter((pod) => pod.usage && pod.deleting === null);
  if (words.includes("quota")) return quota(view, resource, all, names);
  if (!names.length) return workers(view, resource, namesOf(store).workers);
  // An evicted pod belongs in its worker's picture, but its workload has replaced it.
  const matching = all.filter((pod) => names.includes(pod.node) || (names.includes(pod.app) && !pod.usage.is_evicted));
  const isChart = words.includes("history") && resource === "memory";
  const pods = matching.slice(isChart ? -1 : -ROWS)
    .map((pod) => ({ ...pod, ...pod.usage[resource], ...(resource === "cpu" ? { denied: deniedCpu(store, pod) } : { denied: 0, used: memoryOf(pod) }) }));
  const scale = Math.max(1, ...pods.flatMap(({ used, denied, request, limit }) => [used + denied, (limit || request || used) * HEADROOM]));
  return [
    pods.map((pod) => (isChart ? chart(view, pod) : usageCard(view, pod, resource, scale, words.includes("qos")))),
    workers(view, resource, [...new Set(pods.map((pod) => pod.node))].sort()),
    resource === "cpu" && names.map((name) => customers(view, name)),
  ];
}

/** Return the memory that a pod uses, or that it used before it was evicted. */
const memoryOf = ({ usage }) => (usage.is_evicted && usage.samples.findLast(([, bytes]) => bytes)?.[1]) || usage.memory.used;

/** Return how much more CPU a pod at its limit would need to serve its share of the requests. */
function deniedCpu(store, { services, usage: { cpu: { used, limit } } }) {
  const { rps, failed } = demandOf(store)[services[0]] ?? {};
  const dropped = failed?.overloaded ?? 0;
  return limit && used >= limit && dropped < rps ? (used * dropped) / (rps - dropped) : 0;
}

function podTrouble(view, pod) {
  if (pod.usage.is_evicted) return state("bad", "Evicted", "evicted");
  if (pod.denied) return state("warn", t("throttled, needs {amount}", { amount: RESOURCES.cpu.amount(Math.round((pod.used + pod.denied) / 10) * 10) }), "throttling");
  const phase = podStatus(pod, view.store);
  return phase !== "ok" && state(phase === "bad" ? "bad" : "", phase === "bad" ? pod.status : statusWord(phase));
}

function heading(view, pod, resource, tag) {
  const { title, amount } = RESOURCES[resource];
  return h("div", { class: "title" }, h("small", null, title()), h("b", { class: "num" }, amount(pod.used)), podTrouble(view, pod), h("span", { class: "trailing" }, tag));
}

const restarts = (pod) => h("small", { class: pod.restarts ? "state warn" : "" }, many("{n} restart", "{n} restarts", pod.restarts));

function lineLabel(view, kind, pod, resource, props) {
  const amount = RESOURCES[resource].amount(pod[kind]);
  const texts = { request: [t("no request"), t("request {amount}", { amount })], limit: [t("no limit"), t("limit {amount}", { amount })] };
  return named(view, [kind], { tag: "small", class: `label is-${kind} ${pod[kind] ? "" : "unset"}`, ...props }, texts[kind][pod[kind] ? 1 : 0]);
}

function usageCard(view, pod, resource, scale, showsClass) {
  const { used, denied, request, limit } = pod;
  const tag = showsClass ? view.explains && h("span", { class: "tag", "data-term": "qos" }, pod.usage.qos) : restarts(pod);
  return h("div", { key: pod.key, class: `card usage-card ${pod.usage.is_evicted ? "bad" : denied ? "warn" : ""}` },
    podTile(view, pod.key),
    h("div", null, heading(view, pod, resource, tag),
      h("div", { class: "track" },
        h("i", { class: "used", style: `width:${percent(used, scale)}` }),
        denied > 0 && h("i", { class: "denied", style: `width:${percent(denied, scale)}` }),
        ["request", "limit"].map((kind) => pod[kind] > 0 && h("u", { class: `is-${kind}`, style: `left:${percent(pod[kind], scale)}` }))),
      h("div", { class: "labels", style: `--request:${percent(request, scale)};--between:${percent(limit - request, scale)}` },
        h("div", null, lineLabel(view, "request", pod, resource)), lineLabel(view, "limit", pod, resource))));
}

function chart(view, pod) {
  const { samples, oom_kills: kills } = pod.usage;
  const start = view.now - WINDOW_MS;
  const top = Math.max(1, pod.request * 2.6, pod.limit * 1.3, ...samples.map(([, bytes]) => bytes * 1.1));
  const x = (instant) => Math.max(0, ((instant - start) / WINDOW_MS) * 100).toFixed(2);
  const steps = samples.map(([instant, bytes]) => `H${x(instant)}V${(100 - (bytes / top) * 100).toFixed(2)}`).join("");
  const outline = `M${x(samples[0]?.[0] ?? view.now)} 100${steps}H100`;
  return h("div", { key: "chart", class: `card usage-card charted ${podStatus(pod, view.store) === "bad" ? "failing" : ""}` },
    podTile(view, pod.key), heading(view, pod, "memory", restarts(pod)),
    h("div", { class: "plot" },
      h("svg", { viewBox: "0 0 100 100", preserveAspectRatio: "none", "aria-hidden": true },
        h("path", { class: "area", d: `${outline}V100Z` }), h("path", { class: "outline", d: outline })),
      ["request", "limit"].map((kind) => pod[kind] > 0 && h("u", { class: `is-${kind}`, style: `bottom:${percent(pod[kind], top)}` })),
      kills.filter((instant) => instant > start).map((instant) =>
        h("b", { key: instant, class: "kill", style: `left:${x(instant)}%;bottom:${percent(pod.limit || top, top)}` },
          view.explains && instant === kills.at(-1) && h("span", { "data-term": "oomkilled" }, "OOMKilled"), "✕"))),
    h("div", { class: "scale" },
      lineLabel(view, "request", pod, "memory", { style: `bottom:${percent(pod.request, top)}` }),
      lineLabel(view, "limit", pod, "memory", { style: `bottom:${percent(pod.limit || top * 0.9, top)}` })),
    h("div", { class: "spread" }, h("small", null, t("2 minutes ago")), h("small", null, t("now"))));
}

function workers(view, resource, names) {
  const known = names.filter((name) => view.store.table("usage")[`Node/${name}`]);
  return known.length > 0 && h("div", { key: "workers", class: "cards hosts" }, known.map((name) => {
    const [used, size] = [view.store.table("usage")[`Node/${name}`][resource], view.store.table("machine")[name][resource]];
    const isFull = used > size * FULL;
    const aside = h("small", { class: `num ${isFull ? "state bad" : ""}` }, RESOURCES[resource].share(used, size));
    return nodeCard(view, name, { recorded: null, aside }, gauge([used / size, isFull ? "bad" : "accent"]));
  }));
}

function customers(view, name) {
  const key = `default/${name}`;
  const route = Object.values(view.store.table("route")).find((each) => each.service === key && each.rps);
  if (!route) return null;
  const { level, text } = healthOf(demandOf(view.store)[key]);
  return thing(view, "Users", "", { key, class: `card spread ${level}` },
    h("b", null, t("Customers")), h("span", { class: "num" }, t("wait {n} ms", { n: route.latency_ms })), state(level, text));
}

function quota(view, resource, pods, deployments) {
  const { title, amount } = RESOURCES[resource];
  const quotas = Object.entries(view.store.table("usage")).filter(([key, row]) => key.startsWith("ResourceQuota/default/") && resource in row);
  const hard = quotas.length ? Math.min(...quotas.map(([, row]) => row[resource])) : null;
  const counted = pods.filter((pod) => pod.ns === "default" && pod[resource] > 0 && !["Succeeded", "Failed"].includes(pod.phase))
    .sort((a, b) => deployments.includes(a.app) - deployments.includes(b.app));
  const counts = deployments.map((name) => ({
    name, wanted: view.store.table("workload")[`default/Deployment/${name}`]?.wanted ?? 0, own: counted.filter((pod) => pod.app === name),
  }));
  const missing = counts.flatMap(({ wanted, own }) => (own.length && hard !== null ? Array(Math.max(0, Math.min(ROWS, wanted - own.length))).fill(own[0]) : []));
  const sum = (some) => some.reduce((total, pod) => total + pod[resource], 0);
  const scale = Math.max(1, (hard ?? sum(counted) * 1.25) * 1.15, sum([...counted, ...missing]));
  const sized = (pod) => ({ class: "sized", name: pod.app, detail: amount(pod[resource]), style: { width: percent(pod[resource], scale) } });
  return [
    named(view, ["quota"], { class: "card quota" },
      h("div", { class: "title" }, kindLabel("Namespace"), h("b", null, "default"),
        h("span", { class: "trailing num" }, t("{resource} requests: {amount}", { resource: title(), amount: amount(sum(counted)) }))),
      h("div", { class: "track" },
        counted.map((pod) => podBlock(view, pod.key, sized(pod))),
        missing.map((pod) => h(Pod, { ...sized(pod), status: "gone" })),
        hard !== null && h("u", { class: "is-limit", style: `left:${percent(hard, scale)}` })),
      h("small", { class: `label is-limit ${hard === null ? "unset" : ""}`, style: `width:${percent(hard ?? scale, scale)}` },
        hard === null ? t("no quota") : t("quota {amount}", { amount: amount(hard) }))),
    counts.map(({ name, wanted, own }) => thing(view, "Deployment", `default/${name}`, { class: "card spread" },
      h("span", { class: "title" }, kindLabel("Deployment"), h("b", null, name)), state(own.length < wanted ? "warn" : "ok", t("wants {wanted}, has {count}", { wanted, count: own.length })))),
  ];
}
