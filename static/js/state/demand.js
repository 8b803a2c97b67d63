// What customers ask of each Service, and how their requests are doing.

import { RATE_MIN, number, t } from "../words.js";
import { matchRule, rulesOf } from "./ingresses.js";

/** Return each Service's requests per second: in total, by outcome and by pod. */
export function ratesOf(state, serviceOf = (route) => route.service) {
  const found = {};
  const sumOf = (service) => (found[service] ??= { rps: 0, ok: 0, slow: 0, failed: {}, errors: 0, pods: {}, routes: [] });
  for (const [name, route] of Object.entries(state.table("route"))) {
    const sum = sumOf(serviceOf(route));
    sum.routes.push(name);
    sum.rps += route.rps / 1000;
    sum.ok += route.ok / 1000;
    sum.slow += route.slow / 1000;
    for (const [cause, rate] of Object.entries(route.failed)) {
      sum.failed[cause] = (sum.failed[cause] ?? 0) + rate / 1000;
      sum.errors += rate / 1000;
    }
    // An HTTPRoute can have more backends than the two that a row names.
    const services = state.table("service");
    const backends = route.canary ? [route.canary, route.service, ...Object.keys(services)] : [];
    for (const [pod, rate] of route.pods) {
      const owner = backends.find((key) => services[key]?.endpoints?.includes(pod));
      const part = owner && owner !== route.service ? sumOf(owner) : sum;
      part.pods[pod] = (part.pods[pod] ?? 0) + rate / 1000;
      if (part === sum) continue;
      // A canary's requests count for its own Service.
      for (const field of ["rps", "ok"]) {
        sum[field] -= rate / 1000;
        part[field] += rate / 1000;
      }
    }
  }
  return found;
}

/** Return the rates by Service. A request that no ingress controller handles counts for the Service that its rule names. */
export const demandOf = (store) => ratesOf(store, (route) => route.service || (matchRule(rulesOf(store), route.host, route.path)?.serviceKey ?? ""));

/** Describe some rates. `level` is "ok", "warn", "bad", or "" without traffic. `isDown` means that every request fails. */
export function healthOf({ rps, errors, slow } = { rps: 0, errors: 0, slow: 0 }) {
  if (errors >= RATE_MIN) return { level: "bad", text: t("{n}/s failing", { n: number(errors) }), isDown: rps - errors < RATE_MIN };
  const n = Math.max(1, Math.round((slow / rps) * 100));
  if (slow >= RATE_MIN) return { level: "warn", text: t("{n}% of requests are slow", { n }), brief: t("{n}% slow", { n }), isDown: false };
  return rps > 0 ? { level: "ok", text: t("{n}/s OK", { n: number(rps) }), isDown: false } : { level: "", text: t("no requests"), isDown: false };
}
