// Why each node rejects a pod. The lab works out the reasons, and this module puts them into words.

import { h } from "preact";
import { because, many, number, quantity, t } from "../words.js";
import { withCode } from "../cluster/problems.js";

/** A group with more nodes than this shows a count instead of their names. */
const NAMES_MAX = 4;

/** Draw the answer to a pod's placement query. The page repeats the query for as long as this is drawn. */
export function withPlacement(store, key, draw) {
  if (store.isPast) return null;
  const { answer, refusal } = store.verdictsFor(key);
  return h("div", { class: "placement", key: "placement" },
    answer && !refusal ? draw(answer) : h("p", { class: "quiet" }, refusal ? because(refusal) : t("Loading…")));
}

/** Draw why a pod has no node. */
export const verdicts = (store, key) => withPlacement(store, key, (answer) =>
  [h("p", null, withCode(pendingSummary(answer))), answer.state === "pending" && !answer.fitting && rejections(answer)]);

function pendingSummary({ state, node, nodes, fitting, nominated, scheduler }) {
  if (state === "gated") return t("The scheduler ignores this pod until its `schedulingGates` are removed.");
  if (state === "other-scheduler") return t("This pod is waiting for a scheduler named `{scheduler}`, so the default scheduler ignores it.", { scheduler });
  if (state !== "pending") return t("The scheduler has since chosen {node} for this pod.", { node });
  if (fitting) return many("{n} node can take this pod now. It’s waiting for the scheduler’s next attempt.", "{n} nodes can take this pod now. It’s waiting for the scheduler’s next attempt.", fitting);
  if (nominated) return t("The scheduler is evicting lower-priority pods from {node} to make room for this pod.", { node: nominated });
  return many("The only node rejects this pod:", "All {n} nodes reject this pod:", nodes);
}

const isControlPlane = ({ reasons }) => reasons.some(({ params }) => params.taint?.startsWith("node-role.kubernetes.io/control-plane:"));

/** Draw the rejected nodes, grouped by their reasons. The control plane comes last, because it's rarely the one to fix. */
export function rejections({ rejections: groups, visited, fitting }) {
  const others = visited - fitting - groups.reduce((sum, group) => sum + group.count, 0);
  return h("ul", { class: "rejections" },
    groups.toSorted((a, b) => isControlPlane(a) - isControlPlane(b)).map(({ nodes, count, reasons }) => h("li", { key: nodes[0] },
      count > NAMES_MAX ? h("b", null, t("{n} nodes, such as {node}", { n: number(count), node: nodes[0] })) : h("b", { class: "mono" }, nodes.join(", ")),
      reasons.map((reason) => h("span", null, withCode(wordsFor(reason)[0]))))),
    others > 0 && h("li", { class: "quiet" }, many("{n} more node isn’t listed.", "{n} more nodes aren’t listed.", others)));
}

/** Return a reason as a sentence for the panel, and as a few words for the diagram. */
export function wordsFor({ key, params: p }) {
  if (key === "resource") return shortage(p);
  if (key === "label") {
    return [
      p.has ? t("The pod needs the label `{wanted}`, but the node has `{has}`.", p) : t("The pod needs the label `{wanted}`, which the node lacks.", p),
      t("Needs label {wanted}", p),
    ];
  }
  return {
    affinity: [t("The pod must run near a pod with `{selector}`, and there’s none in the same `{topology}`.", p), t("No {selector} pod nearby", p)],
    "anti-affinity": [t("The pod must avoid pods with `{selector}`, and there’s one in the same `{topology}`.", p), t("Must avoid {selector}", p)],
    cordoned: [t("The node is cordoned, so it accepts no new pods."), t("Cordoned")],
    "no-volume": [t("No volume for the claim `{claim}` is available on this node.", p), t("No volume for {claim}", p)],
    "node-affinity": [t("The node matches none of the pod’s required node affinity terms."), t("Node affinity doesn’t match")],
    "not-named": [t("The pod’s node affinity allows only `{names}`.", p), t("Only {names} allowed", p)],
    pod: [t("The scheduler rejects the pod before checking any node: `{message}`", p), ""],
    pods: [t("The node has reached its limit of {limit} pods.", p), t("Too many pods")],
    port: [t("The pod needs host port `{port}`, which another pod is using.", p), t("Port {port} in use", p)],
    repelled: [t("The anti-affinity rule of a nearby pod keeps this pod away."), t("Another pod’s anti-affinity")],
    spread: [t("Pods would be spread too unevenly across `{topology}` (maxSkew is {skew}).", p), t("Uneven spread")],
    taint: [t("The node has the taint `{taint}`, which the pod doesn’t tolerate.", p), t("Taint: {key}", { key: shortTaint(p.taint ?? "") })],
    "volume-elsewhere": [t("The volume of the claim `{claim}` can’t be used from this node.", p), t("Volume is elsewhere")],
  }[key] ?? [p.message, p.message];
}

/** Return a taint without its key's prefix and its effect. */
export const shortTaint = (taint) => taint.replace(/^[^=:]*\//, "").replace(/:\w+$/, "");

function shortage({ resource, needed, has, most }) {
  const isBytes = /^(memory|ephemeral-storage|hugepages-.*)$/.test(resource);
  const amount = (value) => (resource === "cpu" ? String(value / 1000) : isBytes ? quantity(value) : number(value));
  const p = { what: resource === "memory" ? t("memory") : resource, needed: amount(needed), free: amount(has ?? most) };
  if (resource === "cpu") {
    return [
      has === undefined ? t("The pod requests {needed} CPU, but these nodes have at most {free} free.", p) : t("The pod requests {needed} CPU, but the node has {free} free.", p),
      t("{needed} CPU needed, {free} free", p),
    ];
  }
  return [
    has === undefined ? t("The pod requests {needed} {what}, but these nodes have at most {free} free.", p) : t("The pod requests {needed} {what}, but the node has {free} free.", p),
    t("{needed} {what} needed, {free} free", p),
  ];
}
