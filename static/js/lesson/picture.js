// The picture of a lesson or a class: figures, the Nodes view or the Apps view, as a step or a cue chooses.

import { h } from "preact";
import { appsView } from "../apps/view.js";
import { chooseView } from "../views/choose-view.ts";
import { Figures } from "../views/figures/figures.tsx";
import { namesOf } from "../state/names.js";
import { MachinesView } from "../views/nodes/machines-view.tsx";
import { Viewport } from "../views/viewport.ts";

/** The width in em that a workload and each column beside it need, so that a row fits on one line. */
const WIDTHS_EM = { workload: 36, sources: 10, services: 11, uses: 12 };
/** apps.css stacks a row's columns when there's less room than this. */
const UNSTACKED_EM = 55;
/** Figures are laid out for this width. */
const FIGURES_EM = 50;
/** At 13 px, the view's smallest text has 11 px. */
const FONT_PX = { min: 13, max: 24 };

export class ViewPicker {
  /**
   * @param {HTMLElement} place
   * @param {() => void} changed asks for a redraw
   * @param {{min: number, max: number, figures?: object}} [fontPx] the range of font sizes. `figures` overrides it, and `widthEm`, for figures
   */
  constructor(place, changed, fontPx = FONT_PX) {
    this.place = place;
    this.viewport = new Viewport(place, changed);
    this.figures = new Figures(changed);
    this.fontPx = fontPx;
    this.fitted = { layout: "", px: 0 };
  }

  /**
   * Draw a lab in the chosen view, and subscribe to the tables that the view needs.
   * @param {import("../net/lab.js").Lab} lab a recorded lab has only a `store`
   * @param {{view: string, figures?: string[], rows: string[], columns: string[], shows: string[], names: string[], explains: boolean, light: string[], actions?: any}} choice
   * @param {Partial<import("../views/nodes/scene.ts").ViewOptions>} [nodes] more options for the Nodes view
   */
  draw(lab, { view: chosen, figures = [], rows, columns, shows, names, explains, light, actions = null }, nodes = {}) {
    const { store } = lab;
    if (figures.length) {
      lab.subscription?.set(store.settings.kind === "servers" ? [] : ["problems", "apps", ...this.figures.topics(figures)]);
      this.drawFigures({ store, now: store.now(), lab: lab.subscription ? lab : null, actions, explains, light }, figures);
      return;
    }
    const view = chooseView(lab, chosen, Boolean(actions));
    const { viewport } = this;
    if (view === "nodes") {
      viewport.element.style.fontSize = "";
      viewport.show(view, h(MachinesView, { store, now: store.now(), size: viewport.size, shows, names, light, select: actions?.select, powerButton: actions?.powerButton, ...nodes }));
    } else if (view) {
      const shown = columns.filter((each) => each !== "uses" || hasUses(store, rows));
      // The ref runs before the pods take off, so they fly to their final places.
      viewport.show(view, h("div", { class: `apps-frame ${shown.length ? "" : "only-workloads"}`, ref: (frame) => frame && this.fit(frame, rows, { ...this.fontPx, widthEm: appsWidth(shown) }) },
        appsView(store, store.now(), { actions, only: rows, columns: shown, explains, namesOf: (kind, key) => namesInApps(store, kind, key),
          isLit: (kind, key) => namesInApps(store, kind, key).some((name) => light.includes(name)) })));
    }
    this.place.ariaBusy = String(!view && viewport.shown !== "apps");
  }

  /**
   * Draw rows of figures. The previous picture stays until their code has arrived.
   * @param {import("../views/figures/parts.tsx").FigureView} view
   */
  drawFigures(view, figures) {
    const isLoaded = this.figures.load(figures);
    this.place.ariaBusy = String(!isLoaded);
    if (!isLoaded) return;
    this.viewport.show(figures.join("\n"),
      h("div", { ref: (frame) => frame && this.fit(frame, figures, { widthEm: FIGURES_EM, ...this.fontPx, ...this.fontPx.figures }) }, this.figures.draw(view, figures)));
  }

  /** Use the largest font size that fits. It doesn't grow back when pods go away, so the picture holds still. */
  fit(frame, content, { min, max, widthEm }) {
    const { fitted, viewport: { element: host } } = this;
    const layout = [host.offsetWidth, host.offsetHeight, content, widthEm].join(" ");
    if (layout !== fitted.layout) Object.assign(fitted, { layout, px: Math.max(min, Math.min(max, Math.floor(host.offsetWidth / widthEm))) });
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

/** Return how many em the Apps view needs for some columns. */
function appsWidth(columns) {
  return Math.max(columns.length ? UNSTACKED_EM : 0, columns.reduce((total, each) => total + WIDTHS_EM[each], WIDTHS_EM.workload));
}

/** The Apps view draws no nodes or customers, so their names refer to a node's pods and to the Ingress rules. */
function namesInApps(store, kind, key) {
  const pod = kind === "Pod" && store.table("pod")[key];
  return [...namesOf(store, kind, key), pod && (pod.node || "queue"), kind === "Ingress" && "users"].filter(Boolean);
}
