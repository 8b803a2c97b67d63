// The picture of a class's shared lab. It follows the class into another lab when that one is gone back to.

import { drawCalm } from "../diagram/calm.js";
import { DEFINITIONS } from "../diagram/scene.js";
import { onInk } from "../ink.js";
import { ViewPicker } from "../lesson/picture.js";
import { Lab } from "../net/lab.js";

export class Picture {
  /**
   * @param {HTMLElement} place with an empty SVG
   * @param {() => void} changed
   * @param {{min: number, max: number}} [fontPx] the range of font sizes for the Apps view
   */
  constructor(place, changed, fontPx) {
    this.views = new ViewPicker(place, changed, fontPx);
    this.svg = place.querySelector("svg");
    this.scene = this.svg.querySelector("#scene");
    this.changed = changed;
    this.lab = null;
    this.size = { width: 0, height: 0 };
    this.svg.querySelector("defs").innerHTML = DEFINITIONS;
    onInk(changed);
    new ResizeObserver(([{ contentRect: { width, height } }]) => {
      this.size = { width, height };
      changed();
    }).observe(place);
  }

  get store() {
    return this.lab?.store;
  }

  /** Show a lab; the class's state tells its address, also when it has another one. */
  follow(lab) {
    if (lab?.ws === this.lab?.address) return;
    this.lab?.leave();
    const { changed } = this;
    this.lab = lab && new Lab(lab.ws, { changed, moved: changed, gone: changed });
  }

  /**
   * Draw it.
   * @param {{shows: string[], names: string[], light: string[], view: string}} what of the class's state
   * @param {{isCompact?: boolean, isTall?: boolean}} [how] large enough for the last row; as high as it likes
   */
  draw(what, { isCompact = false, isTall = false } = {}) {
    const { store, size } = this;
    if (!store?.loaded || !size.width) return;
    const height = isTall ? Infinity : size.height;
    const { shows, names, light } = what;
    this.views.draw(this.lab, what, () => {
      const places = drawCalm(this.scene, store, store.now(), { shows, names, light, ...size, height, isCompact, actions: null });
      const box = `0 0 ${places.width} ${places.height}`;
      if (this.svg.getAttribute("viewBox") !== box) this.svg.setAttribute("viewBox", box);
    });
  }
}
