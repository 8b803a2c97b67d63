// Dragging from one machine to another cuts the cable between them, or repairs it.

import { cableKey, linkOf } from "../../state/links.js";
import styles from "./stage.module.css";
import type { PictureActions, PictureStore } from "./view.ts";

/** A shorter movement is a click. */
const DRAG_PX = 9;

const machineAt = ({ clientX, clientY }: PointerEvent) =>
  document.elementFromPoint(clientX, clientY)?.closest<HTMLElement>("[data-node]")?.dataset.node;

/** Follow the pointer from a press until it's released. A finger scrolls instead. */
export function dragCable(start: PointerEvent, layer: HTMLElement, store: PictureStore, actions: PictureActions): void {
  const from = machineAt(start);
  if (!from || start.button !== 0 || start.pointerType === "touch" || !store.mayCommand) return;
  const line = Object.assign(document.createElement("i"), { className: styles.dragged });
  const origin = layer.getBoundingClientRect();
  // A class's console scales its picture.
  const scale = origin.width / layer.offsetWidth;
  const listeners = new AbortController();
  const verbFor = (to?: string) => (!to || to === from ? "" : linkOf(store, from, to) ? "heal" : "cut");

  function move(event: PointerEvent): void {
    const [dx, dy] = [event.clientX - start.clientX, event.clientY - start.clientY];
    if (!line.isConnected && Math.hypot(dx, dy) >= DRAG_PX) layer.append(line);
    line.dataset.verb = verbFor(machineAt(event));
    Object.assign(line.style, {
      left: `${(start.clientX - origin.left) / scale}px`,
      top: `${(start.clientY - origin.top) / scale}px`,
      width: `${Math.hypot(dx, dy) / scale}px`,
      rotate: `${Math.atan2(dy, dx)}rad`,
    });
  }

  function drop(event: PointerEvent): void {
    const to = machineAt(event);
    const verb = line.isConnected && verbFor(to);
    stop();
    if (!verb) return;
    // The click that follows would clear the selection.
    addEventListener("click", (click) => click.stopPropagation(), {
      capture: true,
      once: true,
      signal: AbortSignal.timeout(0),
    });
    actions.command({ do: verb, a: from, b: to }, `cable ${cableKey(from, to)}`, verb);
    actions.select("Cable", cableKey(from, to));
  }

  function stop(): void {
    line.remove();
    listeners.abort();
  }

  const { signal } = listeners;
  addEventListener("pointermove", move, { signal });
  addEventListener("pointerup", drop, { signal });
  addEventListener("pointercancel", stop, { signal });
  addEventListener("keydown", (event) => event.key === "Escape" && stop(), { signal });
}
