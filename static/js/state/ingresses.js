// Where Ingresses lead.

/** Return every Ingress rule, with the keys of its Ingress and its Service, and with its host's TLS Secret. */
export const rulesOf = (store) => Object.entries(store.table("ingress")).flatMap(([ingress, { rules, tls, created, served }]) =>
  rules.map((rule) => ({ ...rule, ingress, created, isIgnored: served === false, serviceKey: `${ingress.split("/")[0]}/${rule.service}`, secret: tls[rule.host] })));

/** Return the rule for a request: the best host first, then the longest path, and then the oldest Ingress. */
export function matchRule(all, host, path) {
  const rules = all.filter((rule) => !rule.isIgnored);
  const hosts = [host, host.replace(/^[^.]*/, "*"), ""];
  const best = hosts.find((each) => rules.some((rule) => rule.host === each));
  const rank = (rule) => 2 * rule.path.replace(/\/$/, "").length + (rule.path_type === "Exact");
  return rules.filter((rule) => rule.host === best && covers(rule, path)).sort((a, b) => rank(b) - rank(a) || (a.created > b.created) - (a.created < b.created))[0];
}

/** Return the routes whose requests take one of an Ingress's rules. A canary shares those of another Ingress. */
export function routesInto(store, ingress) {
  const isCanary = (key) => typeof store.table("ingress")[key]?.canary === "number";
  const rivals = rulesOf(store).filter((rule) => (isCanary(ingress) ? rule.ingress === ingress : !isCanary(rule.ingress)));
  return Object.values(store.table("route")).filter((route) => route.gateway === undefined && matchRule(rivals, route.host, route.path)?.ingress === ingress);
}

export function covers(rule, path) {
  if (rule.path_type === "Exact") return path === rule.path;
  return rule.path_type === "Prefix" ? `${path}/`.startsWith(rule.path.replace(/\/?$/, "/")) : path.startsWith(rule.path);
}
