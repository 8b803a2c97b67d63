// The customers' side of the `control-plane` figure: requests that reach the pods without the control plane.

import { h } from "preact";
import { demandOf, healthOf } from "../state/demand.js";
import { quorumOf } from "../state/quorum.js";
import { podBlock, serviceCard } from "../views/figures/objects.tsx";
import { link, podsOf, state, thing } from "../views/figures/parts.tsx";
import { number, t } from "../words.js";
import { changeOf } from "./control-plane-state.js";
import { changeCard } from "./control-plane-votes.js";

function service(view, app) {
  const { level, text } = healthOf(demandOf(view.store)[`default/${app}`]);
  return serviceCard(view, `default/${app}`, { class: "spread", isBroken: level === "bad" }, state(level, text));
}

/** Draw an app's traffic and its pods. */
export const appCard = (view, app) =>
  h("div", { class: "card app-card", key: app }, service(view, app),
    h("div", { class: "worker-list small" }, h("div", { class: "slots" }, podsOf(view, [app]).map((key) => podBlock(view, key, { size: "compact" })))));

/** Draw two columns that both lead down to the workers: one for requests, and one for changes. */
export function paths(view, apps, plane) {
  const rates = apps.map((app) => demandOf(view.store)[`default/${app}`]);
  const total = rates.reduce((sum, rate) => sum + (rate?.rps ?? 0), 0);
  const requests = rates.map((rate) => healthOf(rate)).some(({ level, isDown }) => level && !isDown) ? "flowing" : total ? "broken" : "idle";
  const changes = quorumOf(view.store).has ? "connected" : "broken";
  return h("div", { class: "paths" },
    thing(view, "Users", "", { class: "card" }, h("b", null, t("Customers")), h("small", { class: "num" }, t("{n} requests per second", { n: number(total) }))),
    link(requests),
    h("div", { class: "services" }, apps.map((app) => service(view, app))),
    link(requests, t("to the pods")),
    changeCard(changeOf(view.store), t("You")),
    link(changes),
    plane,
    link(changes, t("to the workers")));
}
