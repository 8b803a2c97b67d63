// Chooses the stage's shape from its size and from which parts it has. CSS does the layout, and fit.ts tightens it if it overflows.
//
// On a laptop, a panel beside or below the stage shrinks the picture, but leaves its parts in order and its workers in rows.

import { present, type Scene } from "./model/scene.ts";

export interface Size {
  width: number;
  height: number;
}

/**
 * In "wide", the customers, the Ingress and the Services each have a column. In "stacked" and "tight", they share one.
 * In "narrow", the traffic is above the workers and the control plane is below them.
 */
export type Shape = "wide" | "stacked" | "tight" | "narrow";

export type Display = "laptop" | "projector" | "other";

export interface Arrangement {
  shape: Shape;
  /** Whether the stage is "tight" in less width than that shape needs. */
  isSqueezed: boolean;
  fontPx: number;
  /** How far the text may shrink to make the picture fit. */
  fontMinPx: number;
  /** How many workers are side by side. */
  columns: number;
  /** A narrow stage has no room for roads once its Services take several lines. */
  hasRoads: boolean;
  /** Whether the workers are joined, as the floors of a building. */
  isBuilding: boolean;
  /** Whether it has customers, faces and scenery, unless its pods have to shrink to chips. */
  isShop: boolean;
  /** Whether a worker has its name at its side, rather than on top. */
  hasSideLabels: boolean;
  /** Whether pods are drawn as wide as their requests. In a grid, the gauges show that instead. */
  isSized: boolean;
  /** Whether those widths are the shop's counters, rather than tiles in a bar. */
  hasCounters: boolean;
  /** The ways in which each part can get smaller, in order. The first entry always applies. */
  steps: Record<"traffic" | "workers" | "plane", string[]>;
}

/** The width in em that each part needs, with the gap beside it. */
const WIDTHS = {
  wide: { traffic: 28, workers: 34, plane: 20 },
  stacked: { traffic: 14, workers: 28, plane: 20 },
  tight: { traffic: 11.5, workers: 18, plane: 15.5 },
};
const FONT_PX = { min: 16, max: 19, planeAlone: 30, squeezed: 14, tower: 13, last: 11 };
const PROJECTED_FONT_PX = { min: 18, max: 36, last: 12 };
/** A squeezed stage takes this much from the workers before its text gets smaller still. */
const SQUEEZED_EM = 5;
const INGRESS_EM = 5;
const NARROW_EM = 35;
/** A worker needs this width to have its name on its left. */
const SIDE_LABELS_EM = { usual: 28, sized: 34 };
/** In less width than this, a floor's counters have no room for their names. */
const COUNTERS_EM_MIN = 22;
const CAPTION_EM = 3.6;
/** A worker's height with extra large and full-size pods, and the least that it can have. */
const WORKER_EM = { roomy: 9.6, full: 7.6, withSideLabel: 3.4, withTopLabel: 5 };
const SIGNS_IN_LINE_MAX = 3;
const ZONE_EM = 1.9;
const IN_ONE_COLUMN = { always: 4, max: 6 };
/** With more pods than this on a worker, those that look alike may share a tile, and then lose their names. */
const PODS = { apart: 6, named: 12 };

type SideBySide = keyof typeof WIDTHS;

export const hasWorkers = ({ rows, crowd, isFleet }: Scene): boolean => rows.length > 0 || Boolean(crowd || isFleet);
export const hasPlane = ({ plane, workloads, cards }: Scene): boolean =>
  Boolean(plane) || workloads.length + cards.length > 0;
const hasPodDetails = ({ rows }: Scene): boolean => rows.some(({ blocks }) => blocks.some(({ detail }) => detail));

function widthBesideWorkers(scene: Scene, shape: SideBySide): number {
  const { traffic } = scene;
  const trafficWidth = !traffic ? 0 : WIDTHS[shape].traffic - (shape === "wide" && !traffic.ingress ? INGRESS_EM : 0);
  return trafficWidth + (hasPlane(scene) ? WIDTHS[shape].plane : 0);
}

const widthOf = (scene: Scene, shape: SideBySide): number =>
  widthBesideWorkers(scene, shape) + (hasWorkers(scene) ? WIDTHS[shape].workers : 0);
