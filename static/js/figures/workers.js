// The `workers` figure: the worker nodes with their pods, and the pods that have no node yet.

import { h } from "preact";
import { namesOf, isStuck } from "../cluster/inventory.ts";
import { nodeStatus } from "../cluster/status.ts";
import { nodeCard, podBlock, sparePlace } from "../views/figures/objects.tsx";
import { named, podsOf, state } from "../views/figures/parts.tsx";
import { many, number, t } from "../words.js";
import "../../css/figures/workers.css";

const OPTIONS = ["small", "pods-only", "kubelets"];
const CRASHES = ["container-killed", "container-crashes"];

export const isWorker = (word) => /^worker-\d+$/.test(word);
export const isWaiting = (pod, now) => !pod.node && pod.deleting === null && isStuck(pod, now);

/** Return the workers among a figure's arguments that don't exist yet. */
export const missingWorkers = (store, words) => words.filter((word) => isWorker(word) && !store.table("machine")[word]);

export const draw = (view, ...words) => (view.store.tables.tile ? largeCluster(view, words) : workerList(view, words));

/**
 * Draw the workers with their pods. Other figures can add to them.
 * @param {string[]} words the arguments of the `workers` figure
 * @param {{hasQueue?: boolean, onWorker?: (name: string) => any, onPod?: (key: string) => any}} [additions]
 */
export function workerList(view, words, { hasQueue = true, onWorker = () => null, onPod = () => null } = {}) {
  const { store } = view;
  const options = words.filter((word) => OPTIONS.includes(word));
  const apps = words.filter((word) => !options.includes(word) && !isWorker(word));
  const size = options.includes("small") ? "compact" : "tile";
  const shown = podsOf(view, apps);
  const waiting = shown.filter((key) => isWaiting(store.table("pod")[key], view.now));
  const [{ workers }, missing] = [namesOf(store), missingWorkers(store, words)];
  return h("div", { class: `worker-list ${options.join(" ")}`, style: `--columns:${workers.length + missing.length === 3 ? 3 : 2}` },
    hasQueue && waiting.length > 0 && named(view, ["queue"], { key: "queue", class: "card worker dashed warn queue" },
      h("div", { class: "title" }, h("b", null, t("Pending")), state("warn", t("no node yet"))),
      h("div", { class: "slots" }, waiting.map((key) => podBlock(view, key, { size })))),
    workers.map((name) => nodeCard(view, name, { class: "worker" },
      options.includes("kubelets") && view.explains && kubelet(view, name, shown),
      h("div", { class: "slots" }, slotsOn(store, name, shown).map((key) => (key ? podBlock(view, key, { size, children: onPod(key) }) : h("i")))),
      onWorker(name))),
    missing.map((name) => sparePlace(view, name)));
}

/** Draw a worker's kubelet. Restart counts are only reported through the control plane, so it goes by the lab's events. */
export function kubelet(view, node, shown) {
  const { power, stopped } = view.store.table("machine")[node];
  const crashed = Object.values(view.store.table("story")).filter(({ reason }) => CRASHES.includes(reason.key)).map(({ subject }) => subject);
  const restarted = shown.filter((key) => crashed.includes(`Pod/${key}`)).map((key) => view.store.table("pod")[key])
    .find((pod) => pod.node === node && pod.reality === "running");
  const status = power !== "on" || stopped.includes("kubelet") ? state("bad", t("stopped"))
    : restarted ? state("ok", t("restarted {name}", { name: restarted.app })) : state("", t("running"));
  return named(view, restarted ? ["kubelet"] : [], { class: "tag spread program" }, h("b", null, "kubelet"), status);
}

/** Draw a square for each worker, in a fixed number of columns, and a card for each worker that is named. */
function largeCluster(view, words) {
  const { store } = view;
  const { workers } = namesOf(store);
  const levels = workers.map((name) => (({ real, recorded }) => (real ?? recorded).level)(nodeStatus(store, name)));
  const podsOn = (name) => [...(store.table("tile")[name]?.pods ?? "")].filter((letter) => letter !== ".");
  const evictedOn = (name) => podsOn(name).filter((letter) => letter === "t").length;
  const podCount = (name) => (evictedOn(name)
    ? many("{n} evicted pod", "{n} evicted pods", evictedOn(name))
    : many("{n} pod", "{n} pods", podsOn(name).length));
  const hosts = replacementHosts(store);
  return h("div", { class: "worker-list small large" },
    h("div", { class: "card" },
      h("div", { class: "title" }, h("b", null, t("Workers")),
        state("", t("{n} of {all} healthy", { n: number(levels.filter((level) => level === "ok").length), all: number(workers.length) })),
        hosts.length > 0 && state("ok", ["+ ", many("{n} replacement pod", "{n} replacement pods", hosts.length)])),
      h("div", { class: "squares", "aria-hidden": true }, workers.map((name, i) =>
        h("i", { class: `${levels[i]} ${words.includes(name) ? "named" : ""} ${hosts.includes(name) ? "gained" : ""}`, title: name })))),
    workers.filter((name) => words.includes(name)).map((name) => nodeCard(view, name, { class: "worker" }, h("small", null, podCount(name)))));
}

/** Return the node of each pod that was scheduled after the lab opened. */
function replacementHosts(store) {
  return Object.values(store.table("story"))
    .filter(({ reason, at }) => reason.key === "pod-scheduled" && at > store.settings.opened).map(({ reason }) => reason.params.node);
}

/** Return the shown pods of a node in their slots, with null for each gap, so that a pod stays put when another goes. */
export function slotsOn(store, node, shown) {
  const pods = Object.entries(store.table("pod")).filter(([, pod]) => pod.node === node);
  const [own, system] = [pods.filter(([, pod]) => !pod.system), pods.filter(([, pod]) => pod.system)];
  const slots = Array(Math.max(0, ...own.map(([, pod]) => pod.slot + 1))).fill(null);
  for (const [key, pod] of own) slots[pod.slot] = key;
  const kept = slots.filter((key) => key === null || shown.includes(key));
  return [...kept.slice(0, kept.findLastIndex(Boolean) + 1), ...system.map(([key]) => key).filter((key) => shown.includes(key))];
}
