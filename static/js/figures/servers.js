// The `servers` figure: servers, their containers, and the customers' traffic.

import { h } from "preact";
import { namesOf } from "../cluster/inventory.ts";
import { ratesOf, healthOf } from "../state/demand.js";
import { link, state, thing } from "../views/figures/parts.tsx";
import { many, number, t } from "../words.js";
import { kubernetesCard, podsOn, reportLine, workerAsServer } from "./servers-cluster.js";
import { kernelCard } from "./servers-kernel.js";
import { librariesCard } from "./servers-libraries.js";
import { memoryCard } from "./servers-memory.js";
import { containerBox, containerState, containersOn, serverCard } from "./servers-parts.js";
import "../../css/figures/servers.css";

const CARDS = { memory: memoryCard, libraries: librariesCard, kernel: kernelCard };

export function draw(view, ...words) {
  const servers = Object.keys(view.store.table("server")).sort();
  const isCluster = servers.length === 0;
  const all = isCluster ? namesOf(view.store).workers : servers;
  const chosen = all.filter((name) => words.includes(name));
  const names = chosen.length ? chosen : all;
  const columns = (content) => h("div", { class: "server-row", style: `--servers:${names.length}` }, names.map(content));
  const option = words.find((word) => Object.hasOwn(CARDS, word));
  if (option && !isCluster) return columns((name) => CARDS[option](view, name));
  const apps = words.filter((word) => word !== "users" && !all.includes(word));
  const contentOf = (name) => (isCluster ? podsOn(view, name, apps) : containersOn(view.store, name));
  const rates = words.includes("users") ? Object.values(ratesOf(view.store)) : [];
  const received = Object.assign({}, ...rates.map((each) => each.pods));
  const total = (field) => rates.reduce((sum, each) => sum + each[field], 0);
  const health = healthOf({ rps: total("rps"), errors: total("errors"), slow: total("slow") });
  return [
    rates.length > 0 && [customers(view, health), columns((name) => trafficLine(contentOf(name), received, health))],
    isCluster
      ? [columns((name) => workerAsServer(view, name, apps)), columns((name) => reportLine(view, name)), kubernetesCard(view, apps)]
      : columns((name) => containersCard(view, name, received)),
  ];
}

function customers(view, { level, text }) {
  return thing(view, "Users", "", { class: `card centered shoppers ${level}` }, h("b", null, t("Customers")), state(level, text));
}

/** `containers` are the rows of a server's containers, or of a worker's pods. */
function trafficLine(containers, received, health) {
  const rps = containers.reduce((sum, row) => sum + ((row.serves ?? !row.ghost) ? received[row.key] ?? 0 : 0), 0);
  if (rps > 0) return link("flowing", t("{n}/s", { n: number(rps) }));
  if (containers.some((row) => row.serves && row.ports?.length)) return link("idle");
  const isBroken = health.level === "bad" && containers.some((row) => row.ghost || row.ports?.length);
  return link(isBroken ? "broken" : "");
}

function containersCard(view, server, received) {
  const containers = containersOn(view.store, server).map((row) =>
    containerBox(view, row, { names: [`pod/${row.name}`, ...(received[row.key] ? ["serving"] : [])] },
      containerState(row),
      row.restarts > 0 && h("small", null, many("{n} restart", "{n} restarts", row.restarts))));
  return serverCard(view, server, "",
    h("div", { class: "container-list" }, containers.length ? containers : h("small", { class: "vacant" }, t("no containers"))),
    h("div", { class: "tag neutral base" }, "Docker"));
}
