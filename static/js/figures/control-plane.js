// The `control-plane` figure: the control plane's nodes, and whether it accepts changes.

import { h } from "preact";
import { quorumOf } from "../state/quorum.js";
import { t } from "../words.js";
import { named, state, thing } from "./parts.js";

export function draw(view) {
  const { has } = quorumOf(view.store);
  const machines = Object.entries(view.store.table("machine")).filter(([, machine]) => machine.role === "control-plane");
  return named(view, ["control-plane"], { class: `card plane small ${has ? "" : "bad"}` },
    thing(view, "Cluster", "", { class: "title", names: [] },
      h("b", null, t("Control plane")), has ? state("ok", t("Accepting changes")) : state("bad", t("Can’t accept changes"))),
    h("div", { class: "members" }, machines.map(([name, { power }]) =>
      thing(view, "Node", name, { class: `card member ${power === "on" ? "" : "off"}` },
        h("b", null, name), power !== "on" && h("small", null, power === "booting" ? t("Booting") : t("Off"))))));
}
