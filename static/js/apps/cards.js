// Cards and connectors that all columns of the Apps view share.

import { h } from "preact";
import { Box } from "../cluster/box.tsx";
import { Wire } from "../cluster/wire.tsx";
import { because } from "../words.js";
import { isSame } from "./arrange.js";

const TERMS = {
  Caller: "caller", ConfigMap: "configmap", CronJob: "cronjob", DaemonSet: "daemonset", Deployment: "deployment",
  HTTPRoute: "httproute", Ingress: "ingress", Job: "job", LoadBalancer: "loadbalancer", Namespace: "namespace",
  NetworkPolicy: "networkpolicy", NodePort: "nodeport", PersistentVolumeClaim: "claim", Pod: "bare-pod",
  ReplicaSet: "replicaset", Secret: "secret", Service: "service", ServiceAccount: "serviceaccount", StatefulSet: "statefulset",
};

/** Draw a kind's name. It stays in English, as it is in YAML, and has a tooltip. */
export const kindLabel = (kind, label = kind) => h("span", { class: "kind", "data-term": TERMS[kind] },
  label.split(/(?<=[a-z])(?=[A-Z])/).flatMap((word, i) => (i ? [h("wbr"), word] : [word])));

/** Let a long name wrap after its separators, and before the suffix of a name such as `cartservice`. */
export const wrappable = (name) => name.split(/(?<=[-.:])|(?=\/|service$)/).flatMap((part, i) => (i ? [h("wbr"), part] : [part]));

/** Return whether an object is selected, or is on the path of the request that's being followed. */
export function isMarked({ store }, kind, key) {
  if (store.selection?.kind !== "Request") return isSame(store.selection, kind, key);
  return !store.isPast && followedSteps(store).some(({ hops }) => hops.some((hop) => hop.state !== "skipped" && isSame(hop, kind, key)));
}

const withCalls = (request) => [request, ...request.calls.flatMap(withCalls)];

/** Return the request that's being followed, and then every call that it causes. */
export const followedSteps = (store) => (store.selection?.kind === "Request" && store.detail ? withCalls(store.detail) : []);

/**
 * Draw an object that a click selects. Without actions, it's a plain picture.
 * @param {object} look props for `look.as`, which is a Box or a component that's built on one
 */
export function pickable(view, kind, key, { as = Box, isMarked: isSelected = isMarked(view, kind, key), onPick, ...look }, ...content) {
  const onSelect = view.actions ? onPick ?? ((byKey) => view.actions.select(kind, key, byKey)) : undefined;
  return h(as, {
    key: `${kind} ${key}`, title: look.label, isSelected, isLit: view.isLit?.(kind, key), onSelect,
    "data-kind": kind, "data-key": key, "data-name": view.namesOf?.(kind, key).join(" "), ...look,
  }, ...content);
}

/** Draw the wire between two cards. The stylesheet turns it downward where the cards are stacked. */
export const wire = (state, more = "") => h("i", { class: `wire ${state} ${more}` }, h(Wire, { state, color: "var(--lane, var(--line2))" }));

/** Draw what kubectl would show of a problem. Unlike the explanation, this is never hidden. */
export const symptom = (problem) => h("span", { class: `state ${problem.level}` }, because(problem.symptom));

/** Return the problem to show where only one fits. */
export const worst = (problems) => problems.find((each) => each.level === "bad") ?? problems[0];