const captionHeight = ({ caption }: Scene): number => (caption === undefined ? 0 : CAPTION_EM);

/** The fewer parts a picture has, the larger they get. */
function chooseFontPx(scene: Scene, size: Size, isProjected: boolean): number {
  const { rows, plane } = scene;
  const isPlaneAlone = plane && !hasWorkers(scene);
  const width = isPlaneAlone
    ? 26
    : Math.max(44, isProjected ? widthOf(scene, "tight") + 4 : widthOf(scene, "wide") + 2);
  const height = isPlaneAlone ? 17 : captionHeight(scene) + WORKER_EM.full * (scene.isFleet || rows.length > 3 ? 4 : 3);
  const { min, max } = isProjected
    ? PROJECTED_FONT_PX
    : { min: FONT_PX.min, max: isPlaneAlone ? FONT_PX.planeAlone : FONT_PX.max };
  return Math.max(min, Math.min(max, Math.floor(Math.min(size.width / width, size.height / height))));
}

/** Return whether the workers are too tall for one column, if each takes this height in em. */
function isTooTall(scene: Scene, workerHeight: number, height: number): boolean {
  const { rows, zones } = scene;
  const needed = captionHeight(scene) + rows.length * workerHeight + zones.length * ZONE_EM;
  return rows.length > IN_ONE_COLUMN.always && needed > height;
}

export function arrange(scene: Scene, size: Size, display: Display, prefersPlain = false): Arrangement {
  const { rows, traffic } = scene;
  const isProjected = display === "projector";
  const squeezedPx = Math.min(FONT_PX.squeezed, Math.floor(size.width / (widthOf(scene, "tight") - SQUEEZED_EM)));
  const keepsMap = display === "laptop" && !scene.isFleet && hasWorkers(scene) && squeezedPx >= FONT_PX.last;
  const usualPx = chooseFontPx(scene, size, isProjected);
  const hasWidthFor = (shape: SideBySide) => widthOf(scene, shape) <= size.width / usualPx;
  const workerHeight = hasWidthFor("stacked") ? WORKER_EM.withSideLabel : WORKER_EM.withTopLabel;
  const isGrid =
    rows.length > IN_ONE_COLUMN.max || (!keepsMap && isTooTall(scene, workerHeight, size.height / usualPx));
  const wantsWidth = scene.isAboutSizes && rows.length <= IN_ONE_COLUMN.max;
  const isSmallShop = Boolean(traffic?.customers) && rows.length <= IN_ONE_COLUMN.always;
  const crampsCounters = (shape: SideBySide) =>
    wantsWidth &&
    isSmallShop &&
    shape === "stacked" &&
    size.width / usualPx - widthBesideWorkers(scene, shape) < SIDE_LABELS_EM.sized;
  const shapes = (["wide", "stacked", "tight"] as const)
    .slice(isGrid || scene.isFleet || !traffic?.services.length ? 1 : 0)
    .filter((each) => !crampsCounters(each));
  const isWideEnough = keepsMap || size.width / (isProjected ? PROJECTED_FONT_PX : FONT_PX).min > NARROW_EM;
  const isSqueezed = keepsMap && !hasWidthFor("tight");
  const shape = isSqueezed ? "tight" : (isWideEnough && shapes.find(hasWidthFor)) || "narrow";
  const fontPx = isSqueezed ? squeezedPx : usualPx;
  const width = size.width / fontPx;
  const hasManyRows = keepsMap && !isGrid && rows.length > IN_ONE_COLUMN.always;
  const needsLowRows = hasManyRows && isTooTall(scene, WORKER_EM.withTopLabel, size.height / fontPx);

  const room = shape === "narrow" ? width : width - widthBesideWorkers(scene, shape);
  const services = traffic?.services ?? [];
  const hasRoads =
    (shape !== "narrow" && (hasWorkers(scene) || services.length <= 1)) ||
    (services.length <= SIGNS_IN_LINE_MAX && !services.some(({ details }) => details.length));
  // A counter has no room for a request's number.
  const mayHaveCounters = isSmallShop && hasRoads && !prefersPlain && !hasPodDetails(scene);
  // On a phone, the shop keeps its floors however little height it has, and they shrink.
  const isTower = shape === "narrow" && hasRoads && !prefersPlain && isSmallShop && (!wantsWidth || mayHaveCounters);
  const isOneColumn = shape === "narrow" ? wantsWidth || rows.length < 2 || isTower : !isGrid;
  const columns = isOneColumn ? 1 : rows.length > 8 && (shape === "narrow" || room > 34) ? 3 : 2;
  const isSized = isOneColumn && (scene.isAboutSizes || rows.some(({ wanted }) => wanted));
  const hasCounters = isSized && mayHaveCounters && room >= (wantsWidth ? COUNTERS_EM_MIN : SIDE_LABELS_EM.sized);
  const hasSideLabels =
    hasCounters || isTower || needsLowRows || room / columns >= (isSized ? SIDE_LABELS_EM.sized : SIDE_LABELS_EM.usual);
  const isBuilding = columns === 1 && (hasSideLabels || !isSized);
  const isRoomy = shape === "wide" && captionHeight(scene) + rows.length * WORKER_EM.roomy <= size.height / fontPx;
  return {
    shape,
    isSqueezed,
    // With larger text, the names around a phone's floors would leave no room for those on its counters.
    fontPx: hasCounters && isTower && !isProjected ? FONT_PX.squeezed : fontPx,
    columns,
    isSized,
    hasCounters,
    hasRoads,
    isShop: isBuilding && !prefersPlain && !scene.isFleet,
    fontMinPx: isProjected
      ? PROJECTED_FONT_PX.last
      : hasManyRows
        ? FONT_PX.last
        : isTower || hasCounters
          ? Math.min(fontPx, FONT_PX.tower)
          : Math.min(fontPx, FONT_PX.min),
    hasSideLabels,
    isBuilding,
    // On a narrow stage, all parts take their steps together, and the first one only lowers the pods.
    steps: {
      traffic: [...(shape === "narrow" ? [""] : []), "", "snug", "small"],
      workers: workerSteps(scene, shape, { isGrid, isSized, isProjected, isTower, isRoomy, hasCounters }),
      plane: planeSteps(scene, shape),
    },
  };
}

