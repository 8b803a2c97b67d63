// The `service` figure: a Service, who calls it, and the pods that are and aren't its endpoints.

import { h } from "preact";
import { isFailure } from "../browser/tab.js";
import { namesOf as machinesOf } from "../cluster/inventory.ts";
import { sentence } from "../inspect/sentence.js";
import { demandOf, healthOf } from "../state/demand.js";
import { namesOf } from "../state/names.js";
import { nodeCard, podCard, serviceCard } from "../views/figures/objects.tsx";
import { kindLabel, laneStyle, link, named, state, thing, wire } from "../views/figures/parts.tsx";
import { many, number, t } from "../words.js";
import { Caller, belowBrowser, callerIn, podMarks, podsBehind, selects } from "./service-parts.js";
import "../../css/figures/service.css";

export function draw(view, name, ...words) {
  const key = `default/${name}`;
  const service = view.store.table("service")[key];
  const has = Object.fromEntries(words.map((word) => [word, true]));
  const hasBrowser = words.some((word) => word.includes("://"));
  const isOutside = has.outside || hasBrowser;
  const app = callerIn(words);
  const rate = demandOf(view.store)[key];
  const pods = podsBehind(view, key);
  const columns = [has.labels && "5.8em", has.ports && "4.7em", has.replies ? "12.6em" : "5.8em"].filter(Boolean).join(" ");
  return h("div", { class: "narrow stack", style: `${laneStyle(service)};--columns:${columns}` },
    belowBrowser(view, words, (url, page) => [
      isOutside ? entrances(view, service, url, page, hasBrowser) : app ? h(Caller, { view, app, service: name }) : rate && customers(view, rate),
      service ? serviceRow(view, key, service, has, isOutside) : named(view, [`service/${name}`], { class: "card vacant missing" }, h("span", null, sentence(t("No Service is named `{host}`."), { host: name }))),
      isOutside
        ? [link(page && !isFailure(page) ? "flowing" : "idle"), podMarks(view, pods, page, { hasNodes: true }), h("small", { class: "centered" }, many("{n} pod", "{n} pods", pods.length))]
        : h("div", { class: "pod-rows" }, selectedFirst(view, service, pods).map((each) => podRow(view, each, service, rate, has))),
      has.deployment && deployment(view, name),
    ]));
}

function customers(view, rate) {
  const { level, text } = healthOf(rate);
  return [
    thing(view, "Users", "", { class: `card spread caller ${level}` }, h("b", null, t("Customers")), state(level, text)),
    link(level === "bad" ? "broken" : level ? "flowing" : "idle"),
  ];
}

/** Draw the ways in from outside: the load balancer, and the node port on each worker. */
function entrances(view, service, url, page, hasBrowser) {
  const status = page ? (isFailure(page) ? "broken" : "flowing") : "idle";
  const nodePort = service?.node_ports[0];
  const isBalanced = Boolean(service?.external_ip) && url?.hostname === service.external_ip;
  return [
    service?.type === "LoadBalancer" && [
      hasBrowser && link(isBalanced ? status : "idle"),
      named(view, ["balancer"], { class: `card spread caller ${service.external_ip ? "" : "dashed warn"}` }, h("b", null, t("Load balancer")),
        h("span", null, h("small", null, t("External IP")), " ", h("code", null, service.external_ip || "<pending>"))),
    ],
    h("div", { class: "cards nodes" }, machinesOf(view.store).workers.map((name) => {
      const { address, power } = view.store.table("machine")[name] ?? {};
      const isOn = power === "on";
      const isUsed = (isOn && isBalanced) || url?.hostname === address;
      const line = (isDrawn) => link(isDrawn ? (isUsed ? status : "idle") : "");
      return h("div", { key: name }, line(isUsed || service?.type === "LoadBalancer"),
        nodeCard(view, name, { real: null, recorded: null }, h("code", null, address),
          !isOn ? state("bad", `✕ ${t("powered off")}`) : nodePort ? state("ok", t("port {port}", { port: String(nodePort) })) : h("small", null, t("no open port"))),
        line(nodePort && isOn));
    })),
  ];
}

