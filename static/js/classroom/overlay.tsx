// The view that the instructor has opened over the picture, as the class sees it.

import { type VNode, render } from "preact";
import { labUrl } from "../core/lab.ts";
import type { Store } from "../core/store.ts";
import { ChaosView, TraceView } from "../workspace/overlays.ts";
import styles from "./overlay.module.css";

const VIEWS: Record<string, ((state: object, ws: string, isProjected: boolean, store: Store) => VNode) | undefined> = {
  chaos: (state, ws, isProjected) => <ChaosView key={ws} url={labUrl("chaos", ws)} mayRun={false} watched={state} audience={isProjected ? "projector" : "student"} />,
  trace: (state, ws, isProjected, store) => <TraceView url={labUrl("trace", ws)} state={state} store={store} isProjected={isProjected} />,
};

export class OverlayLayer {
  readonly #element = Object.assign(document.createElement("div"), { className: styles.overlay });

  constructor(place: HTMLElement, readonly isProjected: boolean) {
    place.append(this.#element);
  }

  /** `ws` is the shared lab's address. */
  draw(overlay?: { name: string } | null, ws?: string, store?: Store): void {
    render(overlay && ws && store && VIEWS[overlay.name]?.(overlay, ws, this.isProjected, store), this.#element);
  }
}
