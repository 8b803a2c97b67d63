// A cluster's workers, drawn like plain servers, with Kubernetes below them.

import { h } from "preact";
import { phaseWord } from "../diagram/phases.js";
import { t } from "../words.js";
import { link, named, podsOf, state } from "./parts.js";
import { serverCard, statusBox } from "./servers-parts.js";
import { lookOf, statusOf } from "./workers-parts.js";

export const podsOn = (view, worker, apps) =>
  podsOf(view, apps).map((key) => ({ ...view.store.table("pod")[key], key })).filter((pod) => pod.node === worker);

export function workerAsServer(view, worker, apps) {
  const boxes = podsOn(view, worker, apps).map((pod) => {
    const look = pod.ghost ? "gone" : lookOf(view.store, pod);
    const status = pod.ghost ? t("server is off") : { ok: t("running"), start: t("starting") }[look] ?? phaseWord(look);
    return statusBox(view, "Pod", pod.key, look, { class: "listed" }, h("b", null, pod.app), h("small", null, status));
  });
  return serverCard(view, worker, "",
    h("div", { class: "container-list" }, boxes.length ? boxes : h("small", { class: "vacant" }, t("no containers"))));
}

/** Draw the line from a worker to Kubernetes, with the status that Kubernetes has recorded. */
export function reportLine(view, worker) {
  const isReady = view.store.table("node")[worker]?.ready === "True";
  const isSilent = statusOf(view.store, worker).real?.[0] === "bad";
  if (!isReady) return link("broken", state("bad", "NotReady"));
  return isSilent ? link("idle", "?") : link("flowing", state("ok", "Ready"));
}

export const kubernetesCard = (view, apps) =>
  named(view, ["control-plane"], { class: "card orchestrator" },
    h("b", null, t("Kubernetes")), h("span", null, t("watches every worker")), apps.map((app) => replicaCount(view, app)));

function replicaCount(view, app) {
  const row = view.store.table("app")[`default/Deployment/${app}`];
  const count = podsOf(view, [app]).map((key) => view.store.table("pod")[key])
    .filter((pod) => pod.ready && view.store.table("node")[pod.node]?.ready === "True").length;
  return row && state(count < row.wanted ? "bad" : "ok", [app, ": ", t("wants {wanted}, has {count}", { wanted: row.wanted, count })]);
}
