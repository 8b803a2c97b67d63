// Still pictures: one frame of a lesson's lab, drawn as its step draws it. clusterlab/lessons/pages/stills.py serves them.

import { Component, h, render } from "preact";
import { Store } from "../core/store.ts";
import { t } from "../words.js";
import { ViewPicker } from "./picture.js";
import "../../css/still.css";

const PENDING = 202;
const RETRY_MS = 2_000;
/** The stage's height, relative to its width. */
const NODES_RATIO = 0.6;

/** Draws a picture that `describe_still` describes. It's as tall as its content, unless it `fills` its parent. */
export class Still extends Component {
  shouldComponentUpdate() {
    return false;
  }

  render() {
    return h("div", { class: "still-picture", "aria-busy": true, "data-loading": t("Loading…"), ref: (element) => (this.element = element) });
  }

  componentDidMount() {
    // Drawing changes the height, which must not happen in the frame that reports a resize.
    this.views = new ViewPicker(this.element, () => requestAnimationFrame(() => this.draw()));
    this.load();
  }

  componentWillUnmount() {
    this.views.viewport.close();
    clearTimeout(this.timer);
  }

  async load() {
    const response = await fetch(this.props.picture.url).catch(() => null);
    const { at, tables, drawing } = (await response?.json().catch(() => null)) ?? {};
    if (!this.element) return;
    if (tables) {
      this.store = new Store("viewer");
      this.store.show(at, tables);
      this.fallback?.remove();
      this.draw();
      return;
    }
    if (drawing) this.fallback ??= this.element.appendChild(drawingElement(drawing));
    if (!response || response.status === PENDING) this.timer = setTimeout(() => this.load(), RETRY_MS);
    else this.element.ariaBusy = "false";
  }

  draw() {
    const { store, views, props: { picture } } = this;
    if (!store || !this.element?.clientWidth) return;
    views.draw({ store }, picture, { size: this.nodesSize() });
  }

  nodesSize() {
    const { size } = this.views.viewport;
    return this.props.fills ? size : { width: size.width, height: size.width * NODES_RATIO };
  }
}

/** The class names in drawings.css would clash with the page's, so a drawing gets a shadow root. */
function drawingElement(markup) {
  const element = Object.assign(document.createElement("div"), { className: "still-drawing" });
  element.attachShadow({ mode: "open" }).innerHTML = markup;
  return element;
}

/** While it's mounted, a review question's picture takes the place of the live cluster. */
export class StageStill extends Component {
  render() {
    return null;
  }

  componentDidMount() {
    const { picture, from } = this.props;
    this.stage = Object.assign(document.createElement("section"), { className: "review-stage", ariaLabel: from.title });
    document.getElementById("place").append(this.stage);
    render([
      h("p", { class: "review-origin" }, h("span", null, from.skipped ? t("From lesson {n}", { n: from.number }) : from.number ? t("Review of lesson {n}", { n: from.number }) : t("From an earlier lesson")), h("b", null, from.title)),
      h(Still, { picture, fills: true }),
    ], this.stage);
  }

  componentWillUnmount() {
    render(null, this.stage);
    this.stage.remove();
  }
}
