// The learner's own shop, which repairs whatever they pop or unplug.

import { t } from "../../words.js";
import { place, play, popOne, type Prompt, shop, SHOP_LAYERS } from "./prompts.tsx";

const free: Prompt = { hasPoppablePods: true, power: (node) => () => shop.togglePower(node) };

/** After the last day, the owner goes first. */
const ending = (): Prompt[] => [
  { ...free, begin: popOne, until: () => shop.isRepaired },
  { ...free, line: t("See? It’s back. Your turn: pop a pod, or pull a plug."), until: () => shop.pending.size > 0 },
  { ...free, line: t("I’m not worried. It’s all in your file.") },
];

play("won" in place.dataset ? ending() : [free], {
  layers: [...SHOP_LAYERS, "autoscalers", "protections"],
  showsForecasts: true,
});
