// The `ingress` figure: the ingress controller and its rules, and the Services and pods that they lead to.

import { h } from "preact";
import { isFailure } from "../browser/tab.js";
import { demandOf, healthOf } from "../state/demand.js";
import { matchRule, rulesOf } from "../state/ingresses.js";
import { serviceCard } from "./objects.tsx";
import { kindLabel, laneStyle, link, named, state, thing } from "./parts.tsx";
import { many, t } from "../words.js";
import { Caller, belowBrowser, callerIn, podMarks, podsBehind } from "./service-parts.js";
import "../../css/figures/ingress.css";

const CONTROLLER = "ingress-nginx";
const NO_REQUESTS = { rps: 0, errors: 0, slow: 0 };
const OPTIONS = ["plain", "ports", "nginx", "later", "tested"];

export function draw(view, ...words) {
  const { store } = view;
  const names = words.filter((word) => !OPTIONS.includes(word) && !/[:=]/.test(word));
  const rules = rulesOf(store).sort((a, b) => a.path.length - b.path.length);
  const keys = names.length ? names.map((name) => `default/${name}`) : [...new Set(rules.map((rule) => rule.serviceKey))];
  const controllers = Object.entries(store.table("pod")).filter(([, pod]) => pod.ns === CONTROLLER && pod.ready && pod.deleting === null).map(([key]) => key);
  const isDown = !controllers.length;
  const demand = demandOf(store);
  const app = callerIn(words);
  const fileName = words.find((word) => word.startsWith("tls="))?.slice("tls=".length);
  return h("div", { class: "narrow stack" }, belowBrowser(view, words, (url, page) => {
    const match = url && !isDown && !page?.stopped_by ? matchRule(rules, url.hostname, url.pathname) : undefined;
    const shown = rules.filter((rule) => rule === match || keys.includes(rule.serviceKey));
    // A replay has no page, but it has the customers' requests to the same address.
    const route = url && store.table("route")[url.hostname + url.pathname];
    const hasFailed = page ? isFailure(page) : route?.rps > 0 && route.ok + route.slow === 0;
    const status = isDown || hasFailed ? "broken" : url ? "flowing" : "idle";
    const total = (field) => Object.values(demand).reduce((sum, rate) => sum + rate[field], 0);
    const table = ruleTable(view, shown, match, words.includes("ports"), rules.length - shown.length);
    const backends = h("div", { class: "cards backends" }, keys.map((key) => {
      const own = rules.filter((rule) => rule.serviceKey === key);
      const line = !own.length ? "" : isDown ? "broken" : match?.serviceKey === key ? status : "idle";
      // The rates only count customers, so they would contradict a caller.
      const rate = !app && (isDown ? NO_REQUESTS : demand[key]);
      return backend(view, key, own, line, rate, page, words.includes("ports"));
    }));
    const services = app && keys.length > 0 ? h("div", { class: "sideways" }, h(Caller, { view, app, service: keys[0].split("/")[1] }), backends) : backends;
    return [
      words.some((word) => word.includes("://")) && link(status, isDown && total("errors") > 0 && healthOf({ rps: total("rps"), errors: total("errors"), slow: 0 }).text),
      words.includes("plain") && !isDown ? table : named(view, ["controller"], { class: `card controller ${isDown ? "bad dashed" : ""}` },
        h("div", { class: "about" }, h("span", { class: "kind" }, t("Ingress controller")), h("b", null, CONTROLLER),
          isDown ? state("bad", `✕ ${t("No pods running")}`) : [podMarks(view, controllers, null, { size: "dot" }), h("small", null, many("{n} pod", "{n} pods", controllers.length))]),
        table, words.includes("nginx") && nginxConfig(view, shown)),
      fileName ? secretRow(view, fileName, rules.find((rule) => rule.host === url?.hostname)?.secret) : !words.includes("nginx") && services,
    ];
  }));
}

const hostsOf = (rules) => [...new Set(rules.map((rule) => rule.host))].sort().map((host) => [host, rules.filter((rule) => rule.host === host)]);

