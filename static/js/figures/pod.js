// The `pod` figure: the inside of some workloads' pods, with their addresses, containers, ports and volumes.

import { h } from "preact";
import { Pod, StatusIcon } from "../cluster/pod.tsx";
import { nameSuffix, podStatus, statusWord } from "../cluster/status.ts";
import { podCard } from "./objects.tsx";
import { highlightProps, link, named, podsOf, state } from "./parts.tsx";
import { between, many, span, t } from "../words.js";
import { arrow, computer, latestCall, summary } from "./pod-call.js";
import { tickets } from "./pod-tickets.tsx";
import "../../css/figures/pod.css";

export const topics = ["counters", "volumes"];

const OPTIONS = ["calls", "outside", "raffle-tickets", "requests", "small", "uptime", "volumes"];
/** More pods or columns of containers than this wrap, so no arrow can be drawn between them. */
const IN_ONE_ROW_MAX = 3;
const COLUMNS_MAX = 4;
const WINNING_TICKET = 3;
const LEVELS = { ok: "ok", bad: "bad", pend: "warn", unready: "warn" };

export function draw(view, ...words) {
  const options = new Set(words.filter((word) => OPTIONS.includes(word)));
  const pods = words.filter((word) => !options.has(word)).flatMap((name) => podsOfWorkload(view, name));
  const latest = latestCall(view.store);
  const isShown = latest?.sender ? options.has("calls") && view.store.table("pod")[latest.sender]?.app === words[0] : options.has("outside");
  const call = isShown ? latest : null;
  const weights = pods.map(({ specs }) => (options.has("small") ? 1 : specs.length));
  const isOneRow = pods.length <= IN_ONE_ROW_MAX && weights.reduce((sum, each) => sum + each, 0) <= COLUMNS_MAX;
  const [from, to] = [call?.sender, call?.receiver].map((key) => pods.findIndex((pod) => key && pod.key === key));
  const cluster = [
    h("div", { class: "cards", style: isOneRow ? `grid-template-columns:${weights.map((each) => `minmax(0,${each}fr)`).join(" ")}` : "" },
      pods.map((pod) => card(view, pod, options, call))),
    from >= 0 && !call.isLocal && (isOneRow ? arrowBetweenPods(call, pods, weights, from, to) : summary(call)),
  ];
  return h("div", { class: `roomy ${options.has("small") ? "small" : ""}` }, options.has("outside")
    ? [computer(call?.sender === "" && call), h("div", { class: "card dashed" }, h("span", { class: "kind" }, t("Cluster")), cluster)]
    : cluster);
}

/** Draw a call from the container that sent it to the one that listens on its port. */
function arrowBetweenPods(call, pods, weights, from, to) {
  const column = (pod, isContainer) => {
    const inside = Math.min(weights[pod] - 1, Math.max(0, pods[pod].specs.findIndex(isContainer)));
    return weights.slice(0, pod).reduce((sum, each) => sum + each, inside);
  };
  const start = column(from, ({ name }) => name === call.container);
  const end = to < 0 ? -1 : column(to, ({ ports }) => ports.includes(call.port));
  return arrow(call, weights.flatMap((count) => Array(count).fill(1)), start, end);
}

/** Return a workload's pods. If it has none, return its template as a pod without a key. */
function podsOfWorkload(view, name) {
  const specs = Object.values(view.store.table("app")).find((row) => row.is_workload && !row.system && row.name === name)?.containers ?? [];
  const pods = podsOf(view, [name]).map((key) => {
    const pod = view.store.table("pod")[key];
    return { ...pod, key, specs: ownSpecs(pod, specs) };
  });
  return pods.length || !specs.length ? pods : [{ app: name, specs }];
}

/** During a rollout, an old pod can have other containers than its workload's template. */
function ownSpecs(pod, specs) {
  if (pod.containers?.length) return pod.containers.map(({ name }) => specs.find((spec) => spec.name === name) ?? { name, cpu: 0, ports: [], volumes: [] });
  return specs.length > 1 ? [specs.find(({ name }) => name === pod.app) ?? specs[0]] : specs;
}

