// Routes wires through the gaps between measured boxes. All lengths are in pixels.

import type { Stretch } from "../../cluster/wire.tsx";

export type Point = [number, number];

export interface Rect {
  left: number;
  top: number;
  right: number;
  bottom: number;
}

export const centerX = (box: Rect): number => (box.left + box.right) / 2;
export const centerY = (box: Rect): number => (box.top + box.bottom) / 2;

/** One Service's track through the grid of workers. */
export interface Lane {
  grid: Rect;
  em: number;
  isStacked: boolean;
  /** The distance from the middle of each gap, which keeps Services apart. */
  offset: number;
}

/** Half of the gap between two workers, in em. */
const GUTTER = 0.6;

/** Return the route past an app's cards, to the point where it branches out to the workers. */
export function pastApp({ grid, em, isStacked, offset }: Lane, app: Rect): Point[] {
  if (isStacked) return [[app.left - 0.3 * em, app.top - 0.25 * em], [app.left - 0.3 * em, grid.top - 0.5 * em + offset]];
  const y = app.bottom + 0.25 * em;
  return [[app.left - GUTTER * em, y], [grid.left - em + offset, y]];
}

/** Return the route from a branching point to a worker's edge at the height `y`. */
export function toWorker({ grid, em, isStacked, offset }: Lane, from: Point, worker: Rect, y: number): Point[] {
  const gutter = GUTTER * em;
  const isFirstColumn = worker.left - grid.left < em;
  if (isStacked) {
    const [edge, x] = isFirstColumn ? [worker.right, worker.right + gutter + offset] : [worker.left, worker.left - gutter + offset];
    return [[x, from[1]], [x, y], [edge, y]];
  }
  if (isFirstColumn) return [[from[0], y], [worker.left, y]];
  const channel = (worker.top - grid.top < em ? worker.bottom + gutter : worker.top - gutter) + offset;
  const x = worker.left - gutter + offset;
  return [[from[0], channel], [x, channel], [x, y], [worker.left, y]];
}

/** Return the height of the rail that serves a pod, and the point where the wire meets the pod. Two rows share a rail. */
export function podRail(pod: Rect, podsTop: number, rowGap: number, offset: number): { y: number; end: Point } {
  const isBelow = Math.round((pod.top - podsTop) / (pod.bottom - pod.top + rowGap)) % 2 === 0;
  return { y: (isBelow ? pod.bottom + rowGap / 2 : pod.top - rowGap / 2) + offset, end: [centerX(pod), isBelow ? pod.bottom : pod.top] };
}

/** Return the route of the cable between two machines. Within a row, it goes over any cards in between. */
export function cableRoute(a: Rect, b: Rect, em: number): Point[] {
  if (a.bottom <= b.top) {
    // Each cable leans toward its other end, so that several can meet one card.
    const x = centerX(b) + (centerX(a) - centerX(b)) / 5;
    return [[centerX(a), a.bottom], [Math.max(b.left, Math.min(b.right, x)), b.top]];
  }
  if (b.bottom <= a.top || b.left < a.left) return cableRoute(b, a, em).reverse();
  if (b.left - a.right < a.right - a.left) return [[a.right, centerY(a)], [b.left, centerY(a)]];
  const y = a.top - 0.35 * em;
  return [[centerX(a), a.top], [centerX(a), y], [centerX(b), y], [centerX(b), b.top]];
}

export const distance = (a: Point, b: Point): number => Math.hypot(a[0] - b[0], a[1] - b[1]);

/** Boxes are measured in whole pixels, so two routes through one gap can be this far apart. */
const ROUNDING_PX = 2;

/** Split routes into straight stretches of at least some length. Where routes run together, they share one stretch. */
export function stretchesOf(routes: Point[][], lengthMin: number): Stretch[] {
  const stretches: Stretch[] = [];
  for (const route of routes) {
    let traveled = 0;
    let start: Omit<Stretch, "length"> | undefined;
    for (const [i, to] of route.slice(1).entries()) {
      const [x, y] = route[i];
      const angle = Math.atan2(to[1] - y, to[0] - x) * 180 / Math.PI;
      if (start?.angle !== angle) start = { x, y, angle, traveled };
      traveled += distance(route[i], to);
      const stretch = { ...start, length: traveled - start.traveled };
      const shared = stretches.find((each) => each.angle === angle && distance([each.x, each.y], [stretch.x, stretch.y]) <= ROUNDING_PX);
      if (shared) shared.length = Math.max(shared.length, stretch.length);
      else stretches.push(stretch);
    }
  }
  return stretches.filter(({ length }) => length >= lengthMin);
}

/** Return the point that's `length` along the way from one point to another, but at most halfway. */
function toward(from: Point, to: Point, length: number): Point {
  const share = Math.min(0.5, length / distance(from, to));
  return [from[0] + (to[0] - from[0]) * share, from[1] + (to[1] - from[1]) * share];
}

/** Return an SVG path with rounded corners. */
export function pathOf(points: Point[], radius = 6): string {
  const format = (point: Point) => point.map((value) => value.toFixed(1)).join(" ");
  return points.map((point, i) => {
    if (i === 0) return `M${format(point)}`;
    if (i === points.length - 1) return `L${format(point)}`;
    return `L${format(toward(point, points[i - 1], radius))}Q${format(point)} ${format(toward(point, points[i + 1], radius))}`;
  }).join("");
}
