// A cluster's workers, drawn like plain servers, with Kubernetes below them.

import { h } from "preact";
import { nodeStatus, podStatus, statusWord } from "../cluster/status.ts";
import { podCard } from "../views/figures/objects.tsx";
import { link, named, podsOf, state } from "../views/figures/parts.tsx";
import { t } from "../words.js";
import { serverCard } from "./servers-parts.js";

export const podsOn = (view, worker, apps) =>
  podsOf(view, apps).map((key) => ({ ...view.store.table("pod")[key], key })).filter((pod) => pod.node === worker);

export function workerAsServer(view, worker, apps) {
  const boxes = podsOn(view, worker, apps).map((pod) => {
    const look = podStatus(pod, view.store);
    const status = pod.ghost ? t("server is off") : { ok: t("running"), start: t("starting"), unready: t("starting") }[look] ?? statusWord(look);
    return podCard(view, pod.key, { detail: null }, h("small", null, status));
  });
  return serverCard(view, worker, "",
    h("div", { class: "container-list" }, boxes.length ? boxes : h("small", { class: "vacant" }, t("no containers"))));
}

/** Draw the line from a worker to Kubernetes, with the status that Kubernetes has recorded. */
export function reportLine(view, worker) {
  const isReady = view.store.table("node")[worker]?.ready === "True";
  const isSilent = nodeStatus(view.store, worker).real?.level === "bad";
  if (!isReady) return link("broken", state("bad", "NotReady"));
  return isSilent ? link("idle", "?") : link("flowing", state("ok", "Ready"));
}

export const kubernetesCard = (view, apps) =>
  named(view, ["control-plane"], { class: "card tinted centered" },
    h("b", null, t("Kubernetes")), h("span", null, t("watches every worker")), apps.map((app) => replicaCount(view, app)));

function replicaCount(view, app) {
  const row = view.store.table("app")[`default/Deployment/${app}`];
  const count = podsOf(view, [app]).map((key) => view.store.table("pod")[key])
    .filter((pod) => pod.ready && view.store.table("node")[pod.node]?.ready === "True").length;
  return row && state(count < row.wanted ? "bad" : "ok", [app, ": ", t("wants {wanted}, has {count}", { wanted: row.wanted, count })]);
}
