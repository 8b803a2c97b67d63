// The requests that a container has counted, as numbered raffle tickets.

import type { VNode } from "preact";
import { icon } from "./parts.tsx";
import { t } from "../words.js";

const BICYCLE = "M1 16a4 4 0 1 0 8 0a4 4 0 1 0-8 0M15 16a4 4 0 1 0 8 0a4 4 0 1 0-8 0M5 16l4-7h7.5L12 16zM19 16L15.5 5.5H18M12 16L8 7M6.5 7h3.5";

/** Draw a place for each ticket up to the winning one, and then the latest ticket if it came later. */
export function tickets(count: number, winner: number): VNode {
  const numbers = Array.from({ length: winner }, (_, i) => i + 1);
  return (
    <div class="tickets num">
      {[...numbers, ...(count > winner ? [count] : [])].map((n) => n > count ? <i key={n} /> : <b key={n} class={n === winner ? "winner" : ""}>{n}</b>)}
      {count >= winner && <span role="img" aria-label={t("Bicycle")}>{icon(BICYCLE, 24)}</span>}
    </div>
  );
}