function card(view, pod, options, call) {
  const isReceiver = pod.key && call?.receiver === pod.key;
  const from = pod.key && call?.sender === pod.key ? pod.specs.findIndex(({ name }) => name === call.container) : -1;
  const to = isReceiver ? pod.specs.findIndex(({ ports }) => ports.includes(call.port)) : -1;
  const content = [
    pod.key && address(view, pod),
    h("div", { class: "even containers" }, pod.specs.map((spec, i) => container(view, pod, spec, options, i === to))),
    from >= 0 && call.isLocal && arrow(call, pod.specs.map(() => 1), from, to),
    options.has("volumes") && volumes(view, pod),
    options.has("raffle-tickets") && tickets(Math.max(0, ...Object.values(view.store.table("counters")[pod.key] ?? {})), WINNING_TICKET),
  ];
  // A pod whose container has its own button can't be a button too.
  const asGroup = pod.specs.some(({ name }) => view.actions?.movable?.(name, pod.app)) && { onSelect: undefined, role: "group" };
  return pod.key
    ? podCard(view, pod.key, { class: "capsule", "data-place": pod.app, ...asGroup, name: `${t("Pod")} ${pod.app}`, detail: [nameSuffix(pod.name, pod.app), pod.node].filter(Boolean).join(" · ") }, content)
    : h(Pod, { key: pod.app, class: "capsule", size: "card", status: "gone", name: pod.app, detail: t("Pod template"), ...highlightProps(view, [`pod/${pod.app}`]) }, content);
}

function address(view, pod) {
  const status = podStatus(pod, view.store);
  return named(view, ["address"], { class: "title ip" },
    pod.ip ? [h("span", { class: "kind" }, "IP"), h("code", null, pod.ip)] : state(LEVELS[status] ?? "", statusWord(status)));
}

/** Return a container's phase, as a pod's is named, and the words for it. */
function statusOf(view, pod, { ready, started }) {
  const phase = pod.key ? podStatus(pod, view.store) : "pend";
  if (phase === "pend") return ["pend", t("Not started")];
  if (phase === "gone") return ["gone", t("Stopping")];
  if (ready) return ["ok", t("Running")];
  return phase === "bad" && !started ? ["bad", t("Not running")] : ["start", t("Starting")];
}

function container(view, pod, spec, options, isCalled) {
  // The table lists containers only for a pod that has several.
  const status = pod.containers?.find(({ name }) => name === spec.name) ?? pod;
  const [phase, words] = statusOf(view, pod, status);
  const restarts = status.restarts > 0 && state("warn", ["↻ ", many("{n} restart", "{n} restarts", status.restarts)]);
  const movable = phase !== "gone" && view.actions?.movable?.(spec.name, pod.app);
  return named(view, [`container/${spec.name}`], { key: spec.name, class: `card unit is-${phase}`, ...movable?.props },
    h("div", { class: "centered" }, h("span", { class: "kind", "data-term": "container" }, t("Container")), h("b", null, spec.name)),
    pod.key && !options.has("requests") && h("div", { class: "centered condition" },
      h(StatusIcon, { status: phase }), state(LEVELS[phase] ?? "", words)),
    options.has("uptime") && h("div", { class: "centered uptime num" },
      status.started && h("span", null, t("Up for {span}", { span: span(between(status.started, view.now)) })), restarts),
    options.has("requests")
      ? h("span", { class: "num" }, t("Requests {n} CPU", { n: spec.cpu / 1000 }))
      : spec.ports.map((port) => h("span", { class: `tag port ${isCalled ? "ok called" : "neutral"}` }, t("Port {port}", { port }))),
    movable?.buttons);
}

/** Draw each volume below the containers, with a line to those that mount it. */
function volumes(view, { key, specs }) {
  const folders = view.store.table("volumes")[`Pod/${key}`]?.empty_dirs ?? [];
  return [...new Set(specs.flatMap((spec) => spec.volumes))].map((name) => {
    const folder = folders.find((each) => each.name === name);
    return h("div", { key: name },
      h("div", { class: "even containers mounts label-on-wire" }, specs.map((spec) => mount(spec, name, folder))),
      named(view, ["volumes"], { class: "card centered volume" }, h("span", { class: "kind", "data-term": "volume" }, t("Volume")), h("b", null, name), contents(folder)));
  });
}

/** A pod's own mounts come first, because its workload's template may have changed since. */
function mount(spec, volume, folder) {
  const path = folder?.mounts?.[spec.name];
  return (folder?.mounts ? path : spec.volumes.includes(volume)) ? link("idle", path && h("code", null, path)) : h("div");
}

const contents = (folder) => folder && [
  folder.files ? h("code", { class: "tag neutral" }, folder.first_file) : h("small", null, t("Empty")),
  folder.files > 1 && h("small", null, t("+{n} more", { n: folder.files - 1 })),
];
