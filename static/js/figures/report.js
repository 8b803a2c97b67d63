// The `report` figure: how many requests were lost and why, and what a Deployment could do about it.

import { h } from "preact";
import { gauge, named, state } from "./parts.tsx";
import { number, t } from "../words.js";
import { countRequests, explainCause, reviewSetup } from "./report-facts.js";
import "../../css/figures/report.css";

/** The share of requests that the `goal` option allows to be lost. */
const GOAL_PERCENT = 1;

export function draw(view, name, ...options) {
  const requests = countRequests(view.store, view.now);
  return h("div", { class: "cards" },
    named(view, ["report"], { class: "card" },
      h("div", { class: "spread" }, h("small", { class: "kind" }, t("Report")), h("small", { class: "num" }, t("{n} requests per second", { n: number(requests.rps) }))),
      requests.total ? outcome(requests) : t("No requests yet"),
      options.includes("goal") && goal(view, requests)),
    named(view, ["setup", `deployment/${name}`], { tag: "dl", class: "card setup" },
      reviewSetup(view.store, name, requests).map(({ title, value, advice }) =>
        h("div", { key: title, class: "spread" }, h("dt", null, title), h("dd", null, h("b", null, value)), advice && h("dd", { class: "advice" }, advice)))));
}

function goal(view, { lost, total }) {
  const params = { percent: GOAL_PERCENT };
  if (total && lost * 100 >= total * GOAL_PERCENT) return state("bad", `✕ ${t("Goal: lose less than {percent}%", params)}`);
  const isOver = total > 0 && view.explains && view.store.pace?.paused;
  return isOver ? state("ok", `✓ ${t("Goal met: less than {percent}% lost", params)}`) : state("", t("Goal: lose less than {percent}%", params));
}

function outcome({ ok, slow, lost, total, causes }) {
  const percent = Math.floor((lost * 1000) / total) / 10;
  const row = (level, count, text) => h("li", { key: text }, h("b", { class: `num state ${level}` }, number(count)), h("span", null, text));
  return [
    h("div", { class: "title" },
      h("b", { class: `num state ${lost ? "bad" : "ok"}` }, lost ? t("{n} lost ({percent}%)", { n: number(lost), percent: percent || "<0.1" }) : t("None lost")),
      h("span", { class: "num" }, t("of {n} requests", { n: number(total) }))),
    gauge([lost / total, "bad"], [slow / total, "warn"], [ok / total, "ok"]),
    h("ul", null,
      causes.map(([cause, count]) => row("bad", count, explainCause(cause))),
      slow > 0 && row("warn", slow, t("Slow but not lost: the ingress controller tried another pod"))),
  ];
}
