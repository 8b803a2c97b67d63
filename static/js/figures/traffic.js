// The `traffic` figure: the customers, and how their requests to each Service are doing.

import { h } from "preact";
import { namesOf } from "../cluster/inventory.ts";
import { demandOf, healthOf } from "../state/demand.js";
import { serviceCard } from "../views/figures/objects.tsx";
import { laneStyle, link, state, thing } from "../views/figures/parts.tsx";
import { number, t } from "../words.js";
import "../../css/figures/traffic.css";

const OPTIONS = ["plain", "small"];

export function draw(view, ...words) {
  const names = words.filter((word) => !OPTIONS.includes(word));
  const demand = demandOf(view.store);
  const keys = names.length ? names.map((name) => `default/${name}`) : namesOf(view.store).services;
  const counted = names.length ? keys.map((key) => demand[key]) : Object.values(demand);
  const [rps, errors, slow] = ["rps", "errors", "slow"].map((field) => counted.reduce((sum, rate) => sum + (rate?.[field] ?? 0), 0));
  const health = healthOf({ rps, errors, slow });
  return [
    !words.includes("small") && thing(view, "Users", "", { class: `card centered ${health.isDown ? "bad" : ""}` },
      h("b", null, t("Customers")), h("span", { class: "num" }, t("{n} requests per second", { n: number(rps) })),
      health.isDown && state("bad", t("all failing"))),
    h("div", { class: "cards" }, keys.map((key) => service(view, key, demand[key], words))),
  ];
}

function service(view, key, rate, words) {
  const isPlain = words.includes("plain");
  const { level, text, isDown } = healthOf(rate);
  return h("div", { key, style: laneStyle(view.store.table("service")[key]) },
    !words.includes("small") && link(isDown ? "broken" : level ? "flowing" : "idle"),
    isPlain
      ? thing(view, "Service", key, { class: `card ${level}` }, h("b", null, key.split("/")[1]), state(level, text))
      : serviceCard(view, key, { isBroken: level === "bad" }, state(level, text)));
}
