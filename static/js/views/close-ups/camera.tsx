// Moves a picture into the close-up of `store.closeUp`, and back out.

import { hasServers, type Lab, type Selection, type Store } from "../../core/lab.ts";
import { Figures } from "../figures/figures.tsx";
import type { FigureView } from "../figures/kit/view.ts";
import { CLOSE_UP, type Viewport } from "../viewport.ts";
import { CLOSE_UPS } from "./catalog.ts";
import { closeUpOf } from "./subjects.ts";

/** These need Escape for themselves. */
const TAKES_ESCAPE = "input:not([type=radio]), textarea, select, dialog, #terminal, #editor, details[open]";

export type Access = Pick<FigureView, "actions" | "explains" | "hasLevers" | "hasCaption" | "isRunning"> & {
  light?: string[];
  /** A projector shows what the instructor opened, so it has no way back of its own. */
  isFollowing?: boolean;
};

export class Camera {
  #close: (() => void) | undefined;
  #store?: Store;

  constructor(
    private readonly viewport: Viewport,
    readonly figures = new Figures(CLOSE_UPS),
  ) {
    addEventListener("keydown", (event) => this.#onKeyDown(event), { capture: true, signal: viewport.closing });
  }

  /** Start loading the close-up that's open, or that the selection leads to, and return the optional tables that it reads. */
  prepare(store: Store): string[] {
    const rows = [store.closeUp, store.selection].flatMap((target) => closeUpOf(store, target) ?? []);
    this.figures.load(rows);
    return rows.length && !hasServers(store) ? ["problems", "apps", ...this.figures.topics(rows)] : [];
  }

  /** Draw the open close-up. Return false if there is none, or while its code is on its way. */
  draw(lab: Lab | { store: Store }, { isFollowing, light = [], ...access }: Access): boolean {
    const store = (this.#store = lab.store);
    const live = "subscription" in lab ? lab : null;
    const row = closeUpOf(store, store.closeUp);
    this.#close = undefined;
    if (!row || !this.figures.load([row])) return false;
    if (!isFollowing) this.#close = () => store.openCloseUp(null);
    live?.subscription.set(this.prepare(store));
    const view = { ...access, store, lab: live, light, close: this.#close };
    this.viewport.show(CLOSE_UP, this.figures.draw(view, [row]), store.closeUp!);
    return true;
  }

  #onKeyDown(event: KeyboardEvent): void {
    // A card in front of the close-up closes first.
    if (event.key !== "Escape" || !this.#close || this.#store!.selection) return;
    if ((event.target as Element).closest?.(TAKES_ESCAPE)) return;
    event.stopPropagation();
    this.#close();
  }
}

/** Return whether selecting a thing opens it. The first selection shows its card, where it has one. */
export function opensOnSelection(store: Store, target: Selection, hasCard: boolean): boolean {
  const isSelected = store.selection?.kind === target.kind && store.selection.key === target.key;
  // The awning stands for every Ingress, and a card could only show one of them.
  const isShared = target.kind === "Ingress" && !store.closeUp && Object.keys(store.table("ingress")).length > 1;
  return Boolean(closeUpOf(store, target)) && (isSelected || isShared || !hasCard || target.kind === "Cluster");
}
