// Which parts of the stage a level draws.

import { phone } from "../../core/screen.ts";
import { type Layer, WHOLE_LAB } from "../../views/stage/view.ts";
import type { LevelData } from "./types.ts";

/** A card takes the control plane's place. */
export const BESIDE_CARD: Layer[] = [
  "workers",
  "customers",
  "ingress",
  "services",
  "caption",
  "usage",
  "widths",
  "shutters",
  "protections",
  "taints",
  "zones",
];

/** The week has one control plane node, and after the weekend it's no longer about eviction's timers. */
export function listLayers({ day, pieces }: LevelData): Layer[] {
  // On a phone, the control plane would leave no room to draw the shop.
  if (day && phone.matches) return [...BESIDE_CARD, "recovery"];
  const hidden = !day ? [] : pieces.length > 2 ? ["members", "leaders", "recovery"] : ["members", "leaders"];
  const layers = WHOLE_LAB.layers.filter((each) => !hidden.includes(each));
  return day ? [...layers, "widths"] : layers;
}
