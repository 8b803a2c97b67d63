// Loads the figures that a step needs, with their styles and translations, and lays them out in rows.
//
// A figure is a module that exports `draw(view, ...arguments)`. clusterlab/content/figures/ declares its arguments.
// If it draws from a subject's table, it also exports `topics`.

import { h } from "preact";
import { later } from "../later.js";
import { loadStylesheet } from "../stylesheet.js";

const LOADERS = {
  browser: () => import("./browser.js"),
  capacity: () => import("./capacity.js"),
  config: () => import("./config.js"),
  "control-plane": () => import("./control-plane.js"),
  deployment: () => import("./deployment.js"),
  drain: () => import("./drain.js"),
  gateway: () => import("./gateway.js"),
  heartbeats: () => import("./heartbeats.js"),
  ingress: () => import("./ingress.js"),
  job: () => import("./job.js"),
  layers: () => import("./layers.js"),
  manifest: () => import("./manifest.js"),
  permissions: () => import("./permissions.js"),
  placement: () => import("./placement.js"),
  pod: () => import("./pod.js"),
  policies: () => import("./policies.js"),
  probes: () => import("./probes.js"),
  report: () => import("./report.js"),
  scaling: () => import("./scaling.js"),
  secret: () => import("./secret.js"),
  servers: () => import("./servers.js"),
  service: () => import("./service.js"),
  startup: () => import("./startup.js"),
  statefulset: () => import("./statefulset.js"),
  traffic: () => import("./traffic.js"),
  usage: () => import("./usage.js"),
  volumes: () => import("./volumes.js"),
  workers: () => import("./workers.js"),
};

/**
 * What every figure gets.
 * @typedef {object} FigureView
 * @property {any} store the lab's tables, at the moment that is shown
 * @property {number} now
 * @property {import("../net/lab.js").Lab | null} lab null in a picture that isn't live
 * @property {any} actions null where nothing can be selected
 * @property {boolean} explains whether problems may be explained without giving an answer away
 * @property {string[]} light the names to highlight
 */

/** The stylesheets that a figure builds on, besides base.css. */
const SHARED_STYLES = {
  capacity: ["workers"],
  "control-plane": ["workers"],
  drain: ["workers"],
  ingress: ["browser", "service-parts"],
  layers: ["servers"],
  placement: ["workers"],
  service: ["browser", "service-parts"],
  statefulset: ["storage-parts"],
  volumes: ["storage-parts"],
};

const loadStyles = (name) => ["base", ...(SHARED_STYLES[name] ?? []), name].map((each) => loadStylesheet(`figures/${each}`));

const parse = (rows) => rows.map((row) => row.split("|").map((figure) => figure.trim().split(/\s+/)));

export class Figures {
  /** @param {() => void} changed asks for a redraw */
  constructor(changed) {
    this.modules = Object.fromEntries(Object.entries(LOADERS).map(([name, load]) =>
      [name, later(async () => (await Promise.all([load(), ...loadStyles(name)]))[0], changed)]));
  }

  /** Start loading the figures of some rows, and return whether they have all arrived. */
  load(rows) {
    return parse(rows).flat().map(([name]) => this.modules[name]()).every(Boolean);
  }

  /** Return the topics that the figures of some rows need, as far as they have arrived. */
  topics(rows) {
    return [...new Set(parse(rows).flat().flatMap(([name]) => this.modules[name]()?.topics ?? []))];
  }

  /** @param {FigureView} view */
  draw(view, rows) {
    return h("div", { class: "figures", key: "figures" }, parse(rows).map((row) =>
      h("div", { class: "figure-row", key: row.map(([name]) => name).join(" ") }, row.map(([name, ...words]) =>
        h("div", { class: `figure figure-${name}` }, this.modules[name]().draw(view, ...words))))));
  }
}
