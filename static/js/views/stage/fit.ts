// Tightens the stage until it fits. Each part takes its next step while it's too large for its cell, and the styles read the steps from `data-fit`.

import type { Arrangement } from "./arrangement.ts";

export type Fitting = Pick<Arrangement, "fontPx" | "fontMinPx" | "steps" | "shape">;
type Part = keyof Arrangement["steps"];

/** Larger text isn't worth more than this many steps. */
const STEPS_BEFORE_SHRINKING = 1;
const SHRINK = 0.92;
/** A projector's text only gets smaller than this as a last resort. */
const READABLE_PX = 18;

/** In the shop, smaller pods are better than a second line, whose lanes would pass behind the first. */
const wraps = (part: HTMLElement): boolean =>
  part.matches("[data-shop] [data-side]:not([data-fit~=low], [data-fit~=chips])") &&
  [...part.querySelectorAll<HTMLElement>("[data-wall] > *")].some(({ firstElementChild, lastElementChild }) => {
    const [first, last] = [firstElementChild, lastElementChild] as (HTMLElement | null)[];
    return first && last!.offsetTop >= first.offsetTop + first.offsetHeight;
  });

const overflows = (part: HTMLElement): boolean =>
  wraps(part) ||
  part.offsetHeight > part.parentElement!.offsetHeight + 1 ||
  [...part.querySelectorAll("[data-ring]")].some((ring) => ring.scrollWidth > ring.clientWidth + 1);

/** Keep the steps that were taken for other contents, and return whether that's enough. It costs one layout instead of one for each step. */
export function keepFit(stage: HTMLElement): boolean {
  const parts = [...stage.querySelectorAll<HTMLElement>("[data-part]")];
  if ("overflows" in stage.dataset || parts.some((part) => !("fit" in part.dataset) || overflows(part))) return false;
  hideLongLabels(stage);
  return true;
}

export function fit(stage: HTMLElement, { fontPx, fontMinPx, steps, shape }: Fitting): void {
  const parts = [...stage.querySelectorAll<HTMLElement>("[data-part]")].map((element) => ({
    element,
    steps: steps[element.dataset.part as Part],
    taken: 0,
  }));

  function tighten(stepsMax: number): boolean {
    for (;;) {
      for (const { element, steps, taken } of parts) element.dataset.fit = steps.slice(0, taken + 1).join(" ");
      const tall = parts.filter(({ element }) => overflows(element));
      // On a narrow stage, the parts share the height.
      const next = (shape === "narrow" && tall.length ? parts : tall).filter(
        ({ steps, taken }) => taken < Math.min(stepsMax, steps.length - 1),
      );
      if (!next.length) return !tall.length;
      for (const part of next) part.taken += 1;
    }
  }

  // Trying to fit makes the stage short for a moment, and the browser then scrolls its viewport back up.
  const viewport = "overflows" in stage.dataset ? stage.closest(".cluster-viewport") : null;
  const scrolled = viewport?.scrollTop ?? 0;
  delete stage.dataset.overflows;
  for (let px = fontPx; ; px = Math.max(fontMinPx, Math.floor(px * SHRINK))) {
    stage.style.setProperty("--font", `${px}px`);
    for (const part of parts) part.taken = 0;
    if (tighten(px > Math.max(fontMinPx, READABLE_PX) ? STEPS_BEFORE_SHRINKING : Infinity)) break;
    if (px > fontMinPx) continue;
    stage.dataset.overflows = "";
    break;
  }
  hideLongLabels(stage);
  if (scrolled) viewport!.scrollTop = scrolled;
}

/** A pod that's as wide as its request can be too narrow for its words. */
function hideLongLabels(stage: HTMLElement): void {
  const labels = [...stage.querySelectorAll<HTMLElement>("[data-optional], [data-phase] > [hidden]")];
  for (const label of labels) label.hidden = false;
  for (const label of labels.filter(
    (each) =>
      each.matches("[data-optional]") &&
      (each.offsetWidth > each.parentElement!.offsetWidth || each.scrollWidth > each.clientWidth + 1),
  ))
    label.hidden = true;
}
