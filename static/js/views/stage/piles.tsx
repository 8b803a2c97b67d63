// A heap of dropped baskets, or of dots, at a place where requests have failed. Each further basket takes four times as many.

import type { VNode } from "preact";
import { many } from "../../words.js";
import type { Pile } from "./model/scene.ts";
import styles from "./overlay.module.css";
import type { View } from "./view.ts";
import type { Point } from "./wires.ts";

/** Each basket's place and tilt, in the order in which they're dropped. */
const HEAP = [
  [0, 0, -6],
  [12.5, 0, 12],
  [6, -9, -16],
  [-12.5, 0, -14],
  [-6.5, -9, 14],
  [0, -18, 5],
];
const GROWTH = 4;
const BASKET = "M-6.5-9h13l-1.8 9h-9.4z";
const CROSS = "M-2-6.5l4 4m0-4-4 4";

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
        <g key={i} transform={`translate(${dx} ${dy}) rotate(${tilt} 0 -4)`}>
          <polyline points="-4,-9 -2.5,-13 2.5,-13 4,-9" fill="none" />
          <path d={BASKET} />
          <path d={CROSS} />
          <circle cy="-5" r="5" />
        </g>
      ))}
    </svg>
  ) : null;
}