function ruleTable(view, rules, match, hasPorts, hidden) {
  return named(view, ["ingress"], { class: "card rules", "data-anchor": "rules" },
    kindLabel("Ingress", t("Ingress rules")),
    !rules.length && h("small", null, t("no rules")),
    hostsOf(rules).map(([host, own]) => [
      h("div", { class: "title" }, h("b", null, host || "*"), certificate(own[0].secret)),
      own.map((rule, i) => thing(view, "Ingress", rule.ingress, { key: `${host} ${i}`, names: [], class: `route ${rule === match ? "matched" : ""}`, "aria-current": rule === match },
        h("code", null, rule.path || "/"), h("i", { "aria-hidden": true }, "→"), h("code", null, rule.service, hasPorts && `:${rule.port}`),
        own.some((other) => other !== rule && other.path === rule.path) && h("small", null, rule.ingress.split("/")[1]),
        rule === match && h("small", null, t("match")))),
    ]),
    hidden > 0 && h("small", null, t("Other rules, not shown: {n}", { n: hidden })));
}

/** `secret` is undefined without HTTPS, and empty while the controller uses its default certificate. */
function certificate(secret) {
  if (secret === undefined) return null;
  return secret ? state("ok", `✓ HTTPS · ${secret.split("/").at(-1)}`) : state("warn", `✕ ${t("certificate missing")}`);
}

/** Draw a certificate and its key on the learner's computer, and the Secret that the controller reads them from. */
function secretRow(view, name, secret) {
  const files = [[`${name}.crt`, t("certificate")], [`${name}.key`, t("private key")]].filter(([file]) => view.store.table("file")[file]);
  const list = files.map(([file, meaning]) => h("span", { class: "title" }, h("code", null, file), h("small", null, meaning)));
  const status = secret ? "flowing" : "idle";
  return h("div", { class: "sideways tls" },
    named(view, ["files"], { class: "card" }, h("span", { class: "kind" }, t("Your computer")), files.length ? list : h("small", null, t("certificate missing"))),
    link(status),
    h("div", null, link(status), named(view, ["secret"], { class: `card ${secret ? "" : "dashed warn"}` }, kindLabel("Secret", t("Secret")),
      secret ? [h("b", null, secret.split("/").at(-1)), state("ok", `✓ ${t("certificate and key")}`)] : state("warn", t("not found")))));
}

/** Write the rules the way that someone would configure nginx by hand. */
function nginxConfig(view, rules) {
  const servers = hostsOf(rules).map(([host, own]) => [
    "server {", `  server_name ${host || "_"};`,
    ...own.map((rule) => `  location ${rule.path_type === "Exact" ? "= " : ""}${rule.path} { proxy_pass http://${rule.service}; }`), "}"]);
  return named(view, ["nginx"], { class: "card config" }, h("span", { class: "kind" }, t("The same rules in nginx.conf")), h("pre", null, servers.flat().join("\n")));
}

function backend(view, key, rules, line, rate, page, hasPorts) {
  const service = view.store.table("service")[key];
  const pods = podsBehind(view, key);
  const { level, text } = backendHealth(view, service, rules, rate);
  return h("div", { key, style: laneStyle(service) },
    link(line),
    serviceCard(view, key, { isBroken: level === "bad" }, hasPorts && service && h("code", null, `:${service.ports[0]}`), state(level, text)),
    link(service?.endpoints?.length ? (line === "flowing" || rate === false ? "flowing" : "idle") : ""),
    podMarks(view, pods, page), h("small", { class: "centered" }, many("{n} pod", "{n} pods", pods.length)));
}

function backendHealth(view, service, rules, rate) {
  if (!service) return { level: "bad", text: t("not found") };
  if (!rules.length) return { level: "", text: t("no rule") };
  if (service.endpoints?.length === 0) return { level: "bad", text: t("no ready pods") };
  if (view.explains && rules.some(({ port }) => typeof port === "number" && !service.ports.includes(port))) return { level: "bad", text: t("wrong port") };
  return rate ? healthOf(rate) : { level: "", text: "" };
}
