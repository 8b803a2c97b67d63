// Zone labels on the nodes of the lab's diagram.

import { t } from "../words.js";
import { colour, text } from "./pen.js";

/** A cluster needs three zones to survive the loss of any one. With fewer, the labels would only be clutter. */
const ZONES_MIN = 3;

/** Label each node with its zone, in the bottom right corner of its card. */
export function zoneLabels(places, state) {
  const machines = state.table("machine");
  if (new Set(Object.values(machines).map((each) => each.zone).filter(Boolean)).size < ZONES_MIN) return [];
  return Object.entries({ ...places.members, ...places.workers }).map(([name, box]) => {
    const { zone, stopped } = machines[name];
    // A control plane node counts its stopped processes in the same corner.
    if (!zone || (name in places.members && stopped.length)) return null;
    return text(box.x + box.w - 11, box.y + box.h - 6, box.compact ? zone : t("zone {zone}", { zone }), {
      size: 11.5, weight: 650, anchor: "end", fill: colour("text2"), term: "zone" });
  });
}
