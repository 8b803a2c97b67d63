// Draws a page that shows a lab, and keeps it up to date.

import { effect, untracked } from "@preact/signals";
import { type ComponentChildren, options, render } from "preact";
import { flush, keepDrawn, scheduleRender } from "../core/draw.ts";
import { fontLoads } from "../core/fonts.ts";
import { type Lab, hasServers, isRunning } from "../core/lab.ts";
import { keepFocus } from "./keep-focus.ts";
import { closeMenusOnLeave } from "../ui/menu.ts";
import "./page.css";

/** Return what keeps the page from showing the result of everything that the user has entered. */
function busyReasons(lab: Lab | undefined, isAsking: boolean): string {
  const isBehind = lab && (!lab.store.loaded || (lab.store.beat && !lab.store.isPast));
  return [lab?.inputs.pending && "input", isAsking && "server", lab?.isStale && "rewind", isBehind && "picture"]
    .filter(Boolean)
    .join(" ");
}

/**
 * Start drawing into the page's main element, from the next frame on.
 * `isAsking` returns whether the page waits for the server, apart from its lab.
 */
export function startPage(
  getLab: () => Lab | undefined,
  content: () => ComponentChildren,
  isAsking = () => false,
): void {
  const main = document.getElementById("main")!;

  keepDrawn(() => {
    const store = getLab()?.store;
    store?.watchPicture();
    void fontLoads.value;
    const states = store && {
      loading: !store.loaded,
      past: store.isPast,
      still: !isRunning(store),
      bare: hasServers(store),
    };
    for (const [name, isOn] of Object.entries(states ?? {})) document.body.classList.toggle(name, Boolean(isOn));
    keepFocus(() => {
      const page = content();
      // What the components' effects read mustn't subscribe the whole page.
      untracked(() => render(page, main));
    });
  });

  // The caller creates its lab after this returns.
  queueMicrotask(() => effect(() => void (document.body.dataset.busy = busyReasons(getLab(), isAsking()))));
  options.debounceRendering = (renderComponents) => scheduleRender(() => keepFocus(renderComponents));
  // A form's handler knows only the text that was drawn, and Enter can come before the next frame.
  addEventListener("submit", flush, { capture: true });
  closeMenusOnLeave();
}
