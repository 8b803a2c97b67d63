// Draws a page that shows a lab, and keeps it up to date.

import { type ComponentChildren, render } from "preact";
import { type Lab, hasServers, isRunning } from "../core/lab.ts";
import { type Redraw, createRedraw } from "../core/redraw.ts";
import { phone } from "../core/screen.ts";
import { onInk } from "../ink.js";
import { keepFocus } from "../panels/focus.js";
import { learnVerdicts } from "../state/detail.js";
import { closeMenusOnLeave } from "../ui/menu.ts";
import "./page.css";

/** Start drawing into the page's main element, from the next frame on. */
export function startPage(getLab: () => Lab | undefined, content: () => ComponentChildren): Redraw {
  const main = document.getElementById("main")!;

  function draw(): void {
    const store = getLab()?.store;
    const states = store && { loading: !store.loaded, past: store.isPast, still: !isRunning(store), bare: hasServers(store) };
    for (const [name, isOn] of Object.entries(states ?? {})) document.body.classList.toggle(name, Boolean(isOn));
    keepFocus(() => render(content(), main));
    if (store) learnVerdicts(getLab()!);
  }

  const redraw = createRedraw(draw, () => !getLab()?.store.pace?.paused || getLab()?.store.connection !== "open");
  phone.addEventListener("change", redraw.soon);
  onInk(redraw.soon);
  closeMenusOnLeave();
  redraw.soon();
  return redraw;
}
