// The customers and the Services, with the requests that pass them.

import { serviceColor } from "../../../cluster/color.ts";
import { namesOf } from "../../../cluster/inventory.ts";
import type { Tables } from "../../../core/rows.ts";
import { demandOf, healthOf, ratesOf } from "../../../state/demand.js";
import { listed, because, many, number, RATE_MIN, t } from "../../../words.js";
import { mayCustomersFail } from "../caption/guesses.ts";
import { has, type View } from "../view.ts";
import { buildDoor, listRules } from "./door.ts";
import { buildPiles, CUSTOMERS, obstaclesOf, rateOf, serverFlows, serviceFlows } from "./flows.ts";
import { hasNamesake, shorten } from "./pods.ts";
import { type Customers, type Level, present, type Service, type Span, sum, type Traffic } from "./scene.ts";

/** Requests per second. */
export interface Rates {
  rps: number;
  errors: number;
  slow: number;
  failed: Record<string, number>;
  pods: Record<string, number>;
  routes: string[];
}

/** A lab with only a few Services shows them all, even if customers don't reach them. */
const FEW_SERVICES = 4;
/** With more, it still shows the latest ones that the user added. A lesson names the Services that it's about. */
const ADDED_SERVICES_MAX = 3;
/** The customers' card has room for this many paths. */
const NAMED_ROUTES_MAX = 2;

export const ratesByService = (store: Tables): Record<string, Rates> => demandOf(store) as Record<string, Rates>;

export function totalOf(rates: Rates[]): Pick<Rates, "rps" | "errors" | "slow"> {
  const total = (field: "rps" | "errors" | "slow") => sum(rates.map((each) => each[field]));
  return { rps: total("rps"), errors: total("errors"), slow: total("slow") };
}

/** A share that isn't all or nothing never rounds to either. */
export const percent = (part: number, whole: number): number =>
  whole - part < RATE_MIN ? 100 : Math.min(99, Math.max(1, Math.round((100 * part) / whole)));

export function buildTraffic(view: View): Traffic | undefined {
  const { store } = view;
  const rates = ratesByService(store);
  const isServers = Object.keys(store.table("server")).length > 0;
  const keys = has(view, "services") && !isServers ? chooseServices(view, rates) : [];
  // Requests that no rule leads anywhere have no Service, and still fail at the door.
  const unrouted = rates[""] && !view.setup.services?.length ? [""] : [];
  const sources = keys.length ? [...keys, ...unrouted] : (namedServices(view, rates) ?? Object.keys(rates));
  const counted = view.setup.services?.length ? sources.flatMap((key) => rates[key] ?? []) : Object.values(rates);
  const hasCustomers =
    has(view, "customers") && (Object.keys(rates).length > 0 || Boolean(view.controls && keys.length));
  if (!hasCustomers && !keys.length) return undefined;
  const selected = store.selection?.kind === "Service" ? store.selection.key : store.follow;
  const flows = isServers
    ? serverFlows(store, Object.values(rates))
    : sources.flatMap((key) => serviceFlows(view, key, rates[key], key === selected));
  const piles = hasCustomers && !view.isQuestionOpen ? buildPiles(view, sources) : [];
  const isRetrying = view.explains && flows.some(({ outcome }) => outcome === "retried");
  const retrying = isRetrying ? totalOf(counted) : undefined;
  const retriedShare = retrying && retrying.slow >= RATE_MIN ? percent(retrying.slow, retrying.rps) : 0;
  const ingress = has(view, "ingress") ? buildDoor(view, retriedShare) : undefined;
  return {
    ingress,
    services: keys.map((key) => serviceOf(view, key, rates[key], Boolean(ingress))),
    customers: hasCustomers ? customersOf(view, totalOf(counted)) : undefined,
    hasHeadings: !has(view, "plain"),
    flows: keys.length ? flows : flows.map((flow) => ({ ...flow, source: CUSTOMERS })),
    piles: keys.length ? piles : piles.map((pile) => ({ ...pile, source: CUSTOMERS })),
  };
}

/** Beside the workers, a name may also be an app that has no Service. */
function namedServices(view: View, rates: Record<string, Rates>): string[] | undefined {
  const keys = (view.setup.services ?? [])
    .map((name) => `default/${name}`)
    .filter((key) => !has(view, "workers") || rates[key] || view.store.table("service")[key]);
  return keys.length ? keys : undefined;
}

function chooseServices(view: View, rates: Record<string, Rates>): string[] {
  const { store } = view;
  const named = namedServices(view, rates);
  if (named) return named;
  // Requests to a Service that doesn't exist fail where it should be.
  const missing = Object.keys(rates).filter((key) => key && rates[key].rps && !store.table("service")[key]);
  const all = [...namesOf(store).services, ...missing];
  if (all.length <= FEW_SERVICES) return all;
  const opened = view.setup.isLesson ? Infinity : store.table("settings").lab?.opened;
  const added = all.filter((key) => (store.table("service")[key]?.created ?? -1) >= opened).slice(-ADDED_SERVICES_MAX);
  const needed = all.filter(
    (key) =>
      rates[key] ||
      store.selection?.key === key ||
      problemOf(view, key) ||
      store.table("service")[key].endpoints?.length === 0,
  );
  const shown = [...(needed.length ? needed : all.slice(0, FEW_SERVICES)), ...added];
  return all.filter((key) => shown.includes(key));
}

const problemOf = ({ store, explains }: View, service: string) =>
  explains
    ? Object.values(store.table("problem")).find((each) => each.service === service && each.level === "bad")
    : undefined;

