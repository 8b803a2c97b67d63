// The picture of a class's shared lab. It follows the class into another lab when that one is gone back to.

import { calmPlaces, drawCalm } from "../diagram/calm.js";
import { DEFINITIONS } from "../diagram/scene.js";
import { drawServers } from "../diagram/servers.js";
import { onInk } from "../ink.js";
import { later } from "../later.js";
import { ViewPicker } from "../lesson/picture.js";
import { Lab } from "../net/lab.js";
import { loadStylesheet } from "../stylesheet.js";
import { isMany } from "../tiles/size.js";
import { t } from "../words.js";
import { hasWaitingPods, labParts } from "./lab-parts.js";
import { Pointer, standIns } from "./pointer.js";

/** At 21.5 px, the smallest text has 18 px. A figure can't leave anything out, so it may shrink a little further. */
const PROJECTED_FONT_PX = { min: 21.5, max: 36, figures: { min: 17, max: 36, widthEm: 30 } };
/** At this scale, the smallest text of the Nodes view has 18 px. */
const PROJECTED_SCALE = 18 / 11;
/** A smaller pod has no room for the end of its name. */
const NAMED_POD_MIN = 47;
const TRAFFIC_LINES_HEIGHT_MIN = 520;
/** In less than this width, the projector's Apps view has room for Services and workloads only. */
const ALL_COLUMNS_WIDTH_MIN = 1_190;
const IN_OUTER_COLUMNS = ["ConfigMap", "Gateway", "HTTPRoute", "Ingress", "PersistentVolumeClaim", "Secret", "ServiceAccount"];

export class Picture {
  /**
   * @param {HTMLElement} place with an empty SVG
   * @param {() => void} changed
   * @param {boolean} [isProjected] whether it has to be large enough for the back row
   */
  constructor(place, changed, isProjected = false) {
    Object.assign(this, { place, changed, isProjected, lab: null, tiles: null, hasQueue: false });
    this.views = new ViewPicker(place, changed, isProjected ? PROJECTED_FONT_PX : undefined);
    this.pointer = new Pointer(place, isProjected);
    this.tilesModule = later(() => import("../tiles/tiles.js"), changed);
    this.svg = place.querySelector("svg");
    this.scene = this.svg.querySelector("#scene");
    this.svg.querySelector("defs").innerHTML = DEFINITIONS;
    place.dataset.loading = t("Loading…");
    loadStylesheet("class-panels").then(changed);
    onInk(changed);
    new ResizeObserver(changed).observe(place);
    place.addEventListener("scroll", changed, { passive: true, capture: true });
  }

  get store() {
    return this.lab?.store;
  }

  /** Show a lab; the class's state tells its address, also when it has another one. */
  follow(lab) {
    if (lab?.ws === this.lab?.address) return;
    this.lab?.leave();
    const { changed } = this;
    this.lab = lab && new Lab(lab.ws, { role: "viewer", changed, moved: changed, gone: changed });
    this.hasQueue = false;
  }

  /**
   * Draw it.
   * @param {ReturnType<import("./following.js").follow>} shown
   * @param {{hasCard: boolean, isTall?: boolean}} how `isTall` lets the Nodes view scroll
   */
  draw({ picture, selection, highlight }, { hasCard, isTall = false }) {
    const { store, place, views } = this;
    const size = { width: place.clientWidth, height: place.clientHeight };
    if (!store?.loaded || !size.width) {
      place.classList.add("is-loading");
      return;
    }
    const hasMany = isMany(store);
    document.body.classList.toggle("many", hasMany);
    const target = highlight ?? selection;
    const node = (target && standIns(store, target).flat().find(({ kind }) => kind === "Node")?.key) ?? "";
    const isSlim = this.isProjected && picture.isWholeLab && size.width < ALL_COLUMNS_WIDTH_MIN && !IN_OUTER_COLUMNS.includes(target?.kind);
    views.draw(this.lab, isSlim ? { ...picture, columns: picture.columns.filter((each) => each === "services") } : picture, () => {
      const places = hasMany ? this.drawMany(selection, node) : this.drawNodes(picture, node, size, isTall);
      const box = places && `0 0 ${places.width} ${places.height}`;
      if (box && this.svg.getAttribute("viewBox") !== box) this.svg.setAttribute("viewBox", box);
    });
    place.classList.toggle("is-loading", picture.figures?.length > 0 && place.ariaBusy === "true");
    this.pointer.draw(store, views.showsApps ? views.switcher.host : place, { selection, highlight, hasCard, explains: picture.explains });
  }

  drawNodes({ shows, names, light, isWholeLab }, node, size, isTall) {
    const { store, scene, isProjected } = this;
    const now = store.now();
    const isCompact = isProjected || (!isTall && size.height < TRAFFIC_LINES_HEIGHT_MIN);
    const view = { shows, names, light, width: size.width, height: isTall ? Infinity : size.height, isCompact, actions: null };
    if (store.settings.kind === "servers") {
      const scale = isProjected ? PROJECTED_SCALE : 1;
      return drawServers(scene, store, now, { ...view, ...(isWholeLab && { shows: ["users", "disk"], names: ["all"] }), width: view.width / scale, height: view.height / scale });
    }
    if (!isWholeLab) return drawCalm(scene, store, now, view);
    // Once the queue is there it stays, so that the workers don't jump up and down.
    this.hasQueue ||= hasWaitingPods(store, now);
    const fits = (parts) => {
      const { scale, height, isNarrow, workers } = calmPlaces(store, { ...view, ...parts });
      if (isProjected) return scale >= PROJECTED_SCALE;
      return isNarrow ? scale >= 1 && height * scale <= size.height : !parts.names.length || Object.values(workers).every(({ tile }) => tile >= NAMED_POD_MIN);
    };
    return drawCalm(scene, store, now, { ...view, ...labParts(store, { hasQueue: this.hasQueue, node }, fits) });
  }

  /** Only the projector looks inside the selected worker, because that takes a query every few seconds. */
  drawMany(selection, node) {
    const { store } = this;
    const { Tiles } = this.tilesModule() ?? {};
    if (!Tiles) return null;
    if (this.tiles?.store !== store) {
      this.tiles?.host.remove();
      this.tiles = new Tiles(this.place, store, { select() {} });
      this.tiles.host.inert = true;
    }
    this.tiles.pointAt(node);
    if (this.isProjected) {
      store.selection = selection;
      store.opened.follow();
    }
    return this.tiles.draw(this.scene, store.now());
  }
}
