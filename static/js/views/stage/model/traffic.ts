// The customers, the Ingress and the Services, and the ways that requests take to the pods.

import { nameColor, serviceColor } from "../../../cluster/color.ts";
import { namesOf } from "../../../cluster/inventory.ts";
import type { Tables } from "../../../core/rows.ts";
import { demandOf, healthOf } from "../../../state/demand.js";
import { because, many, number, RATE_MIN, t } from "../../../words.js";
import { has, type View } from "../view.ts";
import { type Card, type Flow, type Level, present, type Span, type Traffic } from "./scene.ts";

/** Requests per second. */
export interface Rates {
  rps: number;
  errors: number;
  slow: number;
  failed: Record<string, number>;
  pods: Record<string, number>;
}

export const CUSTOMERS = "customers";
/** A lab with only a few Services shows them all, even if customers don't reach them. */
const FEW_SERVICES = 4;
/** These requests never get past the Ingress. */
const LOST = ["not-found", "unreachable", "denied", "limited", "certificate", "redirects", "invalid-backend"];

export const ratesByService = (store: Tables): Record<string, Rates> => demandOf(store) as Record<string, Rates>;

export function totalOf(rates: Rates[]): Pick<Rates, "rps" | "errors" | "slow"> {
  const sum = (field: "rps" | "errors" | "slow") => rates.reduce((total, each) => total + each[field], 0);
  return { rps: sum("rps"), errors: sum("errors"), slow: sum("slow") };
}

/** A share that isn't all or nothing never rounds to either. */
export const percent = (part: number, whole: number): number => (whole - part < RATE_MIN ? 100 : Math.min(99, Math.max(1, Math.round((100 * part) / whole))));

export function buildTraffic(view: View): Traffic | undefined {
  const { store } = view;
  const rates = ratesByService(store);
  const isServers = Object.keys(store.table("server")).length > 0;
  const keys = has(view, "services") && !isServers ? chooseServices(view, rates) : [];
  const sources = keys.length ? keys : namedServices(view, rates) ?? Object.keys(rates);
  const counted = view.setup.services?.length ? sources.flatMap((key) => rates[key] ?? []) : Object.values(rates);
  const hasCustomers = has(view, "customers") && (Object.keys(rates).length > 0 || Boolean(view.controls && keys.length));
  if (!hasCustomers && !keys.length) return undefined;
  const services = keys.map((key) => serviceCard(view, key, rates[key]));
  const selected = store.selection?.kind === "Service" ? store.selection.key : store.follow;
  const flows = isServers ? serverFlows(store, Object.values(rates)) : sources.flatMap((key) => serviceFlows(store, key, rates[key], key === selected));
  return {
    services,
    customers: hasCustomers ? customersCard(totalOf(counted)) : undefined,
    ingress: has(view, "ingress") && Object.keys(store.table("ingress")).length ? ingressCard(store) : undefined,
    followed: (services.find(({ key }) => key === selected) ?? services.find(({ level }) => level === "bad") ?? services[0])?.key ?? CUSTOMERS,
    flows: keys.length ? flows : flows.map((flow) => ({ ...flow, source: CUSTOMERS })),
  };
}

/** Beside the workers, a name may also be an app that has no Service. */
function namedServices(view: View, rates: Record<string, Rates>): string[] | undefined {
  const keys = (view.setup.services ?? []).map((name) => `default/${name}`).filter((key) => !has(view, "workers") || rates[key] || view.store.table("service")[key]);
  return keys.length ? keys : undefined;
}

function chooseServices(view: View, rates: Record<string, Rates>): string[] {
  const { store } = view;
  const [all, named] = [namesOf(store).services, namedServices(view, rates)];
  if (named) return named;
  if (all.length <= FEW_SERVICES) return all;
  const needed = all.filter((key) => rates[key] || store.selection?.key === key || problemOf(view, key) || store.table("service")[key].endpoints?.length === 0);
  return needed.length ? needed : all.slice(0, FEW_SERVICES);
}

const problemOf = ({ store, explains }: View, service: string) =>
  (explains ? Object.values(store.table("problem")).find((each) => each.service === service && each.level === "bad") : undefined);

function customersCard({ rps, errors, slow }: ReturnType<typeof totalOf>): Traffic["customers"] {
  const { level } = healthOf({ rps, errors, slow });
  const outcome: Span = {
    bad: { text: t("{n}% get errors", { n: percent(errors, rps) }), brief: t("{n}% fail", { n: percent(errors, rps) }), term: "failed" },
    warn: { text: t("{n}% wait longer", { n: percent(slow, rps) }) },
    ok: { text: t("All served") },
  }[level] ?? { text: t("no requests") };
  return {
    key: CUSTOMERS, names: ["users"], target: { kind: "Users", key: "internet" }, term: "internet", width: 9, level: level as Level,
    failing: level === "bad" ? errors / rps : 0,
    slow: slow >= RATE_MIN ? slow / rps : 0,
    lines: [[{ text: t("Customers"), look: "title" }, { text: t("{n}/s", { n: number(rps) }), isOptional: true }], present<Span>({ ...outcome, level: level as Level }, level === "bad" && slow >= RATE_MIN && { text: t("{n}% slow", { n: percent(slow, rps) }), level: "warn", isOptional: true })],
  };
}

