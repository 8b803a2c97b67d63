// Problems in words. The engine finds them, and the page only shows them.

import { h } from "preact";
import { because, between, span, t } from "../words.js";
import { unbrokenFlags } from "./flags.ts";

/** Draw a sentence in which backticks mark code. */
export const withCode = (sentence) => sentence.split("`").map((part, i) => (i % 2 ? h("code", null, unbrokenFlags(part)) : part));

/** Draw what's wrong, with both sides of the mismatch. */
export function explanation(problem, now) {
  const isRetried = problem.retry_at !== null && problem.retry_at > now;
  return h("span", { class: `explanation ${problem.level}` }, withCode(because(problem.reason)),
    isRetried && h("span", { class: "num" }, " ", t("Next try in {span}.", { span: span(between(now, problem.retry_at)) })));
}

export const nameOf = ({ kind, key }) => `${kind} ${key.replace(/^default\//, "")}`;

/** Return the problems of the selected object. A pod that isn't ready shares its workload's. */
export function problemsOf(store, { kind, key }) {
  const pod = kind === "Pod" ? store.table("pod")[key] : null;
  const app = key.replace("/", `/${kind}/`);
  return Object.values(store.table("problem")).filter((each) => (each.object.kind === kind && each.object.key === key) || each.app === app
    || (kind === "Service" && each.service === key) || (pod && !pod.ready && each.at === "use" && each.app === pod.workload));
}
