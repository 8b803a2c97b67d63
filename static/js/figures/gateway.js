// The `gateway` figure: how the customers of an address are split between Services and versions.

import { h } from "preact";
import { podTile, serviceCard } from "./objects.tsx";
import { kindLabel, link, named, podsOf, state, thing } from "./parts.tsx";
import { many, number, t } from "../words.js";
import "../../css/figures/gateway.css";

export const topics = ["gateway"];

/** How many people stand for the customers. */
const CROWD = 20;
const PERSON = "M8 1.5a3.3 3.3 0 1 1 0 6.6 3.3 3.3 0 0 1 0-6.6zM1.5 20v-5a5.5 5.5 0 0 1 5.5-5.5h2a5.5 5.5 0 0 1 5.5 5.5v5z";
const CROSS = "M5.5 12.3l5 5m0-5l-5 5";

const sum = (values) => values.reduce((total, value) => total + value, 0);
const versionOf = (image) => image.split(":").at(-1);
const nameOf = (key) => key.split("/")[1];

export function draw(view, address, ...apps) {
  const { store } = view;
  const route = store.table("route")[address];
  const rule = store.table("gateway")[address];
  if (!route?.rps) return null;
  const served = Object.fromEntries(route.pods);
  const columns = apps.map((app) => {
    const pods = podsOf(view, [app]);
    return { app, pods, rate: sum(pods.map((key) => served[key] ?? 0)), failing: sum(pods.map((key) => rule?.failing[key] ?? 0)) };
  });
  const percent = (rate) => Math.round((rate / route.rps) * 100);
  return h("div", { class: "narrow split" },
    customers(view, route, rule, percent),
    link(rule ? "flowing" : "broken"),
    entrance(view, address, rule),
    h("div", { class: "branches" },
      placeServices(store, rule?.backends ?? [], columns).map((place) => branch(view, place, percent)),
      columns.map((column, i) => deployment(view, column, i, percent))));
}

/** Draw a row of people, grouped by the version that they get or by getting an error. */
function customers(view, route, rule, percent) {
  const byVersion = new Map();
  for (const [key, rate] of route.pods) {
    const version = versionOf(view.store.table("pod")[key]?.image ?? "");
    byVersion.set(version, (byVersion.get(version) ?? 0) + rate - (rule?.failing[key] ?? 0));
  }
  const versions = [...byVersion].sort().map(([version, rate]) => ({ version, rate }));
  const groups = [...versions, { rate: sum(Object.values(route.failed)) }].filter(({ rate }) => percent(rate) > 0);
  const total = sum(groups.map(({ rate }) => rate));
  const counts = groups.map(({ rate }) => Math.max(1, Math.round((rate / total) * CROWD)));
  counts[counts.indexOf(Math.max(...counts))] += CROWD - sum(counts);
  const tone = ({ version }) => (version === undefined ? "failed" : versionClass(version));
  return named(view, ["users"], { class: "card customers" },
    h("div", { class: "even crowd", "aria-hidden": true }, groups.flatMap((group, i) => Array.from({ length: counts[i] }, () =>
      h("svg", { viewBox: "0 0 16 20", class: tone(group) }, h("path", { d: PERSON }), group.version === undefined && h("path", { class: "cross", d: CROSS }))))),
    h("div", { class: "spread outcomes" }, groups.map((group) => h("b", { class: tone(group) }, group.version === undefined
      ? t("{n}% get an error", { n: percent(group.rate) })
      : t("{n}% get version {version}", { n: percent(group.rate), version: group.version })))));
}

/** Consecutive versions get different colors. */
const versionClass = (version) => `version-${sum([...version].map((digit) => Number(digit) || 0)) % 2}`;

function entrance(view, address, rule) {
  if (!rule) return h("div", { class: "card centered entrance dashed bad" }, h("code", null, address), state("bad", t("no rule")));
  const card = (kind, key, ...more) => thing(view, kind, key, { class: "card centered entrance", names: [kind.toLowerCase()] }, kindLabel(kind), h("b", null, nameOf(key)), more);
  return [
    rule.gateway && [card("Gateway", rule.gateway), link("flowing")],
    card(rule.kind, rule.key, h("code", null, address)),
  ];
}

/** Put each Service above the Deployments that it selects. A Deployment without a backend gets a Service of its own, if it has one. */
function placeServices(store, backends, columns) {
  const services = store.table("service");
  const covered = (key) => columns.flatMap(({ pods }, i) => (pods.some((pod) => services[key]?.endpoints?.includes(pod)) ? [i] : []));
  const places = backends.map((backend) => ({ key: backend.service, backend, at: covered(backend.service) }));
  const free = columns.map((_, i) => i).filter((i) => !places.some(({ at }) => at.includes(i)));
  for (const place of places) if (!place.at.length) place.at = [free.shift() ?? columns.length];
  const unused = free.map((i) => ({ key: Object.keys(services).find((key) => covered(key).join() === String(i)), at: [i] }));
  return [...places, ...unused.filter(({ key }) => key)];
}

function branch(view, { key, backend, at }, percent) {
  const share = percent(backend?.rate ?? 0);
  const exists = key in view.store.table("service");
  const problem = !exists ? t("not found") : backend && !backend.has_endpoints && t("no endpoints");
  const label = backend && backend.weight !== null && [
    h("b", null, t("weight {n}", { n: number(backend.weight) })), backend.header && h("code", null, `+ ${backend.header}`)];
  return h("div", { key, class: `branch ${backend ? "" : "unused"}`, style: `grid-column:${at[0] + 1}/${at.at(-1) + 2};--share:${share / 100}` },
    link(!share ? "idle" : problem ? "broken" : "flowing", label),
    serviceCard(view, key, { class: "centered entrance", isBroken: Boolean(problem && share) }, problem && state(share ? "bad" : "", problem)));
}

function deployment(view, { app, pods, rate, failing }, column, percent) {
  const key = `default/Deployment/${app}`;
  const row = view.store.table("workload")[key];
  const style = `grid-column:${column + 1};--share:${percent(rate) / 100}`;
  const versions = pods.map((pod) => versionOf(view.store.table("pod")[pod].image));
  const version = row && versionOf(row.images[0]);
  const isMixed = versions.some((each) => each !== version);
  const status = failing ? state("bad", `✕ ${t("failing")}`) : rate > 0 && state("ok", `✓ ${t("working")}`);
  return h("div", { key, class: `workload ${row ? "" : "unused"}`, style },
    link(rate ? "flowing" : "idle", pods.length > 0 && h("b", null, `${percent(rate)}%`)),
    named(view, [`deployment/${app}`], { class: `card ${row ? "" : "dashed"} ${failing ? "bad" : ""}` },
      h("div", { class: "title" }, h("b", null, app), row && h("b", { class: `tag neutral ${versionClass(version)}` }, version), status),
      h("div", { class: "pods" }, pods.map((pod, i) => podTile(view, pod, isMixed && versions[i])),
        !pods.length && h("small", null, row ? many("{n} pod", "{n} pods", 0) : t("not created yet")))));
}
