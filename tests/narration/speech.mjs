// When each component's spoken line is true. The keys are in static/js/views/stage/model/speech.ts.

import { isSilent, podsOf } from "./claims.mjs";

export const isListening = ({ ports }, { uid }, port) => (ports[uid] ?? []).some((each) => !port || each === "any" || each === port);
export const isRefused = ({ refused }, { key, deleted }) => refused.includes(key) && !deleted;
export const isHeldBack = ({ protections, running }, { key, deleted }) => Boolean(protections[key]?.failsProbe && running[key]) && !deleted;
export const podsOfApp = ({ pods }, app) => pods.filter(({ key }) => key === `default/${app}` || key.startsWith(`default/${app}-`));

const isLost = (truth, node) => truth.notReady.includes(node) || !truth.nodes.includes(node);
const isListed = ({ lists }, { key }) => Object.values(lists).some(({ pods }) => pods.includes(key));
const failingPods = ({ routes }, app) => routes.flatMap(({ service, stops }) => (service === app ? stops.flatMap(({ pods }) => pods) : []));

/** Return the latest sizes of an app's only ReplicaSet, if the user asked for that many pods. */
function sizesOf({ replicaSets, templates, autoscalers }, app, wanted) {
  const active = Object.entries(replicaSets).filter(([name, sizes]) => name.replace(/-[^-]*$/, "") === app && sizes.at(-1));
  return active.length === 1 && templates[app].replicas === wanted && !autoscalers[app]?.desired ? active[0][1] : [];
}

const hasEnough = (truth, { app, wanted, counted }) => sizesOf(truth, app, wanted).at(-1) === counted && counted === wanted;

const hasChanged = (sign) => (truth, { app, wanted, counted, n }) => {
  const sizes = sizesOf(truth, app, wanted);
  return sizes.at(-1) === wanted && sizes.at(-1 - n) === counted && counted + sign * n === wanted;
};

/** Each line has the component that may say it, and its check. */
export const LINES = {
  "refuses-eviction": ["API server", (truth, { app }) => podsOfApp(truth, app).some((pod) => isRefused(truth, pod))],
  "no-heartbeat": [
    "Node controller",
    (truth, { node }) => isSilent(truth, node) && truth.nodes.includes(node) && !truth.notReady.includes(node),
  ],
  "counts-lost-pods": [
    "ReplicaSet controller",
    (truth, params) =>
      hasEnough(truth, params) && params.nodes.length > 0 && params.nodes.every((name) => isLost(truth, name) && podsOfApp(truth, params.app).some(({ node, deleted }) => node === name && !deleted)),
  ],
  "has-enough": ["ReplicaSet controller", hasEnough],
  created: ["ReplicaSet controller", hasChanged(1)],
  deleted: ["ReplicaSet controller", hasChanged(-1)],
  "wants-pods": ["Autoscaler", ({ autoscalers }, { app, n }) => autoscalers[app].recommended === n],
  "at-maximum": ["Autoscaler", ({ autoscalers }, { app, n }) => autoscalers[app].max === n && autoscalers[app].desired === n && autoscalers[app].stabilized.replicas > n],
  "lists-ready": ["EndpointSlice controller", (truth, { app }) => podsOf(truth, app).some((pod) => pod.ready && isListed(truth, pod) && !isListening(truth, pod))],
  "leaves-out": ["EndpointSlice controller", (truth, { app }) => podsOfApp(truth, app).some((pod) => isHeldBack(truth, pod) && pod.services.length && !isListed(truth, pod))],
  "has-removed": [
    "EndpointSlice controller",
    (truth, { app }) => failingPods(truth, app).some((key) => !isListed(truth, { key }) && !truth.pods.some((pod) => pod.key === key && !pod.deleted)),
  ],
  "lists-port": [
    "EndpointSlice controller",
    (truth, { app, port }) => truth.lists[app].ports.join() === `${port}` && podsOf(truth, app).some((pod) => !isListening(truth, pod, port)),
  ],
  "finds-none": [
    "EndpointSlice controller",
    (truth, { app, selector }) => truth.lists[app].selector === selector && !truth.lists[app].pods.length && !podsOf(truth, app).length,
  ],
};
