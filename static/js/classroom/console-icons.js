// The console's icons. They're decorative: every button also has a text label.

import { h } from "preact";

const PATHS = {
  down: "M4 6.5l4 4 4-4",
  forward: "M2 4l5.5 4L2 12zM8.5 4 14 8l-5.5 4z",
  pause: "M5 3v10M11 3v10",
  pencil: "M2.5 13.5l.7-3.2 7.6-7.6 2.5 2.5-7.6 7.6z",
  play: "M4.5 3l8 5-8 5z",
  screen: "M1.5 3h13v8h-13zM5.5 14h5M8 11v3",
};

/** @param {keyof PATHS} name */
export const icon = (name) => h("svg", { width: 15, height: 15, viewBox: "0 0 16 16", fill: "none", stroke: "currentColor", "stroke-width": 1.5, "stroke-linecap": "round", "stroke-linejoin": "round", "aria-hidden": true },
  h("path", { d: PATHS[name] }));
