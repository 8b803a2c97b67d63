// The lesson's picture: a step's figures or view, with its highlights and its control.

import { h, render } from "preact";
import { drawCalm } from "../diagram/calm.js";
import { startDiagramKeys } from "../diagram/keys.js";
import { DEFINITIONS } from "../diagram/scene.js";
import { later } from "../later.js";
import { storage } from "../storage.js";
import { isMany } from "../tiles/size.js";
import { t } from "../words.js";
import { control, controlledThing } from "./control.js";
import { ViewPicker } from "./picture.js";
import { Scrolling } from "./scrolling.js";

const $ = (id) => document.getElementById(id);
/** The view that shows an incident's figures. */
const OVERVIEW = "overview";

export class Stage {
  constructor(page) {
    const { changed } = page;
    this.page = page;
    this.place = $("place");
    this.place.replaceChildren();
    render([h("svg", { id: "diagram", role: "group", "aria-label": t("Cluster diagram") }, h("defs"), h("g", { id: "scene" })), h("div", { id: "control" })], this.place);
    this.svg = $("diagram");
    this.scene = $("scene");
    this.views = new ViewPicker(this.place, changed);
    this.scrolling = new Scrolling($("more"));
    this.viewKey = `clusterlab.view.${page.run.lesson.name}`;
    this.chosenView = page.hasSwitch ? storage.getItem(this.viewKey) : null;
    this.size = { width: 0, height: 0 };
    /** The Service that was edited last stays in front, so that boxes don't change places. */
    this.front = "";
    /** The picture of a large lab. */
    this.tiles = null;
    this.modules = {
      servers: later(() => import("../diagram/servers.js"), changed),
      tiles: later(() => import("../tiles/tiles.js"), changed),
    };
    this.actions = {
      select: (...selected) => page.selection.select(...selected),
      toggleSystem() {
        page.lab.store.showSystem = !page.lab.store.showSystem;
        changed();
      },
    };
    this.svg.querySelector("defs").innerHTML = DEFINITIONS;
    this.listen();
  }

  listen() {
    const { page, place } = this;
    new ResizeObserver(([{ contentRect: { width, height } }]) => {
      this.size = { width, height };
      page.changed();
    }).observe(place);
    place.addEventListener("click", (event) => {
      const picked = event.target.closest(".apps-place .pick");
      if (picked) page.picked = picked;
      else if (!event.target.closest("#control, .tiles-picture")) page.lab.store.select(null);
    });
    // Controls float over the picture, so they have to follow it.
    place.addEventListener("scroll", page.changed, { passive: true, capture: true });
    startDiagramKeys(this.svg);
  }

  draw(store, now) {
    const { page, page: { run }, views } = this;
    if (!store.loaded || !this.size.width) return;
    const hasMany = isMany(store);
    document.body.classList.toggle("many", hasMany);
    const light = store.isPast && !run.told.wrong ? [] : run.light;
    // The Apps view highlights exactly what a control acts on.
    const controlled = store.isPast ? null : controlledThing(page);
    const lit = controlled ? [controlled] : light;
    const actions = page.free || page.mayInspect ? this.actions : null;
    this.place.dataset.light = lit.join(" ");
    page.places = null;
    const chosen = this.chosenView === OVERVIEW ? null : this.chosenView;
    const hasOverview = page.hasSwitch && run.step.figures.length > 0;
    if (hasOverview && !chosen) views.switcher.wanted = OVERVIEW;
    views.draw(page.lab, { ...run.step, ...(chosen && { view: chosen, figures: [] }), explains: run.explains, light: lit, actions },
      () => (hasMany ? this.drawMany(store, now) : this.drawNodes(store, now, light, actions)));
    page.apps = views.showsApps ? views.switcher.host : null;
    if (page.hasSwitch) render(views.switcher.buttons((view) => this.chooseView(view), hasOverview ? [[OVERVIEW, t("Overview")]] : []), $("views"));
    this.scrolling.follow(page.apps ?? this.place, this.subjects(store.selection, lit), page.moment);
    render(control(page), $("control"));
  }

  /** Whether the picture is too short to show everything that's highlighted at once. */
  get isCramped() {
    return this.scrolling.moment === this.page.moment && this.scrolling.subjectHeight > this.place.clientHeight;
  }

  /** Return the elements to keep in view: the selected object, or else the highlighted ones. */
  subjects(selection, lit) {
    const find = (selector) => [...(this.page.apps ?? this.scene).querySelectorAll(selector)];
    if (!selection) return lit.flatMap((name) => find(`[data-name~="${CSS.escape(name)}"]`));
    const selected = find(`[data-kind="${selection.kind}"][data-key="${CSS.escape(selection.key)}"]`);
    return selected.includes(this.page.picked) ? [this.page.picked] : selected.slice(0, 1);
  }

  chooseView(view) {
    this.chosenView = view;
    storage.setItem(this.viewKey, view);
    this.page.lab.store.select(null);
  }

  drawNodes(store, now, light, actions) {
    const { page, page: { run }, size } = this;
    const { shows, names } = run.step;
    const draw = store.settings.kind === "servers" ? this.modules.servers()?.drawServers : drawCalm;
    if (!draw) return;
    this.front = editedService(run.step.do?.control) || this.front;
    page.places = draw(this.scene, store, now, {
      ...size, height: page.isPhone ? Infinity : size.height, shows, names, light, actions, selection: store.selection, spare: spareOf(run), front: this.front,
    });
    this.frame(page.places);
  }

  drawMany(store, now) {
    const { Tiles } = this.modules.tiles() ?? {};
    if (!Tiles) return;
    store.opened.follow();
    if (this.tiles?.store !== store) {
      this.tiles?.host.remove();
      this.tiles = new Tiles(this.place, store, this.actions);
    }
    const inside = this.tiles.draw(this.scene, now);
    if (inside) this.frame(inside);
  }

  frame({ width, height }) {
    const box = `0 0 ${width} ${height}`;
    if (this.svg.getAttribute("viewBox") !== box) this.svg.setAttribute("viewBox", box);
  }
}

/** Return the kind of machine that the step is about to add, for which the picture keeps a place free. */
function spareOf({ told, step }) {
  if (!["predict", "do"].includes(told.phase)) return "";
  return { "add-worker": "worker", "add-control-plane": "member" }[step.do?.control] ?? "";
}

/** A manifest is named after its Service. */
const editedService = (stepControl = "") => stepControl.match(/^editor (.+)\.yaml$/)?.[1] ?? "";
