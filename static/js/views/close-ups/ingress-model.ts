// What the Ingress's close-up claims: each rule's traffic, the rule that an address gets, and why.

import type { Tables } from "../../core/rows.ts";
import { quote } from "../../state/commands.js";
import { covers, matchRule, rulesOf } from "../../state/ingresses.js";
import { t } from "../../words.js";
import { isServing } from "../figures/kit/view.ts";
import { sum } from "../stage/model/scene.ts";
import { type Claim, countEndpoints } from "./service-model.ts";

const CONTROLLER_NAMESPACE = "ingress-nginx";

export interface Rule {
  host: string;
  path: string;
  path_type: string;
  service: string;
  serviceKey: string;
  port: number | string;
  ingress: string;
  /** No controller serves its Ingress's class. */
  isIgnored: boolean;
  /** Undefined without HTTPS, and empty while the controller uses its default certificate. */
  secret?: string;
  /** The percentage that it takes from another Ingress's rule for the same path, or null. */
  canary: number | null;
  /** Customers' requests per second. */
  rps: number;
  errors: number;
  slow: number;
}

/** How a rule does with one address. An Exact rule is "walled" if it would have won as a Prefix. */
export type Verdict = "wins" | "shorter" | "newer" | "walled" | "misses";

export interface Door {
  /** By host, and in each host by path. */
  rules: Rule[];
  /** How many of the controller's pods are running and ready. */
  controllers: number;
  isDown: boolean;
  winner?: Rule;
  verdicts: Map<Rule, Verdict>;
}

const lengthOf = (rule: Rule): number => rule.path.replace(/\/$/, "").length;
const isTwin = (a: Rule, b: Rule): boolean => a.host === b.host && a.path === b.path && a.path_type === b.path_type;
const isMain = ({ canary }: Rule): boolean => canary === null;
const ruleFor = (rules: Rule[], host: string, path: string): Rule | undefined =>
  matchRule(rules.filter(isMain), host, path);

/** Return every rule, with the requests that really take it. */
export function measureRules(store: Tables): Rule[] {
  const rules: Rule[] = rulesOf(store).map((rule: Rule) => {
    const { canary = null } = store.table("ingress")[rule.ingress];
    return { ...rule, path: rule.path || "/", canary, rps: 0, errors: 0, slow: 0 };
  });
  for (const [address, route] of Object.entries(store.table("route"))) {
    const matched = route.gateway === undefined && ruleFor(rules, route.host, address.slice(route.host.length));
    // Only the controller reads a path that's a regular expression, so the Service that it chose decides.
    const main =
      route.gateway === undefined && route.service && (matched as Rule | undefined)?.serviceKey !== route.service
        ? rules.find(({ host, serviceKey }) => host === route.host && serviceKey === route.service)
        : matched;
    if (!main) continue;
    const canary = rules.find((rule) => rule.canary && !rule.isIgnored && isTwin(rule, main));
    const share = (canary?.canary ?? 0) / 100;
    for (const rule of canary ? [main, canary] : [main]) {
      const part = (rule === main ? 1 - share : share) / 1000;
      rule.rps += part * route.rps;
      rule.errors += part * sum(Object.values(route.failed));
      rule.slow += part * route.slow;
    }
  }
  const hosts = rules.map(({ host }) => host);
  return rules.sort((a, b) => hosts.indexOf(a.host) - hosts.indexOf(b.host) || a.path.localeCompare(b.path));
}

function countControllers(store: Tables): number {
  const pods = Object.values(store.table("pod")).filter(({ ns }) => ns === CONTROLLER_NAMESPACE);
  const workloads = Object.values(store.table("workload")).filter(({ ns }) => ns === CONTROLLER_NAMESPACE);
  // A large lab only lists the pods that are in trouble.
  const unlisted = sum(workloads.map(({ ready }) => ready)) - pods.filter(isServing).length;
  return pods.filter(({ runs, ready }) => runs && ready).length + Math.max(0, unlisted);
}

