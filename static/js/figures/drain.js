// The `drain` figure: `kubectl drain`, the disruption budget that its evictions have to pass, and the workers.

import { h } from "preact";
import { kindLabel, named, podsOf, state, thing } from "../views/figures/parts.tsx";
import { many, number, t } from "../words.js";
import { workerList } from "./workers.js";
import "../../css/figures/drain.css";

export const topics = ["drain"];

const STATES = {
  running: ({ pods_left: n }) => state("warn", many("waiting for {n} pod", "waiting for {n} pods", n)),
  drained: () => state("ok", `✓ ${t("drained")}`),
  interrupted: () => state("", t("stopped")),
  failed: () => state("bad", `✕ ${t("gave up")}`),
};

export function draw(view, name) {
  const { command, ...budgets } = view.store.table("drain");
  const pods = podsOf(view, [name]);
  // A budget with the workload's name is probably meant for it, even if its selector is wrong.
  const key = Object.keys(budgets).find((each) => budgets[each].pods.some((pod) => pods.includes(pod))) ?? `default/${name}`;
  const budget = budgets[key];
  return [
    h("div", { class: "eviction-path" }, commandCard(view, command), name && [evictions(command), budgetCard(view, name, key, budget)]),
    workerList(view, [], { onPod: (pod) => budget?.pods.includes(pod) && shield() }),
  ];
}

const shield = () => h("span", { class: "shield", "aria-hidden": true });

function commandCard(view, command) {
  return named(view, ["drain"], { class: `card centered drain-command ${command ? "" : "dashed"}` },
    h("code", null, h("b", null, "kubectl drain"), " ", h("span", null, command?.nodes.join(" "))),
    command ? STATES[command.state](command) : state("", t("Not running")));
}

/** Draw the eviction requests as an arrow to the budget, and the refused ones as an arrow back. */
function evictions(command) {
  const refusals = command?.refusals ?? 0;
  return h("div", { class: `evictions ${command?.state ?? ""}` },
    h("small", null, t("evict?")), h("i", { class: "arrow" }),
    h("small", { class: `backward ${refusals ? "" : "withheld"}` }, state("bad", t("refused {n}×", { n: number(refusals) })), h("i", { class: "arrow" })));
}

function budgetCard(view, name, key, budget) {
  if (!budget) return named(view, ["budget"], { class: "card vacant budget" }, state("", t("No budget for {name}", { name })));
  const term = (value, caption, level = "") => h("div", null, h("b", { class: `num state ${level}` }, number(value)), h("small", null, caption));
  const isExact = budget.healthy - budget.required === budget.allowed;
  return named(view, ["budget"], { class: "card tinted budget" },
    thing(view, "PodDisruptionBudget", key, { class: "title" }, shield(), kindLabel("PodDisruptionBudget"), h("b", null, budget.name)),
    h("code", null, budget.limit),
    !budget.pods.length && state("bad", t("matches no pods")),
    budget.pods.length > 0 && view.explains && h("div", { class: "equation" },
      term(budget.healthy, t("healthy")), h("span", null, "−"), term(budget.required, t("must stay")), h("span", null, isExact ? "=" : "→"),
      term(budget.allowed, t("can go"), budget.allowed ? "ok" : "bad")));
}
