// The picture of a lesson or a class: the Nodes view or the Apps view, as a step or a cue chooses.

import { h } from "preact";
import { Switcher } from "../apps/switcher.js";
import { t } from "../words.js";

/** The width in em that a workload and each column beside it need, so that a row fits on one line. */
const WIDTHS_EM = { workload: 36, sources: 10, services: 11, uses: 12 };
/** apps.css stacks a row's columns when there's less room than this. */
const UNSTACKED_EM = 55;
/** At 13 px, the view's smallest text has 11 px. */
const FONT_PX = { min: 13, max: 24 };

export class ViewPicker {
  /**
   * @param {HTMLElement} place holds the Nodes view
   * @param {() => void} changed asks for a redraw
   * @param {{min: number, max: number}} [fontPx] the range of font sizes for the Apps view
   */
  constructor(place, changed, fontPx = FONT_PX) {
    this.switcher = new Switcher(place, changed);
    this.fontPx = fontPx;
    this.fitted = { layout: "", px: 0 };
    this.hasDrawn = false;
    // It may scroll and have no buttons, so the keyboard needs a way in.
    Object.assign(this.switcher.host, { tabIndex: 0, role: "group", ariaLabel: t("Apps") });
  }

  get showsApps() {
    return this.switcher.shown === "apps";
  }

  /**
   * Draw a lab in the chosen view, and subscribe to the tables that the view needs.
   * @param {import("../net/lab.js").Lab} lab
   * @param {{view: string, rows: string[], columns: string[], explains: boolean, light: string[], actions?: any}} choice
   * @param {() => void} drawNodes
   */
  draw(lab, { view: chosen, rows, columns, explains, light, actions = null }, drawNodes) {
    const { store } = lab;
    // Servers without Kubernetes have no workloads.
    const view = chosen === "apps" && store.settings.kind !== "servers" ? "apps" : "nodes";
    this.switcher.wanted = view;
    lab.subscription.set(view === "apps" ? ["problems", "apps"] : []);
    this.switcher.draw(store, () => {
      // A page that opens in the Apps view doesn't flash the Nodes view first.
      this.hasDrawn ||= view === "nodes";
      if (this.hasDrawn) drawNodes();
    }, (appsView) => {
      const shown = columns.filter((each) => each !== "uses" || hasUses(store, rows));
      // The ref runs before the pods take off, so they fly to their final places.
      return h("div", { class: `apps-frame ${shown.length ? "" : "only-workloads"}`, ref: (frame) => frame && this.fit(frame, rows, shown) },
        appsView(store, store.now(), { actions, only: rows, columns: shown, explains, isLit: (kind, key) => isLit(store, light, kind, key) }));
    });
  }

  /** Use the largest font size that fits. It doesn't grow back when pods go away, so the picture holds still. */
  fit(frame, rows, columns) {
    const { fitted, fontPx: { min, max }, switcher: { host } } = this;
    const layout = [host.offsetWidth, host.offsetHeight, rows, columns].join(" ");
    if (layout !== fitted.layout) {
      const needed = Math.max(columns.length ? UNSTACKED_EM : 0, columns.reduce((total, each) => total + WIDTHS_EM[each], WIDTHS_EM.workload));
      Object.assign(fitted, { layout, px: Math.max(min, Math.min(max, Math.floor(host.offsetWidth / needed))) });
    }
    host.style.fontSize = `${fitted.px}px`;
    while (fitted.px > min && frame.offsetHeight > host.clientHeight) {
      fitted.px = Math.max(min, fitted.px - 1);
      host.style.fontSize = `${fitted.px}px`;
    }
  }
}

/** An empty column would only take room from the others. */
function hasUses(store, rows) {
  const isShown = (row) => (rows.length ? rows.includes(row.name) : !row.system || store.showSystem);
  return Object.values(store.table("app")).some((row) => row.uses.length && isShown(row));
}

/** Return whether a step's `light` names an object of the Apps view. */
function isLit(store, light, kind, key) {
  const names = [`${kind.toLowerCase()}/${key.split("/").at(-1)}`];
  if (kind === "Ingress") names.push("ingress", "users");
  const pod = kind === "Pod" && store.table("pod")[key];
  if (pod) names.push(`pod/${pod.app}`, pod.node || "queue");
  if (pod && pod.deleting === null && pod.created > store.clocks?.fault_at) names.push("new-pods");
  return names.some((name) => light.includes(name));
}
