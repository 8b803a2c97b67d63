// The terminal, file or web page that a class sees beside the picture.

import { h, render } from "preact";
import { Figures } from "../views/figures/figures.tsx";
import { t } from "../words.js";
import { CELL, fitCode } from "./board-layout.js";
import { GUTTER, fileRows, statusTokens, terminalRows, yamlTokens } from "./code-rows.js";

/** The padding and the scroll bar of a panel that scrolls. */
const SIDES_PX = 30;

export class PanelView {
  /**
   * @param {HTMLElement} element
   * @param {() => void} changed asks for a redraw
   * @param {boolean} isProjected a projector fits the text to its room, and other screens scroll
   */
  constructor(element, changed, isProjected) {
    Object.assign(this, { element, isProjected, figures: new Figures(changed), drawn: "", scrolled: "", terminal: null });
  }

  /**
   * @param {import("./following.js").Panel | null} panel
   * @param {import("../core/lab.ts").Lab | null} lab
   */
  draw(panel, lab, explains) {
    const { element } = this;
    element.hidden = !panel;
    element.dataset.kind = panel?.kind ?? "";
    if (!panel || panel.kind === "browser") {
      this.drawn = this.scrolled = "";
      render(panel && lab?.store.loaded && this.page(panel, lab, explains), element);
      return;
    }
    const drawn = JSON.stringify([panel, element.offsetWidth, element.offsetHeight]);
    if (drawn === this.drawn || !element.offsetWidth) return;
    this.drawn = drawn;
    if (this.isProjected) this.drawFitted(panel);
    else this.drawScrolling(panel);
  }

  drawFitted(panel) {
    // A file's name and status take some of the room, so they're drawn first.
    render(code(panel, []), this.element);
    const { offsetWidth: width, offsetHeight: height } = this.element.querySelector("pre");
    const { rows, size } = fitCode(panel, { width, height }, this.terminal?.width === width ? this.terminal.size : undefined);
    if (panel.kind === "terminal") this.terminal = { width, size };
    render(code(panel, rows, size), this.element);
  }

  /** Scroll when there's something new to see. In between, the student can scroll freely. */
  drawScrolling(panel) {
    const isFile = panel.kind === "file";
    const columns = Math.floor((this.element.offsetWidth - SIDES_PX) / (parseFloat(getComputedStyle(this.element).fontSize) * CELL.width));
    render(code(panel, (isFile ? fileRows : terminalRows)(panel, { columns, rows: Infinity }).rows), this.element);
    const subject = JSON.stringify(isFile ? [panel.name, panel.lines] : [panel.commands.at(-1), panel.typing]) + this.element.offsetHeight;
    if (subject === this.scrolled) return;
    this.scrolled = subject;
    const pre = this.element.querySelector("pre");
    const marked = !panel.typing && pre.querySelector(".marked");
    const latest = pre.querySelector(panel.typing ? ".typing" : ".command:not(.old)");
    pre.scrollTo(0, marked ? marked.offsetTop - pre.clientHeight / 5 : (latest?.offsetTop ?? 0));
  }

  page({ url, n }, lab, explains) {
    // Spaces and bars would separate a figure's arguments.
    const figures = [`browser ${url.replace(/[\s|]/g, encodeURIComponent)}`];
    const view = { store: lab.store, get now() { return lab.store.now(); }, lab, actions: null, explains, light: [] };
    // Only the projector repeats each reload. Students' pages catch up at their own pace.
    return this.figures.load(figures) && h("div", { class: "shown-page", key: this.isProjected ? n : 0 }, this.figures.draw(view, figures));
  }
}

function code(panel, rows, size) {
  const isFile = panel.kind === "file";
  return [
    isFile && h("p", { class: "shown-name", key: "name" }, panel.name),
    h("pre", { key: "code", role: "group", "aria-label": isFile ? panel.name : t("Terminal"), tabindex: size ? undefined : 0, style: { fontSize: size && `${size}px`, "--gutter": `${GUTTER}ch` } },
      rows.map(drawRow)),
    isFile && panel.status && h("p", { class: `shown-status ${panel.failed ? "bad" : ""}`, key: "status" }, h("span", null, panel.status)),
  ];
}

function drawRow(row, i, rows) {
  const content = row.kind === "code"
    ? [h("i", { "aria-hidden": true }, row.offset ? "" : row.number), yamlTokens(row).map(([kind, text]) => h("span", { class: `yaml-${kind}` }, text))]
    : row.kind === "output" && !row.isOld ? statusTokens(row).map(([tone, text]) => (tone ? h("b", { class: `status-${tone}` }, text) : text)) : row.text;
  return h("span", { class: ["code-row", row.kind, row.isMarked && "marked", row.isOld && "old"].filter(Boolean).join(" ") },
    content, row.kind === "typing" && i === rows.length - 1 && h("i", { class: "caret" }), "\n");
}
