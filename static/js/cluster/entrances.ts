// The routes that customers can be sent to.

import type { ServiceRow, Tables } from "../core/rows.ts";

/** Customers can't be sent to a wildcard host or a regular expression. */
export const PLAIN_ROUTE = /^[\w.-]+\/[\w./-]*$/;
/** A rule without a host matches any. */
const ANY_HOST = "shop.local";

/** Return each route with the key of its Service: first those that have had customers, then the other rules. */
export function entrancesOf(store: Tables): [route: string, service: string][] {
  const rules = [
    ...Object.entries(store.table("ingress")).flatMap(([key, { served, canary, rules }]) =>
      served && canary === null
        ? rules.map(({ service, ...rule }) => ({ ...rule, service: `${key.split("/")[0]}/${service}` }))
        : [],
    ),
    ...Object.values(store.table("proxy"))
      .flatMap(({ listeners }) => listeners.flatMap((listener) => (listener.is_valid ? listener.rules : [])))
      .flatMap(({ services: [service], ...rule }) => (service ? [{ ...rule, service }] : [])),
  ];
  const entrances = new Map(Object.entries(store.table("route")).map(([route, { service }]) => [route, service]));
  for (const { host, path, service } of rules) {
    const route = (host || ANY_HOST) + (path || "/");
    if (PLAIN_ROUTE.test(route) && !entrances.has(route)) entrances.set(route, service);
  }
  return [...entrances];
}

/** Return the command that lets customers reach a Service, at a host of its own. */
export function ingressCommand({ ns, name, ports }: ServiceRow): string[] {
  const rule = `--rule=${name}.local/*=${name}:${ports[0]}`;
  return ["kubectl", "create", "ingress", name, rule, ...(ns === "default" ? [] : ["-n", ns])];
}
