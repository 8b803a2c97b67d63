// The `traffic` figure: the customers, and how their requests to each Service are doing.

import { h } from "preact";
import { namesOf } from "../diagram/scene.js";
import { ratesOf } from "../diagram/traffic.js";
import { number, t } from "../words.js";
import { kindLabel, link, state, thing } from "./parts.js";

/** A smaller rate would be shown as 0/s. */
const VISIBLE_RPS = 0.5;

export function draw(view, ...names) {
  const keys = names.length ? names.map((name) => `default/${name}`) : namesOf(view.store).services;
  const rates = ratesOf(view.store);
  const total = (field) => keys.reduce((sum, key) => sum + (rates[key]?.[field] ?? 0), 0);
  return [
    thing(view, "Users", "", { class: `card customers-card ${total("errors") > VISIBLE_RPS ? "bad" : ""}` },
      h("b", null, t("Customers")), h("span", { class: "num" }, t("{n} requests per second", { n: number(total("rps")) }))),
    h("div", { class: "cards" }, keys.map((key) => service(view, key, rates[key] ?? { rps: 0, errors: 0 }))),
  ];
}

function service(view, key, { rps, errors }) {
  const isFailing = errors > VISIBLE_RPS;
  const lane = view.store.table("service")[key]?.lane ?? 5;
  return h("div", { key, style: `--lane:var(--l-${lane})` },
    link(isFailing ? "broken" : rps ? "flowing" : "idle"),
    thing(view, "Service", key, { class: `card dashed laned ${isFailing ? "bad" : ""}` },
      kindLabel("Service"), h("b", null, key.split("/")[1]),
      isFailing ? state("bad", t("{n}/s failing", { n: number(errors) })) : state(rps ? "ok" : "", t("{n}/s", { n: number(rps) }))));
}
