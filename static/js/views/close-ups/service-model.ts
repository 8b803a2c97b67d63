// What a Service's close-up claims: which pods it sends requests to, and why it leaves out the others.

import type { PodRow, ServiceRow, Tables } from "../../core/rows.ts";
import { many, t } from "../../words.js";
import { isServing, type KeyedPod, type Level, nameOf, podsOf } from "../figures/kit/view.ts";

/** With more pods than this, those that look alike on a floor share a tag. The selected pods are the last to. */
const SINGLE_PODS_MAX = 6;
/** More pods than this share a cube too. */
const CUBES_MAX = 3;
/** The pods of more workers than this share one floor. */
const FLOORS_MAX = 5;

export type Labels = Record<string, string>;
export type Claim = { claim: string; level?: Level };
/** A pod that's "unready" has the right labels, but isn't an endpoint. */
export type Verdict = "endpoint" | "unready" | "other";

/** Pods that stand together, under one tag. */
export interface Group {
  pods: KeyedPod[];
  verdict: Verdict;
}

export const cubesOf = ({ pods }: Group): { pod: KeyedPod; count: number }[] =>
  pods.length > CUBES_MAX ? [{ pod: pods[0], count: pods.length }] : pods.map((pod) => ({ pod, count: 1 }));

export const labelsText = (labels: Labels): string =>
  Object.entries(labels)
    .map((pair) => pair.join("="))
    .join(",");

export const countEndpoints = ({ endpoints, listed }: ServiceRow): number => listed ?? endpoints?.length ?? 0;

/** A relabeled pod belongs to another app, but its generated name hasn't changed. */
export const isNamedAfter = (pod: PodRow, service: string): boolean =>
  pod.app === nameOf(service) || (!pod.workload && pod.name.startsWith(`${nameOf(service)}-`));

function selects(selector: Labels, pod: PodRow): boolean {
  const pairs = Object.entries(selector);
  return pairs.length > 0 && pairs.every(([key, value]) => pod.labels[key] === value);
}

/** Return the pods that a Service selects or would select with `others`, and those that are named after it. */
export function podsBehind(store: Tables, service: string, others: Labels[] = []): KeyedPod[] {
  const selectors = [store.table("service")[service]?.selector ?? {}, ...others];
  return Object.entries(store.table("pod"))
    .filter(([, pod]) => service.startsWith(`${pod.ns}/`))
    .filter(([, pod]) => isNamedAfter(pod, service) || selectors.some((each) => selects(each, pod)))
    .map(([key, pod]) => ({ ...pod, key }))
    .sort((a, b) => a.created - b.created || a.name.localeCompare(b.name));
}

export function verdictOf(service: ServiceRow | undefined, pod: KeyedPod): Verdict {
  const isSelected = Boolean(service && selects(service.selector, pod));
  if (service?.endpoints ? service.endpoints.includes(pod.key) : isSelected && isServing(pod)) return "endpoint";
  return isSelected && !isServing(pod) ? "unready" : "other";
}

/** Return the floors that some pods stand on, each with the names of its machines. `always` get one even without pods. */
export function floorsOf(store: Tables, key: string, pods: KeyedPod[], always: string[] = []) {
  const service = store.table("service")[key];
  const nodes = [...new Set([...always, ...pods.map(({ node }) => node)])].sort(
    (a, b) => Number(!a) - Number(!b) || a.localeCompare(b, "en", { numeric: true }),
  );
  const selected = pods.filter((pod) => verdictOf(service, pod) !== "other");
  const rank = ({ pods: [pod] }: Group) => Number(!isNamedAfter(pod, key));
  return (nodes.length > FLOORS_MAX ? [nodes] : nodes.map((node) => [node])).map((names) => {
    const groups = new Map<string, Group>();
    for (const pod of pods.filter(({ node }) => names.includes(node))) {
      const verdict = verdictOf(service, pod);
      const isSingle = (verdict === "other" ? pods : selected).length <= SINGLE_PODS_MAX;
      const look = isSingle ? pod.key : [pod.app, labelsText(pod.labels), pod.state, verdict].join();
      groups.set(look, { verdict, pods: [...(groups.get(look)?.pods ?? []), pod] });
    }
    return { names, groups: [...groups.values()].sort((a, b) => rank(a) - rank(b)) };
  });
}

