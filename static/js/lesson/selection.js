// What the learner selected in the picture, and the panel that shows it.

import { render } from "preact";
import { later } from "../later.js";

/** These have no panel in the inspector. In a task, they get a menu of actions instead (control.js). */
const MENU_KINDS = ["Cluster", "Container", "Group", "Machine"];

async function loadInspector() {
  const module = await import("./inspector.js");
  await module.loadStyles();
  return module;
}

export class Selection {
  /** @param {HTMLElement} panel the inspector's element */
  constructor(panel, page) {
    Object.assign(this, { panel, page, module: later(loadInspector, page.changed) });
    /** The element that had the focus when the learner selected something by key. */
    this.origin = null;
    this.wantsFocus = false;
    this.drawn = null;
    this.menu = { selection: null, isWanted: false };
  }

  /** Whether the selection gets a menu instead of the inspector. In a lesson's task, a node that was off only needs its power switch. */
  get hasMenu() {
    const { free, hasSwitch, lab: { store, store: { selection } } } = this.page;
    if (selection !== this.menu.selection) {
      const isOff = selection?.kind === "Node" && store.table("machine")[selection.key]?.power === "off";
      this.menu = { selection, isWanted: MENU_KINDS.includes(selection?.kind) || (isOff && free && !hasSwitch) };
    }
    return this.menu.isWanted;
  }

  select(kind, key, byKey = false) {
    if (byKey && kind && !this.panel.contains(document.activeElement)) this.origin = document.activeElement;
    if (!kind && (byKey || this.panel.contains(document.activeElement))) this.origin?.focus();
    this.wantsFocus = byKey && Boolean(kind);
    this.page.lab.store.select(kind, key);
  }

  draw(now) {
    const { page, panel } = this;
    const { selection } = page.lab.store;
    const hasPanel = selection && page.mayInspect && !this.hasMenu;
    const module = hasPanel && this.module();
    const content = module && module.drawInspector(page, now);
    if (module && !content) this.select(null);
    render(content, panel);
    panel.hidden = !content;
    panel.classList.toggle("read-only", !page.mayChange);
    if (selection !== this.drawn) panel.scrollTo(0, 0);
    this.drawn = selection;
    const first = this.wantsFocus && (hasPanel ? panel : document.getElementById("control")).querySelector("button");
    if (!first) return;
    first.focus({ preventScroll: true });
    this.wantsFocus = false;
  }
}
