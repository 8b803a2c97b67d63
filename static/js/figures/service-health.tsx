// What customers experience, for the top of a figure: a Service's requests right now, and all the failures so far.

import type { VNode } from "preact";
import { countFailures } from "../cluster/failures.ts";
import { demandOf, healthOf } from "../state/demand.js";
import { serviceCard } from "./objects.tsx";
import { type FigureView, state } from "./parts.tsx";
import { number, t } from "../words.js";

export function serviceHealth(view: FigureView, name: string): VNode {
  const key = `default/${name}`;
  const { level, text, brief } = healthOf((demandOf(view.store) as Record<string, Parameters<typeof healthOf>[0]>)[key]);
  return serviceCard(view, key, { class: "spread", isBroken: level === "bad" }, state(level as Parameters<typeof state>[0], brief ?? text));
}

export function failedSoFar({ store, now }: FigureView): VNode {
  const lost = countFailures(store, now);
  return <div class="card spread"><small>{t("Failed so far")}</small><b class="num">{state(lost ? "bad" : "", number(lost))}</b></div>;
}
