// A workload's pods: tiles for a few, small squares for dozens, and counts by status for more.

import { h } from "preact";
import { appColor } from "../cluster/color.ts";
import { Pod, StatusIcon } from "../cluster/pod.tsx";
import { STATUS_OF_LETTER, describePod, nameSuffix, podStatus, statusWord } from "../cluster/status.ts";
import { number, t } from "../words.js";
import { objectKey } from "./arrange.js";
import { pickable, wrappable } from "./cards.js";

const TILES_MAX = 12;
/** With many pods, this many of the failing ones still get a full tile. */
const FAILING_TILES_MAX = 4;
const FAILING = ["f", "u"];

export const podCount = (group) => Object.values(group.counts).reduce((total, n) => total + n, 0);

/** Draw the pods of one group, such as a ReplicaSet. */
export function pods(view, row, group) {
  const total = podCount(group);
  if (total <= TILES_MAX) return group.pods.map((pod) => fullTile(view, row, pod));
  const failing = group.pods.filter((pod) => FAILING.includes(pod.letter)).slice(0, FAILING_TILES_MAX);
  const rest = group.pods.filter((pod) => !failing.includes(pod));
  return [
    group.pods.length < total ? counts(group) : h("div", { class: "squares", key: "squares" }, rest.map((pod) => podTile(view, row, pod, "dot"))),
    failing.map((pod) => fullTile(view, row, pod)),
  ];
}

function podTile(view, row, pod, size) {
  const key = objectKey({ ns: row.ns, name: pod.name });
  // A large lab's pod table only has the failing pods.
  const known = view.store.table("pod")[key];
  const status = known ? podStatus(known, view.store) : STATUS_OF_LETTER[pod.letter];
  const color = appColor(view.store, known ?? { ns: row.ns, app: row.name, system: row.system });
  return pickable(view, "Pod", key, {
    as: Pod, size, status, class: size === "tile" ? "tile" : "square", label: describePod(pod, status), title: pod.name,
    name: known?.app ?? row.name, detail: nameSuffix(pod.name, row.name), color, load: known?.cpu ? known.used_cpu / known.cpu : 0,
  });
}

function fullTile(view, row, pod) {
  const containers = view.store.table("pod")[objectKey({ ns: row.ns, name: pod.name })]?.containers ?? [];
  const count = { ready: containers.filter((each) => each.ready).length, all: containers.length };
  return h("div", { class: "member", key: pod.name },
    h("div", { class: "placed" }, podTile(view, row, pod, "tile"), h("small", { title: pod.node }, pod.node || t("no node")),
      count.all > 1 && h("small", { class: "num", title: t("{ready} of {all} containers ready", count) }, `${count.ready}/${count.all}`)),
    pod.claims.map((claim) => disk(view, row, claim)));
}

function disk(view, row, claim) {
  const isBound = claim.phase === "Bound";
  return pickable(view, "PersistentVolumeClaim", objectKey({ ns: row.ns, name: claim.name }), { class: `disk ${isBound ? "" : "unbound"}` },
    h("code", { "data-term": "claim" }, wrappable(claim.name)),
    h("span", null, [claim.size, isBound ? claim.node : claim.phase].filter(Boolean).join(" · ")));
}

function counts(group) {
  const byPhase = {};
  for (const [letter, phase] of Object.entries(STATUS_OF_LETTER)) {
    if (group.counts[letter]) byPhase[phase] = (byPhase[phase] ?? 0) + group.counts[letter];
  }
  return h("ul", { class: "counts", key: "counts" }, Object.entries(byPhase).map(([phase, n]) => h("li", { key: phase, "data-term": `phase-${phase}` },
    h(StatusIcon, { status: phase }), h("b", { class: "num" }, number(n)), " ", statusWord(phase))));
}
