// The `browser` figure: the Open app panel, at an address that the lesson chooses.

import { h } from "preact";
import { AppBrowser } from "../browser/panel.js";
import { named } from "./parts.js";

/** The panel navigates whenever it gets a new object, so each address keeps its own. */
const openings = new Map();

export function draw(view, url) {
  if (!openings.has(url)) openings.set(url, { url });
  return view.lab && named(view, ["browser"], { class: "window" },
    h(AppBrowser, { key: view.lab.address, lab: view.lab, opening: openings.get(url) }));
}
