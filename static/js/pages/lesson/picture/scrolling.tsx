// Keeps the subject of a step in view when the picture is taller than its room, and shows that there's more.

import { render } from "preact";
import { prefersReducedMotion } from "../../../core/reduced-motion.ts";
import type { Viewport } from "../../../views/viewport.ts";
import { t } from "../../../words.js";

const MARGIN_PX = 12;
/** Less than this is only padding. */
const MORE_PX = 20;

type Range = { top: number; bottom: number };

/** Return how far to scroll to show a range, or its start if it doesn't fit. */
function distanceTo(subject: Range, room: Range): number {
  if (subject.top >= room.top && subject.bottom <= room.bottom) return 0;
  return Math.min(subject.top - room.top - MARGIN_PX, Math.max(0, subject.bottom - room.bottom + MARGIN_PX));
}

export class Scrolling {
  /** The screen whose subjects were measured last, and how tall they are together. */
  measured = { moment: "", height: 0 };
  #layout = "";

  /** `cue` holds the button that scrolls further. */
  constructor(
    private readonly viewport: Viewport,
    private readonly cue: HTMLElement,
  ) {
    viewport.element.addEventListener("scroll", () => this.#drawCue(), { passive: true });
  }

  /** Scroll to some elements when they or the room for them change. In between, the learner can scroll freely. */
  follow(subjects: Element[], moment: string): void {
    const {
      viewport,
      viewport: { element },
    } = this;
    if (moment !== this.measured.moment && !subjects.length) element.scrollTo(0, 0);
    const boxes = subjects.map((each) => each.getBoundingClientRect()).filter((box) => box.height);
    const { top, bottom, width, height } = element.getBoundingClientRect();
    // The Apps view's column headings stay at the top.
    const room = { top: top + (element.querySelector<HTMLElement>(".heads")?.offsetHeight ?? 0), bottom };
    const subject = {
      top: Math.min(...boxes.map((box) => box.top)),
      bottom: Math.max(...boxes.map((box) => box.bottom)),
    };
    const anchor = boxes.length ? null : viewport.subject();
    const layout = [
      anchor?.getAttribute("data-anchor"),
      moment,
      width,
      height,
      Math.round((subject.top - room.top + element.scrollTop) / MORE_PX),
      boxes.length,
    ].join(" ");
    if (layout !== this.#layout && boxes.length) element.scrollBy(0, distanceTo(subject, room));
    else if (layout !== this.#layout) viewport.reveal(anchor);
    this.#layout = layout;
    this.measured = { moment, height: boxes.length ? subject.bottom - subject.top : 0 };
    this.#drawCue();
  }

  #drawCue(): void {
    const { element } = this.viewport;
    const isBelow = element.scrollHeight - element.scrollTop - element.clientHeight > MORE_PX;
    const scroll = () =>
      element.scrollBy({
        top: isBelow ? 0.7 * element.clientHeight : -element.scrollTop,
        behavior: prefersReducedMotion() ? "auto" : "smooth",
      });
    const label = isBelow ? t("More below") : t("More above");
    render(
      (isBelow || element.scrollTop > MORE_PX) && (
        <button type="button" aria-label={label} data-up={!isBelow || undefined} onClick={scroll}>
          <span>{label} </span>
          {isBelow ? "↓" : "↑"}
        </button>
      ),
      this.cue,
    );
  }
}
