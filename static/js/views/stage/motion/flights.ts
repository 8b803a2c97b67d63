// A new pod leaves its slot for the scheduler, and then flies to its worker. The browser runs each flight by itself.

import { useLayoutEffect, useRef } from "preact/hooks";
import { isElection } from "../../../core/beats.ts";
import { prefersReducedMotion } from "../../../core/reduced-motion.ts";
import type { PodRow } from "../../../core/rows.ts";
import { rulerFor } from "../measure.ts";
import type { PictureStore } from "../view.ts";
import { bezier, pathOf, type Point, type Rect } from "../wires.ts";

/** More than this can't be followed by eye. */
const FLIGHTS_MAX = 24;
/** The pod rests for the remainder of its beat. */
const MOVING_SHARE = 0.85;
/** Where the first pod in the scheduler's tray is, from the tray's lower left corner. */
const FIRST_IN_TRAY: Point = [2.6, -2.2];
/** A recording's frames get further apart while nobody acts. A longer step than this, in lab time, is a jump. */
const STEP_MS_MAX = 90_000;
const RECORDED_FLIGHT_MS = 900;

/** A pod follows the gap beside the workers to its own, so that it never seems to come out of another one. */
export function flightPath(from: Point, to: Point, workers?: Rect): Point[] {
  const x = workers && from[0] > workers.right ? workers.right + 1 : from[0];
  return bezier(from, [x, from[1]], [x + (x - to[0]) / 4, to[1]], to);
}

interface Instant {
  at: number;
  pods: Record<string, PodRow>;
}

/** Return the pods that got a worker in one step forward. */
export const listArrivals = (before: Instant, { at, pods }: Instant): string[] =>
  at > before.at && at - before.at <= STEP_MS_MAX
    ? Object.keys(pods).filter((key) => pods[key].node && !before.pods[key]?.node)
    : [];

/** A recording has no beats, so its new pods fly straight from their cards while it plays on. */
export function useFlights(root: { current: HTMLElement | null }, store: PictureStore): void {
  const { beat, isPast, readAt } = store;
  const pods = store.table("pod");
  const shown = useRef<Instant>(undefined);
  useLayoutEffect(() => {
    if (!beat || isElection(beat) || beat.kind === "slots") return undefined;
    return fly(root.current!, "[data-flying] > *", beat.kind, beat.ms);
  }, [beat?.id]);
  useLayoutEffect(() => {
    const now = { at: readAt, pods };
    const keys = isPast && !beat && shown.current ? listArrivals(shown.current, now) : [];
    shown.current = isPast ? now : undefined;
    const selector = keys.map((key) => `[data-end="pod ${CSS.escape(key)}"]`).join();
    if (selector) fly(root.current!, selector, "straight", RECORDED_FLIGHT_MS);
  }, [pods, readAt, isPast]);
}

/** Start some pods' flights, and return a function that ends them. With reduced motion, only their trails are drawn. */
function fly(
  stage: HTMLElement,
  selector: string,
  kind: "queue" | "flight" | "straight",
  ms: number,
): (() => void) | undefined {
  // A stage on a hidden tab has no size to measure.
  if (!stage.offsetWidth) return undefined;
  const ruler = rulerFor(stage);
  const find = (selector: string) =>
    [...stage.querySelectorAll<HTMLElement>(selector)].filter((each) => each.offsetWidth).map(ruler)[0] as
      Rect | undefined;
  const [tray, workers, trails] = [
    find("[data-queue]"),
    find("[data-part=workers]"),
    stage.querySelector("[data-trails]"),
  ];
  const flights = [...stage.querySelectorAll<HTMLElement>(selector)].slice(0, FLIGHTS_MAX).map((pod) => {
    const { x, y } = ruler(pod);
    const origin = CSS.escape(pod.dataset.origin ?? "");
    const slot =
      find(`[data-slots="${origin}"] > :last-child`) ?? find(`[data-card="${origin}"]`) ?? find("[data-part=plane]");
    const from: Point =
      kind === "flight" && tray
        ? [tray.left + FIRST_IN_TRAY[0], tray.bottom + FIRST_IN_TRAY[1]]
        : slot
          ? [slot.x, slot.y]
          : [workers?.right ?? x, y];
    return { pod, to: [x, y], path: flightPath(from, [x, y], kind === "queue" ? undefined : workers) };
  });
  trails?.replaceChildren(
    ...flights
      .filter(() => kind === "flight")
      .map(({ pod, path }) => {
        const trail = document.createElementNS("http://www.w3.org/2000/svg", "path");
        trail.setAttribute("d", pathOf(path));
        trail.style.setProperty("--app", pod.parentElement!.style.getPropertyValue("--app"));
        return trail;
      }),
  );
  const animations = prefersReducedMotion()
    ? []
    : flights.map(({ pod, to, path }) =>
        pod.animate(
          {
            translate: path.map(([x, y]) => `${x - to[0]}em ${y - to[1]}em`),
            scale: { queue: [0.2, 1], flight: [1, 1.15, 1], straight: [0.2, 1.15, 1] }[kind],
          },
          { duration: MOVING_SHARE * ms, easing: "ease-in-out" },
        ),
      );
  return () => {
    trails?.replaceChildren();
    for (const animation of animations) animation.cancel();
  };
}