const cell = (label, value, isWrong = false) =>
  h("span", { class: `cell ${isWrong ? "wrong" : ""}` }, h("small", null, label), h("code", null, isWrong && "✕ ", value));
const pairs = (labels) => Object.entries(labels).map((pair) => pair.join("=")).join(" ") || "–";

/** A named port, or a pod that isn't listening yet, can't be compared. */
const missesPort = ({ target_ports: [target] }, pod) => typeof target === "number" && pod.ports.length > 0 && !pod.ports.includes(target);

function serviceRow(view, key, service, has, isOutside) {
  const endpoints = (service.endpoints ?? []).map((each) => view.store.table("pod")[each]).filter(Boolean);
  const hasWrongPort = endpoints.some((pod) => missesPort(service, pod));
  const selectsNothing = !podsBehind(view, key).some((each) => selects(service, view.store.table("pod")[each]));
  return serviceCard(view, key, { class: "columns", isBroken: !endpoints.length || hasWrongPort },
    h("small", { class: "title" }, h("code", null, [service.cluster_ip, ...service.ports.slice(0, 1)].join(":")), (isOutside || service.type !== "ClusterIP") && service.type),
    h("div", null,
      has.labels && cell(t("Selector"), pairs(service.selector), view.explains && selectsNothing),
      has.ports && cell(t("Target port"), service.target_ports[0], view.explains && hasWrongPort),
      h("span", { class: "cell last" }, h("small", null, t("Endpoints")), state(endpoints.length ? "" : "bad", number(endpoints.length)))));
}

/** Put the pods that the selector doesn't match last, so that the Service's line doesn't run past them. */
function selectedFirst({ store }, service, keys) {
  const rank = (key) => (service && selects(service, store.table("pod")[key]) ? 0 : 1);
  return [...keys].sort((a, b) => rank(a) - rank(b));
}

function podRow(view, key, service, rate, has) {
  const pod = view.store.table("pod")[key];
  const name = has.labels && has.ports ? pod.app : pod.name.replace(/-[a-z0-9]+-(?=[a-z0-9]{5}$)/, "-…");
  const isEndpoint = Boolean(service?.endpoints?.includes(key));
  const isSelected = service && selects(service, pod);
  return h("div", { key, class: `pod-row ${isEndpoint ? "endpoint" : service && !isSelected ? "unselected" : ""}` },
    isEndpoint && wire(view.explains && missesPort(service, pod) ? "broken" : !has.replies && rate?.pods[key] > 0 ? "flowing" : "connected"),
    podCard(view, key, { class: "columns", name, detail: has.nodes ? pod.node : pod.ip || "–", names: [...namesOf(view.store, "Pod", key), pod.node] },
      has.labels && cell(t("Label"), pairs(pod.labels), view.explains && service && !isSelected),
      has.ports && cell(t("Listens on"), pod.ports.join(" ") || "–", view.explains && isEndpoint && missesPort(service, pod)),
      h("span", { class: "cell last" }, has.replies && isEndpoint ? replies(view, key) : service && membership(pod, isEndpoint, isSelected, rate?.pods[key]))));
}

function membership(pod, isEndpoint, isSelected, rps) {
  if (isEndpoint) return [state("ok", t("Endpoint")), rps > 0 && h("small", { class: "num" }, t("{n}/s", { n: number(rps) }))];
  const reason = pod.deleting !== null ? t("Terminating") : isSelected ? t("Not ready") : t("Not selected");
  return [state("warn", reason), h("small", null, t("no requests"))];
}

/** Draw the numbers of the terminal's latest requests that a pod served. */
function replies({ store }, key) {
  const numbers = store.sentRequest?.receivers?.flatMap((each, i) => (each === key ? [i + 1] : [])) ?? [];
  if (!numbers.length) return state("", t("Endpoint"));
  return [h("small", null, t("Request number")), h("span", { class: "replies" }, numbers.map((each) => h("i", null, each)))];
}

function deployment(view, name) {
  const workload = view.store.table("workload")[`default/Deployment/${name}`];
  return workload && thing(view, "Deployment", `default/${name}`, { class: "card title deployment" },
    kindLabel("Deployment", t("Deployment")), h("b", null, name), h("small", null, many("{n} pod", "{n} pods", workload.wanted)));
}
