// Builds the scene for a view of a lab.

import { captionOf } from "../caption/caption.ts";
import { has, type Layer, type View } from "../view.ts";
import { withUnusedPods } from "./focus.ts";
import { buildPlane } from "./plane.ts";
import { blockMaker, buildQueue, findShortage } from "./pods.ts";
import type { Scene } from "./scene.ts";
import { buildServers } from "./servers.ts";
import { speechOf } from "./speech.ts";
import { cableTags } from "./tags.ts";
import { buildTraffic } from "./traffic.ts";
import { buildWorkers } from "./workers.ts";
import { buildWorkloads } from "./workloads.ts";

/** What the Details switch adds. */
const DETAILS: Layer[] = ["details", "suffixes", "api"];

export function buildScene(given: View): Scene {
  const { store, setup } = given;
  const view = store.hasDetails ? { ...given, setup: { ...setup, layers: [...setup.layers, ...DETAILS] } } : given;
  const empty = { traffic: buildTraffic(view), heading: [], workloads: [], cards: [], cables: [], rows: [], zones: [] };
  if (Object.keys(store.table("server")).length)
    return { ...empty, resource: "memory", caption: view.caption, ...buildServers(view) };
  const resource = findShortage(store)?.resource ?? (has(view, "memory") ? "memory" : "cpu");
  const toBlock = blockMaker(view, resource);
  const control = has(view, "control-plane") ? buildPlane(view) : undefined;
  const isBetweenMembers = (ends: string[]) => ends.every((end) => store.table("machine")[end]?.role !== "worker");
  const { heading, workloads, vacancies } = has(view, "deployments")
    ? buildWorkloads(view)
    : { ...empty, vacancies: [] };
  const foretells = has(view, "recovery") && !view.hidesForecasts;
  const suggests = Boolean(view.controls) && store.mayCommand && !view.isProjected;
  // A narrator's caption may already say what a controller would.
  const speaks = has(view, "speech") && view.explains && !view.isQuestionOpen && !(view.caption && view.hasSpotlight);
  const scene: Scene = {
    ...empty,
    resource,
    heading,
    workloads,
    isFleet: setup.isFleet,
    isAboutSizes: has(view, "widths", "requests"),
    ...(has(view, "workers") && {
      ...buildWorkers(view, resource, toBlock),
      queue: has(view, "only") && !control ? undefined : buildQueue(view, toBlock),
    }),
    plane: control?.plane,
    cards: [...vacancies, ...(control?.cards ?? []), ...(setup.cards?.(view) ?? [])],
    speech: control && speaks ? speechOf(view) : undefined,
    cables: has(view, "members") ? cableTags(view, isBetweenMembers) : [],
    caption:
      !has(view, "caption") || view.hasCaption === false
        ? undefined
        : view.explains && !view.isQuestionOpen
          ? (view.caption ?? captionOf(store, { foretells, mayAct: suggests, isLesson: setup.isLesson }))
          : null,
  };
  return view.explains && !view.isQuestionOpen ? withUnusedPods(scene) : scene;
}
