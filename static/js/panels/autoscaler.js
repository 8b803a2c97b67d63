// The sum behind an autoscaler's latest decision, and what its windows, policies and bounds made of it.

import { h } from "preact";
import { clock, t } from "../words.js";

/** Draw the autoscaler of a workload; nothing if it has none. */
export function autoscaler(store, workload, now) {
  const found = Object.values(store.table("autoscaler")).find((each) => each.workload === workload);
  if (!found) return null;
  const next = found.next_at && Math.max(0, Math.ceil((found.next_at - now) / 1000));
  return h("div", { class: "sums", key: `autoscaler ${workload}` },
    h("h2", { "data-term": "autoscaler" }, t("Autoscaler {name}: {min} to {max} pods", { name: found.name, min: found.min, max: found.max })),
    found.sums.filter((each) => !each.trouble).map((each) => h("p", { class: "sum num", key: each.metric }, sum(each))),
    h("p", { class: "explain" }, verdict(found), next !== null && ` ${t("It checks every 15 s. The next check is in {n} s.", { n: next })}`));
}

const exact = (milli) => String(Math.round(milli / 10) / 100);
const amount = (each, value) => (each.percent ? `${value}%` : exact(value));

/** 4 pods × 82% cpu ÷ 50% = 6.56 → 7 */
function sum(each) {
  return t("{pods} pods × {used} {metric} ÷ {target} = {exact} → {replicas}", {
    pods: each.pods, used: amount(each, each.used), metric: each.metric, target: amount(each, each.target),
    exact: exact(each.exact), replicas: each.kept ? `${each.replicas} (${t("no change")})` : each.replicas,
  });
}

function verdict(found) {
  if (found.looked_at === null) return t("The autoscaler hasn’t checked the metrics yet.");
  if (found.trouble) return found.trouble;
  if (found.held_until) return t("The autoscaler uses its highest recommendation from the last 5 minutes, so it won’t scale down until {time}.", { time: clock(found.held_until) });
  if (found.limited_by === "ScaleUpLimit") return t("The autoscaler limits how many pods it adds in one step.");
  if (found.limited_by === "TooManyReplicas") return t("The autoscaler can’t go above its maximum of {n}.", { n: found.max });
  if (found.limited_by === "TooFewReplicas") return t("The autoscaler can’t go below its minimum of {n}.", { n: found.min });
  if (found.sums.some((each) => each.kept === "tolerated")) return t("Usage is within 10% of the target, so the autoscaler changes nothing.");
  return t("The autoscaler recommends a replica count of {n}.", { n: found.wanted });
}
