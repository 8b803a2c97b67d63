// What customers ask of each Service, and how their requests are doing.

import { ratesOf } from "../diagram/traffic.js";
import { number, t } from "../words.js";

/** A smaller rate would be shown as 0/s. */
const VISIBLE_RPS = 0.5;

/** Return the rates by Service. A request that no ingress controller handles counts for the Service that its rule names. */
export const demandOf = (store) => ratesOf(store, (route) => route.service || intendedService(store, route));

function intendedService(store, { host, path }) {
  const matches = Object.entries(store.table("ingress")).flatMap(([key, { rules }]) => rules
    .filter((rule) => [host, ""].includes(rule.host) && covers(rule, path))
    .map((rule) => ({ length: rule.path.length, service: `${key.split("/")[0]}/${rule.service}` })));
  return matches.sort((a, b) => b.length - a.length)[0]?.service ?? "";
}

const covers = (rule, path) => path === rule.path || (rule.path_type !== "Exact" && path.startsWith(rule.path.replace(/\/?$/, "/")));

/** Describe some rates. `level` is "ok", "warn", "bad", or "" without traffic. `isDown` means that every request fails. */
export function healthOf({ rps, errors, slow } = { rps: 0, errors: 0, slow: 0 }) {
  if (errors >= VISIBLE_RPS) return { level: "bad", text: t("{n}/s failing", { n: number(errors) }), isDown: rps - errors < VISIBLE_RPS };
  if (slow >= VISIBLE_RPS) return { level: "warn", text: t("{n}/s slow", { n: number(slow) }), isDown: false };
  return rps > 0 ? { level: "ok", text: t("{n}/s OK", { n: number(rps) }), isDown: false } : { level: "", text: t("no requests"), isDown: false };
}
