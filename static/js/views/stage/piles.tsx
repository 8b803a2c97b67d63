// A heap of dropped baskets, or of dots, at a place where requests have failed. Each further basket takes three times as many.

import type { VNode } from "preact";
import { many } from "../../words.js";
import type { Pile } from "./model/scene.ts";
import styles from "./overlay.module.css";
import type { View } from "./view.ts";
import type { Point } from "./wires.ts";

/** Each basket's place and tilt, in the order in which they're dropped. */
const HEAP = [
  [0, 0, -8],
  [-9, 0, 14],
  [9, 0, -22],
  [-4.5, -6.5, -24],
  [4.5, -6.5, 18],
  [0, -13, -10],
  [-17, 0, -70],
  [-12.5, -6.5, 40],
  [-8, -13, 30],
];
const GROWTH = 3;
const BASKET = "M-5-6.5h10l-1.6 6.5h-6.8zM-2.8-6.5a2.8 3.4 0 0 1 5.6 0";

export const heapSize = (count: number): number =>
  count > 0 ? Math.min(HEAP.length, 1 + Math.floor(Math.log(Math.max(1, count)) / Math.log(GROWTH))) : 0;

/** Only this component reads the lab's time, so nothing else redraws as a pile grows. */
export function PileView({ view, pile, at: [x, y] }: { view: View; pile: Pile; at: Point }): VNode | null {
  const count = pile.count(view.store.now());
  const size = Math.max(heapSize(count), Number(pile.isGrowing));
  return size ? (
    <svg
      class={styles.pile}
      style={{ left: `${x}em`, top: `${y}em` }}
      viewBox="-20 -24 40 24"
      data-pile={pile.key}
      data-growing={pile.isGrowing || undefined}
      data-term="pile"
      data-more={many("{n} request failed here.", "{n} requests failed here.", Math.max(1, Math.round(count)))}
    >
      {HEAP.slice(0, size).map(([dx, dy, tilt], i) => (
        <g key={i} transform={`translate(${dx} ${dy})`}>
          <path d={BASKET} transform={`rotate(${tilt} 0 -3)`} />
          <circle cy="-4" r="3.8" />
        </g>
      ))}
    </svg>
  ) : null;
}
