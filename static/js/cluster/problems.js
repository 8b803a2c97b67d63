// Problems in words. The engine finds them, and the page only shows them.

import { h } from "preact";
import { because, between, span, t } from "../words.js";

/** Draw a sentence in which backticks mark code. */
export const withCode = (sentence) => sentence.split("`").map((part, i) => (i % 2 ? h("code", null, part) : part));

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

const edit = (actions, { fix, reason }) => actions.edit(fix.kind, fix.key, { ...fix, message: because(reason).replaceAll("`", "") });

/** Return the kinds of sources whose requests a problem affects. A policy may block only some of them. */
function sourceKinds({ at, reason }) {
  if (at === "source" || reason.key.includes("controller")) return ["Ingress", "HTTPRoute"];
  if (at !== "policy") return ["Ingress", "HTTPRoute", "NodePort", "LoadBalancer", "Caller"];
  return reason.key.includes("outside") ? ["NodePort", "LoadBalancer"] : reason.key.endsWith("port") ? ["Ingress", "HTTPRoute", "Caller"] : ["Caller"];
}

/** Draw a link that follows a request along the broken path, if anything sends requests there. */
function followLink(store, actions, problem) {
  if (!problem.service || !actions.trace || store.isPast) return null;
  const sources = Object.values(store.table("app")).flatMap((app) => app.fronts).filter((front) => front.service.key === problem.service)
    .flatMap((front) => front.sources).filter((each) => each.url && sourceKinds(problem).includes(each.kind));
  const caller = problem.reason.params.caller ?? problem.app.split("/").pop();
  const source = sources.find((each) => each.object.key === problem.object.key && each.object.kind === problem.object.kind)
    ?? sources.find((each) => each.label === caller) ?? sources[0];
  return source && h("button", { type: "button", class: "link", onclick: (event) => actions.trace({ url: source.url, from: source.from }, event.detail === 0) },
    t("Follow the request"));
}

/** Draw the selected object's problems for the inspector, each with a button to edit the object at fault. */
export function selectionProblems(store, actions, now) {
  return problemsOf(store, store.selection).map((problem) => h("div", { class: `diagnosis ${problem.level}` },
    explanation(problem, now),
    problem.fix && store.mayCommand && h("button", { type: "button", class: "link", onclick: () => edit(actions, problem) },
      t("Edit {object}", { object: nameOf(problem.fix) })),
    followLink(store, actions, problem)));
}
