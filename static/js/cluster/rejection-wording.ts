// The reasons why a node rejects a pod.

import { number, quantity, t } from "../words.js";

interface Shortage {
  resource: string;
  needed: number;
  /** What one node has free. A group of nodes has `most` instead. */
  has?: number;
  most: number;
}

export function describeRejection({ key, params }: { key: string; params: object }): [sentence: string, tag: string] {
  if (key === "resource") return shortage(params as Shortage);
  const p = params as Record<string, string>;
  if (key === "label") {
    return [
      p.has
        ? t("The pod needs the label `{wanted}`, but the node has `{has}`.", p)
        : t("The pod needs the label `{wanted}`, which the node lacks.", p),
      t("Needs label {wanted}", p),
    ];
  }
  const wordings: Record<string, [string, string]> = {
    affinity: [
      t("The pod must run near a pod with `{selector}`, and there’s none in the same `{topology}`.", p),
      t("No {selector} pod nearby", p),
    ],
    "anti-affinity": [
      t("The pod must avoid pods with `{selector}`, and there’s one in the same `{topology}`.", p),
      t("Must avoid {selector}", p),
    ],
    cordoned: [t("The node is cordoned, so it accepts no new pods."), t("Cordoned")],
    "no-volume": [t("No volume for the claim `{claim}` is available on this node.", p), t("No volume for {claim}", p)],
    "node-affinity": [
      t("The node matches none of the pod’s required node affinity terms."),
      t("Node affinity doesn’t match"),
    ],
    "not-named": [t("The pod’s node affinity allows only `{names}`.", p), t("Only {names} allowed", p)],
    pod: [t("The scheduler rejects the pod before checking any node: `{message}`", p), ""],
    pods: [t("The node has reached its limit of {limit} pods.", p), t("Too many pods")],
    port: [t("The pod needs host port `{port}`, which another pod is using.", p), t("Port {port} in use", p)],
    repelled: [t("The anti-affinity rule of a nearby pod keeps this pod away."), t("Another pod’s anti-affinity")],
    spread: [t("Pods would be spread too unevenly across `{topology}` (maxSkew is {skew}).", p), t("Uneven spread")],
    taint: [
      t("The node has the taint `{taint}`, which the pod doesn’t tolerate.", p),
      t("Taint: {key}", { key: shortTaint(p.taint ?? "") }),
    ],
    "volume-elsewhere": [
      t("The volume of the claim `{claim}` can’t be used from this node.", p),
      t("Volume is elsewhere"),
    ],
  };
  return wordings[key] ?? [p.message, p.message];
}

export const withoutEffect = (taint: string): string => taint.replace(/:\w+$/, "");

/** Return a taint without its key's prefix and its effect. */
const shortTaint = (taint: string): string => withoutEffect(taint).replace(/^[^=:]*\//, "");

function shortage({ resource, needed, has, most }: Shortage): [string, string] {
  const isBytes = /^(memory|ephemeral-storage|hugepages-.*)$/.test(resource);
  const amount = (value: number) =>
    resource === "cpu" ? String(value / 1000) : isBytes ? quantity(value) : number(value);
  const p = { what: resource === "memory" ? t("memory") : resource, needed: amount(needed), free: amount(has ?? most) };
  if (resource === "cpu") {
    return [
      has === undefined
        ? t("The pod requests {needed} CPU, but these nodes have at most {free} free.", p)
        : t("The pod requests {needed} CPU, but the node has {free} free.", p),
      t("{needed} CPU needed, {free} free", p),
    ];
  }
  return [
    has === undefined
      ? t("The pod requests {needed} {what}, but these nodes have at most {free} free.", p)
      : t("The pod requests {needed} {what}, but the node has {free} free.", p),
    t("{needed} {what} needed, {free} free", p),
  ];
}