function workerSteps(
  scene: Scene,
  shape: Shape,
  { isGrid, isSized, isProjected, isTower, isRoomy, hasCounters }: Record<string, boolean>,
): string[] {
  const { rows } = scene;
  const largest = shape === "narrow" ? [] : isRoomy ? ["roomy", "usual"] : [""];
  // A counter is wide enough for its pod to stand beside its name, so the shop never turns into chips.
  if (hasCounters && shape === "narrow") return ["small", "aside", "low", "tiny", "beside", "brief"];
  if (hasCounters) return [...largest, "small", "aside", "beside", "low", "tiny"];
  const most = Math.max(0, ...rows.map(({ blocks }) => blocks.length));
  const mayStack = !isSized && (isGrid || most > PODS.apart || (shape === "narrow" && !hasPodDetails(scene)));
  const narrowSizes = isTower ? ["small", "low", "tiny", "stacks", "chips"] : ["small chips", "low"];
  const sizes = shape === "narrow" ? narrowSizes : isGrid ? ["small", "chips"] : [...largest, "small", "low", "chips"];
  // Details gives up its name suffixes and its bars before a worker is cut off.
  const hasUsage = rows.some(({ figures }) => figures.some(({ look }) => look === "detail"));
  return [
    ...sizes,
    ...present(
      "snug",
      hasUsage && shape !== "narrow" && "brief",
      mayStack && "stacks",
      (isGrid || most > PODS.named || isProjected) && "cubes",
    ),
  ];
}

/** The tray shrinks first, so that the scale buttons stay under the pointer. Ballots only travel in a ring, so an election keeps it for as long as possible. */
function planeSteps(scene: Scene, shape: Shape): string[] {
  const needsRing = !hasWorkers(scene) || scene.plane?.isElecting;
  if (shape === "narrow") return [needsRing ? "" : "flat", "quiet", "snug"];
  return [
    "",
    "tray",
    "quiet",
    "snug",
    ...(needsRing ? ["lines", "flat"] : ["flat", "lines"]),
    ...present(hasWorkers(scene) && "scrolls"),
  ];
}
