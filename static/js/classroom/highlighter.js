// The instructor's way to highlight an object on every screen: a button in the top bar, and Alt-click.

import { h, render } from "preact";
import { t } from "../words.js";

/** Selections that open a panel, but have no place in the picture. */
const PANEL_KINDS = ["Entry", "NewApp", "Queue", "Request"];
const ICON = h("svg", { width: 16, height: 16, viewBox: "0 0 20 20", fill: "none", stroke: "currentColor", "stroke-width": 1.8, "aria-hidden": true },
  h("circle", { cx: 10, cy: 10, r: 7.5 }), h("circle", { cx: 10, cy: 10, r: 2.5, fill: "currentColor" }));

export const isObject = (selection) => Boolean(selection) && !PANEL_KINDS.includes(selection.kind);
const isSame = (a, b) => a?.kind === b?.kind && a?.key === b?.key;
const nameOf = ({ key }) => key.split("/").pop();

/** Return the CSS that draws a ring around an object. Unlike a class on its element, it survives redraws. */
function ringRules({ kind, key }) {
  const object = `[data-kind="${CSS.escape(kind)}"][data-key="${CSS.escape(key)}"]`;
  return `#main ${object} { outline: 3px solid var(--accent); outline-offset: 3px; }`;
}

export class Highlighter {
  #highlight = null;
  #cueHighlight = null;
  /** Whether the next click in the picture chooses the object to highlight. */
  #isChoosing = false;
  #ring = new CSSStyleSheet();

  /**
   * @param {HTMLElement} place for the buttons
   * @param {(highlight: {kind: string, key: string} | null) => void} changed
   */
  constructor(place, store, changed) {
    Object.assign(this, { place, store, changed });
    document.adoptedStyleSheets.push(this.#ring);
    (store.selectionListeners ??= []).push(() => (this.#isChoosing && isObject(store.selection) ? this.#set(store.selection) : this.#draw()));
    document.getElementById("main").addEventListener("click", (event) => this.#clicked(event), true);
    addEventListener("keydown", (event) => event.key === "Escape" && this.#choose(false));
    this.#draw();
  }

  /** Show what the class sees. The instructor's highlight replaces the cue's. */
  follow(highlight, cueHighlight) {
    this.#highlight = highlight;
    this.#cueHighlight = cueHighlight;
    this.#draw();
  }

  #clicked(event) {
    // A node's title stands for its whole card.
    const object = event.target.closest("[data-kind]") ?? event.target.closest("[data-node]")?.querySelector("[data-kind]");
    const { kind, key } = object?.dataset ?? {};
    if (!(event.altKey || this.#isChoosing) || !kind || !isObject({ kind })) return;
    event.stopPropagation();
    event.preventDefault();
    this.#set(event.altKey && isSame(this.#highlight, { kind, key }) ? null : { kind, key });
  }

  #set(highlight) {
    this.#highlight = highlight;
    this.changed(highlight);
    this.#choose(false);
  }

  #choose(isChoosing) {
    this.#isChoosing = isChoosing;
    document.body.classList.toggle("choosing", isChoosing);
    this.#draw();
  }

  #draw() {
    const [highlight, isChoosing, { selection }] = [this.#highlight, this.#isChoosing, this.store];
    const ringed = highlight ?? this.#cueHighlight;
    this.#ring.replaceSync(ringed ? ringRules(ringed) : "");
    const next = isObject(selection) && !isSame(selection, highlight) ? selection : null;
    const label = isChoosing ? t("Click an object") : next ? t("Highlight {name}", { name: nameOf(next) }) : t("Highlight");
    render([
      highlight && h("button", { key: "clear", type: "button", class: "pill highlighted", title: t("Remove the highlight"), "aria-description": t("Remove the highlight"), onclick: () => this.#set(null) },
        ICON, h("span", null, nameOf(highlight)), h("i", { "aria-hidden": true }, "×")),
      h("button", {
        key: "set", type: "button", class: "pill", "aria-pressed": String(isChoosing), title: t("Put a ring around an object on every screen. You can also Alt-click the object."),
        onclick: () => (next ? this.#set(next) : this.#choose(!isChoosing)),
      }, ICON, h("span", null, label)),
    ], this.place);
  }
}
