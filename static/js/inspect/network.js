// The inspector's panels for Services, Ingresses and the customers on the internet.

import { h } from "preact";
import { number, t } from "../words.js";
import { courses, load } from "../panels/load.js";
import { explained } from "../panels/terms.js";
import { kv } from "./parts.js";

export function service(store, actions, key) {
  const row = store.table("service")[key];
  if (!row) return null;
  const routes = Object.entries(store.table("route")).filter(([, r]) => r.service === key);
  const followed = store.follow === key;
  return [
    h("header", null, h("b", { class: "mono" }, row.name), h("small", { "data-term": "service" }, `${t("Service")} · ${row.type}`)),
    h("p", { class: "explain" }, explained(t("A Service is a stable name for a list of ready pods. It isn’t a server that requests pass through: each request goes straight to a pod on the list."))),
    h("div", { class: "acts" }, h("button", { class: `act ${followed ? "on" : ""}`, "aria-pressed": String(followed), onclick: () => actions.follow(followed ? "" : key) }, followed ? t("Stop tracing") : t("Trace requests"))),
    kv([t("Cluster IP"), h("span", { class: "mono" }, `${row.cluster_ip}:${row.ports.join(",")}`), "cluster-ip"],
      [t("Selector"), h("span", { class: "mono" }, Object.entries(row.selector).map(([k, v]) => `${k}=${v}`).join(",") || "–"), "selector"],
      [t("Endpoints"), row.listed ? number(row.listed) : row.endpoints?.length ? h("ul", { class: "mono" }, row.endpoints.map((each) => h("li", null, h("button", { class: "link mono", onclick: () => actions.select("Pod", each) }, each.split("/")[1])))) : t("none, so requests fail immediately"), "endpoint"]),
    routes.map(([name, route]) => [load(store, actions, name, route), courses(store, actions, name, route)]),
  ];
}

/** The users outside: how much they ask for, route by route. */
export function users(store, actions) {
  return [
    h("header", null, h("b", null, t("Internet")), h("small", { "data-term": "internet" }, t("Customers"))),
    Object.entries(store.table("route")).map(([name, route]) => [load(store, actions, name, route), courses(store, actions, name, route)]),
  ];
}

export function ingress(store, actions, key) {
  const row = store.table("ingress")[key];
  if (!row) return null;
  return [
    h("header", null, h("b", { class: "mono" }, key.split("/")[1]), h("small", { "data-term": "ingress" }, `${t("Ingress")} · ${row.class}`)),
    h("table", { class: "rules" }, h("tbody", null, row.rules.map((rule) => h("tr", null,
      h("td", { class: "mono" }, `${rule.host || "*"}${rule.path}`), h("td", null, rule.path_type), h("td", { class: "mono" }, `→ ${rule.service}`))))),
    !row.served && h("p", { class: "explain" }, t("No ingress controller in this lab handles this Ingress class, so customers get a 404.")),
    row.canary !== null && h("p", { class: "explain" }, t("This is a canary. It receives {n}% of another Ingress’s requests.", { n: number(row.canary) })),
    Object.entries(row.tls).map(([host, secret]) => h("p", { class: "explain", key: `tls ${host}` }, secret
      ? t("https://{host} uses the certificate in the {secret} Secret.", { host, secret })
      : t("https://{host} uses the ingress controller’s fake certificate, so browsers show a warning.", { host }))),
    Object.entries(store.table("route")).map(([name, route]) => load(store, actions, name, route)),
  ];
}
