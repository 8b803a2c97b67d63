// A new pod leaves its Deployment, stops at the scheduler, and flies to its worker. The browser runs each flight by itself.

import { useLayoutEffect, useRef } from "preact/hooks";
import { prefersReducedMotion } from "../../../core/reduced-motion.ts";
import type { PlacedBlock } from "../layout/blocks.ts";
import { bottom, midX, midY, type Point } from "../layout/geometry.ts";
import type { Layout } from "../layout/layout.ts";

const LEG_MS = 550;
const STAGGER_MS = 90;
/** More than this can't be followed by eye. */
const FLIGHTS_MAX = 24;

export interface Flight {
  key: string;
  /** The pod's center at each stop, relative to where it ends up. */
  stops: Point[];
  isNew: boolean;
}

function placesOf({ band, rows }: Layout): Map<string, PlacedBlock & { row: string }> {
  const blocks = [...(band?.queue?.blocks ?? []).map((each) => ({ ...each, row: "" })), ...rows.flatMap(({ row, blocks }) => blocks.map((each) => ({ ...each, row: row.key })))];
  return new Map(blocks.map((each) => [each.block.key, each]));
}

/** Return the flights that lead from one layout to the next. `isNew` says whether a pod was just created. */
export function planFlights(before: Layout, after: Layout, isNew: (key: string) => boolean): Flight[] {
  const { band } = after;
  const earlier = placesOf(before);
  const scheduler = band?.queue ?? band?.cards.find(({ card }) => card.key === "queue");
  return [...placesOf(after)].flatMap(([key, place]) => {
    const previous = earlier.get(key);
    if (previous ? previous.row === place.row : !isNew(key)) return [];
    const origin = band?.cards.find(({ card }) => card.key === place.block.origin);
    const viaScheduler: Point[] = !place.row ? [] : scheduler ? [[band?.queue ? midX(place) : midX(scheduler), midY(scheduler)]] : [[midX(place), band ? bottom(band) : place.y]];
    const stops: Point[] = previous ? [[midX(previous), midY(previous)]] : [...origin ? [[midX(origin), midY(origin)] as Point] : [], ...viaScheduler];
    return [{ key, isNew: !previous, stops: [...stops, [midX(place), midY(place)]].map(([x, y]): Point => [x - midX(place), y - midY(place)]) }];
  }).slice(0, FLIGHTS_MAX);
}

/** Animate the pods whenever the layout changes. `source` identifies the lab, and `createdAt` returns when a pod was created. */
export function useFlights(root: { current: HTMLElement | null }, layout: Layout, source: object, now: number, createdAt: (key: string) => number): void {
  const last = useRef<{ layout: Layout; source: object; now: number }>(null);
  useLayoutEffect(() => {
    const before = last.current;
    last.current = { layout, source, now };
    if (!before || before.source !== source || now < before.now || prefersReducedMotion() || document.hidden) return;
    // A pod can be created a few frames before it's drawn.
    for (const [i, { key, stops, isNew }] of planFlights(before.layout, layout, (each) => createdAt(each) >= before.now - 1_000).entries()) {
      const keyframes = stops.map(([x, y], stop) => ({
        translate: `${x}em ${y}em`, zIndex: 3, easing: "cubic-bezier(.45, 0, .2, 1)", ...isNew && stop < 2 ? { scale: stop ? 1 : 0.4, opacity: stop ? 1 : 0 } : {},
      }));
      const timing = { duration: LEG_MS * Math.max(1, stops.length - 1), delay: i * STAGGER_MS, fill: "backwards" as const };
      root.current!.querySelector(`[data-phase][data-key="${CSS.escape(key)}"]`)?.animate(stops.length > 1 ? keyframes : { opacity: [0, 1] }, timing);
    }
  }, [layout]);
}
