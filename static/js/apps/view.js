// The Apps view: one band per namespace and one row per workload, in the order that a request travels.
//
// It's a function of the lab's tables, like the Nodes view, and it serves the lab, lessons and the projector.

import { h } from "preact";
import { many, number, t } from "../words.js";
import { arrange, isSame, isSpare, objectKey } from "./arrange.js";
import { kindLabel, pickable, worst, wrappable } from "./cards.js";
import { explanation } from "../cluster/problems.js";
import { fronts } from "./traffic.js";
import { useCard, uses } from "./uses.js";
import { workload } from "./workload.js";
import "../../css/apps.css";

/** The columns beside the workloads. */
export const COLUMNS = ["sources", "services", "uses"];
const QUOTAS_MAX = 3;

/**
 * Draw the view.
 * @param {object} options
 * @param {any} options.actions null for a picture in which nothing can be selected
 * @param {string[]} [options.columns] which of COLUMNS to show
 * @param {string[]} [options.only] the names of the rows to show, or none for all
 * @param {string} [options.search] show only rows that mention this text
 * @param {boolean} [options.explains] false hides the explanations and leaves the facts that kubectl would show
 * @param {(kind: string, key: string) => boolean} [options.isLit] highlights objects
 * @param {(kind: string, key: string) => string[]} [options.namesOf] the names by which a lesson refers to an object
 */
export function appsView(store, now, { actions, columns = COLUMNS, only, search, explains = true, isLit, namesOf }) {
  const view = { store, now, actions, explains, isLit, namesOf, shows: new Set(columns) };
  const bands = arrange(store.tables, { only, search });
  const system = bands.filter((each) => each.system);
  const hidden = COLUMNS.filter((each) => !view.shows.has(each)).map((each) => `without-${each}`);
  return h("div", { class: ["apps", ...hidden].join(" "), key: "apps" },
    h("div", { class: "heads", "aria-hidden": true },
      h("span", { class: "over-sources" }, t("Traffic from")), h("span", { class: "over-services" }, t("Service")),
      h("span", { class: "over-workloads" }, t("Workload and pods")), h("span", { class: "over-uses" }, t("Uses"))),
    explains && store.table("office").etcd?.writes === false && h("p", { class: "frozen", key: "frozen", "data-term": "quorum" },
      t("The control plane has no quorum. Running pods keep serving, but nothing can be changed or replaced.")),
    bands.filter((each) => !each.system).map((each) => band(view, each)),
    system.length > 0 && systemBands(view, system, Boolean(search || only?.length)),
    !bands.length && h("p", { class: "empty" }, t("No apps match your search.")));
}

/** The cluster's own apps stay collapsed until someone wants them. Failing ones are shown, unless that would be a hint. */
function systemBands(view, bands, isFiltered) {
  const { store, actions } = view;
  const isOpen = store.showSystem || isFiltered;
  const shown = bands.map((each) => ({ ...each, rows: each.rows.filter((entry) => isOpen || (view.explains && entry.problems.length)) })).filter((each) => each.rows.length);
  const [pods, ready] = ["pods", "ready"].map((field) => number(bands.reduce((total, each) => total + each[field], 0)));
  return [
    actions?.toggleSystem && !isFiltered && h("button", { type: "button", class: "band folded", key: "system", "aria-expanded": String(isOpen), onclick: actions.toggleSystem },
      h("span", { class: "kind" }, t("System namespaces")), h("b", null, bands.map((each) => each.name).join(", ")),
      h("span", { class: "num" }, t("{ready}/{wanted} pods ready", { ready, wanted: pods }))),
    shown.map((each) => band(view, each)),
  ];
}

function band(view, namespace) {
  const { name, rows, omitted } = namespace;
  const spare = view.shows.has("uses") ? rows.filter(({ row }) => isSpare(row)) : [];
  return h("section", { class: "band", key: `namespace ${name}`, "aria-label": name ? `Namespace ${name}` : t("Cluster-wide objects") },
    h("div", { class: "band-head" },
      h("h2", null, name
        ? pickable(view, "Namespace", name, { class: "name" }, kindLabel("Namespace"), " ", h("b", null, wrappable(name)))
        : t("Cluster-wide objects")),
      namespace.terminating && h("span", { class: "state warn" }, "Terminating"),
      quotas(view, namespace)),
    rows.filter(({ row }) => !isSpare(row)).map((entry) => appRow(view, entry)),
    spare.length > 0 && spareObjects(view, spare),
    omitted > 0 && h("p", { class: "empty" }, many("{n} more object isn’t shown. Use kubectl to list it.", "{n} more objects aren’t shown. Use kubectl to list them.", omitted)),
    !rows.length && !omitted && h("p", { class: "empty" }, t("This namespace has no apps yet.")));
}

function quotas(view, { name: ns, quotas: all }) {
  const problems = view.explains ? Object.values(view.store.table("problem")) : [];
  const shown = [...all].sort((a, b) => b.full - a.full).slice(0, QUOTAS_MAX);
  return h("div", { class: "facts" }, shown.map((quota) => {
    const key = objectKey({ ns, name: quota.name });
    const isExceeded = problems.some(({ object, reason }) => isSame(object, "ResourceQuota", key) && reason.params.resource === quota.resource);
    return pickable(view, "ResourceQuota", key, { class: `chip ${isExceeded ? "bad" : quota.full ? "warn" : ""}`, key: `${key} ${quota.resource}` },
      h("span", { "data-term": "quota" }, t("Quota: {resource} {used} of {hard}", quota)));
  }));
}

function appRow(view, entry) {
  const { key, row } = entry;
  return h("div", { class: "app", key, "data-app": key, role: "group", "aria-label": `${row.kind} ${row.name}` },
    view.shows.has("services") && fronts(view, entry), workload(view, entry), view.shows.has("uses") && uses(view, entry));
}

function spareObjects(view, entries) {
  return h("div", { class: "spare", key: "spare" },
    h("h3", null, t("Not connected to a workload")),
    entries.map(({ key, row, problems }) => h("div", { key, "data-app": key },
      row.uses.length
        ? useCard(view, objectKey(row), row.uses[0], worst(problems))
        : pickable(view, row.kind, objectKey(row), { class: "box" }, kindLabel(row.kind), h("b", null, wrappable(row.name))),
      view.explains && problems.map((each) => explanation(each, view.now)))));
}
