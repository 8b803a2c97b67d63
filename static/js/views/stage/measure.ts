// Fits the stage and measures the ends of its wires, whenever its layout may have changed.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { fit, type Fitting, keepFit } from "./fit.ts";
import type { Ends, Rect } from "./wires.ts";

export interface Measurements {
  fontPx: number;
  width: number;
  height: number;
  ends: Ends;
  /** Whether the pods had to shrink to chips, which are too small for customers. */
  isSmall: boolean;
}

/** Return a function that gives an element's place on the stage, in em. */
export function rulerFor(stage: HTMLElement): (element: Element) => Rect {
  const origin = stage.getBoundingClientRect();
  // A class's projector is scaled.
  const em = (parseFloat(stage.style.getPropertyValue("--font")) * origin.width) / stage.offsetWidth;
  return (element) => {
    const box = element.getBoundingClientRect();
    const [left, right, top, bottom] = [
      box.left - origin.left,
      box.right - origin.left,
      box.top - origin.top,
      box.bottom - origin.top,
    ].map((px) => +(px / em).toFixed(2));
    return { left, right, top, bottom, x: (left + right) / 2, y: (top + bottom) / 2 };
  };
}

function measure(stage: HTMLElement): Measurements {
  const ruler = rulerFor(stage);
  // Control plane nodes that are in a row have no links.
  const elements = [...stage.querySelectorAll<HTMLElement>("[data-end]")];
  const ends: Ends = { stage: ruler(stage) };
  for (const each of elements) {
    const isShown = each.offsetWidth && !each.matches("[data-fit~=flat] [data-node]");
    // A pod that shares another's tile is found there.
    const rect = isShown ? ruler(each) : ends[each.dataset.sharedEnd ?? ""];
    if (rect) ends[each.dataset.end!] = rect;
  }
  const { right: width, bottom: height } = ends.stage!;
  return {
    width,
    height,
    fontPx: parseFloat(stage.style.getPropertyValue("--font")),
    ends,
    isSmall: Boolean(stage.querySelector("[data-part=workers][data-fit~=chips]")),
  };
}

/** Read the layout with every pod in the place where it will land, because nothing measures it again afterward. */
function withoutFlights<Result>(stage: HTMLElement, read: () => Result): Result {
  const flights = stage
    .getAnimations({ subtree: true })
    .filter((each) => !(each instanceof CSSAnimation || each instanceof CSSTransition))
    .map((each) => each.effect as KeyframeEffect);
  const pods = flights.map(({ target }) => target);
  for (const flight of flights) flight.target = null;
  const result = read();
  flights.forEach((flight, i) => (flight.target = pods[i]));
  return result;
}

/**
 * `contents` changes whenever something appears, disappears or changes its shape. A part that grows for another reason is noticed too.
 * For as long as `holdKey` stays the same, the picture never grows back.
 */
export function useMeasurements(
  root: { current: HTMLElement | null },
  arrangement: Fitting,
  contents: string,
  holdKey?: string,
): Measurements | undefined {
  const [measurements, setMeasurements] = useState<Measurements>();
  const latest = useRef("");
  const held = useRef<string>(undefined);
  useLayoutEffect(() => {
    const stage = root.current!;
    const parts = [...stage.querySelectorAll<HTMLElement>("[data-part]")];
    const heights = () => parts.flatMap((part) => [part.offsetHeight, part.parentElement!.offsetHeight]).join();
    let [fitted, frame] = ["", 0];

    function update(): void {
      if (!stage.offsetWidth) return;
      const found = withoutFlights(stage, () => {
        const key = holdKey && holdKey + JSON.stringify(arrangement);
        if (!key || key !== held.current || !keepFit(stage)) fit(stage, arrangement);
        held.current = key;
        fitted = heights();
        return measure(stage);
      });
      if (JSON.stringify(found) !== latest.current) setMeasurements(found);
      latest.current = JSON.stringify(found);
    }

    update();
    // An observer must not resize what it observes in the same frame.
    const observer = new ResizeObserver(() => heights() !== fitted && (frame = requestAnimationFrame(update)));
    for (const part of parts) observer.observe(part);
    document.fonts.addEventListener("loadingdone", update);
    return () => {
      observer.disconnect();
      document.fonts.removeEventListener("loadingdone", update);
      cancelAnimationFrame(frame);
    };
  }, [JSON.stringify(arrangement), contents, holdKey]);
  return measurements;
}
