// Roads between a close-up's things, with the shop's customers walking on them. CSS places the things.

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { classes } from "../../../cluster/box.tsx";
import { isRunning } from "../../../core/lab.ts";
import { edgesOf } from "../../figures/kit/diagram.tsx";
import { useView } from "../../figures/kit/view.ts";
import type { Stream } from "../../stage/motion/painter.ts";
import { figuresPerSecond } from "../../stage/motion/streams.ts";
import { Travelers } from "../../stage/motion/travelers.tsx";
import { pathOf, type Point, rounded } from "../../stage/wires.ts";
import styles from "./art.module.css";

/** The name of a stop at the drawing's left edge, level with the next stop. */
export const STREET = "street";
const CUSTOMER_EM = { wide: 2.7, narrow: 1.9 };
const NARROW_EM = 40;
/** A road goes straight past a smaller difference, such as the width of a border. */
const JOG_EM = 0.25;
/** Customers are larger here than in the whole shop, so fewer of them fill a road. */
const CROWD = 0.55;
/** A customer stops this share of their height before a thing, which leaves room for the basket. */
const REACH = 0.45;

export interface Road {
  /** The `data-end` of each thing that it passes, at that thing's bottom center. It goes up or down first, then across. */
  stops: string[];
  /** A token, such as `var(--app-1)`. Customers wear it too. */
  color: string;
  /** Requests per second. A road without any is empty. */
  rate?: number;
  /** Customers fail at its end. */
  fails?: boolean;
  /** Dotted, because nobody is sent this way. */
  isClosed?: boolean;
  /** The road that matches is "lit". An "order" is the control plane's dashed arrow, which nobody walks on. */
  look?: "lit" | "faint" | "order";
}

interface Places {
  fontPx: number;
  width: number;
  points: Record<string, Point | undefined>;
  /** Half of each thing's width. */
  radii: Record<string, number>;
}

function cornersOf({ stops }: Road, { points }: Places): Point[] {
  const known = stops.map((stop, i) => (stop === STREET ? points[stops[i + 1]]?.with(0, 0) : points[stop]) as Point);
  if (!known.every(Boolean)) return [];
  const corners = known.slice(0, 1);
  for (const point of known.slice(1)) {
    const last = corners.at(-1)!;
    const [x, y] = point.map((each, axis) => (Math.abs(each - last[axis]) < JOG_EM ? last[axis] : each));
    corners.push([last[0], y], [x, y]);
  }
  return corners;
}

/** Customers stay on the walkway, and stop `gap` before the middle of the thing that they've come to. */
function walkOf(corners: Point[], gap: number): Point[] {
  const [x] = corners.at(-1)!;
  const turn = corners.findLastIndex((corner) => Math.abs(corner[0] - x) > gap);
  if (turn < 0) return corners.slice(0, 2);
  const [from, y] = corners[turn];
  return [...corners.slice(0, turn + 1), [x - Math.sign(x - from) * gap, y]];
}

function arrowOf(points: Point[]): string {
  const [[fromX, fromY], [x, y]] = points.slice(-2);
  const angle = Math.atan2(y - fromY, x - fromX);
  const barb = (turn: number): Point => [x - 0.7 * Math.cos(angle + turn), y - 0.7 * Math.sin(angle + turn)];
  return pathOf([barb(0.7), [x, y], barb(-0.7)]);
}

export function Roads(props: { roads: Road[]; class?: string; children: ComponentChildren }): VNode {
  return (
    <div class={classes(styles.roads, props.class)}>
      {props.children}
      <Traffic roads={props.roads} />
    </div>
  );
}

function Traffic({ roads }: { roads: Road[] }): VNode {
  const view = useView();
  const layer = useRef<HTMLDivElement>(null);
  const [places, setPlaces] = useState<Places>({ fontPx: 0, width: 0, points: {}, radii: {} });
  useLayoutEffect(() => {
    const root = layer.current!.parentElement!;
    // An observer first reports after the page's own layout, so measuring never forces another.
    const observer = new ResizeObserver(() => {
      const fontPx = parseFloat(getComputedStyle(root).fontSize);
      const measured: Places = { fontPx, width: root.offsetWidth / fontPx, points: {}, radii: {} };
      for (const stop of roads.flatMap(({ stops }) => stops)) {
        const edges = edgesOf(root, stop);
        if (!edges) continue;
        measured.points[stop] = [(edges.x[0] + edges.x[1]) / 2 / fontPx, edges.y[1] / fontPx];
        measured.radii[stop] = (edges.x[1] - edges.x[0]) / 2 / fontPx;
      }
      setPlaces((old) => (JSON.stringify(old) === JSON.stringify(measured) ? old : measured));
    });
    for (const element of [root, ...root.querySelectorAll("[data-end]")]) observer.observe(element);
    return () => observer.disconnect();
  }, [roads]);

  const customerEm = CUSTOMER_EM[places.width < NARROW_EM ? "narrow" : "wide"];
  const gapBefore = (stop: string) => (places.radii[stop] > 0.5 ? places.radii[stop] + REACH * customerEm : 0);
  const drawn = roads
    .map((road) => ({ ...road, corners: cornersOf(road, places) }))
    .map((road) => ({ ...road, points: rounded(road.corners) }))
    .filter(({ points }) => points[1]);
  const total = drawn.reduce((sum, { rate = 0 }) => sum + rate, 0);
  const streams = drawn.flatMap(({ stops, rate, color, fails, corners }): Stream[] =>
    rate
      ? [
          {
            key: `${stops} ${fails}`,
            perSecond: (CROWD * figuresPerSecond(total, false) * rate) / total,
            legs: [{ points: rounded(walkOf(corners, gapBefore(stops.at(-1)!))), color, mood: "calm" }],
            ending: fails ? "failed" : "served",
            isRequest: true,
          },
        ]
      : [],
  );
  return (
    <div ref={layer} class={styles.traffic} aria-hidden="true">
      <svg viewBox="0 0 1 1">
        {drawn.map(({ look, points }, i) => look === "lit" && <path key={i} d={pathOf(points)} data-glow />)}
        {drawn
          .toSorted((a, b) => Number(!a.isClosed) - Number(!b.isClosed))
          .map(({ stops, color, points, isClosed, look }, i) => (
            <g key={i} style={{ stroke: look === "faint" ? `color-mix(in srgb, ${color} 28%, var(--stage))` : color }}>
              <path d={pathOf(points)} data-road={stops.at(-1)} data-closed={isClosed || undefined} data-look={look} />
              {look === "order" && <path d={arrowOf(points)} />}
            </g>
          ))}
      </svg>
      {streams.length > 0 && (
        <Travelers
          streams={streams}
          customerEm={customerEm}
          fontPx={places.fontPx}
          isRunning={view.isRunning ?? isRunning(view.store)}
        />
      )}
    </div>
  );
}

/** A place that roads pass through, where there's no thing. */
export const Stop = ({ end, class: extra }: { end: string; class?: string }): VNode => (
  <i class={classes(styles.stop, extra)} data-end={end} />
);
