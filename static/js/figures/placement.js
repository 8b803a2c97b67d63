// The `placement` figure: the workers with their taints and labels, and where a workload's new pods may go.

import { h } from "preact";
import { podBlock } from "../views/figures/objects.tsx";
import { kindLabel, named, podsOf, state, thing } from "../views/figures/parts.tsx";
import { many, t } from "../words.js";
import { isWaiting, isWorker, workerList } from "./workers.js";
import "../../css/figures/placement.css";

export const topics = ["placement"];

const KINDS = ["Deployment", "DaemonSet", "StatefulSet"];
const VERDICTS = {
  allowed: () => ["ok", `✓ ${t("allowed")}`],
  preferred: () => ["ok", `★ ${t("preferred")}`],
  taint: () => ["bad", `✕ ${t("tainted")}`],
  label: () => ["bad", `✕ ${t("no label")}`],
  unavailable: () => ["bad", `✕ ${t("unavailable")}`],
};

export function draw(view, ...words) {
  const table = view.store.table("placement");
  const name = words.find((word) => !isWorker(word));
  const kind = KINDS.find((each) => table[`default/${each}/${name}`]);
  const workload = table[`default/${kind}/${name}`];
  const onWorker = (node) => [name && otherPods(view, node, name), table[node] && marks(view, node, table[node], workload)];
  const taints = Math.max(1, ...Object.values(table).map((row) => row.taints?.length ?? 0));
  return h("div", { class: name ? "with-workload" : "", style: `--taints:${taints}` },
    name && workloadCard(view, name, kind, workload),
    workerList(view, words, { hasQueue: !name, onWorker }));
}

/** Draw a taint, a toleration or a label. `shape` is "taint", "toleration" or "label". */
const mark = (view, names, shape, term, title, text) =>
  named(view, names, { tag: "span", class: `tag title node-mark ${shape} ${shape.startsWith("label") ? "" : "warn"}` }, h("small", { "data-term": term }, title), h("code", null, text));

function workloadCard(view, name, kind, workload) {
  if (!workload) return named(view, ["rules"], { class: "card title dashed workload" }, h("div", { class: "title" }, h("b", null, name), state("", t("not created yet"))));
  const waiting = podsOf(view, [name]).filter((key) => isWaiting(view.store.table("pod")[key], view.now));
  const rules = [
    ...workload.tolerations.map((text) => mark(view, [], "toleration", "toleration", t("Toleration"), text)),
    ...workload.selector.map((text) => mark(view, [], "label", "node-selector", t("Node selector"), text)),
    ...workload.required.map((text) => mark(view, [], "label", "node-affinity", t("Required affinity"), text)),
    ...workload.preferred.map((text) => mark(view, [], "label optional", "node-affinity", t("Preferred affinity"), text)),
  ];
  return h("div", { class: "card title workload" },
    thing(view, kind, `default/${name}`, { class: "title" }, kindLabel(kind), h("b", null, name)),
    named(view, ["rules"], { class: "title marks" }, rules.length ? rules : h("small", null, t("No placement rules"))),
    waiting.length > 0 && named(view, ["queue"], { class: "title trailing" }, state("warn", t("Pending")), waiting.map((key) => podBlock(view, key, { size: "compact" }))));
}

/** Count the pods that a worker runs besides the workload's, so that it doesn't look empty. */
function otherPods(view, node, name) {
  const n = podsOf(view).map((key) => view.store.table("pod")[key]).filter((pod) => pod.node === node && pod.app !== name).length;
  return n > 0 && h("small", { class: "other-pods" }, many("{n} other pod", "{n} other pods", n));
}

/** Draw a worker's labels, and the way in: a line from the workload, which has to pass the worker's taints. */
function marks(view, node, { taints, labels }, workload) {
  const [level, verdict] = VERDICTS[view.explains && workload?.verdicts?.[node]]?.() ?? [""];
  const isOpen = (i) => workload?.tolerated?.[node]?.[i];
  return [
    h("div", { class: `way-in ${level}` }, verdict && state(level, verdict)),
    h("div", { class: "title marks" },
      h("div", { class: "barriers" }, taints.map((text, i) => mark(view, ["taint"], `taint ${isOpen(i) ? "open" : ""}`, "taint", t("Taint"), text))),
      labels.map((text) => mark(view, ["label"], "label", "label", t("Label"), text))),
  ];
}
