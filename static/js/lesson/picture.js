// The picture of a lesson or a class: the stage, figures or the Apps view, as a step or a cue chooses.

import { h } from "preact";
import { appsView } from "../apps/view.js";
import { isRunning } from "../core/lab.ts";
import { Live } from "../core/signals.ts";
import { chooseView } from "../views/choose-view.ts";
import { Figures, splitFigures } from "../views/figures/figures.tsx";
import { namesOf } from "../state/names.js";
import { MachinesView } from "../views/machines-view.tsx";
import { setupOfFigures, setupOfParts, topicsOf } from "../views/stage/presets.ts";
import { Viewport } from "../views/viewport.ts";

/** The width in em that a workload and each column beside it need, so that a row fits on one line. */
const WIDTHS_EM = { workload: 36, sources: 10, services: 11, uses: 12 };
/** apps.css stacks a row's columns when there's less room than this. */
const UNSTACKED_EM = 55;
/** Figures are laid out for this width. */
const FIGURES_EM = 50;
/** At 13 px, the view's smallest text has 11 px. */
const FONT_PX = { min: 13, max: 24 };
/** Figures beside the workers shrink, as far as they can, to this share of the height. */
const BESIDE_WORKERS = 0.3;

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
    this.fitted = { layout: "", px: 0, height: 0 };
  }

  /**
   * Draw a lab in the chosen view, and subscribe to the tables that the view needs.
   * @param {import("../core/lab.ts").Lab} lab a recorded lab has only a `store`
   * @param {{view: string, figures?: string[], rows: string[], columns: string[], shows: string[], names: string[], explains: boolean, light: string[], actions?: any}} choice
   * @param {Partial<import("../views/machines-view.tsx").MachinesProps> & {spare?: string}} [more] more options for the stage
   */
  draw(lab, { view: chosen, figures = [], rows, columns, shows, names, explains, light, actions = null }, more = {}) {
    const { store } = lab;
    const { viewport } = this;
    store.watchPicture();
    const { select, powerButton, dragControl } = actions ?? {};
    const stageWith = (setup) => ({ store, size: viewport.size, setup, explains, light, isRunning: isRunning(store), select, powerButton, dragControl, ...more });
    if (figures.length) {
      const { above, stage, below } = splitFigures(figures);
      const setup = setupOfFigures(stage);
      lab.subscription?.set(store.settings.kind === "servers" ? [] : ["problems", "apps", ...topicsOf(setup), ...this.figures.topics(figures)]);
      const figureView = { store, get now() { return store.now(); }, lab: lab.subscription ? lab : null, actions, explains, light };
      const isLoaded = this.figures.load(figures);
      this.place.ariaBusy = String(!isLoaded);
      // The previous picture stays until the figures' code has arrived.
      if (isLoaded && stage.length) this.drawStage(stageWith(setup), figureView, above, below);
      else if (isLoaded) this.drawFigures(figureView, figures);
      return;
    }
    const view = chooseView(lab, chosen, Boolean(actions) || explains);
    if (view === "nodes") {
      this.drawStage(stageWith(setupOfParts(shows, names, more.spare)));
    } else if (view) {
      const shown = columns.filter((each) => each !== "uses" || hasUses(store, rows));
      // The ref runs before the pods take off, so they fly to their final places.
      viewport.show(view, h("div", { class: `apps-frame ${shown.length ? "" : "only-workloads"}`, ref: (frame) => frame && this.fit(frame, rows, { ...this.fontPx, widthEm: appsWidth(shown) }) },
        h(Live, { draw: () => appsView(store, store.now(), { actions, only: rows, columns: shown, explains, namesOf: (kind, key) => namesInApps(store, kind, key),
          isLit: (kind, key) => namesInApps(store, kind, key).some((name) => light.includes(name)) }) })));
    }
    this.place.ariaBusy = String(!view && viewport.shown !== "apps");
  }

  /** Draw the stage in the room that the figures above and below it leave. */
  drawStage(stage, figureView, above = [], below = []) {
    const { viewport, fitted } = this;
    const aside = (key, rows) => rows.length > 0 && h("div", { key, "data-aside": true }, this.figures.draw(figureView, rows));
    const show = (taken) => viewport.show("nodes", h("div", { class: "stage-frame" },
      aside("above", above), h(MachinesView, { key: "stage", ...stage, size: { ...stage.size, height: stage.size.height - taken } }), aside("below", below)));
    if (!above.length && !below.length) {
      viewport.element.style.fontSize = "";
      show(0);
      return;
    }
    const taken = fitted.height;
    show(taken);
    const asides = { get offsetHeight() { return [...viewport.element.querySelectorAll("[data-aside]")].reduce((sum, each) => sum + each.offsetHeight, 0); } };
    const room = stage.setup.layers.includes("workers") ? BESIDE_WORKERS * stage.size.height : stage.size.height - viewport.element.querySelector("[data-stage]").offsetHeight;
    this.fit(asides, [above, below], { widthEm: FIGURES_EM, ...this.fontPx, ...this.fontPx.figures }, room);
    // The stage doesn't grow back when a figure's text gets shorter.
    fitted.height = Math.max(fitted.height, asides.offsetHeight);
    if (fitted.height !== taken) show(fitted.height);
  }

  /** @param {import("../views/figures/parts.tsx").FigureView} view */
  drawFigures(view, figures) {
    this.viewport.show(figures.join("\n"),
      h("div", { ref: (frame) => frame && this.fit(frame, figures, { widthEm: FIGURES_EM, ...this.fontPx, ...this.fontPx.figures }) }, this.figures.draw(view, figures)));
  }

  /** Use the largest font size that fits. It doesn't grow back when pods go away, so the picture holds still. */
  fit(frame, content, { min, max, widthEm }, room = this.viewport.element.clientHeight) {
    const { fitted, viewport: { element: host } } = this;
    const layout = [host.offsetWidth, host.offsetHeight, content, widthEm].join(" ");
    if (layout !== fitted.layout) Object.assign(fitted, { layout, height: 0, px: Math.max(min, Math.min(max, Math.floor(host.offsetWidth / widthEm))) });
    host.style.fontSize = `${fitted.px}px`;
    while (fitted.px > min && frame.offsetHeight > room) {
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
