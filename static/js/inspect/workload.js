// The inspector's panel for a workload.

import { h } from "preact";
import { number, t } from "../words.js";
import { outcome } from "../panels/act.js";
import { autoscaler } from "../panels/autoscaler.js";
import { breaking, undoing } from "../panels/rollout.js";
import { kv, tiles } from "./parts.js";
import { scaler } from "./scaler.js";

export function deployment(store, actions, key, now) {
  const [ns, name] = key.split("/");
  const w = store.table("workload")[`${ns}/Deployment/${name}`];
  if (!w) return null;
  const pods = Object.entries(store.table("pod")).filter(([, p]) => p.workload === `${ns}/Deployment/${name}`);
  return [
    h("header", null, h("b", { class: "mono" }, name), h("small", { "data-term": "deployment" }, `${t("Deployment")} · ${t("revision {n}", { n: w.revision })}`)),
    h("div", { class: "line big" }, h("span", { "data-term": "replicas" }, t("Replicas (ready / desired)")), scaler(store, actions, w)),
    h("code", { class: "command" }, `kubectl scale deployment/${name} --replicas=${w.wanted + 1}`),
    kv([t("Image"), h("span", { class: "mono" }, w.images.join(", ")), "image"],
      [t("Up to date"), `${number(w.updated)} / ${number(w.wanted)}`], [t("Available"), `${number(w.available)} / ${number(w.wanted)}`]),
    autoscaler(store, `${ns}/Deployment/${name}`, now),
    // Of a large lab only some pods are known here, and they would be taken for all.
    !store.live.tile && h("div", { class: "tiles" }, tiles(store, actions, pods.slice(0, 20))),
    h("div", { class: "acts" },
      undoing(store, actions, w),
      breaking(store, actions, w),
      h("button", { class: "act", onclick: () => actions.edit("Deployment", key) }, t("Edit YAML"), h("code", null, `kubectl edit deployment/${name}`))),
    outcome(store, `undo ${key}`), outcome(store, `break ${key}`),
  ];
}
