// Zone labels on the nodes of the lab's diagram.

import { t } from "../words.js";
import { pill, pillSize } from "./pen.js";

/** A cluster needs three zones to survive the loss of any one. With fewer, the labels would only be clutter. */
const ZONES_MIN = 3;

/** Label each node with its zone, on the top edge of its card. */
export function zoneLabels(places, state) {
  const machines = state.table("machine");
  if (new Set(Object.values(machines).map((each) => each.zone).filter(Boolean)).size < ZONES_MIN) return [];
  return Object.entries({ ...places.members, ...places.workers }).map(([name, box]) => {
    const { zone } = machines[name];
    const label = t("zone {zone}", { zone });
    return zone && pill(name, box.x + 12 + pillSize(label).w / 2, box.y - 3, label, { term: "zone" });
  });
}
