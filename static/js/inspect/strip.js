// The strip of workloads above the Nodes view, so that scaling takes one click.

import { h } from "preact";
import { t } from "../words.js";
import { namesOf } from "../diagram/scene.js";
import { isMany } from "../tiles/size.js";
import { SCALABLE_KINDS, scaler } from "./scaler.js";

const wide = matchMedia("(min-width: 1400px)");

/** Return the user's scalable workloads, in the order in which the diagram lists their Services. */
export function scalableWorkloads(store) {
  const { services } = namesOf(store);
  const rank = ({ ns, name }) => services.indexOf(`${ns}/${name}`) + 1 || services.length + 1;
  return Object.entries(store.table("workload"))
    .filter(([, row]) => !row.system && SCALABLE_KINDS.includes(row.kind))
    .sort(([keyA, a], [keyB, b]) => rank(a) - rank(b) || keyA.localeCompare(keyB));
}

export function workloadStrip(store, actions) {
  const all = scalableWorkloads(store);
  // The counts of a large lab need wider chips.
  const shown = all.slice(0, (wide.matches ? 4 : 3) - (isMany(store) ? 1 : 0));
  const broken = new Set(Object.values(store.table("problem")).filter((each) => each.level === "bad").map((each) => each.app));
  const isRestBroken = all.slice(shown.length).some(([key]) => broken.has(key));
  return h("div", { class: "workload-strip", role: "group", "aria-label": t("Workloads") },
    shown.map(([key, row]) => chip(store, actions, key, row, broken.has(key))),
    h("div", { class: "extras", key: "extras" },
      all.length > shown.length && h("button", { class: `tool ${isRestBroken ? "broken" : ""}`, key: "more", onclick: () => actions.view("apps") },
        t("+{n} more", { n: all.length - shown.length })),
      store.mayEver && addAppButton(actions)));
}

export const addAppButton = (actions) =>
  h("button", { class: "tool add-app", key: "add app", onclick: (event) => actions.select("NewApp", "form", event.detail === 0) }, t("Add an app"));

function chip(store, actions, id, row, isBroken) {
  const key = `${row.ns}/${row.name}`;
  const isSelected = store.selection?.kind === row.kind && store.selection.key === key;
  return h("div", { class: `workload-chip ${isSelected ? "selected" : ""} ${isBroken ? "broken" : ""}`, key: id },
    h("button", { class: "name", title: key, onclick: (event) => actions.select(row.kind, key, event.detail === 0) },
      h("small", null, row.kind), " ", h("b", null, row.name)),
    scaler(store, actions, row, { where: "strip" }));
}