function judge(rule: Rule, winner: Rule | undefined, host: string, path: string): Verdict {
  if (rule === winner) return "wins";
  if (rule.isIgnored || !isMain(rule) || rule.host !== host) return "misses";
  if (winner && covers(rule, path))
    return lengthOf(rule) < lengthOf(winner) ? "shorter" : isTwin(rule, winner) ? "newer" : "misses";
  const wouldWin = covers({ ...rule, path_type: "Prefix" }, path) && (!winner || lengthOf(rule) > lengthOf(winner));
  return rule.path_type === "Exact" && wouldWin ? "walled" : "misses";
}

export function describeDoor(store: Tables, url: Pick<URL, "hostname" | "pathname"> | null): Door {
  const [rules, controllers] = [measureRules(store), countControllers(store)];
  const isDown = !controllers && rules.every(({ rps, errors }) => errors >= rps);
  if (!url || isDown) return { rules, controllers, isDown, verdicts: new Map() };
  const winner = ruleFor(rules, url.hostname, url.pathname);
  const host = winner?.host ?? url.hostname;
  const verdicts = new Map(rules.map((rule) => [rule, judge(rule, winner, host, url.pathname)]));
  return { rules, controllers, isDown, winner, verdicts };
}

/** Say why a rule leads to no pod, or return "". */
export function describeDeadEnd(store: Tables, { serviceKey, service, port }: Rule): string {
  const row = store.table("service")[serviceKey];
  if (!row) return t("The rule matches, but there’s no Service named {service}.", { service });
  if (row.type === "ExternalName") return "";
  if (typeof port === "number" && !row.ports.includes(port))
    return t("The rule matches, but {service} has no port {port}.", { service, port: String(port) });
  return countEndpoints(row) ? "" : t("The rule matches, but {service} has no ready pod.", { service });
}

/** While `explains` is false, the claim only says where the customer goes. */
export function claimOf(store: Tables, { winner, verdicts, rules, isDown }: Door, explains: boolean): Claim {
  if (isDown) {
    const cause = t("No controller is running, so nothing follows these rules.");
    return { claim: explains ? cause : t("No customer gets in."), level: "bad" };
  }
  if (!rules.length) return { claim: t("There are no rules yet, so no customer gets in.") };
  if (!verdicts.size) return { claim: t("The Ingress picks a Service by the host and the path.") };
  const having = (verdict: Verdict) => rules.find((rule) => verdicts.get(rule) === verdict);
  const exact = having("walled")?.path;
  if (!winner) {
    const cause = explains && exact && t("{exact} is Exact, so no rule matches this address.", { exact });
    return { claim: cause || t("No rule matches this address."), level: "bad" };
  }
  const { path, service } = winner;
  const plain = { claim: t("The {path} rule sends this customer to the {service} Service.", { path, service }) };
  const deadEnd = describeDeadEnd(store, winner);
  if (deadEnd)
    return { claim: explains ? deadEnd : t("The {path} rule matches, but the request fails.", { path }), level: "bad" };
  if (!explains) return plain;
  if (exact) return { claim: t("{exact} is Exact, so this customer gets the {path} rule.", { exact, path }) };
  if (having("newer")) return { claim: t("Two rules have the path {path}, and the older one wins.", { path }) };
  return having("shorter")
    ? { claim: t("{path} is the longest match, so this customer goes to {service}.", { path, service }) }
    : plain;
}

/** Return the command that gives a rule another `pathType`. It tests the path first, so it can't change another rule. */
export function pathTypeCommand(store: Tables, rule: Rule, type: string): string {
  const [namespace, name] = rule.ingress.split("/");
  const { rules } = store.table("ingress")[rule.ingress];
  const entry = [...new Set(rules.map(({ host }) => host))].indexOf(rule.host);
  const index = rules.filter(({ host }) => host === rule.host).findIndex(({ path }) => path === rule.path);
  const place = `/spec/rules/${entry}/http/paths/${index}`;
  const patch = JSON.stringify([
    { op: "test", path: `${place}/path`, value: rule.path },
    { op: "replace", path: `${place}/pathType`, value: type },
  ]);
  return `kubectl patch ingress ${name} -n ${namespace} --type=json -p ${quote(patch)}`;
}
