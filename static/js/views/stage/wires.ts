// Routes the control plane's wires between things whose places have been measured. Lengths are in em.

import type { Arrangement } from "./arrangement.ts";
import type { Scene } from "./model/scene.ts";

export type Point = [x: number, y: number];

export interface Rect {
  left: number;
  right: number;
  top: number;
  bottom: number;
  x: number;
  y: number;
}

/** The places of the elements with `data-end`, by its value. */
export type Ends = Record<string, Rect | undefined>;

export interface Wire {
  kind: "link" | "down" | "alive" | "silent" | "unheard";
  points: Point[];
  row?: string;
}

const SAMPLES = 16;
const CORNER = 0.8;

/** Return the points of a cubic Bézier curve. */
export function bezier(...controls: [Point, Point, Point, Point]): Point[] {
  return Array.from({ length: SAMPLES + 1 }, (_, i) => {
    const [s, r] = [i / SAMPLES, 1 - i / SAMPLES];
    const weights = [r ** 3, 3 * r * r * s, 3 * r * s * s, s ** 3];
    return [0, 1].map((axis) => controls.reduce((total, point, j) => total + weights[j] * point[axis], 0)) as Point;
  });
}

export const curve = ([x0, y0]: Point, [x1, y1]: Point): Point[] =>
  bezier([x0, y0], [(x0 + x1) / 2, y0], [(x0 + x1) / 2, y1], [x1, y1]);

/** Return a path through some corners, with each corner rounded. */
export function rounded(corners: Point[]): Point[] {
  const distance = ([x0, y0]: Point, [x1, y1]: Point) => Math.hypot(x1 - x0, y1 - y0);
  const points = corners.filter((corner, i) => !i || distance(corner, corners[i - 1]) > 0.01);
  return points.flatMap((corner, i): Point[] => {
    const [before, after] = [points[i - 1], points[i + 1]];
    if (!before || !after) return [corner];
    const radius = Math.min(CORNER, distance(before, corner) / 2, distance(corner, after) / 2);
    const toward = (other: Point) =>
      corner.map((each, axis) => each + ((other[axis] - each) * radius) / distance(corner, other)) as Point;
    return bezier(toward(before), corner, corner, toward(after)).filter((_, j) => j % (SAMPLES / 4) === 0);
  });
}

export const pathOf = (points: Point[]): string =>
  `M${points.map(([x, y]) => `${x.toFixed(2)} ${y.toFixed(2)}`).join("L")}`;

const CROSS = 0.22;
export const crossAt = ([x, y]: Point): string =>
  pathOf([
    [x - CROSS, y - CROSS],
    [x + CROSS, y + CROSS],
  ]) +
  pathOf([
    [x - CROSS, y + CROSS],
    [x + CROSS, y - CROSS],
  ]);

export function routeWires(scene: Scene, arrangement: Arrangement, ends: Ends): Wire[] {
  const links = (scene.plane?.links ?? []).flatMap(({ from, to, isDown }): Wire[] => {
    const [a, b] = [ends[`member ${from}`], ends[`member ${to}`]];
    return a && b
      ? [
          {
            kind: isDown ? "down" : "link",
            points: [
              [a.x, a.y],
              [b.x, b.y],
            ],
          },
        ]
      : [];
  });
  const hasHeartbeats = arrangement.shape !== "narrow" && arrangement.columns === 1;
  return [...links, ...(hasHeartbeats ? routeHeartbeats(scene, ends) : [])];
}

function routeHeartbeats({ rows }: Scene, ends: Ends): Wire[] {
  const { plane } = ends;
  // A pod that doesn't fit sticks out where the heartbeats would be.
  return !plane || rows.some(({ wanted }) => wanted)
    ? []
    : rows.flatMap(({ key, heartbeat }): Wire[] => {
        const worker = ends[`worker ${key}`];
        if (!heartbeat || !worker) return [];
        const y = Math.min(plane.bottom - 1, Math.max(plane.top + 1, worker.y));
        return [
          {
            kind: heartbeat,
            row: key,
            points: [
              [worker.right, worker.y],
              heartbeat === "alive" ? [plane.left, y] : [(worker.right + plane.left) / 2, worker.y],
            ],
          },
        ];
      });
}
