// The `workers` figure: the worker nodes with their pods, and the pods that have no node yet.

import { h } from "preact";
import { namesOf } from "../diagram/scene.js";
import { t } from "../words.js";
import { named, podsOf, state } from "./parts.js";
import { isWaiting, missingWorkers, podBlock, sparePlace, workerCard } from "./workers-parts.js";

export function draw(view, ...words) {
  const { store } = view;
  const apps = words.filter((word) => !/^(small|worker-\d+)$/.test(word));
  const shown = podsOf(view, apps);
  const waiting = shown.filter((key) => isWaiting(store.table("pod")[key], view.now));
  return h("div", { class: `worker-list ${words.includes("small") ? "small" : ""}` },
    waiting.length > 0 && named(view, ["queue"], { key: "queue", class: "card worker dashed warn queue" },
      h("div", { class: "title" }, h("b", null, t("Pending")), state("warn", t("no node yet"))),
      h("div", { class: "slots" }, waiting.map((key) => podBlock(view, key)))),
    namesOf(store).workers.map((name) => workerCard(view, name,
      h("div", { class: "slots" }, slotsOn(store, name, shown).map((key) => (key ? podBlock(view, key) : h("i")))))),
    missingWorkers(store, words).map((name) => sparePlace(view, name)));
}

/** Return the shown pods of a node in their slots, with null for each gap, so that a pod stays put when another goes. */
export function slotsOn(store, node, shown) {
  const pods = Object.entries(store.table("pod")).filter(([, pod]) => pod.node === node);
  const [own, system] = [pods.filter(([, pod]) => !pod.system), pods.filter(([, pod]) => pod.system)];
  const slots = Array(Math.max(0, ...own.map(([, pod]) => pod.slot + 1))).fill(null);
  for (const [key, pod] of own) slots[pod.slot] = key;
  const kept = slots.filter((key) => key === null || shown.includes(key));
  return [...kept.slice(0, kept.findLastIndex(Boolean) + 1), ...system.map(([key]) => key).filter((key) => shown.includes(key))];
}
