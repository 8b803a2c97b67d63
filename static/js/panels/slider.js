// A rate that is dragged: it stays where it was put until the lab has followed.

import { h } from "preact";
import { isWithin } from "../core/clock.ts";
import { invalidate } from "../core/draw.ts";

/** Commands while it is being dragged: more would say nothing that can be seen. */
const SEND_MS = 150;
/** So long a busy server may take to follow: a key that is pressed meanwhile goes on from there. */
const SETTLES_MS = 3_000;

/** Place to what is dragged there: {value, at, timer}. */
const dragged = new Map();

/** Return what a slider shows: where it was just put, or else what is so. */
export function shownAt(place, value) {
  const held = dragged.get(place);
  return held && isWithin(held.at, SETTLES_MS) ? held.value : value;
}

/**
 * Draw a slider.
 * @param {string} place by which it is known while it is dragged
 * @param {number} value what is so
 * @param {(value: number) => void} send tells the lab
 * @param {object} props of the element: its range, its name
 */
export function slider(place, value, send, props) {
  return h("input", {
    type: "range", class: "drag", key: `drag ${place}`, value: shownAt(place, value), ...props,
    oninput: (event) => {
      const now = dragged.get(place) ?? { timer: 0 };
      Object.assign(now, { value: Number(event.target.value), at: performance.now() });
      dragged.set(place, now);
      invalidate();
      now.timer ||= setTimeout(() => {
        now.timer = 0;
        send(now.value);
      }, SEND_MS);
    },
  });
}
