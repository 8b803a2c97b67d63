// The `service` figure: a caller's requests travel through a Service to its endpoints, or stop where they fail.

import { h } from "preact";
import { isFailure } from "../browser/tab.js";
import { namesOf as machinesOf } from "../cluster/inventory.ts";
import { nameSuffix } from "../cluster/status.ts";
import { sentence } from "../inspect/sentence.js";
import { demandOf, healthOf } from "../state/demand.js";
import { namesOf } from "../state/names.js";
import { nodeCard, podCard, serviceCard } from "./objects.tsx";
import { kindLabel, laneStyle, link, named, state, thing, wire } from "./parts.tsx";
import { many, number, t } from "../words.js";
import { Caller, belowBrowser, callerIn, podMarks, podsBehind, selects } from "./service-parts.js";
import "../../css/figures/service.css";

const HTTP_PORT = 80;

export function draw(view, name, ...words) {
  const key = `default/${name}`;
  const service = view.store.table("service")[key];
  const has = Object.fromEntries(words.map((word) => [word, true]));
  const hasBrowser = words.some((word) => word.includes("://"));
  const scene = { view, name, key, service, has, app: callerIn(words), rate: demandOf(view.store)[key], pods: podsBehind(view, key) };
  return h("div", { class: "narrow stack", style: laneStyle(service) },
    belowBrowser(view, words, (url, page) => [
      has.outside || hasBrowser ? fromOutside(scene, url, page, hasBrowser) : fromInside(scene),
      has.deployment && deployment(view, name),
    ]));
}

function fromInside(scene) {
  const { view, name, service, app, rate, has } = scene;
  const isOpen = service?.endpoints?.length > 0 && (!app || service.ports.includes(HTTP_PORT));
  const isCalled = app ? !has.replies : rate?.rps > 0;
  const flow = isOpen && (isCalled ? "flowing" : "connected");
  return [
    app ? h(Caller, { view, app, service: name }) : [customers(view, rate), link(!service ? "broken" : isCalled ? "flowing" : "idle")],
    describeService(scene),
    h("div", { class: "departure" }, service && wire(flow || "broken", "down"),
      service && !isOpen && state("bad", service.endpoints?.length ? t("The Service has no port 80") : t("No pod to send requests to"))),
    podRows(scene, flow),
  ];
}

function fromOutside(scene, url, page, hasBrowser) {
  const { view, service, pods } = scene;
  return [
    entrances(view, service, url, page, hasBrowser),
    describeService(scene, true),
    link(page && !isFailure(page) ? "flowing" : "idle"),
    podMarks(view, pods, page, { hasNodes: true }),
  ];
}

function customers(view, rate) {
  const { level, text } = healthOf(rate);
  return thing(view, "Users", "", { class: `card spread caller ${level}` }, h("b", null, t("Customers")), state(level, text));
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

const fact = (label, value) => h("span", { class: "title" }, h("small", null, label), value);

/** Draw labels, in the Service's color if its selector has them too. */
const labelTags = (labels, service) => Object.entries(labels).map(([key, value]) =>
  h("code", { class: `tag ${service?.selector[key] === value ? "matching" : "neutral dashed"}` }, `${key}=`, h("wbr"), value));

/** A named port, or a pod that isn't listening yet, can't be compared. */
const missesPort = ({ target_ports: [target] }, pod) => typeof target === "number" && pod.ports.length > 0 && !pod.ports.includes(target);

function describeService({ view, name, key, service, has }, isOutside = false) {
  if (!service) return named(view, [`service/${name}`], { class: "card vacant missing" }, h("span", null, sentence(t("No Service is named `{host}`."), { host: name })));
  const count = service.endpoints?.length ?? 0;
  return serviceCard(view, key, { class: "spread", isBroken: !count },
    h("span", { class: "title" },
      h("code", null, [service.cluster_ip, ...service.ports.slice(0, 1)].join(":"), has.ports && ` → ${service.target_ports[0] ?? "–"}`),
      (isOutside || service.type !== "ClusterIP") && h("small", null, service.type)),
    has.labels && fact(t("Selector"), labelTags(service.selector, service)),
    fact(t("Endpoints"), state(count ? "" : "bad", number(count))));
}

/** Draw the pods, oldest first, so that they keep their places. A wire runs down the left side and along each row. */
function podRows(scene, flow) {
  const { pods, service, has } = scene;
  const columns = has.addresses ? 3 : has.labels ? 5 : 4;
  const isReached = (key) => flow && service.endpoints.includes(key);
  return Array.from({ length: Math.max(1, Math.ceil(pods.length / columns)) }, (_, row) => {
    const keys = pods.slice(row * columns, (row + 1) * columns);
    const reach = keys.findLastIndex(isReached) + 1;
    return h("div", { class: "pod-row", "data-anchor": has.ports && !service ? "pods" : undefined, style: `--columns:${columns};--reach:${reach}` },
      pods.slice((row + 1) * columns).some(isReached) && h("div", { class: "trunk" }, wire(flow, "down")),
      reach > 0 && h("div", { class: "branch" }, wire(flow)),
      keys.map((key) => destination(scene, key, isReached(key) && flow)));
  });
}

function destination({ view, name, service, rate, has }, key, flow) {
  const pod = view.store.table("pod")[key];
  const isRefused = flow && missesPort(service, pod);
  const rps = !has.replies && rate?.pods[key];
  const wireLabel = has.ports ? service?.target_ports[0] : rps > 0 && t("{n}/s", { n: number(Math.round(rps)) });
  // A relabeled pod belongs to another app, but its name hasn't changed.
  const look = { name: pod.name.startsWith(`${name}-`) && nameSuffix(pod.name, pod.app) ? name : pod.app, names: [...namesOf(view.store, "Pod", key), pod.node] };
  return h("div", { key, class: "destination" },
    link(isRefused ? "broken" : flow || "", flow && wireLabel),
    podCard(view, key, look,
      has.nodes ? h("small", null, pod.node) : (has.addresses || !has.labels) && h("small", null, pod.ip || "–"),
      has.ports && h("small", { class: isRefused ? "state bad" : "" }, t("port {port}", { port: pod.ports.join(" ") || "–" })),
      has.labels && labelTags(pod.labels, service)),
    h("small", { class: "outcome" }, has.replies && flow ? replies(view, key) : service && !service.endpoints?.includes(key) && state("warn", whyLeftOut(service, pod))));
}

function whyLeftOut(service, pod) {
  if (pod.deleting !== null) return t("Terminating");
  return selects(service, pod) ? t("Not ready") : t("Not selected");
}

/** Draw the numbers of the terminal's latest requests that a pod served. */
function replies({ store }, key) {
  const numbers = store.sentRequest?.receivers?.flatMap((each, i) => (each === key ? [i + 1] : [])) ?? [];
  return numbers.length > 0 && [t("Request number"), h("span", { class: "replies" }, numbers.map((each) => h("i", null, each)))];
}

function deployment(view, name) {
  const workload = view.store.table("workload")[`default/Deployment/${name}`];
  return workload && thing(view, "Deployment", `default/${name}`, { class: "card title deployment" },
    kindLabel("Deployment", t("Deployment")), h("b", null, name), h("small", null, many("{n} pod", "{n} pods", workload.wanted)));
}
