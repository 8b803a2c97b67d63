// The `capacity` figure: each worker as a bar, filled by pods that are as wide as what they request.

import { h } from "preact";
import { namesOf } from "../cluster/inventory.ts";
import { nodeStatus } from "../cluster/status.ts";
import { nodeCard, podBlock, sparePlace } from "../views/figures/objects.tsx";
import { named, podsOf, state, thing } from "../views/figures/parts.tsx";
import { many, t } from "../words.js";
import { isWaiting, isWorker, missingWorkers } from "./workers.js";
import "../../css/figures/capacity.css";

const RESOURCES = {
  cpu: {
    unit: 1_000,
    caption: () => t("A pod’s width is the CPU that it requests, in cores."),
    amount: (n) => many("{n} core", "{n} cores", n, { n }),
  },
  memory: {
    unit: 2 ** 30,
    caption: () => t("A pod’s width is the memory that it requests, in GiB."),
    amount: (n) => t("{n} GiB", { n }),
  },
};
const OPTIONS = ["memory", "scheduler"];
/** More rows of waiting pods would push the workers out of sight. */
const WAITING_ROWS = 2;
/** On a phone, a pod needs this share of a worker's width to spell out its request. */
const WIDE_SHARE = 0.4;
/** A pod with less than this share of a worker's width has no room for its name. */
const NARROW_SHARE = 0.07;
const SHORT_NAME = 4;

export function draw(view, ...words) {
  const { store } = view;
  const resource = words.includes("memory") ? "memory" : "cpu";
  const { unit, caption, amount } = RESOURCES[resource];
  const app = words.find((word) => !OPTIONS.includes(word) && !isWorker(word));
  const { workers } = namesOf(store);
  const waiting = podsOf(view, app ? [app] : []).filter((key) => isWaiting(store.table("pod")[key], view.now));
  const active = podsOf(view).map((key) => [key, store.table("pod")[key]]).filter(([, pod]) => !["Succeeded", "Failed"].includes(pod.phase));
  const needed = store.table("pod")[waiting[0]]?.[resource] ?? 0;
  const largest = Math.max(1, ...workers.map((name) => store.table("machine")[name][resource]));
  const units = (value) => Math.round((value / unit) * 100) / 100;
  const scale = {
    resource, needed, units, perRow: Math.max(1, Math.floor(largest / (needed || largest))),
    amount: (value) => amount(units(value)),
    request: (value) => (value < largest * WIDE_SHARE ? String(units(value)) : t("requests {amount}", { amount: amount(units(value)) })),
    share: (value) => value / Math.max(largest, needed),
    width: (value, whole = Math.max(largest, needed)) => ({ width: `${((value / whole) * 100).toFixed(2)}%` }),
  };
  const isDrawn = (pod) => pod[resource] >= largest * NARROW_SHARE || pod.app === app || view.light.includes(`pod/${pod.app}`);
  const drawn = active.filter(([, pod]) => isDrawn(pod));
  return [
    words.includes("scheduler") && scheduler(view, waiting),
    (app || waiting.length > 0) && queue(view, app, waiting, scale),
    workers.map((name) => worker(view, name, drawn, scale)),
    missingWorkers(store, words).map((name) => sparePlace(view, name)),
    view.explains && needed > 0 && waiting.some((key) => store.table("pod")[key].unfit) ? legend() : h("small", null, caption()),
  ];
}

const legend = () => h("small", { class: "centered legend" },
  h("span", { class: "title" }, h("u"), t("size of the waiting pod")), h("span", { class: "title" }, h("i"), t("the part that doesn’t fit")));

function scheduler(view, waiting) {
  const isFull = waiting.some((key) => view.store.table("pod")[key].unfit);
  return named(view, ["scheduler"], { key: "scheduler", class: "card spread" },
    h("b", null, t("Scheduler")), h("small", null, t("in the control plane")), isFull && state("warn", t("no worker has room")));
}

/** A waiting pod ends where the workers end, so that it's easy to compare with their free space. */
function queue(view, app, waiting, scale) {
  const pods = view.store.table("pod");
  const rows = Array.from({ length: WAITING_ROWS }, (_, i) => waiting.slice(i * scale.perRow, (i + 1) * scale.perRow));
  const status = waiting.length > 0 && state("warn", `Pending · ${many("{n} pod", "{n} pods", waiting.length)}`);
  return named(view, ["queue"], { key: "queue", class: `card dashed queue ${waiting.length ? "warn" : ""}` },
    app ? thing(view, "Deployment", `default/${app}`, { class: "title" }, h("b", null, app), status) : status,
    rows.map((row, i) => row.length > 0 && h("div", { key: i, class: "track" }, row.map((key) =>
      podBlock(view, key, { detail: scale.request(pods[key][scale.resource]), class: "sized", style: scale.width(pods[key][scale.resource]) })))),
    waiting.length === 0 && h("div", { class: "track" }, h("small", null, podsOf(view, [app]).length ? t("No pod is waiting.") : t("No pods"))));
}

function worker(view, name, drawn, scale) {
  const { store } = view;
  const { resource, needed, units, amount, width } = scale;
  const node = store.table("node")[name];
  const size = store.table("machine")[name][resource];
  const free = node ? node[`allocatable_${resource}`] - node[`requested_${resource}`] : size;
  const pods = drawn.filter(([, pod]) => pod.node === name);
  const other = pods.reduce((rest, [, pod]) => rest - pod[resource], size - free);
  const { real, recorded } = nodeStatus(store, name);
  const hasProblem = Boolean(real) || recorded.level !== "ok";
  const aside = [h("small", null, amount(size)), !hasProblem && state(needed > free ? "warn" : "", t("{amount} free", { amount: amount(free) }))];
  return nodeCard(view, name, { class: "row", style: { "--share": scale.share(size) }, aside, recorded: hasProblem ? recorded : null },
    h("div", { class: "track room" },
      other > 0 && h("div", { class: "other", style: width(other, size), title: t("Kubernetes itself and very small pods") }, h("small", null, t("other"))),
      pods.map(([key, pod]) => podBlock(view, key, { detail: String(units(pod[resource])), class: `sized ${pod.app.length > SHORT_NAME ? "long-name" : ""}`, style: width(pod[resource], size) })),
      view.explains && !hasProblem && needed > free && h("u", { style: width(needed, size) }, h("i", { style: width(needed - free, needed) }))));
}
