// Keeps the subject of a step in view when the picture is taller than its room, and shows that there's more.

import { h, render } from "preact";
import { t } from "../words.js";

const MARGIN_PX = 12;
/** Less than this is only padding. */
const MORE_PX = 20;

/**
 * Return how far to scroll to show a range, or its start if it doesn't fit.
 * @param {{top: number, bottom: number}} subject
 * @param {{top: number, bottom: number}} room
 */
function distanceTo(subject, room) {
  if (subject.top >= room.top && subject.bottom <= room.bottom) return 0;
  return Math.min(subject.top - room.top - MARGIN_PX, Math.max(0, subject.bottom - room.bottom + MARGIN_PX));
}

export const hasMoreBelow = ({ scrollHeight, scrollTop, clientHeight }) => scrollHeight - scrollTop - clientHeight > MORE_PX;

export class Scrolling {
  /** @param {HTMLElement} cue holds the button that scrolls further */
  constructor(cue) {
    this.cue = cue;
    this.moment = this.layout = "";
    /** How tall the subjects are together. */
    this.subjectHeight = 0;
  }

  /**
   * Scroll to some elements when they or the room for them change. In between, the learner can scroll freely.
   * @param {import("../views/viewport.ts").Viewport} viewport
   * @param {Element[]} subjects
   * @param {string} moment the lesson's position
   */
  follow(viewport, subjects, moment) {
    const scroller = viewport.element;
    if (moment !== this.moment && !subjects.length) scroller.scrollTo(0, 0);
    const boxes = subjects.map((each) => each.getBoundingClientRect()).filter((box) => box.height);
    const { top, bottom, width, height } = scroller.getBoundingClientRect();
    // The Apps view's column headings stay at the top.
    const room = { top: top + (scroller.querySelector(".heads")?.offsetHeight ?? 0), bottom };
    const subject = { top: Math.min(...boxes.map((box) => box.top)), bottom: Math.max(...boxes.map((box) => box.bottom)) };
    const layout = [moment, width, height, Math.round((subject.top - room.top + scroller.scrollTop) / MORE_PX), boxes.length].join(" ");
    if (layout !== this.layout && boxes.length) scroller.scrollBy(0, distanceTo(subject, room));
    else if (layout !== this.layout) viewport.reveal(viewport.subject());
    Object.assign(this, { moment, layout, subjectHeight: boxes.length ? subject.bottom - subject.top : 0 });
    const scroll = () => scroller.scrollBy({ top: 0.7 * scroller.clientHeight, behavior: matchMedia("(prefers-reduced-motion: reduce)").matches ? "auto" : "smooth" });
    render(hasMoreBelow(scroller) && h("button", { type: "button", "aria-label": t("More below"), onclick: scroll }, h("span", { class: "words" }, t("More below"), " "), "↓"), this.cue);
  }
}