function ingressCard(store: Tables): Card {
  const rules = Object.entries(store.table("ingress")).flatMap(([key, row]) => row.rules.map(({ host }) => ({ key, host: host || "*" })));
  // There's room for one host, so name the one that customers call.
  const first = rules.find(({ host }) => Object.values(store.table("route")).some((route) => route.host === host)) ?? rules[0];
  const hosts = [...new Set(rules.map(({ host }) => host))];
  const key = first?.key ?? Object.keys(store.table("ingress"))[0];
  const hasController = Object.values(store.table("pod")).some((pod) => pod.ns === "ingress-nginx" && pod.ready);
  const host = first ? first.host + (hosts.length > 1 ? ` +${hosts.length - 1}` : "") : t("no rules");
  return {
    key: "ingress", names: ["ingress", `ingress/${key.split("/")[1]}`], target: { kind: "Ingress", key }, term: "ingress", label: hosts.join(", "), width: 8, level: hasController ? "" : "bad",
    lines: [[{ text: t("Ingress"), look: "title" }, hasController ? { text: host, isOptional: true } : { text: t("no controller"), level: "bad", term: "no-controller" }]],
  };
}

function serviceCard(view: View, key: string, rates?: Rates): Card {
  const { store } = view;
  const row = store.table("service")[key];
  const [ns, name] = key.split("/");
  const endpoints = row?.endpoints ?? [];
  const dead = endpoints.filter((each) => isDead(store, each)).length;
  const health = healthOf(rates);
  const problem = problemOf(view, key);
  const level = (!endpoints.length || problem ? "bad" : health.level) as Level;
  const retried = health.level === "warn" && dead > 0 && view.explains && t("{n}% retried", { n: percent(rates!.slow, rates!.rps) });
  const traffic = health.level === "ok" ? t("{n}/s", { n: number(rates!.rps) }) : retried || (health.brief ?? health.text);
  const pods = many("{n} pod", "{n} pods", endpoints.length);
  // Lessons teach the term. The whole lab says "pods", which fits at every size.
  const listed = !row ? t("doesn’t exist") : !endpoints.length ? t("no ready pods") : has(view, "usage") ? pods : many("{n} endpoint", "{n} endpoints", endpoints.length);
  const detail = (has(view, "labels") && Object.entries(row?.selector ?? {})[0]?.join("=")) || (has(view, "addresses") && row?.cluster_ip);
  const isPlain = has(view, "plain");
  const count: Span = { text: dead && view.explains ? t("{dead} of {all} pods dead", { dead, all: endpoints.length }) : listed, brief: pods, term: "endpoint" };
  return {
    key, level, width: 7,
    target: { kind: "Service", key },
    // Without Deployments in the picture, a lesson's scale buttons go here.
    names: present(`service/${name}`, !has(view, "deployments") && `deployment/${name}`),
    color: row ? serviceColor(row) : "var(--app-system)",
    label: present(`${t("Service")} ${name}`, listed, traffic, problem && because(problem.symptom)).join(", "),
    lines: present<Span[]>(
      present<Span>(!isPlain && { text: t("Service"), isOptional: true, term: "service" }, { text: ns === "default" ? name : key, look: "title" }),
      [rates?.rps ? { text: traffic, level: health.level === "ok" ? "" : level } : { text: listed, level: endpoints.length ? "" : "bad" }],
      detail ? [{ text: detail, look: "code" }] : !isPlain && Boolean(rates?.rps) && [count],
    ),
  };
}

/** Return whether a pod is still listed as an endpoint, but can't respond. */
function isDead(store: Tables, key: string): boolean {
  const pod = store.table("pod")[key];
  return Boolean(pod && (pod.ghost || pod.reality !== "running" || store.table("machine")[pod.node]?.cut));
}

function serviceFlows(store: Tables, source: string, rates: Rates | undefined, isSelected: boolean): Flow[] {
  const service = store.table("service")[source];
  const endpoints = service?.endpoints ?? [];
  const color = service ? serviceColor(service) : "var(--app-system)";
  const to = (block: string, outcome: Flow["outcome"], rate: number): Flow => ({ source, color, outcome, rate, block, row: store.table("pod")[block]?.node });
  if (!rates?.rps) return isSelected ? endpoints.map((key) => to(key, "idle", 0)) : [];
  const dead = endpoints.filter((key) => isDead(store, key));
  const served = Object.entries(rates.pods).filter(([key, rate]) => rate > 0 && !dead.includes(key)).map(([key, rate]) => to(key, "served", rate));
  const failed = Object.entries(rates.failed).filter(([, rate]) => rate >= RATE_MIN).flatMap(([cause, rate]): Flow[] => {
    const culprits = ["connect-timeout", "gave-up"].includes(cause) && dead.length ? dead : endpoints;
    if (LOST.includes(cause) || !culprits.length) return [{ source, color, outcome: "failed", rate, isLost: LOST.includes(cause) }];
    return culprits.map((key) => to(key, "failed", rate / culprits.length));
  });
  const retried = served.length ? dead.map((key) => to(key, "retried", rates.rps / endpoints.length)) : [];
  return [...served, ...retried, ...failed];
}

function serverFlows(store: Tables, all: Rates[]): Flow[] {
  const containers = store.table("container");
  const to = (block: string, outcome: Flow["outcome"], rate: number): Flow =>
    ({ source: CUSTOMERS, color: nameColor(containers[block].app), outcome, rate, block, row: containers[block].server });
  const served = all.flatMap((rates) => Object.entries(rates.pods)).filter(([key, rate]) => rate > 0 && containers[key]?.serves).map(([key, rate]) => to(key, "served", rate));
  const { errors } = totalOf(all);
  if (errors < RATE_MIN) return served;
  const culprits = Object.keys(containers).filter((key) => containers[key].ports.length > 0 && !containers[key].serves);
  return [...served, ...culprits.length ? culprits.map((key) => to(key, "failed", errors / culprits.length)) : [{ source: CUSTOMERS, color: nameColor("web"), outcome: "failed" as const, rate: errors }]];
}
