// Why a pod has no node, or why it has this one: what is missing on each node, and behind each what every
// filter and every score of the scheduler says. Asked of the lab anew while it is looked at.

import { h } from "preact";
import { because, number, quantity, t } from "../words.js";
import { explained } from "./terms.js";

/** Draw what was told of a pod; that this is drawn is why it is asked for. What is past was judged then. */
export function verdicts(store, key) {
  if (store.isPast) return null;
  store.judged = key;
  const { told, refused } = store.verdicts?.key === key ? store.verdicts : {};
  if (refused) return h("p", { class: "quiet", key: "verdicts" }, because(refused));
  if (!told) return h("p", { class: "quiet", key: "verdicts" }, t("Loading…"));
  return h("div", { class: "verdicts", key: "verdicts" },
    h("p", null, explained(lead(told))),
    h("ul", null, [...told.nodes].sort((a, b) => isKeptAway(a) - isKeptAway(b)).map((each) => h("li", { key: each.node }, h("details", null,
      h("summary", null, h("b", { class: "mono" }, each.node), " ", h("span", { class: each.fits ? "" : "bad" }, said(store, each))),
      plugins(each))))));
}

/** Nodes that take no such pod whatever room they have are the least of an answer. */
const isKeptAway = ({ verdicts: all }) => Number(all.TaintToleration.length > 0);

function lead(told) {
  if (!told.placed) return told.nodes.some((each) => each.fits) ? t("A node has room now. The scheduler will retry automatically.") : t("Why this pod doesn’t fit on each node:");
  const now = t("This pod is on {node}. Here’s how the nodes would rank if it were scheduled now, best first.", { node: told.placed });
  return told.then ? `${t("While the pod was Pending, the scheduler reported: {text}", { text: told.then })} ${now}` : now;
}

/** Say in one line why a node is out, or how many points it has. */
function said(store, { node, fits, lacks, total, verdicts: all }) {
  if (fits) return t("fits, score {n}", { n: number(total) });
  const found = Object.entries(all).filter(([, reasons]) => reasons.length);
  return found.map(([filter, reasons]) => missing(store, node, filter, lacks) ?? reasons.join(", ")).join(" · ");
}

function missing(store, node, filter, lacks) {
  if (filter === "NodeResourcesFit") return lacks.map(short).join(" · ");
  const taints = store.table("node")[node]?.taints.map((taint) => taint.split(/[=:]/)[0]).join(", ");
  return {
    InterPodAffinity: t("doesn’t meet pod affinity or anti-affinity rules"),
    NodeAffinity: t("doesn’t have the labels that the pod requires"),
    NodeName: t("isn’t the node that the pod specifies"),
    NodePorts: t("already has the requested host port in use"),
    NodeUnschedulable: t("is cordoned and accepts no new pods"),
    PodTopologySpread: t("would break the pod’s topology spread constraints"),
    TaintToleration: taints && t("has a taint that the pod doesn’t tolerate: {taints}", { taints }),
  }[filter];
}

function short({ resource, asked, free }) {
  if (resource === "pods") return t("has reached its pod limit");
  const [needed, left] = [asked, free].map((amount) => (resource === "cpu" ? `${number(amount)}m` : resource === "memory" ? quantity(amount) : number(amount)));
  const what = { cpu: "CPU", memory: t("memory") }[resource] ?? resource;
  return t("{what}: {needed} needed, {left} free", { what, needed, left });
}

/** What each plugin says, by its name in the scheduler. */
function plugins({ verdicts: filters, scores }) {
  return h("dl", { class: "kv" },
    Object.entries(filters).map(([name, reasons]) => [h("dt", { key: name }, name), h("dd", { class: reasons.length ? "bad" : "" }, reasons.join(", ") || t("passed"))]),
    Object.entries(scores).map(([name, points]) => [h("dt", { key: `score ${name}` }, name), h("dd", { class: "num" }, t("{n} points", { n: number(points) }))]));
}
