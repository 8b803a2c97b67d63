// The − and + buttons that scale a workload.

import { h } from "preact";
import { short, t } from "../words.js";
import { act } from "../panels/act.js";
import { isMany } from "../tiles/reading.js";

export function scaler(store, actions, w) {
  const key = `${w.ns}/${w.name}`;
  const place = `scale ${key}`;
  const flag = w.ns === "default" ? "" : ` -n ${w.ns}`;
  // Of thousands of pods it matters whether ten are missing.
  const from = isMany(store) ? 100_000 : 1_000;
  const one = (replicas, label, aria) => act(store, actions, {
    place, bare: true, label, aria, disabled: replicas < 0,
    command: `kubectl scale deployment/${w.name}${flag} --replicas=${replicas}`,
    body: { do: "scale", kind: "Deployment", key, replicas },
  });
  return h("span", { class: "scaler", "data-term": "replicas" },
    one(w.wanted - 1, "−", t("Scale {name} down", { name: w.name })),
    h("b", { class: `num ${w.ready < w.wanted ? "bad" : ""}` }, `${short(w.ready, from)} / ${short(w.wanted, from)}`),
    one(w.wanted + 1, "+", t("Scale {name} up", { name: w.name })));
}
