// The `servers` figure: servers without Kubernetes, their containers, and the customers' traffic.

import { h } from "preact";
import { ratesOf } from "../diagram/traffic.js";
import { healthOf } from "../state/demand.js";
import { many, number, t } from "../words.js";
import { link, state, thing } from "./parts.js";
import { librariesCard } from "./servers-libraries.js";
import { memoryCard } from "./servers-memory.js";
import { containerBox, containerState, containersOn, serverCard } from "./servers-parts.js";

export function draw(view, ...words) {
  const all = Object.keys(view.store.table("server")).sort();
  const chosen = all.filter((name) => words.includes(name));
  const names = chosen.length ? chosen : all;
  const columns = (content) => h("div", { class: "server-row", style: `--servers:${names.length}` }, names.map(content));
  if (words.includes("memory")) return columns((name) => memoryCard(view, name));
  if (words.includes("libraries")) return columns((name) => librariesCard(view, name));
  const rates = words.includes("users") ? Object.values(ratesOf(view.store)) : [];
  const received = Object.assign({}, ...rates.map((each) => each.pods));
  const total = (field) => rates.reduce((sum, each) => sum + each[field], 0);
  const health = healthOf({ rps: total("rps"), errors: total("errors"), slow: total("slow") });
  return [
    rates.length > 0 && [customers(view, health), columns((name) => trafficLine(view, name, received, health))],
    columns((name) => containersCard(view, name, received)),
  ];
}

function customers(view, { level, text }) {
  return thing(view, "Users", "", { class: `card shoppers ${level}` }, h("b", null, t("Customers")), state(level, text));
}

function trafficLine(view, server, received, health) {
  const containers = containersOn(view.store, server);
  const rps = containers.reduce((sum, row) => sum + (row.serves ? received[row.key] ?? 0 : 0), 0);
  if (rps > 0) return link("flowing", t("{n}/s", { n: number(rps) }));
  const isBroken = health.level === "bad" && containers.some((row) => row.ports.length);
  return isBroken ? link("broken", "✕") : h("div", { class: "link-down" });
}

function containersCard(view, server, received) {
  const containers = containersOn(view.store, server).map((row) =>
    containerBox(view, row, { class: "listed", names: [`pod/${row.name}`, ...(received[row.key] ? ["serving"] : [])] },
      h("b", null, row.name), containerState(row),
      row.restarts > 0 && h("small", null, many("{n} restart", "{n} restarts", row.restarts))));
  return serverCard(view, server, "",
    h("div", { class: "container-list" }, containers.length ? containers : h("small", { class: "vacant" }, t("no containers"))),
    h("div", { class: "base" }, "Docker"));
}
