// Builds the scene for a view of a lab.

import { t } from "../../../words.js";
import { has, type View } from "../view.ts";
import { captionOf } from "./caption.ts";
import { buildPlane } from "./plane.ts";
import { blockMaker, buildQueue, findShortage } from "./pods.ts";
import type { Resource, Scene } from "./scene.ts";
import { buildServers } from "./servers.ts";
import { cableTags } from "./tags.ts";
import { buildTraffic } from "./traffic.ts";
import { buildWorkers } from "./workers.ts";
import { buildWorkloads } from "./workloads.ts";

/** Return the resource to measure in, unless the viewer chooses: the one that's keeping a pod waiting. */
export const naturalResource = (view: View): Resource => findShortage(view.store)?.resource ?? (has(view, "memory") ? "memory" : "cpu");

export const legendOf = (resource: Resource): string =>
  (resource === "cpu" ? t("A pod is as wide as the CPU that it requests.") : t("A pod is as wide as the memory that it requests."));

export function buildScene(view: View, resource: Resource): Scene {
  const { store } = view;
  const empty: Scene = {
    resource, now: store.readAt, traffic: buildTraffic(view), workloads: [], cards: [], cables: [], rows: [], zones: [],
    hasControls: false, hasLegend: false, isProjected: Boolean(view.isProjected),
  };
  if (Object.keys(store.table("server")).length) return { ...empty, resource: "memory", rows: buildServers(view) };
  const toBlock = blockMaker(view, resource);
  const control = has(view, "control-plane") ? buildPlane(view) : undefined;
  const isBetweenMembers = (ends: string[]) => ends.every((end) => store.table("machine")[end]?.role !== "worker");
  return {
    ...empty,
    ...has(view, "workers") && { ...buildWorkers(view, resource, toBlock), queue: has(view, "only") && !has(view, "control-plane") ? undefined : buildQueue(view, toBlock) },
    plane: control?.plane,
    workloads: has(view, "deployments") ? buildWorkloads(view) : [],
    cards: [...control?.cards ?? [], ...view.setup.cards?.(view) ?? []],
    cables: has(view, "members") && !has(view, "buildings") ? cableTags(view, isBetweenMembers) : [],
    caption: !has(view, "caption") ? undefined : view.explains && !view.isQuestionOpen ? captionOf(store, store.readAt, has(view, "recovery")) : null,
    hasControls: Boolean(view.controls && store.mayEver),
    hasLegend: has(view, "usage"),
  };
}