/** Return the rates of the watched routes that fail, with a sentence about them. */
function watchedFailure({ store, watchedRoutes }: View) {
  if (!watchedRoutes) return undefined;
  const rates = ratesOf(store, (route: { host: string; path: string }) => route.host + route.path) as Record<
    string,
    Rates
  >;
  const failing = watchedRoutes.filter((route) => rates[route]?.errors >= RATE_MIN);
  if (!failing.length || failing.length > NAMED_ROUTES_MAX) return undefined;
  const total = totalOf(failing.map((route) => rates[route]));
  const params = {
    n: percent(total.errors, total.rps),
    path: listed(failing.map((route) => /\/.+/.exec(route)?.[0] ?? t("the home page"))),
  };
  const text =
    params.n === 100 ? t("Every request to {path} fails", params) : t("{n}% of requests to {path} fail", params);
  return { total, span: { text, look: "sentence", term: "failed" } satisfies Span };
}

export function customersOf(view: View, all: ReturnType<typeof totalOf>): Customers {
  const watched = watchedFailure(view);
  const { rps, errors, slow } = watched?.total ?? all;
  const health = healthOf({ rps, errors, slow }).level;
  const isDoubted = health === "ok" && mayCustomersFail(view.store);
  const level = isDoubted ? "warn" : health;
  const outcome: Span = {
    bad: watched?.span ?? { text: t("{n}% get errors", { n: percent(errors, rps) }), term: "failed" },
    warn: { text: isDoubted ? t("May be failing") : t("{n}% wait longer", { n: percent(slow, rps) }) },
    ok: { text: t("All served") },
  }[level] ?? { text: t("no requests") };
  return {
    key: CUSTOMERS,
    names: ["users"],
    target: { kind: "Users", key: "internet" },
    term: "internet",
    look: "bare",
    level: level as Level,
    rps: all.rps,
    lines: present<Span[]>(
      [{ text: t("Customers"), look: "title" }],
      [{ ...outcome, level: level as Level }],
      has(view, "details") && [{ text: t("{n}/s", { n: number(all.rps) }), look: "detail" }],
    ),
  };
}

function entranceOf(store: Tables, key: string, rates: Rates | undefined, hasIngress: boolean): Service["entrance"] {
  const isExposed = ["LoadBalancer", "NodePort"].includes(store.table("service")[key]?.type);
  const isRouted = listRules(store).some(({ service }) => service === key) || (Boolean(rates?.rps) && !isExposed);
  return isRouted && hasIngress ? "ingress" : isRouted || isExposed ? "customers" : "inside";
}

function serviceOf(view: View, key: string, rates: Rates | undefined, hasIngress: boolean): Service {
  const { store } = view;
  const row = store.table("service")[key];
  const [ns, name] = key.split("/");
  const endpoints = row?.endpoints ?? [];
  const obstacles = obstaclesOf(store, key, rates);
  const retried = obstacles.flatMap(({ cause, pods }) => (cause === "retried" ? pods : []));
  const dead = view.explains ? endpoints.filter((each) => !store.table("pod")[each]?.runs).length : 0;
  const lost = rateOf(obstacles.filter(({ at }) => at === "ingress"));
  const health = healthOf(rates && { ...rates, rps: rates.rps - lost, errors: rates.errors - lost });
  const problem = problemOf(view, key);
  const total = row?.listed ?? endpoints.length;
  const listed = !row ? t("doesn’t exist") : !total ? t("no ready pods") : many("{n} endpoint", "{n} endpoints", total);
  const isFailing = health.level === "bad" || Boolean(problem && total);
  // Beside the workers, a pile or a detour shows what happens to the requests, so a badge only adds the rate.
  const isShown = has(view, "workers") && has(view, "customers") && obstacles.some(({ at }) => at === "pod");
  const share =
    rates && health.level === "bad" && t("{n}% fail", { n: percent(rates.errors - lost, rates.rps - lost) });
  const badge: Span | undefined = !total
    ? { text: listed, level: "bad", term: "endpoint" }
    : isFailing
      ? { text: (isShown && share) || t("failing"), level: "bad", term: "failed" }
      : health.level === "warn" && !isShown && !(view.explains && retried.length && hasIngress)
        ? { text: t("slow"), level: "warn" }
        : undefined;
  const code =
    (has(view, "labels") && Object.entries(row?.selector ?? {})[0]?.join("=")) ||
    (has(view, "addresses") && row?.cluster_ip);
  const count: Span = {
    text: dead ? t("{dead} of {all} pods dead", { dead, all: endpoints.length }) : listed,
    look: "detail",
    term: "endpoint",
  };
  const rate: Span | false = Boolean(rates?.rps) && {
    text: health.level === "bad" ? health.text : t("{n}/s", { n: number(rates!.rps) }),
    look: "detail",
  };
  // Without an Ingress to report its retries, a lone Service says why it's slow.
  const hasCount =
    has(view, "details") ||
    (dead > 0 &&
      health.level === "warn" &&
      view.setup.services?.length === 1 &&
      !hasIngress &&
      !has(view, "plain", "usage"));
  return {
    key,
    badge,
    isMissing: !row,
    level: badge?.level,
    term: has(view, "plain") ? undefined : "service",
    name: shorten(ns !== "default" && hasNamesake(store.table("service"), key) ? key : name),
    entrance: entranceOf(store, key, rates, hasIngress),
    target: { kind: "Service", key },
    // Without Deployments in the picture, a lesson's scale buttons go here.
    names: present(`service/${name}`, !has(view, "deployments") && `deployment/${name}`),
    color: row ? serviceColor(row) : "var(--app-system)",
    label: present(`${t("Service")} ${name}`, listed, health.text, problem && because(problem.symptom)).join(", "),
    details: code
      ? [{ text: code, look: "code" }]
      : present(has(view, "details") && rate, hasCount && badge?.text !== listed && count),
  };
}
