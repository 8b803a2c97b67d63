// The `deployment` figure: a Deployment with its template and its pods, and the controller that keeps them in line.

import { h } from "preact";
import { Pod } from "../cluster/pod.tsx";
import { nameSuffix, podStatus } from "../cluster/status.ts";
import { demandOf, healthOf } from "../state/demand.js";
import { podTile } from "../views/figures/objects.tsx";
import { kindLabel, link, named, podsOf, state, thing } from "../views/figures/parts.tsx";
import { many, number, t } from "../words.js";
import { latestDecision, removedPods, rolloutActions } from "./deployment-history.js";
import "../../css/figures/deployment.css";

const ROLLOUT_STEPS_MAX = 8;

export function draw(view, name, ...words) {
  const row = view.store.table("app")[`default/Deployment/${name}`];
  const options = new Set(words);
  const decision = row && options.has("loop") ? latestDecision(view.store, row, view.now) : null;
  const content = row ? [
    options.has("loop") && loop(view, row, decision),
    card(view, row, options, decision),
    options.has("rollout") && rollout(view, row),
    options.has("customers") && customers(view, name),
  ] : named(view, [`deployment/${name}`], { class: "card vacant missing" }, t("The {name} Deployment doesn’t exist yet", { name }));
  return h("div", { class: `roomy ${options.has("replicasets") || options.has("stored") ? "" : "single"}` }, options.has("stored") ? controlPlane(view, content) : content);
}

function controlPlane(view, content) {
  return named(view, ["control-plane"], { class: "card tinted" }, h("b", { "data-term": "control-plane" }, t("Control plane")), content);
}

const podsIn = (view, row) => podsOf(view, [row.name]).map((key) => ({ key, ...view.store.table("pod")[key] })).filter((pod) => pod.owner);
const countActive = (pods) => pods.filter((pod) => pod.deleting === null && !["Succeeded", "Failed"].includes(pod.phase)).length;
const shortImage = (image) => image.replace(/@.*/, "").replace(/.*\//, "");

function loop(view, row, decision) {
  const isRunning = view.store.table("office")["kube-controller-manager"]?.lost === false;
  // The loop explains the outcome, so it keeps its place but stays hidden while a question is open.
  return h("div", { class: `controller ${view.explains ? "" : "withheld"}` },
    named(view, ["controller"], { class: `card centered loop ${isRunning ? "" : "dashed bad"}` },
      h("b", { "data-term": "controller" }, t("Controller")),
      isRunning ? loopSteps(view, row, decision) : state("bad", ["✕ ", t("stopped")])),
    link(isRunning ? "idle" : "broken"));
}

function loopSteps(view, row, decision) {
  const counted = countActive(podsIn(view, row));
  const steps = decision
    ? [t("wants {n}", { n: decision.wanted }), t("counted {n}", { n: decision.counted }), outcome(decision)]
    : [t("wants {n}", { n: row.wanted }), t("counted {n}", { n: counted }), counted === row.wanted ? t("nothing to do") : t("waiting")];
  // During a rollout, each decision is about one version.
  const group = row.groups.length > 1 && row.groups.find((each) => each.name === decision?.replicaset);
  return [
    group && h("code", null, shortImage(group.image)),
    h("ol", { class: `centered ${decision ? "acted" : ""}`, key: decision?.at }, steps.map((step) => h("li", null, h("b", { class: "tag" }, step)))),
  ];
}

function outcome({ verb, pods }) {
  const what = pods.length > 1 ? many("{n} pod", "{n} pods", pods.length) : nameSuffix(pods[0]);
  return verb === "created" ? t("created {what}", { what }) : t("deleted {what}", { what });
}

function card(view, row, options, decision) {
  const pods = podsIn(view, row);
  const wanted = number(row.wanted);
  // A rollout adds extra pods, so the ready ones say more than the total.
  const count = options.has("replicasets")
    ? t("wants {wanted}, has {count} ready", { wanted, count: number(countActive(pods.filter((pod) => pod.ready))) })
    : t("wants {wanted}, has {count}", { wanted, count: number(countActive(pods)) });
  const status = { "rolling-out": state("warn", t("Rolling out")), "stuck": state("bad", t("Rollout stuck")) }[row.status];
  const removed = decision ? removedPods(view.store, row.name, decision) : [];
  return named(view, [`deployment/${row.name}`], { class: "card workload" },
    thing(view, "Deployment", `default/${row.name}`, { class: "title", names: [] }, kindLabel("Deployment"), h("b", null, row.name),
      h("span", { class: "num", "data-term": "replicas" }, count)),
    h("div", { class: "title" },
      named(view, ["template"], { class: "title template" }, h("span", { class: "kind" }, t("Pod template")), row.images.map((image) => h("code", null, image))),
      options.has("replicasets") && status),
    !options.has("stored") && h("div", { class: "groups" }, options.has("replicasets")
      ? row.groups.toReversed().map((group) => replicaSet(view, row, group, pods, options))
      : h("div", { class: "group" }, tiles(view, row, [...pods, ...removed], options))));
}

function replicaSet(view, row, group, pods, options) {
  const own = pods.filter((pod) => pod.owner === `ReplicaSet/${group.name}`);
  return named(view, ["replicasets"], { class: "group", key: group.name },
    thing(view, "ReplicaSet", `${row.ns}/${group.name}`, { class: "title" },
      kindLabel("ReplicaSet"), h("code", null, shortImage(group.image)), h("span", { class: "num" }, t("wants {n}", { n: group.wanted }))),
    tiles(view, row, own, options),
    [...new Set(own.filter((pod) => podStatus(pod, view.store) === "bad").map((pod) => pod.status))].map((status) => state("bad", status)));
}

/** A removed pod has no key. It keeps its place, so that the learner can see what changed. */
function tiles(view, row, pods, options) {
  const version = ({ image }) => h("code", { class: `version ${image === row.images[0] ? "" : "other"}` }, shortImage(image).split(":")[1] ?? "latest");
  const caption = (pod) => (options.has("versions") ? version(pod) : pod.node || t("no node"));
  return h("div", { class: "pods" }, pods.toSorted((a, b) => a.created - b.created || a.name.localeCompare(b.name)).map((pod) => (pod.key
    ? podTile(view, pod.key, caption(pod))
    : h("div", { class: "placed", key: pod.name }, h(Pod, { class: "removed", status: "gone", name: row.name, detail: nameSuffix(pod.name) }), h("small", null, t("deleted"))))));
}

function rollout(view, row) {
  const label = ({ verb, isNew }) => (verb === "created"
    ? (isNew ? t("Added a new pod") : t("Added an old pod"))
    : (isNew ? t("Removed a new pod") : t("Removed an old pod")));
  const actions = rolloutActions(view.store, row).slice(0, ROLLOUT_STEPS_MAX);
  return named(view, ["rollout"], { tag: "ol", class: "centered rollout" }, actions.map((action, i) =>
    h("li", { class: `tag ${action.verb === "created" ? "ok" : "neutral"}`, key: i }, h("small", null, `${i + 1}.`), " ", label(action))));
}

function customers(view, name) {
  const { level, text } = healthOf(demandOf(view.store)[`default/${name}`]);
  return thing(view, "Users", "", { class: "centered demand" }, h("b", null, t("Customers")), state(level, text));
}