/** Return a selector to try instead: that of the Service's own app, or else another app's. */
export function otherSelector(store: Tables, key: string, selector: Labels): Labels {
  const [namespace, name] = key.split("/");
  const labeled = podsOf(store).filter((pod) => pod.ns === namespace && pod.labels.app && !selects(selector, pod));
  const apps = labeled.map(({ labels }) => labels.app);
  return { app: [name, "web"].find((app) => apps.includes(app)) ?? apps[0] ?? "other" };
}

/** The latest endpoint that was deleted, and the pod that has taken its place. */
export interface Turnover {
  endpoints: KeyedPod[];
  former?: KeyedPod;
  /** The endpoints' keys when `former` was still among them. */
  known?: string[];
  successor?: KeyedPod;
}

export function followTurnover(store: Tables, key: string, last: Turnover = { endpoints: [] }): Turnover {
  const service = store.table("service")[key];
  const isDeleted = (pod: KeyedPod) => store.table("pod")[pod.key]?.deleting !== null;
  const endpoints = podsBehind(store, key).filter((pod) => verdictOf(service, pod) === "endpoint" && !isDeleted(pod));
  const deleted = last.endpoints.find(isDeleted);
  const { former, known } = deleted ? { former: deleted, known: last.endpoints.map((pod) => pod.key) } : last;
  const successor = endpoints.find(
    (pod) => pod.workload === former?.workload && pod.ip !== former.ip && !known!.includes(pod.key),
  );
  return { endpoints, former, known, successor };
}

/** A named port, or a pod that isn't listening yet, can't be compared. */
export const missesPort = ({ target_ports: [target] }: ServiceRow, pod: PodRow): boolean =>
  typeof target === "number" && pod.ports.length > 0 && !pod.ports.includes(target);

/** While `explains` is false, the claim only says where requests go. */
export function claimOf(store: Tables, key: string, explains: boolean, turnover?: Turnover): Claim {
  const [service, name] = [store.table("service")[key], nameOf(key)];
  if (!service) return { claim: t("There’s no Service named {name}.", { name }) };
  const [n, selector] = [countEndpoints(service), labelsText(service.selector)];
  if (!selector) return { claim: t("{name} has no selector, so labels don’t choose its pods.", { name }) };
  const pods = podsBehind(store, key);
  const matching = pods.filter((pod) => selects(service.selector, pod));
  const reached = pods.filter((pod) => verdictOf(service, pod) === "endpoint");
  // The endpoints follow the labels a moment later, and not at all without a control plane.
  const isSettled = pods.every((pod) => reached.includes(pod) === (matching.includes(pod) && isServing(pod)));
  if (!explains || !isSettled) {
    if (!n) return { claim: t("The name {name} leads to no pod.", { name }), level: "bad" };
    return { claim: many("The name {name} leads to {n} pod.", "The name {name} leads to {n} pods.", n, { name }) };
  }
  if (!n) {
    const claim = matching.length
      ? t("No pod labeled {selector} is ready, so requests have nowhere to go.", { selector })
      : t("No pod is labeled {selector}, so requests have nowhere to go.", { selector });
    return { claim, level: "bad" };
  }
  if (reached.length === n && reached.every((pod) => missesPort(service, pod))) {
    const port = String(service.target_ports[0]);
    return {
      claim: t("{name} sends requests to port {port}, where its pods don’t listen.", { name, port }),
      level: "bad",
    };
  }
  const skipped = matching.filter((pod) => !reached.includes(pod) && pod.key !== turnover?.former?.key).length;
  if (turnover?.successor && !skipped)
    return { claim: t("The new pod has a new IP, but the name {name} still leads to it.", { name }) };
  const claim = skipped
    ? many(
        "{n} pod has the right label but isn’t ready, so it gets no requests.",
        "{n} pods have the right label but aren’t ready, so they get no requests.",
        skipped,
      )
    : many(
        "The name {name} leads to the {n} ready pod labeled {selector}.",
        "The name {name} leads to the {n} ready pods labeled {selector}.",
        n,
        { name, selector },
      );
  return { claim };
}

/** Say how a Service's type lets customers in from outside. */
export function claimFromOutside({ name, type, node_ports: [port], external_ip: address }: ServiceRow): Claim {
  if (type === "LoadBalancer" && address) return { claim: t("The load balancer leads to the nodes.") };
  if (type === "LoadBalancer") return { claim: t("{name} is waiting for its load balancer.", { name }) };
  if (port) return { claim: t("Port {port} of every node leads to {name}.", { port: String(port), name }) };
  return { claim: t("No port on the nodes leads to {name}.", { name }) };
}
