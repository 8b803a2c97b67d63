// The shop on the home page. A newcomer watches it repair itself, and then starts the week by pulling a plug.

import { takeStep } from "../../core/next-step.ts";
import { t } from "../../words.js";
import { countBackIn, place, play, popOne, type Prompt, shop, SHOP_LAYERS } from "./prompts.tsx";

/** Only Saturday's shop has a `start` address, and only a newcomer's has the `kettle` line still to come. */
const { start, day, kettle } = place.dataset;
let isLeaving = false;
// The Back button can restore the page as it was left.
addEventListener("pageshow", () => (isLeaving = false));

function startSaturday(node: string): void {
  if (isLeaving) return;
  isLeaving = true;
  takeStep({ href: "", start: start!, fields: { day: day!, off: node } });
}

const power: Prompt["power"] = (node) => (start ? () => startSaturday(node) : undefined);

const opening = (): Prompt[] => [
  { act: popOne, hasPoppablePods: true, until: () => shop.hasPopped },
  countBackIn(t("Don’t touch anything. Watch.")),
  {
    headline: () => t("Kubernetes replaced it."),
    line: t("I say how many pods I want, and it keeps counting. Think you can beat it?"),
    label: t("Pop them all"),
    begin: () => shop.forgetPops(),
    act: () => shop.pop(shop.pods.map(({ key }) => key)),
    hasPoppablePods: true,
    until: () => shop.hasPopped,
  },
  { ...countBackIn(t("My shop! Wait for it…")), hasPoppablePods: true },
  {
    headline: () => t("That took seconds. A pulled plug takes minutes. Why?"),
    line: kettle,
    label: t("Pull the plug"),
  },
];

play(
  (kettle ? opening() : [{}]).map((prompt) => ({ ...prompt, power })),
  { layers: start ? SHOP_LAYERS : [...SHOP_LAYERS, "autoscalers", "protections"] },
);
